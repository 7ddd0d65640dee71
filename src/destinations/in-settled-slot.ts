import type { Outcome } from "../core/delivery/stream/outcome.ts";
import { limits } from "../core/limits.ts";
import type { DestinationIo, SlotMemory } from "./destination.ts";

/**
 * Runs `work` alone in a slot, and not while an earlier write whose answer was lost may still arrive there: it would come over what is written now.
 * Several streams share a pull request's comment, so that the pause after an unknown outcome is not the stream's alone.
 */
export async function inSettledSlot<Result extends Outcome>(
  io: DestinationIo,
  slot: string,
  work: (memory: SlotMemory) => Promise<Result>,
): Promise<Result | Outcome> {
  return await io.inSlot(slot, async (memory): Promise<Result | Outcome> => {
    const beganMs = io.now();
    const settledMs = memory.settledMs();
    if (settledMs > beganMs) {
      const reason = "an earlier write there may still arrive";
      return { kind: "retry", reason, notBeforeMs: settledMs, endpointUntilMs: 0, endpoint: "unasked" };
    }
    const outcome = await work(memory);
    memory.settle(outcome.kind === "unknown" ? (outcome.settledMs ?? beganMs + limits.unknownOutcomeMs) : 0);
    return outcome;
  });
}
