import type { GitRepoOfWorld, SimulatedWorld } from "../simulation/simulated-world.ts";
import type { FleetTree } from "../world/fleet-content.ts";
import type { ObservedNotification, ObservedWorld } from "./observed-world.ts";

/** The true state of a GitRepo once a world has settled. */
export interface FinalState {
  readonly gitRepo: GitRepoOfWorld;
  readonly uid: string;
  /** The target; "" for clusters in no target, and if there are no targets. */
  readonly target: string;
  readonly commit: string;
  readonly phase: "ready" | "failed";
  /** True if this state may already have existed at the product's first observation. */
  readonly mayBeOld: boolean;
}

/** The final states of the existing GitRepos that the Notification `by` selects. */
export function finalStates(world: ObservedWorld, by: ObservedNotification = world.notification): readonly FinalState[] {
  return toldOf(world, by).map((gitRepo) => finalState(world, { gitRepo, by }));
}

/**
 * The final states of each target that has clusters, or of the unnamed target if no cluster is known
 * (core/reconcile/occupancy.ts). A target that appears with the commit already deployed counts as a first observation.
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

/** False if no Job has succeeded since the GitRepo was last created. It then has no bundles, and so no clusters. */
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

/**
 * True if the tree was running at a possible first observation, as far as Fleet's agents had detected. Observations before the
 * GitRepo was created do not count. Nor do those after `knownMs`, because from then on the product had a record of its earlier
 * reports.
 */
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
