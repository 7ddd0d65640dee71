import { withoutLandings } from "../../support/samples/landings.ts";
import { reconcileStream } from "../../../src/core/reports/commits/reconcile-stream.ts";
import type { DeliveryEffect } from "../../../src/core/delivery/stream/effect.ts";
import type { CommitGraph } from "../../../src/core/state/commit-graph.ts";
import { newDeliveryState } from "../../../src/core/delivery/stream/state.ts";
import { step } from "../../support/samples/step-delivery.ts";
import type { DeliveryInput } from "../../../src/core/delivery/step.ts";
import type { StreamState } from "../../../src/core/delivery/stream/stream.ts";
import type { ReceiverPosition } from "../../../src/core/delivery/stream/receiver-position.ts";
import type { RolloutPhase } from "../../../src/core/verdict/rollout.ts";
import { sampleRollout, sampleRule } from "../../support/samples/rollout.ts";

/** Each commit is a letter, and descends from the letters before it. */
const alphabetic: CommitGraph = {
  relation: (base, head) => (base === head ? "same" : base < head ? "ahead" : "behind"),
  ...withoutLandings,
};

const story: readonly (readonly [commit: string, phase: RolloutPhase, what: string])[] = [
  ["a", "ready", "a is deployed"],
  ["b", "deploying", "b is pushed"],
  ["c", "deploying", "c is pushed"],
  ["c", "ready", "c is deployed"],
  ["a", "ready", "pinned to a"],
];

/** The state of a commit status stream after each step of a story, as rows for the table in docs/internals/delivery.md. */
export function streamMemory(): string[][] {
  const state = newDeliveryState("");
  let now = 0;
  const perform = (effect: DeliveryEffect): void => {
    if (effect.kind === "save") feed({ kind: "saved", namespace: effect.document.namespace, name: effect.document.name });
    if (effect.kind !== "send") return;
    feed({ kind: "sent", stream: effect.send.stream, outcome: { kind: "delivered" } });
  };
  const feed = (input: DeliveryInput | null): void => step(state, input, now).forEach(perform);
  const rows = story.map(([commit, phase, what]) => {
    now += 60_000;
    reconcileStream(
      state,
      { rule: sampleRule("commitStatus"), rollout: sampleRollout(commit, phase), memory: "", graph: alphabetic },
      now,
    );
    feed(null);
    const [stream] = state.streams.values();
    if (stream === undefined) throw new Error("nothing was told of the GitRepo");
    return [what, ...remembered(stream)];
  });
  return rows.slice(1);
}

function remembered({ acknowledged, possible, journal }: StreamState): string[] {
  const turns = journal.commits.map(({ commit, outcome, shows }) => `${commit} ${outcome}, ${shows || "nothing"}`);
  return [acknowledged === null ? "" : positionText(acknowledged), possible.map(positionText).join(", "), turns.join(" · ")];
}

function positionText({ epoch, commit, event }: ReceiverPosition): string {
  return `${commit} ${event}${epoch > 0 ? `, epoch ${epoch}` : ""}`;
}
