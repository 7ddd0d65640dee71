import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { finalStatesOfTargets } from "./final-state.ts";
import { isHeldBack } from "./is-held-back.ts";
import { streamLoss } from "./nothing-lost.ts";
import type { Checker } from "./violation.ts";

/** Checks that the last message about each target with clusters reports the true state of those clusters. */
export const targets: Checker<SimulatedWorld> = (world) => {
  const { isDivided, notification } = world;
  // Bundles left in another shard belong to no target's cluster, so their GitRepo is reported without a target.
  if (!isDivided || world.shards.length > 1) return [];
  const told = ["chat", "log"].filter((it) => notification.forms.now(it).isThere);
  // A target whose rollout is delayed has no outcome to report. truth.ts checks that it gets no success.
  return finalStatesOfTargets(world)
    .filter(({ gitRepo, target }) => !isHeldBack(world, gitRepo.name, target))
    .flatMap((state) => told.flatMap((destination) => streamLoss(world, state, { by: notification.name, destination })));
};
