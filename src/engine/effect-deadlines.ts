import type { Deadline } from "../clock/deadline.ts";
import type { DestinationIo, SlotMemory } from "../destinations/destination.ts";

/** Each request has a shorter limit of its own. This one is for a whole effect, which may take a hundred requests. */
export const effectTimeoutMs = 300_000;
/** A question about a long range can take a request for each of a thousand commits. */
export const queryTimeoutMs = 900_000;
/** How long a write of an abandoned effect can still take effect. GitLab is the slowest host in that. */
export const abandonedSettleMs = 60_000;

/**
 * Gives an effect its slots only until its deadline. Then the next effect gets the slot, once a write that may be on its way has
 * settled. What the abandoned effect learns later is not remembered, because it may be older than the next effect's write.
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

/** The longest check of Secrets. The status of a new Notification waits for it, and `kubectl wait` gives up after 30 s. */
export const secretCheckTimeoutMs = 20_000;
