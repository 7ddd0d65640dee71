import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { gitRepoOf, isOfGroup } from "./contexts.ts";
import type { Checker, Violation } from "./violation.ts";

/** Fleet has polled after this time plus a polling interval. */
const knownLateMs = 30_000;

/** Checks that a deployed commit does not become pending again, unless its GitRepo was meant to run another commit meanwhile. */
export const outcomeKept: Checker<SimulatedWorld> = (world) => {
  const deployed = new Map<string, { readonly sha: string; readonly ms: number }>();
  return world.ledger.of("status").flatMap(({ ms, repository, sha, context, state, description }): Violation[] => {
    // A recreated GitRepo starts again, so disturbed worlds are skipped.
    if (isOfGroup(context) || world.isDisturbed) return [];
    const name = `${repository} ${context}`;
    const before = deployed.get(name);
    deployed.delete(name);
    if (state === "success") deployed.set(name, { sha, ms });
    if (state !== "pending" || before?.sha !== sha) return [];
    const span = [before.ms - world.pollingIntervalMs - knownLateMs, ms] as const;
    if (world.wanted.wasAnotherWanted({ gitRepo: gitRepoOf(context), sha }, span)) return [];
    return [{ promise: "outcome kept", ms, text: `${context} of ${sha} is deployed, and then pending: "${description}"` }];
  });
};
