import type { GitRepoOfWorld, SimulatedWorld } from "../simulation/simulated-world.ts";
import type { FleetTree } from "../world/fleet-content.ts";
import type { ObservedNotification, ObservedWorld } from "./observed-world.ts";

/** The true state of a GitRepo at the quiet end of a world. */
export interface FinalState {
  readonly gitRepo: GitRepoOfWorld;
  readonly uid: string;
  /** Of whose clusters it is so; "" for those that no target claims, and where there are no targets. */
  readonly target: string;
  readonly commit: string;
  readonly phase: "ready" | "failed";
  /** True where the product could take this state for one that was there before it looked for the first time. */
  readonly mayBeOld: boolean;
}

/** The final states of the GitRepos that are there and reported on, by the Notification that tells of them all or by another one. */
export function finalStates(world: ObservedWorld, by: ObservedNotification = world.notification): readonly FinalState[] {
  return toldOf(world, by).map((gitRepo) => finalState(world, { gitRepo, by }));
}

/**
 * The same of each target that has clusters; where none is known, of the unnamed one (core/occupancy.ts). One that came into being with the commit in place is
 * seen for the first time then.
 */
export function finalStatesOfTargets(world: SimulatedWorld): readonly FinalState[] {
  const by = world.notification;
  const all = new Set(world.fleet.clusterNames.map((it) => world.stages.get(it) ?? ""));
  return toldOf(world, by).flatMap((gitRepo) =>
    [...(wasEverDeployed(world, gitRepo) ? all : [""])].map((target) => {
      const state = finalState(world, { gitRepo, by, target });
      const held = { gitRepo: gitRepo.name, target, tree: gitRepo.repository.commit(state.commit).tree };
      const sinceMs = world.truth.targetSinceMs(held);
      return { ...state, mayBeOld: state.mayBeOld || world.truth.wasTrue(held, [sinceMs, sinceMs + 60_000]) };
    }),
  );
}

/** False where its first Job fails, since it was made last: it has no bundles, and so no clusters. */
function wasEverDeployed({ fleet }: SimulatedWorld, gitRepo: GitRepoOfWorld): boolean {
  const { name, repository } = gitRepo;
  const { tree } = repository.commit(repository.wanted(gitRepo));
  const hasFailed = [...tree.values()].some(({ outcome }) => outcome.kind === "jobFails");
  return !hasFailed || fleet.clusterNames.some((it) => fleet.runs(it, name).size > 0);
}

function toldOf({ gitRepos }: ObservedWorld, by: ObservedNotification): readonly GitRepoOfWorld[] {
  return gitRepos.filter((it) => by.isThere && it.isThere && by.selects(it.name));
}

function finalState(
  world: ObservedWorld,
  { gitRepo, by, target }: { gitRepo: GitRepoOfWorld; by: ObservedNotification; target?: string },
): FinalState {
  const { repository, name } = gitRepo;
  const sha = repository.wanted(gitRepo);
  const held = { gitRepo: name, tree: repository.commit(sha).tree, ...(target === undefined ? {} : { target }) };
  const isReady = world.truth.wasTrue(held, [world.nowMs, world.nowMs]);
  const mayBeOld = wasThere(world, { ...held, by: by.name, knownMs: Infinity });
  const uid = world.objects.uidOf(name);
  return { gitRepo, uid, target: target ?? "", commit: sha, phase: isReady ? "ready" : "failed", mayBeOld };
}

/** True where a tree was there when the product looked, as far as Fleet's agents had seen by then: of a GitRepo that was made after that all is news. `knownMs`: from then on it knew what was told before, and looked for nothing. */
export function wasThere(
  world: ObservedWorld,
  { by, knownMs, ...held }: { gitRepo: string; tree: FleetTree; target?: string; by: string; knownMs: number },
): boolean {
  const looks = world.ledger.of("look").filter((it) => it.notification === "" || it.notification === by);
  const { addedMs = -Infinity } = world.find(held.gitRepo);
  return looks.some(
    ({ ms }) =>
      ms >= addedMs && ms <= knownMs && world.truth.wasTrue(held, [ms - world.unseenMs, Math.min(ms + 60_000, knownMs)]),
  );
}
