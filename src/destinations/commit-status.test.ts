import nock from "nock";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { sampleCommitStatus as config } from "../../test/support/samples/commit-status.ts";
import { sampleRule } from "../../test/support/samples/rollout.ts";
import { attemptOf, destinationUnderTest, neverAborted } from "../../test/modules/github/destination-under-test.ts";
import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { limits } from "../core/limits.ts";
import type { Message } from "../core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../core/message/sample-message.ts";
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

const posts = () => under.github.world.requests.filter((it) => it.method === "POST").length;
const gets = () => under.github.world.requests.filter((it) => it.method === "GET").length;

describe("a status on the deployed commit", () => {
  test("pending, then success, in the GitRepo's context; a new commit's status is not read first", async () => {
    expect(await apply(message("GitRepoDeploying"))).toEqual({ kind: "delivered" });
    expect(gets()).toBe(0);
    expect(await apply(message("GitRepoReady", { relation: "same" }))).toEqual({ kind: "delivered" });
    expect(shown(commit)).toEqual([
      "pending 31/40 clusters ready, 7 updating, 2 offline: c7, c9",
      "success Deployed to 40/40 clusters",
    ]);
  });

  test("a write to another server with the same host name does not count for this one", async () => {
    const token = { namespace: "team-a", name: "git", key: "token" };
    const account = { apiUrl: "https://git.example.com:8443/api/v3", credentials: { kind: "token", token } } as const;
    const elsewhere = attemptOf(config, message("GitRepoReady"), { rule: sampleRule("commitStatus", { account }) });
    await commitStatusDestination.apply(elsewhere, under.io(), neverAborted);
    const before = gets();
    await apply(message("GitRepoReady", { relation: "same" }));
    expect(gets()).toBe(before + 1);
  });

  test("an unchanged status is never posted again, by this process or after a restart", async () => {
    await apply(message("GitRepoReady"));
    await apply(message("GitRepoReady", { relation: "same" }));
    under.restart();
    await apply(message("GitRepoReady", { relation: "same" }));
    await apply(message("GitRepoReady", { relation: "first" }));
    under.restart();
    await apply(message("GitRepoReady"), { verify: true });
    under.restart();
    await apply(message("GitRepoReady", { epoch: 1 }));
    expect(posts()).toBe(1);
  });

  test.each([
    [150, 2],
    // The history is cut after ten pages, and the combined status has the rest.
    [1_100, 11],
  ])("it is found behind %i other statuses, whatever the case of its context", async (count, reads) => {
    const { shop } = under.github;
    const writer = { account: under.github.world.account("ci"), appId: null };
    shop.postStatus(
      commit,
      { state: "success", description: "Deployed to 40/40 clusters", context: context.toUpperCase() },
      writer,
    );
    for (let index = 0; index < count; index += 1)
      shop.postStatus(commit, { state: "success", context: `ci/${index % 50}` }, writer);
    await apply(message("GitRepoReady", { relation: "same" }));
    expect(posts()).toBe(0);
    expect(gets()).toBe(reads);
  });

  test("it is found behind a thousand statuses of another one", async () => {
    const writer = { account: under.github.world.account("ci"), appId: null };
    await apply(message("GitRepoReady"));
    for (let index = 0; index < 1_000; index += 1)
      under.github.shop.postStatus(commit, { state: "pending", context: "ci", description: `${index}` }, writer);
    under.restart();
    await apply(message("GitRepoReady", { relation: "same" }));
    expect(posts()).toBe(1);
  });

  test("no request is made if there is nothing to write", async () => {
    expect(await apply(message("GitRepoAdded"))).toEqual({ kind: "delivered" });
    expect(under.github.world.requests).toEqual([]);
  });
});

