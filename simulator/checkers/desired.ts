import { isOfEvery, toldStreams } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

/** After this time plus a polling interval, Fleet has polled and a cut watch has recovered (truth.ts). */
const knownLateMs = 30_000;

/**
 * Checks that a reported rollback or divergence names a commit that the GitRepo was meant to run, and not one from a late
 * webhook or poll. If the relation of two commits could not be known (order.ts), the product reports the commit that Fleet
 * shows.
 */
export const desired: Checker = (world) => {
  const told = [...toldStreams(world.ledger.of("hook")).values()].flat();
  return told.flatMap((event): Violation[] => {
    const { hook, gitRepo, at, type, relation, timestampMs } = event;
    if (relation !== "rolledBack" && relation !== "diverged") return [];
    const sinceMs = isOfEvery(world, hook) ? Math.min(hook.sinceMs, timestampMs - world.skewMs) : hook.sinceMs;
    const span = [sinceMs - world.pollingIntervalMs - knownLateMs, hook.ms] as const;
    if (world.wanted.wasWanted({ gitRepo, sha: at }, span)) return [];
    return [
      { promise: "desired", ms: hook.ms, text: `${hook.stream} was told ${type} of ${at} (${relation}), which nobody wanted` },
    ];
  });
};
