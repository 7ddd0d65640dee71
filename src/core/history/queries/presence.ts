import { getEntryId } from "../../pull-requests/ledger.ts";
import { findLandingEdit } from "../edits.ts";
import type { PastPullRequest, PastPush, PastRollout, RolloutHistory, RemovedPullRequest } from "../rollout-history.ts";
import { type HistoryChange, pullRequestToChange } from "./change.ts";
import { expandBundleHistory } from "../bundle-history.ts";
import type { UnconfirmedReason } from "../../pull-requests/unconfirmed.ts";

// Answers "where is #12?" for one stage, from the pull requests and pushes that each of its rollouts adds and removes. If a
// deployed rollout added #12 and no later one removed it, it runs. Rollouts are newest first, so `slice(0, index)` gives the
// later ones, and `findLast` the oldest match.

/**
 * What became of a change on one stage.
 * - runs: it is on every cluster. "degraded" is the same on a stage that has failed since.
 * - ran: a later change has edited its lines. Or it is a commit that the rollouts do not list, and others followed.
 * - superseded: a later change overwrote some of its lines before it was seen running, and was deployed.
 * - unchanged: the running commit has it, and it changed nothing here.
 * - leaving: it ran, and a rollout that removes it has begun.
 * - deploying, failed, heldUp, replaced: it has not reached every cluster.
 * - rolledBack, reverted, rewritten: it was removed. "removed" means that the whole stage was removed.
 * - overwritten: it failed, and a later change replaced its lines.
 * - unconfirmed: there is no evidence that it runs.
 */
export type PresenceState =
  | "runs"
  | "degraded"
  | "ran"
  | "superseded"
  | "unchanged"
  | "leaving"
  | "deploying"
  | "failed"
  | "heldUp"
  | "replaced"
  | "rolledBack"
  | "reverted"
  | "rewritten"
  | "overwritten"
  | "unconfirmed"
  | "removed"
  | "notYet"
  | "unknown";

export interface ChangePresence {
  readonly state: PresenceState;
  /** When the state began. Absent if that is not known. */
  readonly sinceMs?: number | undefined;
  /** The rollout that caused the state. With "unknown", the rollout that makes it uncertain. */
  readonly rollout?: PastRollout | undefined;
  /** With "ran" and "superseded": the landing that edited the change's lines, if it is known. */
  readonly by?: string | undefined;
  /** Why the state is "unconfirmed". */
  readonly reason?: UnconfirmedReason | undefined;
  /** Why the state is "unknown". */
  readonly unknownReason?: "beforeHistory" | "incompleteRollout" | "mayBeCopied" | "createdAgain" | "notKept" | undefined;
}

const stateByRemoval: Readonly<Record<RemovedPullRequest["by"], PresenceState>> = {
  rollback: "rolledBack",
  revert: "reverted",
  rewrite: "rewritten",
  overwrite: "overwritten",
  doubt: "unconfirmed",
};

/** A change's state according to a stage's own rollouts; null if none of them lists it. */
export function getChangePresence(history: RolloutHistory, change: HistoryChange): ChangePresence | null {
  const { rollouts } = history;
  const filters = createChangeFilters(history, change);
  const lastListing = rollouts.find((it) => filters.adds(it) || filters.findRemoval(it) !== undefined);
  if (lastListing === undefined) return null;
  const ended = getEndedPresence(history);
  const settled = getSettledPresence(history, change, filters);
  const hasRun = settled?.state === "runs" || settled?.state === "ran";
  // A retired history was replaced by one for each stage, and still shows what ran before that.
  if (ended !== null) return history.isRetired === true && hasRun ? { ...settled, state: "ran" } : ended;
  const unfinished = listUnfinishedRollouts(history);
  // A deployed rollout has brought the change. Since then, its removal may have begun, or its lines may have been edited.
  if (hasRun) {
    const arrival = { addedBy: settled.rollout ?? lastListing, change, history };
    const leaving = unfinished.find((it) => filters.findRemoval(it) !== undefined || rollsBack(it, arrival));
    if (leaving !== undefined) return { state: "leaving", sinceMs: leaving.startedMs, rollout: leaving };
    const edit = findLandingEdit(getEntryId({ number: change.number ?? 0, commit: change.commit }), rollouts);
    if (edit !== undefined) return { ...settled, state: edit.isSuperseded ? "superseded" : "ran", by: edit.by };
    return settled.state === "runs" ? applyDegradation(settled, history) : settled;
  }
  // `settled` is the state by the deployed rollouts alone. It is outdated if an unfinished rollout adds the change again.
  const isBeingAdded = unfinished.includes(lastListing) && filters.adds(lastListing);
  if (settled !== null && !isBeingAdded) return settled;
  return filters.adds(lastListing)
    ? getUnfinishedPresence(history, lastListing, change)
    : getRemovalPresence(lastListing, unfinished);
}

