import { noteFailing } from "../../delivery/stream/received.ts";
import type { Decided } from "./carry-out.ts";
import { failingAfter } from "../changes/failure-focus.ts";
import type { Decision } from "./decide.ts";
import { traitsOf } from "../../destination/traits.ts";
import { type Journal, isQuietStep, withOutcomeLeftOut } from "../../delivery/stream/journal.ts";
import { type DeliveryState, flushMsOf, markUnsaved } from "../../delivery/stream/state.ts";
import { attemptOf } from "../../delivery/stream/receiver-position.ts";
import type { KnowledgeWithDeadline } from "../git-deadline.ts";
import { withTip } from "./tip.ts";
import { noteReady } from "./running-unreported.ts";
import type { Draft } from "../pass.ts";
import { recordJournal, recordLedger, beginAt, recordMemory } from "../../delivery/stream/observed.ts";
import { differsOnlyInProgress } from "../../verdict/tracking/stored-memory.ts";
import { acknowledgementFlushMs, unhurriedFlushMs } from "../../delivery/stream/delivery.ts";
import { limits } from "../../limits.ts";

interface Remembered extends Decided {
  readonly memory: string;
}

interface Recorded extends Remembered, Pick<Draft, "journal" | "ledger"> {
  readonly known: KnowledgeWithDeadline;
}

/** Records in the stream what this pass has seen, whether or not a message is sent, and says how soon that must be stored. */
export function recordPass(state: DeliveryState, recorded: Recorded, now: number): void {
  const { stream, rule, rollout, memory, journal, ledger, decision, known } = recorded;
  const isLeftOut = rollout.phase !== "deploying" && decision.kind === "nothing" && decision.reason === "notAsked";
  const seen = isLeftOut ? withOutcomeLeftOut(journal) : journal;
  const quietMs = quietFlushMs(recorded, seen);
  recordRollout(state, { stream, rule, rollout, memory, decision, quietMs }, now);
  // An unconfirmed commit may come from a late git webhook, so it is not added to the stream's journal.
  if (decision.kind === "unconfirmed" || isSuspendedOrBaseline(decision)) return;
  // A new tip is no reason to write sooner, because the stored one stays true.
  const kept = traitsOf(rule.config.type).marksCommits ? withTip(seen, known) : seen;
  if (kept === stream.journal && ledger === stream.ledger) return;
  recordJournal(stream, kept);
  recordLedger(stream, ledger);
  markUnsaved(state, stream, { isUrgent: false, flushMs: quietMs ?? flushMsOf(stream), now });
}

/** How long this pass may stay unsaved if it is about a commit that has changed nothing so far; null for any other pass. */
function quietFlushMs({ stream, rollout, memory, decision }: Remembered, journal: Journal): number | null {
  const isSilent = "wakeAtMs" in decision && stream.queue.length === 0;
  if (!isSilent || !isQuietStep(stream.journal, journal)) return null;
  if (memory === "") return unhurriedFlushMs;
  // The GitRepo's memory contains the deadlines, and the `explain` command reads there that the commit was confirmed.
  if (rollout.phase !== "ready") return limits.storedSinceMs;
  return journal.attempt === stream.journal.attempt ? unhurriedFlushMs : null;
}

/** Records a success that the rule did not ask for, the stream's first commit, and the GitRepo's memory. */
function recordRollout(
  state: DeliveryState,
  { stream, rule, rollout, memory, decision, quietMs }: Remembered & { readonly quietMs: number | null },
  now: number,
): void {
  const saveWithin = (flushMs: number | null) =>
    markUnsaved(state, stream, { isUrgent: false, flushMs: flushMs ?? acknowledgementFlushMs, now });
  const isUnaskedSuccess = rollout.phase === "ready" && decision.kind === "nothing" && decision.reason === "notAsked";
  if (isUnaskedSuccess && noteReady({ stream, rule, rollout })) saveWithin(quietMs);
  const failing = failingAfter({ stream, rule, rollout });
  if (failing !== undefined) {
    noteFailing(stream, failing);
    saveWithin(null);
  }
  if (stream.origin === "" && !isSuspendedOrBaseline(decision)) {
    beginAt(stream, rollout.key.commit);
    // Urgent: after a restart without `origin`, the outcome would look old and would not be reported.
    markUnsaved(state, stream, { isUrgent: true, now });
  }
  if (stream.rolloutMemory !== memory) {
    // After a success, the only progress is a further poll by Fleet. The next process sees that poll too, so saving can wait.
    const progressMs =
      quietMs ?? (rollout.phase === "ready" && stream.journal.attempt === attemptOf(rollout.key) ? unhurriedFlushMs : null);
    saveWithin(progressMs !== null && differsOnlyInProgress(stream.rolloutMemory, memory) ? progressMs : null);
    recordMemory(stream, memory);
  }
}

/** True if the rollout is suspended, or is seen for the first time and may have settled long ago. */
function isSuspendedOrBaseline(decision: Decision): boolean {
  return decision.kind === "nothing" && (decision.reason === "firstSight" || decision.reason === "suspended");
}
