import { withShownStates } from "../../delivery/stream/shown-states.ts";
import { type Decision } from "./decide.ts";
import { type DeliveryEffect, noteUnsent } from "../../delivery/stream/effect.ts";
import { enqueue, noteTextOutdated } from "../../delivery/stream/queue.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency } from "../../delivery/stream/state.ts";
import { shownText } from "../../delivery/stream/shown-text.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { attemptOf } from "../../delivery/stream/receiver-position.ts";
import { withdraw } from "../../delivery/stream/withdraw.ts";
import type { Pass } from "../pass.ts";
import { noteConditionError, noteStaleCommit } from "../../delivery/stream/obstacles.ts";
import { assumeDeployed, assumeShown } from "../../delivery/stream/received.ts";
import { recordJournal, recordLedger } from "../../delivery/stream/observed.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";

export interface Decided extends Pass {
  readonly decision: Decision;
}

/** Carries out the decision, and notes on the stream what keeps it from sending. */
export function carryOut(state: DeliveryState, decided: Decided, now: number): DeliveryEffect[] {
  return [...noteStale(decided), ...updateQueue(state, decided, now), ...noteUndecided(decided)];
}

/** Queues the message. If there is nothing to send, waiting messages are withdrawn: they may no longer be true. */
function updateQueue(state: DeliveryState, { stream, rule, rollout, decision }: Decided, now: number): DeliveryEffect[] {
  switch (decision.kind) {
    case "say": {
      const { kind, superseded, overflowed } = enqueue(stream, rule, decision.message);
      if (kind === "enqueued") markUnsavedWithoutUrgency(state, stream, now);
      noteTextOutdated(
        stream,
        kind === "alreadyQueued" && lastQueuedTextDiffers(stream, shownText(rule.config.type, decision.message)),
      );
      return [...noteUnsent("superseded", stream.key, superseded), ...noteUnsent("fellOff", stream.key, overflowed)];
    }
    case "settled":
      // At first sight the queue is empty, so there is nothing to withdraw.
      setBaseline(state, { stream, rollout }, now);
      return [];
    case "reworded":
      assumeShown(stream, decision.text);
      markUnsavedWithoutUrgency(state, stream, now);
      return withdraw(state, { stream, rule }, now);
    case "awaitGit":
    case "awaitDetails":
    case "unconfirmed":
      return withdraw(state, { stream, rule }, now);
    case "nothing":
    case "undecided": {
      const effects = withdraw(state, { stream, rule }, now);
      noteTextOutdated(stream, lastQueuedTextDiffers(stream, stream.shownText));
      return effects;
    }
  }
}

function lastQueuedTextDiffers({ queue, destinationType }: StreamState, text: string): boolean {
  const last = queue.at(-1);
  return last !== undefined && shownText(destinationType, last) !== text;
}

/** Notes a commit that the order rejects. The log gets one line for each such commit. */
function noteStale({ stream, rollout, decision }: Decided): DeliveryEffect[] {
  const { commit } = rollout.key;
  const former = stream.staleCommit;
  noteStaleCommit(stream, decision.kind === "unconfirmed" ? commit : "");
  if (decision.kind !== "unconfirmed" || commit === former) return [];
  return [{ kind: "note", note: { kind: "dropped", stream: stream.key, commit, reason: decision.reason } }];
}

/** Notes an error in the rule's `when`. The log gets one line for each new error. */
function noteUndecided({ stream, rule, decision }: Decided): DeliveryEffect[] {
  const former = stream.conditionError;
  noteConditionError(stream, decision.kind === "undecided" ? decision.error : "");
  if (decision.kind !== "undecided" || stream.conditionError === former) return [];
  const { message, error: reason } = decision;
  return [{ kind: "note", note: { kind: "undecided", stream: stream.key, message, rule, reason } }];
}

/** Handles the first sight of a settled rollout: nothing is sent, and later rollouts are compared with it. */
function setBaseline(state: DeliveryState, { stream, rollout }: Omit<Pass, "rule">, now: number): void {
  const attempt = attemptOf(rollout.key);
  const { commit } = rollout.key;
  assumeDeployed(stream, { commit, attempt });
  recordJournal(stream, { ...withShownStates(stream.journal, new Map([[commit, "ended"]])), readyMs: 0 });
  recordLedger(stream, { ...emptyLedger, commit, runs: commit, bundles: stream.journal.lastRun?.bundles });
  markUnsaved(state, stream, { isUrgent: false, now });
}
