import { postponeGivingUp } from "./queue-head.ts";
import type { Journal } from "./journal.ts";
import { recordJournal } from "./observed.ts";
import { clearOrphanState } from "./orphan-state.ts";
import { type DeliveryState, markUnsaved } from "./state.ts";
import type { StreamState } from "./stream.ts";

/** Makes an orphan, a stream that had lost its GitRepo, rule or clusters, a normal stream again. */
export function resumeStream(state: DeliveryState, stream: StreamState, now: number): void {
  if (stream.orphanedFor === "") return;
  clearOrphanState(stream);
  recordJournal(stream, clearLastRunBundles(stream.journal));
  postponeGivingUp(stream, now);
  markUnsaved(state, stream, { isUrgent: false, now });
}

/**
 * Drops the bundles of the last success, for a stream that has not followed its GitRepo for a while and may have missed changes.
 * The next success is the new baseline.
 */
export function clearLastRunBundles(journal: Journal): Journal {
  return journal.lastRun === undefined ? journal : { ...journal, lastRun: { previous: journal.lastRun.previous } };
}
