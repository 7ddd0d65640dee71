import { withoutLandings } from "../../../../test/support/samples/landings.ts";
import { describe, expect, test } from "vitest";
import { sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import type { Message } from "../../message/message.ts";
import { compileCondition } from "../../notification/conditions/condition.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { reconcileStream } from "./reconcile-stream.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { Send } from "../../delivery/stream/effect.ts";
import { newDeliveryState } from "../../delivery/stream/state.ts";

/** A webhook's stream whose sends are delivered at once; `look` returns the events sent for a rollout. */
function player(when: string) {
  const rule = sampleRule("webhook", { when: compileCondition(when) });
  const state = newDeliveryState("");
  let now = 1_000_000;
  const feed = (input: Parameters<typeof step>[1]): Send[] =>
    step(state, input, now).flatMap((effect) => {
      if (effect.kind === "save")
        return feed({ kind: "saved", namespace: effect.document.namespace, name: effect.document.name });
      if (effect.kind !== "send") return [];
      return [effect.send, ...feed({ kind: "sent", stream: effect.send.stream, outcome: { kind: "delivered" } })];
    });
  let first = 0;
  /** "1" is the first message sent. */
  const placeOf = ({ sequence }: Message) => {
    first ||= sequence;
    return sequence - first + 1;
  };
  return {
    error: () => [...state.streams.values()][0]?.conditionError,
    look: (rollout: Rollout) => {
      now += 60_000;
      const graph: CommitGraph = { relation: () => "ahead", ...withoutLandings };
      const { isReportDue } = reconcileStream(state, { rule, rollout, memory: "", graph }, now);
      return {
        reported: feed(null).map((it) => `${it.message.event} ${it.message.commit}, sequence ${placeOf(it.message)}`),
        isReportDue,
      };
    },
  };
}

describe("an event that `when` rejects is treated as not subscribed", () => {
  test("it is not sent, leaves no gap, and the next event is compared with what was sent before it", () => {
    const { look } = player('commit != "b"');
    expect(look(sampleRollout("a", "failed")).reported).toEqual(["GitRepoFailed a, sequence 1"]);
    expect(look(sampleRollout("b", "failed")).reported).toEqual([]);
    expect(look(sampleRollout("b", "ready")).reported).toEqual([]);
    expect(look(sampleRollout("c", "ready")).reported).toEqual(["GitRepoReady c, sequence 2"]);
  });

  test("it is sent once `when` becomes true, if it is still current", () => {
    const { look } = player("rollout.clusters.total > 1");
    const rollout = sampleRollout("a", "failed");
    const clusters = { ...rollout.clusters, total: 1 };
    expect(look({ ...rollout, clusters }).reported).toEqual([]);
    expect(look({ ...rollout, clusters: { ...clusters, total: 2 } }).reported).toEqual(["GitRepoFailed a, sequence 1"]);
  });

  test("if `when` cannot be evaluated, nothing is sent, and the error's start and end are reported once each", () => {
    const { look, error } = player("10 / rollout.clusters.total > 1");
    const rollout = sampleRollout("a", "failed");
    const noClusters = { ...rollout, clusters: { ...rollout.clusters, total: 0 } };
    expect(look(noClusters)).toEqual({ reported: [], isReportDue: true });
    expect(error()).toContain("divide by zero");
    expect(look(noClusters)).toEqual({ reported: [], isReportDue: false });
    expect(look({ ...rollout, clusters: { ...rollout.clusters, total: 5 } })).toEqual({
      reported: ["GitRepoFailed a, sequence 1"],
      isReportDue: true,
    });
    expect(error()).toBe("");
  });
});