/** A change that runs is "degraded" while its stage is degraded, or while the failure of its rollout lasts. */
function applyDegradation(running: ChangePresence, { current }: RolloutHistory): ChangePresence {
  if (current.state === "degraded") return { ...running, state: "degraded", sinceMs: current.sinceMs };
  const failure = running.rollout?.failure;
  const isFailing = failure !== undefined && failure.untilMs === undefined;
  return isFailing ? { ...running, state: "degraded", sinceMs: failure.sinceMs } : running;
}

/** The state of every change on a stage that is deleted, or whose history is no longer written; null for any other stage. */
export function getEndedPresence({ current, deletedMs, rollouts }: RolloutHistory): ChangePresence | null {
  if (current.state === "unknown") return { state: "unknown", unknownReason: "notKept", sinceMs: current.sinceMs };
  if (current.state !== "removed") return null;
  return { state: "removed", sinceMs: deletedMs ?? current.sinceMs, rollout: rollouts.slice(0, 1).find(removesApp) };
}

/** True if the rollout itself removed the app from the target, as opposed to a later deletion of the GitRepo. */
function removesApp({ deployedMs, removedMs }: PastRollout): boolean {
  return removedMs !== undefined && removedMs === deployedMs;
}

/** The state of a change that is older than the history, and is listed only by an unfinished rollout that removes it. */
function getRemovalPresence(rollout: PastRollout, unfinished: readonly PastRollout[]): ChangePresence {
  if (unfinished.includes(rollout)) return { state: "leaving", sinceMs: rollout.startedMs, rollout };
  return { state: "unknown", unknownReason: "beforeHistory" };
}

/** The rollouts since the last one that reached every cluster, newest first. Some clusters may run them. */
export function listUnfinishedRollouts({ rollouts, current }: RolloutHistory): readonly PastRollout[] {
  if (current.state === "deployed") return [];
  const deployed = rollouts.findIndex(isRolloutDeployed);
  return deployed === -1 ? rollouts : rollouts.slice(0, deployed);
}

export function isRolloutDeployed({ deployedMs }: PastRollout): boolean {
  return deployedMs !== undefined;
}

export interface ChangeFilters {
  readonly adds: (rollout: PastRollout) => boolean;
  readonly findRemoval: (rollout: PastRollout) => Pick<RemovedPullRequest, "by" | "reason"> | undefined;
}

/**
 * Returns tests for whether a rollout adds or removes a change. A rollout of the change's own commit adds it even if the git host
 * listed nothing, unless that commit changed nothing here, or the history is about one bundle among several.
 */
export function createChangeFilters(history: RolloutHistory, change: HistoryChange): ChangeFilters {
  const isSamePullRequest = (it: PastPullRequest) =>
    it.number === change.number &&
    (it.mergeCommit === change.commit || pullRequestToChange(it, history).repository === change.repository);
  const isPush = (it: PastPush) => it.commit === change.commit;
  const findRemoval = (rollout: PastRollout) =>
    rollout.takenAway.find(isSamePullRequest) ?? rollout.pushesTakenAway?.find(isPush);
  const lists = ({ pullRequests, pushes = [] }: PastRollout) => pullRequests.some(isSamePullRequest) || pushes.some(isPush);
  const isOwnRollout = ({ commit, isCommitIdle }: PastRollout) =>
    commit === change.commit && isCommitIdle !== true && history.parent === undefined;
  return { findRemoval, adds: (it) => (isOwnRollout(it) || lists(it)) && findRemoval(it) === undefined };
}

/**
 * A change's state according to the deployed rollouts. The newest that lists the change decides, unless a later rollout is
 * incomplete.
 */
function getSettledPresence(
  history: RolloutHistory,
  change: HistoryChange,
  { adds, findRemoval }: ChangeFilters,
): ChangePresence | null {
  const deployed = history.rollouts.filter(isRolloutDeployed);
  const index = deployed.findIndex((it) => adds(it) || findRemoval(it) !== undefined);
  const rollout = deployed[index];
  if (rollout === undefined) return null;
  // A GitRepo that was deleted and created again keeps its rollouts, but not what they had deployed.
  const ownAndNewer = history.rollouts.slice(0, history.rollouts.indexOf(rollout) + 1);
  if (ownAndNewer.some((it) => it.removedMs !== undefined && !removesApp(it)))
    return { state: "unknown", unknownReason: "createdAgain" };
  const later = deployed.slice(0, index);
  // A push that the rollouts list is followed like a pull request. For any other commit, the rollouts do not show a revert.
  const isTrackedPush =
    rollout.pushes?.some((it) => it.commit === change.commit) === true && later.every((it) => it.pushes !== undefined);
  const isUnlistedCommit = change.number === undefined && !isTrackedPush;
  const rollback = later.findLast((it) => rollsBack(it, { addedBy: rollout, change, history }));
  const incomplete = findIncompleteRollout(later, { rollback, isUnlistedCommit });
  if (incomplete !== undefined) return { state: "unknown", unknownReason: "incompleteRollout", rollout: incomplete };
  const removal = findRemoval(rollout);
  if (removal !== undefined)
    return { state: stateByRemoval[removal.by], reason: removal.reason, sinceMs: rollout.deployedMs, rollout };
  if (rollback !== undefined) return { state: "rolledBack", sinceMs: rollback.deployedMs, rollout: rollback };
  // The rollout is marked as undone, but no newer rollout is a rollback, so the time of the rollback is not known.
  if (rollout.outcome === "rolledBack" && ownAndNewer.every((it) => it === rollout || it.rolledBackFrom === undefined))
    return { state: "rolledBack" };
  const first = isUnlistedCommit ? rollout : (findFirstOfRun(deployed.slice(index + 1), { adds, findRemoval }) ?? rollout);
  const sinceMs = first.wasFound === true ? undefined : first.deployedMs;
  return { state: isUnlistedCommit && later.length > 0 ? "ran" : "runs", sinceMs, rollout: first };
}

