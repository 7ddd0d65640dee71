import { withoutLandings } from "./landings.ts";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import { reconcileStream } from "../../../src/core/reports/commits/reconcile-stream.ts";
import type { Send } from "../../../src/core/delivery/stream/effect.ts";
import type { SendOutcome } from "../../../src/core/delivery/stream/outcome.ts";
import type { CommitGraph } from "../../../src/core/state/commit-graph.ts";
import { setFinalRule, orphanStream } from "../../../src/core/reports/commits/orphan.ts";
import { newDeliveryState } from "../../../src/core/delivery/stream/state.ts";
import { step } from "./step-delivery.ts";
import type { DeliveryInput } from "../../../src/core/delivery/step.ts";
import type { DestinationConfig, Rule } from "../../../src/core/notification/rule.ts";
import type { Rollout } from "../../../src/core/verdict/rollout.ts";
import { sampleRule } from "./rollout.ts";

/** A commit graph in which every commit descends from the previous one. */
export const ahead: CommitGraph = { relation: () => "ahead", ...withoutLandings };

/** Drives one stream. Saves succeed at once (or fail, after `store(false)`), and the test handles the sends. */
export function streamPlayer(type: DestinationConfig["type"], graph: CommitGraph = ahead) {
  let rule = sampleRule(type);
  let state = newDeliveryState("");
  const stored = new Map<string, DeliveryDocument>();
  let isStored = true;
  let now = 1_000_000;
  const feed = (input: DeliveryInput | null): Send[] =>
    step(state, input, now).flatMap((effect) => {
      if (effect.kind === "send") return [effect.send];
      if (effect.kind !== "save") return [];
      const { namespace, name } = effect.document;
      if (!isStored) return feed({ kind: "saveFailed", namespace, name, reason: "503" });
      stored.set(name, effect.document);
      return feed({ kind: "saved", namespace, name });
    });
  const look = (rollout: Rollout): Send[] => {
    now += 60_000;
    state.toEvaluate.delete(rollout.gitRepo.uid);
    reconcileStream(state, { rule, rollout, memory: "", graph }, now);
    return feed(null);
  };
  return {
    look,
    state: () => state,
    now: () => now,
    answer: (stream: string, outcome: SendOutcome = { kind: "delivered" }) => feed({ kind: "sent", stream, outcome }),
    /** Writes what is due, such as an acknowledgement. */
    save: () => feed(null),
    crash: () => {
      state = newDeliveryState("");
      feed({ kind: "loaded", documents: [...stored.values()] });
    },
    rule: (changed: Rule) => {
      rule = changed;
    },
    wait: (ms: number) => {
      now += ms;
    },
    store: (works: boolean) => {
      isStored = works;
    },
    orphan: (reason: "muted" | "unreported") => {
      now += 60_000;
      for (const stream of state.streams.values()) orphanStream(state, { stream, reason }, now);
      return feed(null);
    },
    /** Deletes the GitRepo. `left` is the Notification's rule at that time. */
    lose: (left: Rule) => {
      now += 60_000;
      for (const stream of state.streams.values()) {
        setFinalRule(left, stream);
        orphanStream(state, { stream, reason: "removed" }, now);
      }
      return feed(null);
    },
  };
}
