import nock from "nock";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { sampleCommitStatus as config } from "../../test/support/samples/commit-status.ts";
import { acmeShop, attemptOf, destinationUnderTest, neverAborted } from "../../test/modules/github/destination-under-test.ts";
import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { limits } from "../core/limits.ts";
import type { Message } from "../core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../core/message/sample-message.ts";
import { NotInstalledError } from "../hosts/shared/not-installed-error.ts";
import { commitStatusDestination } from "./commit-status.ts";

let under: Awaited<ReturnType<typeof destinationUnderTest>>;
let commit = "";
beforeEach(async () => {
  under = await destinationUnderTest();
  commit = await under.github.shop.git.commit({ "fleet.yaml": "two" }, { message: "Second" });
});
afterEach(async () => {
  nock.cleanAll();
  await under.close();
  expect(under.github.world.violations).toEqual([]);
});

const context = "fleet/fleet-default/shop";
const message = (event: Message["event"], changes: SampleOverrides = {}) =>
  createSampleMessage(event, { commit, epoch: 0, pullRequests: [], createdMs: under.github.world.now(), ...changes });

async function apply(input: Message, fields: { verify?: boolean } = {}): Promise<SendOutcome> {
  return await commitStatusDestination.apply(attemptOf(config, input, fields), under.io(), neverAborted);
}

/** "state description" of every status in our context, oldest first. */
function shown(sha: string): string[] {
  const statuses = under.github.world.statuses("acme/shop", sha).filter((it) => it.context === context);
  return statuses.map((it) => `${it.state} ${it.description}`).toReversed();
}

const gets = () => under.github.world.requests.filter((it) => it.method === "GET").length;

