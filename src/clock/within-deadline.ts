import type { Clock } from "./clock.ts";
import { Deadline } from "./deadline.ts";

export class DeadlineExceededError extends Error {
  override readonly name = "DeadlineExceededError";
}

/**
 * Returns the result of `work`, or rejects with `DeadlineExceededError` after `afterMs`, whether or not `work` honours the
 * signal. The signal is aborted then, so work that continues later can send no further request.
 */
export async function withinDeadline<Result>(
  { clock, signal, afterMs }: { clock: Clock; signal: AbortSignal; afterMs: number },
  work: (deadline: Deadline) => Promise<Result>,
): Promise<Result> {
  const deadline = new Deadline({ clock, parent: signal, afterMs });
  try {
    return await deadline.race(work(deadline));
  } catch (error) {
    throw deadline.isExpired ? new DeadlineExceededError(`aborted after ${afterMs / 60_000} minutes without a result`) : error;
  } finally {
    deadline.release();
  }
}
