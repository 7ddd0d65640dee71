import { postponeGivingUp } from "./front.ts";
import type { Journal } from "./journal.ts";
import { recordJournal } from "./observed.ts";
import { endOrphanhood } from "./orphanhood.ts";
import { type DeliveryState, markUnsaved } from "./state.ts";
import type { StreamState } from "./stream.ts";

/** Ends the stream's time as an orphan. */
export function resume(state: DeliveryState, stream: StreamState, now: number): void {
  if (stream.orphanedFor === "") return;
  endOrphanhood(stream);
  recordJournal(stream, withoutBundles(stream.journal));
  postponeGivingUp(stream, now);
  markUnsaved(state, stream, { isUrgent: false, now });
}

/**
 * Forgets the bundles of the last success, for a stream that has not followed its GitRepo for a while and may have missed
 * changes. The next success is the new baseline.
 */
export function withoutBundles(journal: Journal): Journal {
  return journal.lastRun === undefined ? journal : { ...journal, lastRun: { previous: journal.lastRun.previous } };
}
