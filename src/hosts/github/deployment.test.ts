import { limits } from "../../core/limits.ts";
import { afterEach, beforeEach, expect, test } from "vitest";
import {
  attemptOf,
  destinationUnderTest,
  neverAborted,
  type DestinationUnderTest,
} from "../../../test/modules/github/destination-under-test.ts";
import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import type { Message } from "../../core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../../core/message/sample-message.ts";
import { hostKinds } from "../../core/destination/kinds.ts";
import { deploymentDestination } from "./deployment.ts";

let under: DestinationUnderTest;
let commit = "";
beforeEach(async () => {
  under = await destinationUnderTest();
  commit = await under.github.shop.git.commit({ "fleet.yaml": "two" }, { message: "Second" });
});
afterEach(async () => {
  await under.close();
  expect(under.github.world.violations).toEqual([]);
});

/** A message about a long-running rollout. */
const message = (event: Message["event"], changes: SampleOverrides = {}) => {
  const rollout = { startedMs: 0, ...changes.rollout };
  return createSampleMessage(event, {
    commit,
    epoch: 0,
    pullRequests: [],
    createdMs: under.github.world.now(),
    ...changes,
    rollout,
  });
};

interface Fields {
  readonly verify?: boolean;
  readonly stream?: string;
}
async function apply(
  input: Message,
  fields: Fields = {},
  written: Parameters<typeof hostKinds.deployment.config>[0] = {},
): Promise<SendOutcome> {
  const attempt = attemptOf(hostKinds.deployment.config(written), input, fields);
  return await deploymentDestination.apply(attempt, under.io(), neverAborted);
}

/** Oldest first: "sha environment: states, oldest first". */
const shown = () =>
  under.github.shop.deployments
    .list({ sha: null, task: null, environment: null })
    .toReversed()
    .map(
      (it) =>
        `${it.sha.slice(0, 7)} ${it.environment}: ${it.statuses
          .map(({ state }) => state)
          .toReversed()
          .join(", ")}`,
    );
const at = (sha: string) => sha.slice(0, 7);
const fleet = "fleet/fleet-default/shop";

test("one deployment per rollout, with a status for each step; nothing is merged and no check is required", async () => {
  expect(await apply(message("GitRepoDeploying"))).toEqual({ kind: "delivered" });
  expect(await apply(message("GitRepoReady", { relation: "same" }))).toEqual({ kind: "delivered" });
  expect(shown()).toEqual([`${at(commit)} ${fleet}: in_progress, success`]);
  const made = under.github.world.requests.find((it) => it.method === "POST" && it.path.endsWith("/deployments"));
  expect(made?.status).toBe(201);
});

test("the previous deployment is deactivated only when the next one succeeds", async () => {
  const older = under.github.first;
  await apply(message("GitRepoReady", { commit: older }));
  await apply(message("GitRepoDeploying"));
  expect(shown()).toEqual([`${at(older)} ${fleet}: success`, `${at(commit)} ${fleet}: in_progress`]);
  await apply(message("GitRepoReady", { relation: "same" }));
  expect(shown()).toEqual([`${at(older)} ${fleet}: success, inactive`, `${at(commit)} ${fleet}: in_progress, success`]);
});

test("the previous deployment is deactivated in a renamed environment too, but not that of another GitRepo", async () => {
  const older = under.github.first;
  await apply(message("GitRepoReady", { commit: older }), { stream: "other" }, { environment: "main" });
  await apply(message("GitRepoReady", { commit: older }), { stream: "ours" }, { environment: "main" });
  await apply(message("GitRepoReady"), { stream: "ours" }, { environment: "release" });
  await apply(message("GitRepoReady", { commit: older, epoch: 1 }), { stream: "ours" }, { environment: "main" });
  expect(shown()).toEqual([
    `${at(older)} main: success`,
    `${at(older)} main: success, inactive`,
    `${at(commit)} release: success, inactive`,
    `${at(older)} main: success`,
  ]);
});

test("after a rollback, the older commit gets a new deployment, which is the newest of its environment", async () => {
  const older = under.github.first;
  await apply(message("GitRepoReady", { commit: older }));
  await apply(message("GitRepoReady"));
  await apply(message("GitRepoRolledBack", { rolledBackTo: older, epoch: 1 }));
  expect(shown().at(-1)).toBe(`${at(older)} ${fleet}: success`);
  expect(shown()[1]).toMatch(/: success, inactive$/);
});

test("another GitRepo's deployment in the same environment is not deactivated", async () => {
  await apply(message("GitRepoReady", { commit: under.github.first }), { stream: "other" }, { environment: "prod" });
  await apply(message("GitRepoReady"), { stream: "ours" }, { environment: "prod" });
  expect(shown()).toEqual([`${at(under.github.first)} prod: success`, `${at(commit)} prod: success`]);
});

