import type { PastRollout, RolloutHistory } from "../rollout-history.ts";
import type { HistoryApp, HistoryStage } from "./apps.ts";
import type { HistoryChange } from "./change.ts";
import {
  type ChangePresence,
  type PresenceState,
  getEndedPresence,
  isRolloutDeployed,
  getChangePresence,
  createChangeFilters,
  listUnfinishedRollouts,
} from "./presence.ts";

// A stage's rollouts may not list a change: it has not arrived, changed nothing there, or is older than the history. The other
// stages can then decide. If staging shows that commit B has #12, and production runs B, then production has #12 too.

export interface StagePresence extends ChangePresence {
  readonly stage: HistoryStage;
}

/** The state of a change in each stage of an app. Empty if the app's history does not list it. */
export function locateChangeInStages({ stages }: Pick<HistoryApp, "stages">, change: HistoryChange): readonly StagePresence[] {
  const own = stages.map(({ history }) => getChangePresence(history, change) ?? getHeadPresence(history, change));
  if (own.every((it) => it === null)) return [];
  let evidence: ChangeEvidence | undefined;
  const infer = ({ history }: HistoryStage) =>
    inferFromOtherStages(history, change, (evidence ??= collectEvidence(stages, change)));
  return stages.map((stage, index) => ({ stage, ...(own[index] ?? infer(stage)) }));
}

type ChangeEvidence = ReturnType<typeof collectEvidence>;

/** What all stages together show of a change. An app may have hundreds of stages, so this is computed once. */
function collectEvidence(stages: readonly HistoryStage[], change: HistoryChange) {
  const arrivals = stages.flatMap(({ history }) => history.rollouts.findLast(createChangeFilters(history, change).adds) ?? []);
  return {
    hasArrived: arrivals.length > 0,
    // -Infinity if the change was already running when a history began; Infinity if it has not arrived anywhere.
    firstSeenMs: Math.min(...arrivals.map((it) => (it.wasFound === true ? -Infinity : it.startedMs))),
    isPush: arrivals.some((it) => it.pushes?.some(({ commit }) => commit === change.commit)),
    // Commits that descend from the change, on stages where it does not run, for example because it was reverted.
    commitsWithoutEffect: new Set(
      stages.flatMap(({ history }) => (isInactiveAncestor(change, history) ? history.current.commit : [])),
    ),
    commitsWithChange: new Set(stages.flatMap(({ history }) => listCommitsContaining(change, history))),
  };
}

/** The state of a commit that changed nothing. It has no rollout, so the history has it only while it is the newest commit. */
function getHeadPresence(history: RolloutHistory, { commit }: HistoryChange): ChangePresence | null {
  const presence = getPresenceByCommits(history, new Set([commit]), "unchanged");
  // A commit that fails by itself has a rollout. This commit has none, so the failure belongs to an earlier change.
  return presence?.state === "failed" ? { state: "unchanged" } : presence;
}

/** The change's state if the stage runs, or deploys, one of the commits that have it. */
function getPresenceByCommits(
  history: RolloutHistory,
  commits: ReadonlySet<string>,
  ifRunning: "runs" | "unchanged",
): ChangePresence | null {
  const { running, current, rollouts } = history;
  const isCurrent = commits.has(current.commit);
  if (running !== undefined && commits.has(running.commit)) {
    const rollback = isCurrent ? undefined : listUnfinishedRollouts(history).find((it) => it.rolledBackFrom !== undefined);
    if (rollback !== undefined) return { state: "leaving", sinceMs: rollback.startedMs, rollout: rollback };
    return current.state === "degraded" && ifRunning === "runs"
      ? { state: "degraded", sinceMs: current.sinceMs }
      : { state: ifRunning };
  }
  if (!isCurrent || current.state === "deployed") return null;
  const state = current.state === "failed" || current.state === "degraded" ? "failed" : "deploying";
  const rollout = rollouts.find((it) => it.commit === current.commit);
  return getEndedPresence(history) ?? { state, sinceMs: current.sinceMs, rollout };
}

/** What the other stages show about a stage whose own rollouts do not list the change. */
function inferFromOtherStages(
  history: RolloutHistory,
  change: HistoryChange,
  { hasArrived, firstSeenMs, isPush, commitsWithChange, commitsWithoutEffect }: ChangeEvidence,
): ChangePresence {
  const { knownSinceMs, rollouts } = history;
  const ended = getEndedPresence(history);
  if (ended !== null) return ended;
  // Only a history that began before the change first reached any stage would have recorded the change's arrival.
  const coversArrival = hasArrived && rollouts.length > 0 && knownSinceMs <= firstSeenMs;
  const since = rollouts.filter((it) => (it.deployedMs ?? -Infinity) >= firstSeenMs);
  // Rollouts list pull requests, and pushes if they have `pushes`. Any other commit may have come with any rollout.
  const wouldList = (it: PastRollout) => change.number !== undefined || (isPush && it.pushes !== undefined);
  const incomplete = since.findLast((it) => it.wasFound || it.mayLackPullRequests || !wouldList(it));
  const copy = since.findLast((it) => mentionsChange(it, change));
  // If no rollout can have brought the change, and the running commit has it anyway, then it changed nothing on this stage.
  const wasNeverRolledOut = coversArrival && incomplete === undefined && !copy;
  const byCommit = getPresenceByCommits(history, commitsWithChange, wasNeverRolledOut ? "unchanged" : "runs");
  if (byCommit !== null) return byCommit;
  if (!coversArrival) return { state: "unknown", unknownReason: "beforeHistory" };
  if (copy !== undefined) return { state: "unknown", unknownReason: "mayBeCopied", rollout: copy };
  if (incomplete !== undefined) return { state: "unknown", unknownReason: "incompleteRollout", rollout: incomplete };
  return { state: commitsWithoutEffect.has(history.running?.commit ?? "") ? "unchanged" : "notYet" };
}

/** True if a change that does not run on the stage is still an ancestor of its commit. */
function isInactiveAncestor(change: HistoryChange, history: RolloutHistory): boolean {
  const states: readonly (PresenceState | undefined)[] = ["failed", "heldUp", "reverted", "overwritten", "unconfirmed"];
  const since = history.rollouts.slice(0, history.rollouts.findIndex(createChangeFilters(history, change).adds) + 1);
  return states.includes(getChangePresence(history, change)?.state) && since.every((it) => it.rolledBackFrom === undefined);
}

/** The commits of a stage that are known to have the change. */
function listCommitsContaining(change: HistoryChange, history: RolloutHistory): readonly string[] {
  const { rollouts, running } = history;
  const adding = rollouts.filter(createChangeFilters(history, change).adds).map((it) => it.commit);
  const { state, rollout, by } = getChangePresence(history, change) ?? {};
  // `by` is set if a later change has edited the lines. The later commits still have the change then.
  const isInLaterCommits = state === "runs" || state === "degraded" || by !== undefined;
  if (rollout === undefined || !isInLaterCommits) return adding;
  const later = rollouts.slice(0, rollouts.indexOf(rollout)).filter(isRolloutDeployed);
  return [...adding, ...later.map((it) => it.commit), ...(running === undefined ? [] : [running.commit])];
}

/** True if the rollout may have a cherry-pick of the change. A cherry-pick's title usually keeps the original's number. */
function mentionsChange({ title, pullRequests }: PastRollout, { number }: HistoryChange): boolean {
  const has = (text: string) => text.includes(`(#${number})`) || text.includes(`(!${number})`);
  return number !== undefined && (has(title) || pullRequests.some((it) => has(it.title)));
}
