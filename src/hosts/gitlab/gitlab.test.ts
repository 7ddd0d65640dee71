import { afterEach, beforeEach, expect, test } from "vitest";
import { createAuthority } from "../../../simulator/world/certificates.ts";
import { connectedHosts, simulatedGitLab } from "../../../test/e2e/contract/host-under-test.ts";
import { neverAborted, testInstance } from "../../../test/modules/github/destination-under-test.ts";
import { sampleRule } from "../../../test/support/samples/rollout.ts";
import { buildMessageRow } from "../../core/reports/comments/rollout-row.ts";
import { buildHostConfig, type HostSpec } from "../../core/destination/host-spec.ts";
import type { Message } from "../../core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../../core/message/sample-message.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { sendToDestination } from "../index.ts";

let server: Awaited<ReturnType<typeof simulatedGitLab>>;
let hosts: Awaited<ReturnType<typeof connectedHosts>>;
let first: string;
beforeEach(async () => {
  [server, hosts] = [await simulatedGitLab(), await connectedHosts()];
  first = server.git.head("main")!;
});
afterEach(async () => Promise.all([server.close(), hosts.close()]));

/** Sends a message as a new process would, with empty caches. */
async function send(written: HostSpec, event: Message["event"], changes: SampleOverrides = {}, host = hosts.as(server)) {
  const message = createSampleMessage(event, {
    commit: first,
    pullRequests: [],
    ...changes,
    rollout: { startedMs: 0, ...changes.rollout },
  });
  const config = buildHostConfig({ gitlab: written });
  const slots = new SlotMemories();
  const unexpected = () => Promise.reject(new Error("not needed"));
  const io = {
    host,
    http: unexpected,
    readSecret: unexpected,
    now: () => 0,
    withSlot: slots.withSlot.bind(slots),
    getRows: () => [buildMessageRow(message)],
  };
  const attempt = {
    rule: sampleRule(config.type, { config }),
    message,
    stream: "s",
    instance: testInstance,
    repository: server.repository,
    verify: true,
  };
  return await sendToDestination(attempt, io, neverAborted);
}

async function deliver(...given: Parameters<typeof send>): Promise<void> {
  expect(await send(...given)).toEqual({ kind: "delivered" });
}

test("a rollout is one job, which ends in the pipeline in which it began, even with a link that is too long", async () => {
  const pipeline_id = server.project.addPipeline(first, "main");
  const targetUrl = `https://example.com/${"a".repeat(255)}`;
  for (const description of ["1 of 3", "2 of 3"]) await deliver({ commitStatus: { description } }, "GitRepoDeploying");
  expect(server.project.jobs).toMatchObject([{ status: "running", description: "1 of 3" }]);
  server.project.addPipeline(first, "main");
  for (let count = 0; count < 2; count += 1) await deliver({ commitStatus: { targetUrl } }, "GitRepoReady");
  expect(server.project.jobs).toMatchObject([{ status: "success", ref: "main", pipeline_id }]);
});

test("the job of a deleted GitRepo is canceled, though its branch is no longer known", async () => {
  await deliver({ commitStatus: {} }, "GitRepoDeploying");
  const gitRepo = { ...createSampleMessage("GitRepoRemoved").gitRepo, branch: "" };
  await deliver({ commitStatus: {} }, "GitRepoRemoved", { gitRepo, commitResults: [{ commit: first, result: "removed" }] });
  expect(server.project.jobs).toMatchObject([{ status: "canceled", ref: "main" }]);
});

test("a title runs no command, the comment is found after an empty page, and the merged branch gets no pipeline", async () => {
  const headSha = await server.git.commit({ a: "" }, { branch: "change", parents: [first] });
  const number = await server.openPullRequest("change", "/close");
  const { notes } = server.project.mergeRequest(number);
  for (let id = 1; id <= 100; id += 1) notes.push({ id, author: { id: 9, username: "other" }, body: "", isHidden: true });
  const pullRequests = [{ number, title: "/close !2", headSha, mergeCommit: first, url: "" }];
  for (const word of ["One", "Two"])
    await deliver({ pullRequestComment: { body: `${word}\n\n{{pullRequest.title}}` } }, "GitRepoReady", { pullRequests });
  expect(server.project.commands).toEqual([]);
  expect(notes.slice(100).map((it) => it.body)).toEqual([expect.stringContaining("Two\n\n\u200B/close !\u200B2")]);
  await deliver({ commitStatus: {} }, "GitRepoReady", { pullRequests });
  expect(server.project.pipelines.map((it) => it.sha)).toEqual([first]);
});

test("the newest successful deployment is the commit that runs, and a repeated message adds none", async () => {
  const [second, third] = [await server.git.commit({ a: "" }), await server.git.commit({ b: "" })];
  const story: readonly (readonly [Message["event"], SampleOverrides])[] = [
    ["GitRepoReady", {}],
    ["GitRepoDeploying", { commit: second }],
    ["GitRepoDeploying", { commit: third, commitResults: [{ commit: second, result: "waiting" }] }],
    ["GitRepoFailed", { commit: third }],
    ["GitRepoReady", { commit: third, commitResults: [{ commit: second, result: "deployed" }] }],
    ["GitRepoRolledBack", { commit: third, rolledBackTo: first }],
  ];
  for (const message of story.flatMap((it) => [it, it])) await deliver({ deployment: {} }, ...message);
  expect(server.project.deployments).toMatchObject([
    { sha: first, status: "success", environment: "fleet-default.shop", ref: "main", tag: false },
    { sha: second, status: "canceled" },
    { sha: third, status: "success" },
    { sha: first, status: "success" },
  ]);
});

test("a project with CI/CD disabled gets no deployment, but a token without the permission is denied", async () => {
  const reader = hosts.as(server, { token: server.tokens.reader });
  expect(await send({ deployment: {} }, "GitRepoReady", {}, reader)).not.toEqual({ kind: "delivered" });
  server.project.disabled.add("builds");
  await deliver({ deployment: {} }, "GitRepoReady");
  expect(server.project.deployments).toEqual([]);
});

test("a company's certificate needs its CA, and the address must pass the guard", async () => {
  const authority = createAuthority("the company");
  await server.close();
  server = await simulatedGitLab({ tls: authority.issue("gitlab", { hosts: ["127.0.0.1"] }) });
  const ready = [{ commitStatus: {} }, "GitRepoReady", { commit: server.git.head("main")! }] as const;
  expect(await send(...ready)).toMatchObject({
    kind: "retry",
    reason: expect.stringContaining("gitlab.tls.caSecretRef") as string,
  });
  await deliver(...ready, hosts.as(server, { tls: { caSecretRef: { name: "ca", key: authority.certificate } } }));
  await hosts.close();
  hosts = await connectedHosts([]);
  expect(await send(...ready)).toMatchObject({ kind: "park", code: "EgressRefused" });
});
