import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { limits } from "../core/limits.ts";
import type { DestinationIo, SlotMemory } from "./destination.ts";

/**
 * Runs `work` with exclusive access to a slot, but not while an earlier write with a lost response may still arrive and overwrite
 * the new write. The pause applies to the slot and not only to the stream, because several streams share a pull request's
 * comment.
 */
export async function withSettledSlot<Result extends SendOutcome>(
  io: DestinationIo,
  slot: string,
  work: (memory: SlotMemory) => Promise<Result>,
): Promise<Result | SendOutcome> {
  return await io.withSlot(slot, async (memory): Promise<Result | SendOutcome> => {
    const beganMs = io.now();
    const settledMs = memory.settledMs();
    if (settledMs > beganMs) {
      const reason = "waiting for an earlier write that may still take effect";
      return { kind: "retry", reason, notBeforeMs: settledMs, endpointUntilMs: 0, endpoint: "unasked" };
    }
    const outcome = await work(memory);
    memory.settle(outcome.kind === "unknown" ? (outcome.settledMs ?? beganMs + limits.unknownOutcomeMs) : 0);
    return outcome;
  });
}
