import { setFailingBundles } from "../../delivery/stream/received.ts";
import type { DecisionContext } from "./execute-decision.ts";
import { pruneFailingBundles } from "../changes/failure-focus.ts";
import type { ReportDecision } from "./decide.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { type Journal, isQuietJournalStep, markOutcomeSkipped } from "../../delivery/stream/journal.ts";
import { type DeliveryState, getStreamFlushMs, markUnsaved } from "../../delivery/stream/state.ts";
import { toAttemptId } from "../../delivery/stream/receiver-position.ts";
import type { GraphWithDeadline } from "../git-deadline.ts";
import { advanceJournalTip } from "./tip.ts";
import { recordFilteredSuccess } from "./running-unreported.ts";
import type { MessageParams } from "../context.ts";
import { recordJournal, recordLedger, setStreamOrigin, recordRolloutMemory } from "../../delivery/stream/observed.ts";
import { isSameExceptProgress } from "../../verdict/tracking/stored-memory.ts";
import { acknowledgementFlushMs, lazyFlushMs } from "../../delivery/stream/delivery.ts";
import { limits } from "../../limits.ts";

// Fleet passes every commit of a repository to all its GitRepos, so most commits change nothing for a stream. Such a commit is
// "quiet" (`isQuietJournalStep`). The stream records it immediately, but may write it to its Delivery up to an hour later
// (`lazyFlushMs`). For example, an edit of the README need not cost a write for each GitRepo.

interface ContextWithMemory extends DecisionContext {
  /** The GitRepo's serialized memory (`serializeMemory`); "" if another stream stores it. */
  readonly memory: string;
}

interface ObservationContext extends ContextWithMemory, Pick<MessageParams, "journal" | "ledger"> {
  readonly timedGraph: GraphWithDeadline;
}

/** Records in the stream what this evaluation observed, whether or not a message is sent, and schedules its storage. */
export function recordObservation(state: DeliveryState, context: ObservationContext, now: number): void {
  const { stream, rule, rollout, memory, journal, ledger, decision, timedGraph } = context;
  const isOutcomeFiltered = rollout.phase !== "deploying" && isFilteredOut(decision);
  const seen = isOutcomeFiltered ? markOutcomeSkipped(journal) : journal;
  const quietMs = getQuietFlushMs(context, seen);
  recordRollout(state, { stream, rule, rollout, memory, decision, quietMs }, now);
  // An unconfirmed commit may come from a late git webhook, so it is not added to the stream's journal.
  if (decision.kind === "unconfirmed" || isSuspendedOrBaseline(decision)) return;
  // Moving the journal's tip (tip.ts) does not affect `quietMs`, because the stored tip stays valid.
  const kept = getDestinationTraits(rule.config.type).marksCommits ? advanceJournalTip(seen, timedGraph) : seen;
  if (kept === stream.journal && ledger === stream.ledger) return;
  recordJournal(stream, kept);
  recordLedger(stream, ledger);
  markUnsaved(state, stream, { isUrgent: false, flushMs: quietMs ?? getStreamFlushMs(stream), now });
}

/** How long the observation of a quiet commit may stay unsaved. null: it is not quiet, and the usual delay applies. */
function getQuietFlushMs({ stream, rollout, memory, decision }: ContextWithMemory, journal: Journal): number | null {
  // Only the decisions "nothing", "awaitGit" and "awaitDetails" have `wakeAtMs`.
  const sendsNothing = "wakeAtMs" in decision && stream.queue.length === 0;
  if (!sendsNothing || !isQuietJournalStep(stream.journal, journal)) return null;
  // Another stream stores the GitRepo's memory.
  if (memory === "") return lazyFlushMs;
  // The GitRepo's memory contains the deadlines, and the `explain` command reads there that the commit was confirmed.
  if (rollout.phase !== "ready") return limits.storedSinceMs;
  const isFirstSuccessOfAttempt = journal.attempt !== stream.journal.attempt;
  return isFirstSuccessOfAttempt ? null : lazyFlushMs;
}

/** Records a success that the rule is not subscribed to, recovered bundles, the stream's first commit, and the memory. */
function recordRollout(
  state: DeliveryState,
  { stream, rule, rollout, memory, decision, quietMs }: ContextWithMemory & { readonly quietMs: number | null },
  now: number,
): void {
  const saveWithin = (flushMs: number) => markUnsaved(state, stream, { isUrgent: false, flushMs, now });
  const isFilteredSuccess = rollout.phase === "ready" && isFilteredOut(decision);
  if (isFilteredSuccess && recordFilteredSuccess({ stream, rule, rollout })) saveWithin(quietMs ?? acknowledgementFlushMs);
  const failing = pruneFailingBundles({ stream, rule, rollout });
  if (failing !== undefined) {
    setFailingBundles(stream, failing);
    saveWithin(acknowledgementFlushMs);
  }
  if (stream.origin === "" && !isSuspendedOrBaseline(decision)) {
    setStreamOrigin(stream, rollout.key.commit);
    // Urgent: after a restart without `origin`, the outcome would look old and would not be reported.
    markUnsaved(state, stream, { isUrgent: true, now });
  }
  if (stream.rolloutMemory !== memory) {
    saveWithin(getMemoryFlushMs({ stream, rollout, memory }, quietMs));
    recordRolloutMemory(stream, memory);
  }
}

/** How long a changed memory may stay unsaved. A change of its assignments, failures or long waits is always saved soon. */
function getMemoryFlushMs(
  { stream, rollout, memory }: Pick<ContextWithMemory, "stream" | "rollout" | "memory">,
  quietMs: number | null,
): number {
  // After a success, the only progress is another poll by Fleet. The next process sees that poll too, so saving can wait.
  const wasAlreadyReady = rollout.phase === "ready" && stream.journal.attempt === toAttemptId(rollout.key);
  const mayWait = (quietMs !== null || wasAlreadyReady) && isSameExceptProgress(stream.rolloutMemory, memory);
  return mayWait ? (quietMs ?? lazyFlushMs) : acknowledgementFlushMs;
}

function isFilteredOut(decision: ReportDecision): boolean {
  return decision.kind === "nothing" && decision.reason === "filteredOut";
}

/** True if the rollout is suspended, or is seen for the first time and may have settled long ago. */
function isSuspendedOrBaseline(decision: ReportDecision): boolean {
  return decision.kind === "nothing" && (decision.reason === "firstObservation" || decision.reason === "suspended");
}
