import { afterEach, beforeEach, describe, expect, test } from "vitest";
import {
  attemptOf,
  destinationUnderTest,
  type DestinationUnderTest,
  neverAborted,
} from "../../test/modules/github/destination-under-test.ts";
import { hostKinds } from "../core/destination/kinds.ts";
import type { Message } from "../core/message/message.ts";
import { createSampleMessage } from "../core/message/sample-message.ts";
import { SlotMemories } from "../engine/slot-memories.ts";
import { checkRunDestination } from "../hosts/github/check-run.ts";
import { commitStatusDestination } from "./commit-status.ts";
import type { Instance } from "./destination.ts";
import { addTagToLink, parseTaggedLink } from "./mark-authors.ts";

test.each([
  ["https://example.com/a?b", "https://example.com/a?b#:~:signalman=0123abcd-ok"],
  ["https://example.com/a#b", "https://example.com/a#b:~:signalman=0123abcd-ok"],
  ["https://example.com/a#:~:text=b", "https://example.com/a#:~:text=b&signalman=0123abcd-ok"],
])("the tag leaves %s as it is", (link, tagged) => {
  const author = { ids: ["0123abcd"], hasSucceeded: true };
  expect(addTagToLink(link, author)).toBe(tagged);
  expect([parseTaggedLink(tagged), parseTaggedLink(link)]).toEqual([
    { link, author },
    { link, author: null },
  ]);
});

let under: DestinationUnderTest;
let commit = "";
beforeEach(async () => {
  under = await destinationUnderTest({ asApp: true });
  commit = await under.github.shop.git.commit({ "fleet.yaml": "two" }, { message: "Second" });
});
afterEach(() => under.close());

const context = "fleet/fleet-default/shop";
const [pending, failure, success] = ["GitRepoDeploying", "GitRepoFailed", "GitRepoReady"] as const;

/** Starts a process, and returns its function that reports an event. `isResumed`: the commit was reported before. */
function start(type: "commitStatus" | "checkRun", ids: Pick<Instance, "cluster" | "currentCluster">, { isResumed = false } = {}) {
  const slots = new SlotMemories();
  const io = under.io({ withSlot: (slot, work) => slots.withSlot(slot, work) });
  const fields = { instance: { name: "", shard: "", ...ids }, verify: isResumed };
  return async (event: Message["event"]) => {
    const message = createSampleMessage(event, { commit, epoch: 0, pullRequests: [], rollout: { startedMs: 0 } });
    const outcome = await (type === "checkRun"
      ? checkRunDestination.apply(attemptOf(hostKinds.checkRun.config({}), message, fields), io, neverAborted)
      : commitStatusDestination.apply(attemptOf(hostKinds.commitStatus.config({}), message, fields), io, neverAborted));
    return outcome.kind === "park" ? outcome.code : outcome.kind;
  };
}

/** GitHub shows the newest status, or the newest run. */
function getShown(): string | undefined {
  const { statuses, checkRuns } = under.github.shop;
  const [run] = checkRuns.list(commit).toSorted((one, other) => other.id - one.id);
  if (run !== undefined) return run.conclusion ?? "pending";
  return statuses.list(commit).toSorted((one, other) => other.id - one.id)[0]?.state;
}

function postWithoutTag(state: "pending" | "failure"): void {
  under.github.shop.postStatus(commit, { state, context }, { account: under.github.world.account("ada"), appId: null });
}

describe.each(["commitStatus", "checkRun"] as const)("two installations with one App, and a %s", (type) => {
  const startTwo = () => [start(type, { cluster: "east" }), start(type, { cluster: "west" })] as const;

  test.each([
    [failure, "failure"],
    [pending, "pending"],
  ] as const)("after the other's %s, our own pending does not clear the way for a success", async (event, state) => {
    const [east, west] = startTwo();
    await east(event);
    await west(pending);
    expect([await west(success), getShown()]).toEqual(["OtherWriter", state]);
    expect([await east(success), getShown()]).toEqual(["delivered", "success"]);
    expect([await west(success), getShown()]).toEqual(["delivered", "success"]);
  });

  test("a failure is shown over the other's newer success", async () => {
    const [east, west] = startTwo();
    await east(success);
    await west(success);
    await east(failure);
    expect(getShown()).toBe("failure");
  });

  test("two successes at the same moment do not wait for each other", async () => {
    const both = startTwo();
    for (const event of [pending, success]) await Promise.all(both.map((report) => report(event)));
    expect(getShown()).toBe("success");
  });

  test("an installation that fails after its success was blocked blocks the other", async () => {
    const [east, west] = startTwo();
    await east(failure);
    await west(pending);
    await west(success);
    await west(failure);
    expect([await east(success), getShown()]).toEqual(["OtherWriter", "failure"]);
  });

  test.each([
    ["a restore into another cluster", { cluster: "old" }, { cluster: "old", currentCluster: "new" }],
    ["a restore that came after the first report", { cluster: "new" }, { cluster: "old", currentCluster: "new" }],
    ["a reinstall of a restored installation", { cluster: "old", currentCluster: "new" }, { cluster: "new" }],
  ])("a failure stays ours after %s", async (_, before, after) => {
    await start(type, before)(failure);
    expect([await start(type, after)(success), getShown()]).toEqual(["delivered", "success"]);
  });
});

test.each(["pending", "failure"] as const)(
  "a %s status of 0.6.0, which has no tag, is replaced after the upgrade",
  async (state) => {
    postWithoutTag(state);
    const report = start("commitStatus", { cluster: "east" }, { isResumed: true });
    await report(pending);
    expect([await report(success), getShown()]).toEqual(["delivered", "success"]);
  },
);

test("a failure without a tag on a commit that we had not reported is another's", async () => {
  postWithoutTag("failure");
  const report = start("commitStatus", { cluster: "east" });
  await report(pending);
  expect([await report(success), getShown()]).toEqual(["OtherWriter", "failure"]);
});

test("a success does not replace the error with which another installation has closed its failure", async () => {
  const [east, west] = [start("commitStatus", { cluster: "east" }), start("commitStatus", { cluster: "west" })];
  await east(failure);
  const { shop, world } = under.github;
  const targetUrl = shop.statuses.list(commit)[0]?.targetUrl ?? null;
  shop.postStatus(commit, { state: "error", context, targetUrl }, { account: world.account("ada"), appId: null });
  await west(pending);
  expect([await west(success), getShown()]).toEqual(["OtherWriter", "error"]);
});

test("a healthy commit costs two writes and one read", async () => {
  const report = start("commitStatus", { cluster: "east" });
  await report(pending);
  await report(success);
  const requests = under.github.world.requests.filter((it) => it.path.includes("/status"));
  expect(requests.map((it) => it.method)).toEqual(["POST", "GET", "POST"]);
});
