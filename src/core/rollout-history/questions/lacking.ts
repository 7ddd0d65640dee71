import type { PastRollout, RolloutHistory } from "../rollout-history.ts";
import type { App, Stage } from "./apps.ts";
import { type Change, changeOfCommit, changeOfPullRequest } from "./change.ts";
import { type PresenceState, isDeployed } from "./presence.ts";
import { whereaboutsIn } from "./whereabouts.ts";

/** What one stage runs, and the next one does not. */
export interface Lacking {
  readonly from: Stage;
  readonly to: Stage;
  /** Newest first. */
  readonly changes: readonly Change[];
  /** False if there may be more, of which the history cannot tell. */
  readonly isComplete: boolean;
}

const present: ReadonlySet<PresenceState | undefined> = new Set(["runs", "degraded", "ran", "unchanged", "leaving"] as const);
const inDoubt: ReadonlySet<PresenceState | undefined> = new Set(["unknown", "unconfirmed"] as const);

/**
 * One entry for each stage after the first. Removed stages are passed over. So are the clusters outside of a GitRepo's named
 * targets, because they are no step on the way to production.
 */
export function lackingIn({ stages }: App): readonly Lacking[] {
  const hasNamedTargets = ({ namespace, gitRepo }: RolloutHistory) =>
    stages.some(({ history: it }) => it.namespace === namespace && it.gitRepo === gitRepo && it.target !== "");
  const live = stages.filter(({ history: it }) => it.current.state !== "removed");
  const steps = live.filter(({ history }) => history.target !== "" || !hasNamedTargets(history));
  return steps.slice(1).map((to, index) => lackingBetween(steps[index] as Stage, to));
}

function lackingBetween(from: Stage, to: Stage): Lacking {
  const [ahead, behind] = [from.history.running?.commit, to.history.running?.commit];
  if (ahead === behind) return { from, to, changes: [], isComplete: ahead !== undefined };
  const deployed = from.history.rollouts.filter(isDeployed);
  const shared = deployed.findIndex((it) => it.commit === behind);
  const newer = shared === -1 ? deployed : deployed.slice(0, shared);
  const candidates = new Map(newer.flatMap((it) => changesOf(it, from.history)).map((it) => [it.number ?? it.commit, it]));
  const judged = [...candidates.values()].flatMap((change) => {
    const [there, here] = whereaboutsIn({ stages: [from, to] }, change).map((it) => it.state);
    if (present.has(here) || !(present.has(there) || inDoubt.has(there))) return [];
    return [{ change, isSure: !inDoubt.has(there) && !inDoubt.has(here) }];
  });
  const isComplete = judged.every((it) => it.isSure) && newer.every((it) => it.mayLackPullRequests !== true);
  return { from, to, changes: judged.filter((it) => it.isSure).map((it) => it.change), isComplete };
}

/** A rollout without pull requests stands for itself, unless it is a rollback, which brings nothing new. */
function changesOf(rollout: PastRollout, history: RolloutHistory): readonly Change[] {
  const { pullRequests, rolledBackFrom } = rollout;
  if (pullRequests.length > 0) return pullRequests.map((it) => changeOfPullRequest(it, history)).reverse();
  return rolledBackFrom === undefined ? [changeOfCommit(rollout, history)] : [];
}
