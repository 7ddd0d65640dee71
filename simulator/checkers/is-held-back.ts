import type { ObservedWorld } from "./observed-world.ts";

/**
 * True if a target is only waiting for other clusters: Fleet's rollout has not reached some of its clusters, and the rest run the
 * commit.
 */
export function isHeldBack(world: ObservedWorld, name: string, target: string): boolean {
  const { fleet, stages } = world;
  const gitRepo = world.find(name);
  const { tree } = gitRepo.repository.commit(gitRepo.repository.wanted(gitRepo));
  // A cluster can run the commit and still wait for a forced sync.
  const { waiting = [], others = [] } = Object.groupBy(
    fleet.clusterNames.filter((it) => (stages.get(it) ?? "") === target),
    (it) => (fleet.isHeldBack(it, name) ? "waiting" : "others"),
  );
  return waiting.length > 0 && others.every((it) => fleet.holds(it, name, tree));
}
