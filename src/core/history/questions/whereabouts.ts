import type { PastRollout, RolloutHistory } from "../rollout-history.ts";
import type { App, Stage } from "./apps.ts";
import type { Change } from "./change.ts";
import {
  type Presence,
  type PresenceState,
  endedPresence,
  isDeployed,
  presenceIn,
  filtersOf,
  rolloutsUnderWay,
} from "./presence.ts";

export interface Whereabouts extends Presence {
  readonly stage: Stage;
}

/** Where a change is in each stage of an app, and where not yet. Empty if the app's history does not name it. */
export function whereaboutsIn({ stages }: Pick<App, "stages">, change: Change): readonly Whereabouts[] {
  const own = stages.map(({ history }) => presenceIn(history, change) ?? presenceAsHead(history, change));
  if (own.every((it) => it === null)) return [];
  let shown: Shown | undefined;
  const byOthers = ({ history }: Stage) => presenceByOthers(history, change, (shown ??= shownBy(stages, change)));
  return stages.map((stage, index) => ({ stage, ...(own[index] ?? byOthers(stage)) }));
}

type Shown = ReturnType<typeof shownBy>;

/** What all stages together show of a change. An app may have hundreds of stages, so this is computed once. */
function shownBy(stages: readonly Stage[], change: Change) {
  const arrivals = stages.flatMap(({ history }) => history.rollouts.findLast(filtersOf(history, change).brings) ?? []);
  return {
    hasArrived: arrivals.length > 0,
    firstSeenMs: Math.min(...arrivals.map((it) => (it.wasFound === true ? -Infinity : it.startedMs))),
    isPush: arrivals.some((it) => it.pushes?.some(({ commit }) => commit === change.commit)),
    laterCommits: new Set(stages.flatMap(({ history }) => (isInCurrent(change, history) ? history.current.commit : []))),
    commits: new Set(stages.flatMap(({ history }) => commitsWith(change, history))),
  };
}

/** The state of a commit that changed nothing. It has no rollout, so the history knows it only while it is the newest commit. */
function presenceAsHead(history: RolloutHistory, { commit }: Change): Presence | null {
  const presence = presenceAmong(history, new Set([commit]), "unchanged");
  // A commit that fails by itself has a rollout. This commit has none, so the failure belongs to an earlier change.
  return presence?.state === "failed" ? { state: "unchanged" } : presence;
}

/** The change's state if the stage runs, or deploys, one of the commits that have it. */
function presenceAmong(history: RolloutHistory, commits: ReadonlySet<string>, ifRunning: "runs" | "unchanged"): Presence | null {
  const { running, current, rollouts } = history;
  const isCurrent = commits.has(current.commit);
  if (running !== undefined && commits.has(running.commit)) {
    const back = isCurrent ? undefined : rolloutsUnderWay(history).find((it) => it.rolledBackFrom !== undefined);
    if (back !== undefined) return { state: "leaving", sinceMs: back.startedMs, rollout: back };
    return current.state === "degraded" && ifRunning === "runs"
      ? { state: "degraded", sinceMs: current.sinceMs }
      : { state: ifRunning };
  }
  if (!isCurrent || current.state === "deployed") return null;
  const state = current.state === "failed" || current.state === "degraded" ? "failed" : "deploying";
  const rollout = rollouts.find((it) => it.commit === current.commit);
  return endedPresence(history) ?? { state, sinceMs: current.sinceMs, rollout };
}

/** What the other stages show about a stage whose own rollouts do not name the change. */
function presenceByOthers(
  history: RolloutHistory,
  change: Change,
  { hasArrived, firstSeenMs, isPush, commits, laterCommits }: Shown,
): Presence {
  const { knownSinceMs, rollouts } = history;
  const ended = endedPresence(history);
  if (ended !== null) return ended;
  const isWatched = hasArrived && rollouts.length > 0 && knownSinceMs <= firstSeenMs;
  const since = rollouts.filter((it) => (it.deployedMs ?? -Infinity) >= firstSeenMs);
  // Any later rollout may have brought a commit, unless it is a push and the rollout lists its pushes.
  const wouldList = (it: PastRollout) => change.number !== undefined || (isPush && it.pushes !== undefined);
  const incomplete = since.findLast((it) => it.wasFound || it.mayLackPullRequests || !wouldList(it));
  const copy = since.findLast((it) => mentions(it, change));
  const byCommit = presenceAmong(history, commits, isWatched && incomplete === undefined && !copy ? "unchanged" : "runs");
  if (byCommit !== null) return byCommit;
  if (!isWatched) return { state: "unknown", doubt: "beforeHistory" };
  if (copy !== undefined) return { state: "unknown", doubt: "mayBeCopied", rollout: copy };
  if (incomplete !== undefined) return { state: "unknown", doubt: "incompleteRollout", rollout: incomplete };
  return { state: laterCommits.has(history.running?.commit ?? "") ? "unchanged" : "notYet" };
}

/** True if a change that does not run on the stage is still an ancestor of its commit. */
function isInCurrent(change: Change, history: RolloutHistory): boolean {
  const states: readonly (PresenceState | undefined)[] = ["failed", "heldUp", "reverted", "overwritten", "unconfirmed"];
  const since = history.rollouts.slice(0, history.rollouts.findIndex(filtersOf(history, change).brings) + 1);
  return states.includes(presenceIn(history, change)?.state) && since.every((it) => it.rolledBackFrom === undefined);
}

/** The commits of a stage that are known to have the change. */
function commitsWith(change: Change, history: RolloutHistory): readonly string[] {
  const { rollouts, running } = history;
  const bringing = rollouts.filter(filtersOf(history, change).brings).map((it) => it.commit);
  const { state, rollout, by } = presenceIn(history, change) ?? {};
  if (rollout === undefined || (state !== "runs" && state !== "degraded" && by === undefined)) return bringing;
  const later = rollouts.slice(0, rollouts.indexOf(rollout)).filter(isDeployed);
  return [...bringing, ...later.map((it) => it.commit), ...(running === undefined ? [] : [running.commit])];
}

/** True if the rollout may have a cherry-pick of the change. A cherry-pick's title usually keeps the original's number. */
function mentions({ title, pullRequests }: PastRollout, { number }: Change): boolean {
  const has = (text: string) => text.includes(`(#${number})`) || text.includes(`(!${number})`);
  return number !== undefined && (has(title) || pullRequests.some((it) => has(it.title)));
}