/** The oldest of the `later` deployed rollouts that may have removed the change, or brought it back, without listing it. */
function findIncompleteRollout(
  later: readonly PastRollout[],
  { rollback, isUnlistedCommit }: { readonly rollback: PastRollout | undefined; readonly isUnlistedCommit: boolean },
): PastRollout | undefined {
  const hasIncompleteLists = (it: PastRollout) => it.mayLackPullRequests === true;
  // The lists never name an unlisted commit, so it does not matter whether they are complete.
  if (rollback === undefined) return isUnlistedCommit ? undefined : later.findLast(hasIncompleteLists);
  // After a rollback, a newer commit usually has the change again. Only a complete list that would name it shows otherwise.
  const afterRollback = later.slice(0, later.indexOf(rollback));
  return isUnlistedCommit ? afterRollback.at(-1) : afterRollback.findLast(hasIncompleteLists);
}

/** The oldest rollout since which the change has run without a break. A rollback to its own commit lists a change again. */
function findFirstOfRun(older: readonly PastRollout[], { adds, findRemoval }: ChangeFilters): PastRollout | undefined {
  const end = older.findIndex((it) => findRemoval(it) !== undefined || it.outcome === "rolledBack" || it.removedMs !== undefined);
  return (end === -1 ? older : older.slice(0, end)).findLast(adds);
}

interface Arrival {
  readonly addedBy: PastRollout;
  readonly change: HistoryChange;
  readonly history: RolloutHistory;
}

/** True if `rollout` is a rollback to a commit before the change. This finds rollbacks that do not list the change as removed. */
function rollsBack(rollout: PastRollout, { addedBy, change, history: { rollouts } }: Arrival): boolean {
  const { rolledBackFrom, takenAway, mayLackPullRequests } = rollout;
  const isListComplete = change.number !== undefined && takenAway.length > 0 && mayLackPullRequests !== true;
  if (rolledBackFrom === undefined || isListComplete) return false;
  const getIndex = ({ commit }: PastRollout) => rollouts.findLastIndex((it) => it.commit === commit);
  // The rollouts are newest first, so a greater index means that a commit first came earlier.
  return addedBy.outcome === "rolledBack" || rolledBackFrom === addedBy.commit || getIndex(rollout) > getIndex(addedBy);
}

/** What became of a change whose rollout never reached every cluster. */
function getUnfinishedPresence(history: RolloutHistory, rollout: PastRollout, change: HistoryChange): ChangePresence {
  const { rollouts, current } = history;
  const { outcome, failure, startedMs, endedMs } = rollout;
  const later = rollouts.slice(0, rollouts.indexOf(rollout));
  const incomplete = later.findLast(
    (it) => isRolloutDeployed(it) && it.mayLackPullRequests === true && it.rolledBackFrom === undefined,
  );
  if (incomplete !== undefined) return { state: "unknown", unknownReason: "incompleteRollout", rollout: incomplete };
  const rollback = later.findLast((it) => it.rolledBackFrom !== undefined);
  if (outcome === "rolledBack") return { state: "rolledBack", sinceMs: rollback?.deployedMs, rollout: rollback };
  if (outcome === "failed") {
    const isHeldUp = rollout.isHeldUp === true || failsInOtherBundles(history, rollout, change);
    return { state: isHeldUp ? "heldUp" : "failed", sinceMs: failure?.sinceMs ?? endedMs, rollout };
  }
  if (outcome === "deploying" && current.state !== "deployed") return { state: "deploying", sinceMs: startedMs, rollout };
  return { state: "replaced", sinceMs: endedMs, rollout: later.at(-1) };
}

/** True if bundles have failed with a GitRepo's rollout, and the change is in none of them. */
function failsInOtherBundles(parent: RolloutHistory, { commit }: PastRollout, change: HistoryChange): boolean {
  const failed = (parent.bundles ?? [])
    .filter(({ rollouts }) => rollouts.some((it) => it.commit === commit && it.failure !== undefined))
    .map((it) => expandBundleHistory(it, parent));
  return failed.length > 0 && !failed.some((it) => it.rollouts.some(createChangeFilters(it, change).adds));
}
