import { withoutLandings } from "../../../../test/support/samples/landings.ts";
import { expect, test } from "vitest";
import { createSampleMessage } from "../../message/sample-message.ts";
import { sampleRule } from "../../../../test/support/samples/rollout.ts";
import { limits } from "../../limits.ts";
import { orphanStream, sweepOrphans, orphanKeptMs } from "./orphan.ts";
import { type DeliveryState, newDeliveryState, openStream } from "../../delivery/stream/state.ts";
import type { OrphanReason } from "../../delivery/stream/orphan-state.ts";
import { changeStream } from "../../delivery/stream/change.ts";

/** An orphaned stream with one waiting message. */
function orphaned(options: {
  readonly type: "webhook" | "commitStatus";
  readonly order: "latest" | "every";
  readonly reason: OrphanReason;
}): DeliveryState {
  const { type, order, reason } = options;
  const state = newDeliveryState("");
  const rule = sampleRule(type, { order });
  const { notification, destination, target } = rule;
  const gitRepo = { gitRepoNamespace: "fleet-default", gitRepoName: "shop" };
  const stream = openStream(state, { notification, destination, target, ...gitRepo, subject: "" });
  Object.assign(stream, { rule, destinationType: type, lastError: "HTTP 503", queue: [createSampleMessage("GitRepoReady")] });
  changeStream(stream, {
    journal: { commits: [{ commit: "a", outcome: "open", shows: "pending" }], runs: "", attempt: "", readyMs: 0 },
  });
  orphanStream(state, { stream, reason }, 1);
  return state;
}

const finalMessages = (["latest", "every"] as const).map((order) => ({ type: "webhook", order, reason: "removed" }) as const);
test.each([...finalMessages, { type: "commitStatus", order: "latest", reason: "unreported" } as const])(
  "an orphan's final message is retried for three days, then logged as abandoned: $type, $order, $reason",
  (how) => {
    const state = orphaned(how);
    expect(sweepOrphans(state, () => false, limits.giveUpMs)).toEqual([]);
    expect(state.streams.size).toBe(1);
    expect(sweepOrphans(state, () => false, 1 + limits.giveUpMs)).toMatchObject([
      { kind: "note", note: { kind: "abandoned", reason: "HTTP 503" } },
    ]);
    expect(state.streams.size).toBe(0);
  },
);

test.each(["unreported", "moved"] as const)("an orphan that sends nothing more is kept for a day: %s", (reason) => {
  const state = orphaned({ type: "webhook", order: "every", reason });
  sweepOrphans(state, () => false, orphanKeptMs);
  expect(state.streams.size).toBe(1);
  expect(sweepOrphans(state, () => false, 1 + orphanKeptMs)).toEqual([]);
  expect(state.streams.size).toBe(0);
});

test.each(["vacant", "muted"] as const)(
  "an orphan that may resume is kept as long as its GitRepo and its rule exist: %s",
  (reason) => {
    const state = orphaned({ type: "webhook", order: "every", reason });
    expect(sweepOrphans(state, () => false, 10 * limits.giveUpMs)).toEqual([]);
    expect(state.streams.size).toBe(1);
  },
);

test("a stream is kept while its GitRepo is in another shard, which may never run", () => {
  const state = orphaned({ type: "webhook", order: "every", reason: "moved" });
  sweepOrphans(state, () => true, 10 * orphanKeptMs);
  expect(state.streams.size).toBe(1);
});

test("a deleted GitRepo's pending commit is closed once history shows whether the running commit contains it", () => {
  const state = newDeliveryState("");
  const { notification, destination, target } = sampleRule("commitStatus");
  const gitRepo = { gitRepoNamespace: "fleet-default", gitRepoName: "shop" };
  const stream = openStream(state, { notification, destination, target, ...gitRepo, subject: "" });
  const commits = [
    { commit: "b", outcome: "open", shows: "waiting" },
    { commit: "c", outcome: "ran", shows: "" },
  ] as const;
  Object.assign(stream, { destinationType: "commitStatus", journal: { commits, runs: "c", attempt: "", readyMs: 0 } });
  orphanStream(state, { stream, reason: "removed", graph: { relation: () => "unknownYet", ...withoutLandings } }, 1);
  sweepOrphans(state, () => false, limits.giveUpMs);
  expect(state.streams.size).toBe(1);
  expect(stream.queue).toEqual([]);
  orphanStream(state, { stream, reason: "removed", graph: { relation: () => "ahead", ...withoutLandings } }, limits.giveUpMs);
  expect(stream.queue.map(({ commitResults }) => commitResults)).toEqual([[{ commit: "b", result: "ran" }]]);
});
