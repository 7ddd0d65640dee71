import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { type FinalState, finalStatesOfTargets } from "./final-state.ts";
import { streamLoss } from "./nothing-lost.ts";
import type { Checker } from "./violation.ts";

/** Checks that the last message about each target with clusters reports the true state of those clusters. */
export const targets: Checker<SimulatedWorld> = (world) => {
  const { isDivided, notification } = world;
  // Bundles left in another shard belong to no target's cluster, so their GitRepo is reported without a target.
  if (!isDivided || world.shards.length > 1) return [];
  const told = ["chat", "log"].filter((it) => notification.forms.now(it).isThere);
  return finalStatesOfTargets(world)
    .filter((state) => !isHeldBack(world, state))
    .flatMap((state) => told.flatMap((destination) => streamLoss(world, state, { by: notification.name, destination })));
};

/** A target that only waits for other clusters has no outcome to report. truth.ts checks that it gets no success. */
function isHeldBack({ fleet, stages }: SimulatedWorld, { gitRepo: { name, repository }, target, commit }: FinalState): boolean {
  const { tree } = repository.commit(commit);
  // A cluster can run the commit and still wait for a forced sync.
  const { waiting = [], others = [] } = Object.groupBy(
    fleet.clusterNames.filter((it) => stages.get(it) === target),
    (it) => (fleet.isHeldBack(it, name) ? "waiting" : "others"),
  );
  return waiting.length > 0 && others.every((it) => fleet.holds(it, name, tree));
}
