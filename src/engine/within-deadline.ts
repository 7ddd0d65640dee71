import type { Clock } from "../clock/clock.ts";
import { Deadline } from "../clock/deadline.ts";
import type { DestinationIo, SlotMemory } from "../destinations/destination.ts";

/** Each request has a shorter limit of its own. This one is for a whole effect, which may take a hundred requests. */
export const effectMs = 300_000;
/** A question about a long range can take a request for each of a thousand commits. */
export const questionMs = 900_000;
/** How long a write of an abandoned effect can still take effect. GitLab is the slowest host in that. */
export const abandonedSettleMs = 60_000;

export class OverdueError extends Error {
  override readonly name = "OverdueError";
}

/**
 * Returns the result of `work`, or rejects with OverdueError after `afterMs`, whether or not `work` honours the signal. The
 * signal is aborted then, so work that continues later can send no further request.
 */
export async function withinDeadline<Result>(
  { clock, signal, afterMs }: { clock: Clock; signal: AbortSignal; afterMs: number },
  work: (deadline: Deadline) => Promise<Result>,
): Promise<Result> {
  const deadline = new Deadline({ clock, parent: signal, afterMs });
  try {
    return await deadline.race(work(deadline));
  } catch (error) {
    throw deadline.isOver ? new OverdueError(`given up after ${afterMs / 60_000} minutes without a result`) : error;
  } finally {
    deadline.release();
  }
}

/**
 * Gives an effect its slots only until its deadline. Then the next effect gets the slot, once a write that may be on its way has
 * settled. What the abandoned effect learns later is not remembered, because it may be older than the next effect's write.
 */
export function slotsUntil(deadline: Deadline, io: Pick<DestinationIo, "inSlot" | "now">): DestinationIo["inSlot"] {
  const { signal } = deadline;
  return async (slot, work) =>
    await io.inSlot(slot, async (memory) => {
      signal.throwIfAborted();
      const guarded: SlotMemory = {
        ...memory,
        set: (content) => (signal.aborted ? undefined : memory.set(content)),
        settle: (ms) => (signal.aborted ? undefined : memory.settle(ms)),
      };
      try {
        return await deadline.race(work(guarded));
      } finally {
        if (signal.aborted) memory.settle(io.now() + abandonedSettleMs);
      }
    });
}
