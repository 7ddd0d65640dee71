import { afterEach, beforeEach, expect, test } from "vitest";
import { sampleCommitStatus } from "../../../test/support/samples/commit-status.ts";
import {
  acmeShop,
  attemptOf,
  destinationUnderTest,
  neverAborted,
  type DestinationUnderTest,
} from "../../../test/modules/github/destination-under-test.ts";
import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import type { Message } from "../../core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../../core/message/sample-message.ts";
import { hostKinds } from "../../core/destination/kinds.ts";
import { checkRunDestination } from "./check-run.ts";
import { commitStatusDestination } from "../../destinations/commit-status.ts";

let under: DestinationUnderTest;
let commit = "";
beforeEach(async () => {
  under = await destinationUnderTest({ asApp: true });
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

async function apply(input: Message, fields: { verify?: boolean; stream?: string } = {}): Promise<SendOutcome> {
  return await checkRunDestination.apply(attemptOf(hostKinds.checkRun.config({}), input, fields), under.io(), neverAborted);
}

const runs = (sha = commit) => under.github.shop.checkRuns.list(sha);
const shown = (sha = commit) => runs(sha).map((it) => `${it.status} ${it.conclusion} ${it.title}`);
const writes = () =>
  under.github.world.requests.filter((it) => it.method !== "GET" && !it.path.includes("/access_tokens")).length;

test("is created once for a commit and updated in place: in progress, then its outcome", async () => {
  expect(await apply(message("GitRepoDeploying"))).toEqual({ kind: "delivered" });
  expect(shown()).toEqual(["in_progress null 31/40 clusters ready, 7 updating, 2 offline: c7, c9"]);
  const [first] = runs();
  expect(await apply(message("GitRepoReady", { relation: "same" }))).toEqual({ kind: "delivered" });
  expect(shown()).toEqual(["completed success Deployed to 40/40 clusters"]);
  expect(runs()[0]?.id).toBe(first?.id);
});

test("a commit whose own app runs has a success, without the errors of another app", async () => {
  const description = "cart 2 deployed to 3/3 clusters";
  const status = { commit, state: "success", description, publicDescription: description, overwrites: "anything" } as const;
  await apply({ ...message("GitRepoFailed"), own: { commits: [status], heads: new Map() } });
  expect([shown(), runs()[0]?.summary]).toEqual([[`completed success ${status.description}`], status.description]);
});

test("a failure has a page with a table of clusters and errors", async () => {
  await apply(message("GitRepoFailed"));
  expect(shown()).toEqual([
    'completed failure 2/40 clusters failed: c1, c7: shop-web: Deployment.apps "web": spec.selector: field is immutable',
  ]);
  expect(runs()[0]?.summary?.replace(commit.slice(0, 7), "COMMIT")).toMatchInlineSnapshot(`
    "fleet-default/shop: COMMIT failed: 2/40 clusters failed: c1, c7: shop-web: Deployment.apps "web": spec.selector: field is immutable

    | Clusters | | |
    |---|---|---|
    | Ready | 38/40 |  |
    | Failed | 2/40 | c1, c7 |

    ### Errors

    **c1**, bundle shop-web

    \`\`\`text
    cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: field is immutable
    \`\`\`

    **c7**, bundle shop-web

    \`\`\`text
    cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: field is immutable
    \`\`\`"
  `);
});

test("unchanged content is not written again, even after a restart; a lost response creates no duplicate", async () => {
  under.github.world.fault({ kind: "resetAfter", match: { method: "POST", path: /check-runs/ }, times: 1 });
  expect((await apply(message("GitRepoReady"))).kind).toBe("unknown");
  under.restart();
  expect(await apply(message("GitRepoReady"), { verify: true })).toEqual({ kind: "delivered" });
  expect(await apply(message("GitRepoReady", { relation: "same" }))).toEqual({ kind: "delivered" });
  expect(runs()).toHaveLength(1);
  expect(writes()).toBe(1);
});

test("another App's check run of the same name is not ours", async () => {
  under.github.shop.createCheckRun(commit, { name: "fleet/fleet-default/shop rollout", externalId: "theirs", status: "queued" });
  await apply(message("GitRepoReady"), { verify: true });
  expect(shown()).toEqual(["completed success Deployed to 40/40 clusters", "queued null null"]);
});

test("two streams have check runs of their own", async () => {
  await apply(message("GitRepoReady"), { stream: "one" });
  under.restart();
  await apply(message("GitRepoReady"), { stream: "other", verify: true });
  expect(runs()).toHaveLength(2);
});

test("never has the name of a status (github-facts §1.2)", async () => {
  const input = message("GitRepoReady");
  await apply(input);
  await commitStatusDestination.apply(attemptOf(sampleCommitStatus, input), under.io(), neverAborted);
  const [status] = under.github.world.statuses("acme/shop", commit);
  expect(runs()[0]?.name).toBe(`${status?.context} rollout`);
});

test("after a rollback, the newer commit's run shows the rollback, and the older commit's shows that it is deployed", async () => {
  const older = under.github.first;
  await apply(message("GitRepoReady", { commit: older }));
  await apply(message("GitRepoReady"));
  await apply(message("GitRepoRolledBack", { rolledBackTo: older, epoch: 1 }));
  expect(shown()).toEqual(["completed failure Rolled back to 6d9b4c9 on 40/40 clusters".replace("6d9b4c9", older.slice(0, 7))]);
  expect(shown(older)).toEqual(["completed success Deployed to 40/40 clusters"]);
});

test("a rolled-back commit that deploys again is in progress, even if the first request may have arrived", async () => {
  await apply(message("GitRepoRolledBack", { rolledBackTo: under.github.first, epoch: 1 }));
  await apply(message("GitRepoDeploying", { epoch: 1, mayHaveOutcome: true }), { verify: true });
  // GitHub keeps completed check runs, and shows the newest.
  expect(shown()).toEqual([
    "in_progress null 31/40 clusters ready, 7 updating, 2 offline: c7, c9",
    `completed failure Rolled back to ${under.github.first.slice(0, 7)} on 40/40 clusters`,
  ]);
  under.restart();
  await apply(message("GitRepoReady", { relation: "same", epoch: 1 }), { verify: true });
  expect(shown()[0]).toBe("completed success Deployed to 40/40 clusters");
  expect(runs()).toHaveLength(2);
});

test("a check run that GitHub marks stale after 14 days still gets its outcome", async () => {
  await apply(message("GitRepoDeploying"));
  under.restart();
  const { octokit } = await under.io().host.open(acmeShop, neverAborted);
  octokit.hook.after("request", ({ data }) => {
    const { check_runs: listed = [] } = data as { check_runs?: { conclusion: string | null }[] };
    for (const run of listed) run.conclusion ??= "stale";
  });
  const newer = await under.github.shop.git.commit({ "fleet.yaml": "three" }, { message: "Third" });
  const input = message("GitRepoReady", { commit: newer, commitResults: [{ commit, result: "deployed" }] });
  await checkRunDestination.apply(
    attemptOf(hostKinds.checkRun.config({}), input),
    under.io({ github: async () => octokit }),
    neverAborted,
  );
  expect(shown()).toEqual([`completed success Deployed with ${newer.slice(0, 7)} to 40/40 clusters`]);
});

test("if an update fails, the check runs are read again, because ours may be gone", async () => {
  await apply(message("GitRepoDeploying"));
  const { octokit } = await under.io().host.open(acmeShop, neverAborted);
  let refusals = 1;
  octokit.hook.wrap("request", async (request, options) => {
    if (options.method !== "PATCH" || (refusals -= 1) < 0) return await request(options);
    throw Object.assign(new Error("Not Found"), { status: 404, response: { headers: {} } });
  });
  const input = attemptOf(hostKinds.checkRun.config({}), message("GitRepoReady", { relation: "same" }));
  const refused = await checkRunDestination.apply(input, under.io({ github: async () => octokit }), neverAborted);
  expect(refused).toMatchObject({ kind: "park", code: "NotFound" });
  const asked = under.github.world.requests.length;
  expect(await apply(message("GitRepoReady", { relation: "same" }))).toEqual({ kind: "delivered" });
  expect(under.github.world.requests.slice(asked).map((it) => it.method)).toContain("GET");
});

test("a commit that will never be deployed is cancelled, because it did not fail", async () => {
  await apply(message("GitRepoDeploying"));
  await apply(message("GitRepoRemoved", { commitResults: [{ commit, result: "removed" }] }));
  expect(shown()).toEqual(["completed cancelled GitRepo deleted before this commit was deployed"]);
});

test("a user's token may not write one: the stream is parked with that reason", async () => {
  const octokit = under.github.octokit();
  const io = under.io({ github: async () => octokit });
  const outcome = await checkRunDestination.apply(
    attemptOf(hostKinds.checkRun.config({}), message("GitRepoReady")),
    io,
    neverAborted,
  );
  expect(outcome).toMatchObject({
    kind: "park",
    reason: expect.stringContaining("You must authenticate via a GitHub App") as string,
  });
});

test("1 MB of hostile errors fits on the page, and stays in its blocks", async () => {
  const evil = "</details> | cell | @acme/owners <!-- signalman:v1 --> ``` ~~~ \u202e".repeat(16_000);
  const clusters = Array.from({ length: 200 }, (_, index) => ({ cluster: `c${index} | @all`, bundle: "web", message: evil }));
  const failure = { kind: "cluster" as const, message: evil, clusters };
  expect(await apply(message("GitRepoFailed", { rollout: { failure } }))).toEqual({ kind: "delivered" });
  const page = runs()[0]?.summary ?? "";
  expect(page.length).toBeGreaterThan(40_000);
  expect(page).toMatch(/more errors are not shown\.$/);
  expect(page.replaceAll(/(`{3,})text\n[\s\S]*?\n\1/g, "")).not.toMatch(/<!--|@acme|@all|<\/details>/);
});

test("needs a repository on GitHub", async () => {
  const attempt = attemptOf(hostKinds.checkRun.config({}), message("GitRepoReady"), { repository: null });
  expect(await checkRunDestination.apply(attempt, under.io(), neverAborted)).toMatchObject({ kind: "park", code: "NotOnGitHub" });
  expect(acmeShop.host).toBe("github.com");
});

test("the Details link is detailsUrl, and nothing is written again after a restart", async () => {
  const config = hostKinds.checkRun.config({ detailsUrl: "https://rancher.example.com/c/{{gitRepo.name}}" });
  const applied = async (verify: boolean) =>
    await checkRunDestination.apply(attemptOf(config, message("GitRepoReady"), { verify }), under.io(), neverAborted);
  expect(await applied(false)).toEqual({ kind: "delivered" });
  expect(runs().map((it) => it.detailsUrl)).toEqual(["https://rancher.example.com/c/shop"]);
  under.restart();
  await applied(true);
  expect(writes()).toBe(1);
});

test("a rollout's first message writes nothing, and its outcome does", async () => {
  const rollout = { startedMs: under.github.world.now() - 59_000 };
  expect(await apply(message("GitRepoDeploying", { rollout }))).toEqual({ kind: "delivered" });
  expect(shown()).toEqual([]);
  await apply(message("GitRepoReady", { relation: "same", rollout }));
  expect(shown()).toHaveLength(1);
});