test("the environment's name is a template", async () => {
  await apply(message("GitRepoReady", { target: "prod" }), {}, { environment: "{{gitRepo.name}}-{{target.name}}" });
  await apply(message("GitRepoReady", { target: "prod", commit: under.github.first }));
  expect(shown().map((it) => it.replace(/^\S+ (.*): .*$/, "$1"))).toEqual(["shop-prod", `${fleet} (prod)`]);
  const outcome = await apply(message("GitRepoReady"), {}, { environment: "{{target.name}}" });
  expect(outcome).toMatchObject({
    kind: "park",
    code: "TemplateFailed",
    reason: expect.stringContaining("an empty name") as string,
  });
});

test.each([/\/deployments$/, /\/deployments\/\d+\/statuses$/])("a lost response (%s) creates no duplicate", async (path) => {
  under.github.world.fault({ kind: "resetAfter", match: { method: "POST", path }, times: 1 });
  expect((await apply(message("GitRepoReady"))).kind).toBe("unknown");
  under.restart();
  expect(await apply(message("GitRepoReady"), { verify: true })).toEqual({ kind: "delivered" });
  expect(await apply(message("GitRepoReady", { relation: "same" }))).toEqual({ kind: "delivered" });
  expect(shown()).toEqual([`${at(commit)} ${fleet}: success`]);
});

test("a rejection after the deployment was created causes no duplicate either", async () => {
  under.github.world.fault({ kind: "serverError", status: 500, match: { method: "POST", path: /statuses$/ }, times: 1 });
  expect((await apply(message("GitRepoReady"))).kind).not.toBe("delivered");
  under.github.advance(limits.unknownOutcomeMs);
  expect(await apply(message("GitRepoReady"), { verify: true })).toEqual({ kind: "delivered" });
  expect(shown()).toEqual([`${at(commit)} ${fleet}: success`]);
});

test("a commit that was replaced is closed with its result; one that never had a deployment gets none", async () => {
  const older = under.github.first;
  await apply(message("GitRepoDeploying", { commit: older }));
  const never = await under.github.shop.git.commit({ "fleet.yaml": "three" }, { message: "Third" });
  const commitResults = [older, never].map((it) => ({ commit: it, result: "deployed" as const }));
  await apply(message("GitRepoReady", { commitResults }));
  expect(shown()).toEqual([`${at(older)} ${fleet}: in_progress, inactive`, `${at(commit)} ${fleet}: success`]);
});

test("a closed deployment is reported again if its rollout continues", async () => {
  await apply(message("GitRepoDeploying"));
  await apply(message("GitRepoRemoved", { commitResults: [{ commit, result: "unreported" }] }));
  await apply(message("GitRepoDeploying", { relation: "same" }));
  expect(shown()).toEqual([`${at(commit)} ${fleet}: in_progress, error, in_progress`]);
});

test("its statuses link to the environment and to the log; both URLs are templates, the first including its host", async () => {
  const written = {
    environmentUrl: "https://{{gitRepo.name}}.preview.example.com/{{short commit}}",
    logUrl: "https://rancher.example.com/c/{{gitRepo.name}}",
    production: false,
    transient: true,
  };
  await apply(message("GitRepoReady"), {}, written);
  const [made] = under.github.shop.deployments.list({ sha: commit, task: null, environment: null });
  expect(made).toMatchObject({
    isProduction: false,
    isTransient: true,
    statuses: [
      { environmentUrl: `https://shop.preview.example.com/${at(commit)}`, logUrl: "https://rancher.example.com/c/shop" },
    ],
  });
  const writes = () => under.github.world.requests.filter((it) => it.method === "POST").length;
  const before = writes();
  under.restart();
  await apply(message("GitRepoReady", { relation: "same" }), { verify: true }, written);
  expect(writes()).toBe(before);
  await apply(message("GitRepoReady", { relation: "same" }), {}, { ...written, logUrl: "https://logs.example.com" });
  expect(writes()).toBe(before + 1);
});

test("a value inserted into the environment's host cannot leave its domain", async () => {
  const written = { environmentUrl: "https://{{gitRepo.branch}}.example.com" };
  const { gitRepo } = message("GitRepoReady");
  const outcomes = ["evil.test/", "evil.test?", "user@evil.test", "a b"].map(async (branch) => {
    return await apply(message("GitRepoReady", { gitRepo: { ...gitRepo, branch } }), {}, written);
  });
  for (const outcome of await Promise.all(outcomes)) expect(outcome).toMatchObject({ kind: "park", code: "TemplateFailed" });
  expect(shown()).toEqual([]);
});

test("a rollout's first message writes nothing, and its outcome does", async () => {
  const rollout = { startedMs: under.github.world.now() - 59_000 };
  expect(await apply(message("GitRepoDeploying", { rollout }))).toEqual({ kind: "delivered" });
  expect(shown()).toEqual([]);
  await apply(message("GitRepoReady", { relation: "same", rollout }));
  expect(shown()).toHaveLength(1);
});