describe("after a lost response", () => {
  test("GitHub shows the status once", async () => {
    under.github.world.fault({ kind: "resetAfter", times: 1, match: { method: "POST" } });
    const outcome = await apply(message("GitRepoReady"));
    expect(outcome).toMatchObject({ kind: "unknown", settledMs: under.github.world.now() + limits.unknownOutcomeMs });
    under.github.advance(limits.unknownOutcomeMs);
    expect(await apply(message("GitRepoReady"), { verify: true })).toEqual({ kind: "delivered" });
    expect(shown(commit)).toEqual(["success Deployed to 40/40 clusters"]);
  });

  test("the slot's cached state is dropped", async () => {
    await apply(message("GitRepoDeploying"));
    under.github.world.fault({ kind: "resetAfter", times: 1, match: { method: "POST" } });
    await apply(message("GitRepoReady", { relation: "same" }));
    under.github.advance(limits.unknownOutcomeMs);
    await apply(message("GitRepoReady", { relation: "same" }), { verify: true });
    expect(shown(commit)).toHaveLength(2);
  });

  test("a status that did not arrive is posted", async () => {
    under.github.world.fault({ kind: "resetBefore", times: 1, match: { method: "POST" } });
    expect(await apply(message("GitRepoReady"))).toMatchObject({ kind: "unknown" });
    under.github.advance(limits.unknownOutcomeMs);
    await apply(message("GitRepoReady"), { verify: true });
    expect(shown(commit)).toHaveLength(1);
  });

  test("of several writes, the finished ones are skipped", async () => {
    const commitResults = [{ commit: under.github.first, result: "deployed" }] as const;
    under.github.world.fault({
      kind: "serverError",
      status: 502,
      times: 1,
      match: { method: "POST", path: new RegExp(under.github.first) },
    });
    expect(await apply(message("GitRepoReady", { commitResults }))).toMatchObject({ kind: "unknown" });
    under.github.advance(limits.unknownOutcomeMs);
    expect(await apply(message("GitRepoReady", { commitResults }), { verify: true })).toEqual({ kind: "delivered" });
    expect([shown(commit), shown(under.github.first)].map((it) => it.length)).toEqual([1, 1]);
  });

  test("a failed read is retried without verification", async () => {
    under.github.world.fault({ kind: "serverError", status: 503, times: 1 });
    expect(await apply(message("GitRepoReady", { relation: "same" }))).toMatchObject({ kind: "retry", notBeforeMs: 0 });
  });
});

describe("commits that were replaced", () => {
  const replaced = (result: Message["commitResults"][number]["result"]) => [{ commit: under.github.first, result }];
  const onFirst = (event: Message["event"]) => message(event, { commit: under.github.first, relation: "first" });

  test("waits for the one that replaced it, then shares its outcome", async () => {
    await apply(onFirst("GitRepoDeploying"));
    await apply(message("GitRepoDeploying", { commitResults: replaced("waiting") }));
    await apply(message("GitRepoReady", { commitResults: replaced("deployed") }));
    expect(shown(under.github.first).slice(1)).toEqual([
      `pending Replaced by ${commit.slice(0, 7)}; waiting for its outcome`,
      `success Deployed with ${commit.slice(0, 7)} to 40/40 clusters`,
    ]);
  });

  test("one without a status does not get a pending status", async () => {
    await apply(message("GitRepoDeploying", { commitResults: replaced("waiting") }));
    expect(shown(under.github.first)).toEqual([]);
  });

  test("its own failure is final, even if the response was lost and the process died", async () => {
    await apply(onFirst("GitRepoFailed"));
    under.restart();
    await apply(message("GitRepoDeploying", { commitResults: replaced("waiting") }));
    await apply(message("GitRepoReady", { commitResults: replaced("deployed") }));
    expect(shown(under.github.first)).toHaveLength(1);
  });

  test("a write that only closes a pending status does not replace an outcome", async () => {
    await apply(onFirst("GitRepoReady"));
    await apply(message("GitRepoRemoved", { commitResults: replaced("removed") }));
    expect(shown(under.github.first)).toEqual(["success Deployed to 40/40 clusters"]);
    await apply(message("GitRepoDeploying"));
    await apply(message("GitRepoRemoved", { commitResults: [{ commit, result: "removed" }] }));
    expect(shown(commit).at(-1)).toBe("error GitRepo deleted before this commit was deployed");
  });
});

describe("a rollback", () => {
  const back = () => message("GitRepoRolledBack", { rolledBackTo: under.github.first });

  test("fails the newer commit; the older one keeps its success and its text", async () => {
    await apply(message("GitRepoReady", { commit: under.github.first, relation: "first", rollout: { changed: false } }));
    await apply(back());
    expect(shown(commit)).toEqual([`failure Rolled back to ${under.github.first.slice(0, 7)} on 40/40 clusters`]);
    expect(shown(under.github.first)).toEqual(["success No changes; 40/40 clusters ready"]);
  });

  test("gives the older commit a success if it had none", async () => {
    await apply(back());
    expect(shown(under.github.first)).toEqual(["success Deployed to 40/40 clusters"]);
  });

  test("while it is in progress, a commit that was deployed before does not become pending again, even after a restart", async () => {
    const older = { commit: under.github.first, rolledBackFrom: commit, relation: "behind", epoch: 1 } as const;
    await apply(message("GitRepoReady", { commit: under.github.first, relation: "first" }));
    under.restart();
    await apply(message("GitRepoDeploying", older));
    expect(shown(under.github.first)).toEqual(["success Deployed to 40/40 clusters"]);
  });

  test("to a running commit, from one that GitHub no longer has, is reported with a note", async () => {
    const gone = "1".repeat(40);
    const outcome = await apply(message("GitRepoRolledBack", { commit: gone, rolledBackTo: under.github.first, createdMs: 0 }));
    expect(outcome).toMatchObject({
      kind: "delivered",
      remark: expect.stringContaining("not shown on 1111111: GitHub 422") as string,
    });
    expect(shown(under.github.first)).toHaveLength(1);
  });
});