describe("statuses that cannot be written", () => {
  test("a commit that GitHub does not have yet is retried soon; after 5 min it is parked", async () => {
    const { shop, world, advance } = under.github;
    shop.hideCommit(commit);
    const input = message("GitRepoReady");
    expect(await apply(input)).toMatchObject({
      kind: "retry",
      notBeforeMs: world.now() + limits.queryUnknownCommitMs,
      endpointUntilMs: 0,
    });
    advance(limits.commitUnknownForNowMs);
    expect(await apply(input)).toMatchObject({
      kind: "park",
      code: "Refused",
      reason: expect.stringContaining("No commit found") as string,
    });
    shop.revealCommit(commit);
    expect(await apply(input)).toEqual({ kind: "delivered" });
  });

  test("several commits that GitHub does not have yet are retried together, and none of them earlier", async () => {
    const { shop, world, advance, first } = under.github;
    for (const sha of [commit, first]) shop.hideCommit(sha);
    const octokit = under.github.octokit();
    octokit.hook.after("request", () => advance(3_000));
    octokit.hook.error("request", (error) => {
      advance(3_000);
      throw error;
    });
    const attempt = attemptOf(config, message("GitRepoReady", { commitResults: [{ commit: first, result: "deployed" }] }));
    const outcome = await commitStatusDestination.apply(attempt, under.io({ github: async () => octokit }), neverAborted);
    expect(outcome).toMatchObject({ kind: "retry", notBeforeMs: world.now() + limits.queryUnknownCommitMs });
  });

  test("an older commit still gets its status after one 404", async () => {
    const { first } = under.github;
    const octokit = under.github.octokit();
    let refusals = 1;
    octokit.hook.before("request", (request) => {
      if (request["sha"] === first && request.method === "POST" && refusals-- > 0)
        throw Object.assign(new Error("Not Found"), { status: 404, response: { headers: {} } });
    });
    const attempt = attemptOf(config, message("GitRepoReady", { commitResults: [{ commit: first, result: "deployed" }] }));
    expect(await commitStatusDestination.apply(attempt, under.io({ github: async () => octokit }), neverAborted)).toEqual({
      kind: "delivered",
    });
    expect([refusals, shown(first)]).toEqual([-1, [expect.stringMatching(/^success Deployed with/)]]);
  });

  test("a pull request's head that is gone blocks nothing else", async () => {
    const [pullRequest] = createSampleMessage("GitRepoReady").pullRequests;
    const pullRequests = [
      { ...pullRequest!, headSha: "2".repeat(40) },
      { ...pullRequest!, headSha: under.github.first },
    ];
    const outcome = await apply(message("GitRepoReady", { pullRequests, createdMs: 0 }));
    expect(outcome).toMatchObject({ kind: "delivered", remark: expect.stringContaining("2222222") as string });
    expect(shown(under.github.first)).toEqual(["success Deployed to 40/40 clusters"]);
  });

  test("a commit with 1000 statuses is parked with GitHub's message, and the others are written", async () => {
    const { shop, world, first } = under.github;
    const ada = { account: world.account("ada"), appId: null };
    for (let index = 0; index < 1_000; index += 1) shop.postStatus(commit, { state: "pending", context }, ada);
    const commitResults = [{ commit: first, result: "deployed" }] as const;
    const outcome = await apply(message("GitRepoReady", { relation: "same", commitResults }));
    expect(outcome).toMatchObject({
      kind: "park",
      code: "Refused",
      reason: expect.stringContaining("This SHA and context has reached the maximum number of statuses.") as string,
    });
    expect(shown(first)).toEqual([`success Deployed with ${commit.slice(0, 7)} to 40/40 clusters`]);
  });

  test("a missing repository is detected with one request, however many commits are to be written", async () => {
    const commitResults = Array.from(
      { length: 50 },
      (_, index) => ({ commit: `${index}`.padStart(40, "a"), result: "deployed" }) as const,
    );
    const attempt = attemptOf(config, message("GitRepoReady", { commitResults }), {
      repository: { ...acmeShop, name: "gone" },
    });
    expect(await commitStatusDestination.apply(attempt, under.io(), neverAborted)).toMatchObject({
      kind: "park",
      code: "NotFound",
    });
    expect(under.github.world.requests).toHaveLength(1);
  });

  test("if a commit is not found because the repository is missing, the message is parked", async () => {
    const { first } = under.github;
    await apply(message("GitRepoReady", { commit: first, relation: "first" }));
    const octokit = under.github.octokit();
    octokit.hook.before("request", (options) => {
      options["repo"] = "gone";
    });
    const rolledBack = attemptOf(config, message("GitRepoRolledBack", { rolledBackTo: first }));
    const outcome = await commitStatusDestination.apply(rolledBack, under.io({ github: async () => octokit }), neverAborted);
    expect(outcome).toMatchObject({ kind: "park", code: "NotFound" });
  });

  test("a missing permission parks the message, and is named", async () => {
    const { id } = under.github.world.install("acme/shop", { metadata: "read", contents: "read" });
    const octokit = under.github.octokit(under.github.world.installations.createToken(id).token);
    const io = under.io({ github: async () => octokit });
    const outcome = await commitStatusDestination.apply(attemptOf(config, message("GitRepoReady")), io, neverAborted);
    expect(outcome).toMatchObject({
      kind: "park",
      code: "Refused",
      reason: expect.stringMatching(/not accessible by integration.*Grant/) as string,
    });
  });

  test("a truncated list is not mistaken for an empty one", async () => {
    nock(under.github.url)
      .get(/status/)
      .query(true)
      .reply(200, '[{"id":1,', { "content-type": "application/json" });
    expect(await apply(message("GitRepoReady", { relation: "same" }))).toMatchObject({
      kind: "retry",
      reason: "GitHub's response was truncated",
    });
    expect(under.github.world.requests).toEqual([]);
  });

  test("a rate limit pauses the endpoint until it ends, and the slot's state stays cached", async () => {
    await apply(message("GitRepoDeploying"));
    under.github.world.fault({ kind: "secondaryLimit", retryAfterSeconds: 30, times: 1 });
    const untilMs = under.github.world.now() + 30_000;
    const outcome = await apply(message("GitRepoFailed", { relation: "same" }));
    expect(outcome).toMatchObject({ kind: "retry", notBeforeMs: untilMs, endpointUntilMs: untilMs });
    await apply(message("GitRepoFailed", { relation: "same" }));
    expect(gets()).toBe(0);
    expect(shown(commit)).toHaveLength(2);
  });

  test("no repository on GitHub, or no App there, parks with the remedy", async () => {
    const nowhere = attemptOf(config, message("GitRepoReady"), { repository: null });
    expect(await commitStatusDestination.apply(nowhere, under.io(), neverAborted)).toMatchObject({
      kind: "park",
      code: "NotOnGitHub",
    });
    const io = under.io({ github: () => Promise.reject(new NotInstalledError("Install it there")) });
    expect(await commitStatusDestination.apply(attemptOf(config, message("GitRepoReady")), io, neverAborted)).toEqual({
      kind: "park",
      code: "NotInstalled",
      reason: "Install it there",
    });
  });
});
