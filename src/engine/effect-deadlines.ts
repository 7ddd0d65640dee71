import type { Deadline } from "../clock/deadline.ts";
import type { DestinationIo, SlotMemory } from "../destinations/destination.ts";

/** Each request has a shorter limit of its own. This one is for a whole effect, which may take a hundred requests. */
export const effectTimeoutMs = 300_000;
/** A query for a long range can take one request for each of a thousand commits. */
export const queryTimeoutMs = 900_000;
/** How long a write of an abandoned effect can still take effect. GitLab is the slowest host in this respect. */
export const abandonedSettleMs = 60_000;

/**
 * Lets an effect hold its slots only until its deadline. The next effect then gets the slot, once any write in flight has
 * settled. Later results of the abandoned effect are not cached, because they may be older than the next effect's write.
 */
export function limitSlotsToDeadline(deadline: Deadline, io: Pick<DestinationIo, "withSlot" | "now">): DestinationIo["withSlot"] {
  const { signal } = deadline;
  return async (slot, work) =>
    await io.withSlot(slot, async (memory) => {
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

/** The status of a new Notification waits for the check of its Secrets, and `kubectl wait` gives up after 30 s. */
export const secretCheckTimeoutMs = 20_000;
