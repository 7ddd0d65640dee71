import { setShownStates } from "../../delivery/stream/shown-states.ts";
import { type ReportDecision } from "./decide.ts";
import { type DeliveryEffect, createUnsentNote } from "../../delivery/stream/effect.ts";
import { addToQueue } from "../../delivery/stream/enqueue.ts";
import { setTextOutdated } from "../../delivery/stream/queue.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency } from "../../delivery/stream/state.ts";
import { computeShownText } from "../../delivery/stream/shown-text.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { toAttemptId } from "../../delivery/stream/receiver-position.ts";
import { withdrawStaleMessages } from "../../delivery/stream/withdraw.ts";
import type { ReportContext } from "../context.ts";
import { setConditionError, setStaleCommit } from "../../delivery/stream/blockers.ts";
import { assumeDeployed, assumeShown } from "../../delivery/stream/received.ts";
import { recordJournal, recordLedger } from "../../delivery/stream/observed.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";

export interface DecisionContext extends ReportContext {
  readonly decision: ReportDecision;
}

/** Applies the decision to the stream's queue, and records on the stream what prevents it from sending. */
export function executeDecision(state: DeliveryState, context: DecisionContext, now: number): DeliveryEffect[] {
  return [...recordStale(context), ...updateQueue(state, context, now), ...recordUndecided(context)];
}

/** Queues the message. If there is nothing to send, queued messages are withdrawn, because they may be outdated. */
function updateQueue(state: DeliveryState, { stream, rule, rollout, decision }: DecisionContext, now: number): DeliveryEffect[] {
  switch (decision.kind) {
    case "send": {
      const { kind, superseded, overflowed } = addToQueue(stream, rule, decision.message);
      if (kind === "enqueued") markUnsavedWithoutUrgency(state, stream, now);
      setTextOutdated(
        stream,
        kind === "alreadyQueued" && lastQueuedTextDiffers(stream, computeShownText(rule.config.type, decision.message)),
      );
      return [...createUnsentNote("superseded", stream.key, superseded), ...createUnsentNote("fellOff", stream.key, overflowed)];
    }
    case "settled":
      // On the first observation the queue is empty, so there is nothing to withdraw.
      setBaseline(state, { stream, rollout }, now);
      return [];
    case "reworded":
      assumeShown(stream, decision.text);
      markUnsavedWithoutUrgency(state, stream, now);
      return withdrawStaleMessages(state, { stream, rule }, now);
    case "awaitGit":
    case "awaitDetails":
    case "unconfirmed":
      return withdrawStaleMessages(state, { stream, rule }, now);
    case "nothing":
    case "undecided": {
      const effects = withdrawStaleMessages(state, { stream, rule }, now);
      setTextOutdated(stream, lastQueuedTextDiffers(stream, stream.shownText));
      return effects;
    }
  }
}

function lastQueuedTextDiffers({ queue, destinationType }: StreamState, text: string): boolean {
  const last = queue.at(-1);
  return last !== undefined && computeShownText(destinationType, last) !== text;
}

/** Records a commit that the order check rejects. The log gets one line for each such commit. */
function recordStale({ stream, rollout, decision }: DecisionContext): DeliveryEffect[] {
  const { commit } = rollout.key;
  const previous = stream.staleCommit;
  setStaleCommit(stream, decision.kind === "unconfirmed" ? commit : "");
  if (decision.kind !== "unconfirmed" || commit === previous) return [];
  return [{ kind: "note", note: { kind: "dropped", stream: stream.key, commit, reason: decision.reason } }];
}

/** Records an error in the rule's `when`. The log gets one line for each new error. */
function recordUndecided({ stream, rule, decision }: DecisionContext): DeliveryEffect[] {
  const previous = stream.conditionError;
  setConditionError(stream, decision.kind === "undecided" ? decision.error : "");
  if (decision.kind !== "undecided" || stream.conditionError === previous) return [];
  const { message, error: reason } = decision;
  return [{ kind: "note", note: { kind: "undecided", stream: stream.key, message, rule, reason } }];
}

/**
 * Handles a rollout that is already settled when it is first observed: nothing is sent, and later rollouts are compared with it.
 */
function setBaseline(state: DeliveryState, { stream, rollout }: Omit<ReportContext, "rule">, now: number): void {
  const attempt = toAttemptId(rollout.key);
  const { commit } = rollout.key;
  assumeDeployed(stream, { commit, attempt });
  recordJournal(stream, { ...setShownStates(stream.journal, new Map([[commit, "ended"]])), readyMs: 0 });
  recordLedger(stream, { ...emptyLedger, commit, runs: commit, bundles: stream.journal.lastRun?.bundles });
  markUnsaved(state, stream, { isUrgent: false, now });
}
