import { idOf } from "../../pull-requests/ledger.ts";
import { editOf } from "../edits.ts";
import type { PastPullRequest, PastPush, PastRollout, RolloutHistory, TakenAway } from "../rollout-history.ts";
import { type Change, changeOfPullRequest } from "./change.ts";
import { historyOfBundle } from "../bundle-history.ts";
import type { UnconfirmedReason } from "../../pull-requests/unconfirmed.ts";

/**
 * What became of a change on one stage.
 * - runs: it is on every cluster. "degraded" is the same on a stage that has failed since.
 * - ran: a later change has edited its lines. Or it is a commit that the rollouts do not list, and others followed.
 * - superseded: a later change overwrote some of its lines before it was seen running, and was deployed.
 * - unchanged: the running commit has it, and it changed nothing here.
 * - leaving: it ran, and a rollout that takes it away has begun.
 * - deploying, failed, heldUp, replaced: it has not reached every cluster.
 * - rolledBack, reverted, rewritten: it was taken away. "removed" says that of the whole stage.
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

export interface Presence {
  readonly state: PresenceState;
  /** When the state began. Absent if that is not known. */
  readonly sinceMs?: number | undefined;
  /** The rollout that caused the state. With "unknown", the rollout that leaves the doubt. */
  readonly rollout?: PastRollout | undefined;
  /** With "ran" and "superseded": the landing that edited the change's lines, if it is known. */
  readonly by?: string | undefined;
  /** Why the state is "unconfirmed". */
  readonly reason?: UnconfirmedReason | undefined;
  /** Why the state is "unknown". */
  readonly doubt?: "beforeHistory" | "incompleteRollout" | "mayBeCopied" | "createdAgain" | "notKept" | undefined;
}

const takenStates: Readonly<Record<TakenAway["by"], PresenceState>> = {
  rollback: "rolledBack",
  revert: "reverted",
  rewrite: "rewritten",
  overwrite: "overwritten",
  doubt: "unconfirmed",
};

/** What a stage's own rollouts say about a change; null if none of them names it. */
export function presenceIn(history: RolloutHistory, change: Change): Presence | null {
  const { rollouts } = history;
  const filters = filtersOf(history, change);
  const named = rollouts.find((it) => filters.brings(it) || filters.takes(it) !== undefined);
  if (named === undefined) return null;
  const ended = endedPresence(history);
  const settled = settledPresence(history, change, filters);
  const hasRun = settled?.state === "runs" || settled?.state === "ran";
  if (ended !== null) return history.isFormer === true && hasRun ? { ...settled, state: "ran" } : ended;
  const underWay = rolloutsUnderWay(history);
  if (hasRun) {
    const arrival = { brought: settled.rollout ?? named, change, history };
    const leaving = underWay.find((it) => filters.takes(it) !== undefined || rollsBack(it, arrival));
    if (leaving !== undefined) return { state: "leaving", sinceMs: leaving.startedMs, rollout: leaving };
    const edit = editOf(idOf({ number: change.number ?? 0, commit: change.commit }), rollouts);
    if (edit !== undefined) return { ...settled, state: edit.isSuperseded ? "superseded" : "ran", by: edit.by };
    return settled.state === "runs" ? withDegradation(settled, history) : settled;
  }
  if (settled !== null && !(underWay.includes(named) && filters.brings(named))) return settled;
  return filters.brings(named) ? unfinishedPresence(history, named, change) : unfinishedRemoval(named, underWay);
}

/** A change that runs is "degraded" while its stage is degraded, or while the failure of its rollout lasts. */
function withDegradation(running: Presence, { current }: RolloutHistory): Presence {
  if (current.state === "degraded") return { ...running, state: "degraded", sinceMs: current.sinceMs };
  const failure = running.rollout?.failure;
  const isFailing = failure !== undefined && failure.untilMs === undefined;
  return isFailing ? { ...running, state: "degraded", sinceMs: failure.sinceMs } : running;
}

/** The state of every change on a stage that is deleted, or whose history is not kept any more; null for any other stage. */
export function endedPresence({ current, deletedMs, rollouts }: RolloutHistory): Presence | null {
  if (current.state === "unknown") return { state: "unknown", doubt: "notKept", sinceMs: current.sinceMs };
  if (current.state !== "removed") return null;
  return { state: "removed", sinceMs: deletedMs ?? current.sinceMs, rollout: rollouts.slice(0, 1).find(takesAppOff) };
}

function takesAppOff({ deployedMs, removedMs }: PastRollout): boolean {
  return removedMs !== undefined && removedMs === deployedMs;
}

/** The state of a change that is older than the history, and is named only by an unfinished rollout that takes it away. */
function unfinishedRemoval(rollout: PastRollout, underWay: readonly PastRollout[]): Presence {
  if (underWay.includes(rollout)) return { state: "leaving", sinceMs: rollout.startedMs, rollout };
  return { state: "unknown", doubt: "beforeHistory" };
}

/** The rollouts since the last one that reached every cluster, newest first. Some clusters may run them. */
export function rolloutsUnderWay({ rollouts, current }: RolloutHistory): readonly PastRollout[] {
  if (current.state === "deployed") return [];
  const deployed = rollouts.findIndex(isDeployed);
  return deployed === -1 ? rollouts : rollouts.slice(0, deployed);
}

export function isDeployed({ deployedMs }: PastRollout): boolean {
  return deployedMs !== undefined;
}

export interface ChangeFilters {
  readonly brings: (rollout: PastRollout) => boolean;
  readonly takes: (rollout: PastRollout) => Pick<TakenAway, "by" | "reason"> | undefined;
}

/**
 * Returns tests for whether a rollout brings a change or takes it away. A rollout of the change's own commit brings it even if
 * the git host listed nothing, unless that commit changed nothing here, or the history is about one bundle among several.
 */
export function filtersOf(history: RolloutHistory, change: Change): ChangeFilters {
  const isIt = (it: PastPullRequest) =>
    it.number === change.number &&
    (it.mergeCommit === change.commit || changeOfPullRequest(it, history).repository === change.repository);
  const isPush = (it: PastPush) => it.commit === change.commit;
  const takes = (rollout: PastRollout) => rollout.takenAway.find(isIt) ?? rollout.pushesTakenAway?.find(isPush);
  const lists = ({ pullRequests, pushes = [] }: PastRollout) => pullRequests.some(isIt) || pushes.some(isPush);
  const isOfIt = ({ commit, isCommitIdle }: PastRollout) =>
    commit === change.commit && isCommitIdle !== true && history.whole === undefined;
  return { takes, brings: (it) => (isOfIt(it) || lists(it)) && takes(it) === undefined };
}

/** A change's state by the deployed rollouts. The newest that names the change decides, unless a later rollout leaves doubt. */
function settledPresence(history: RolloutHistory, change: Change, { brings, takes }: ChangeFilters): Presence | null {
  const deployed = history.rollouts.filter(isDeployed);
  const index = deployed.findIndex((it) => brings(it) || takes(it) !== undefined);
  const rollout = deployed[index];
  if (rollout === undefined) return null;
  // A GitRepo that was deleted and created again keeps its rollouts, but not what they had deployed.
  const fromIt = history.rollouts.slice(0, history.rollouts.indexOf(rollout) + 1);
  if (fromIt.some((it) => it.removedMs !== undefined && !takesAppOff(it))) return { state: "unknown", doubt: "createdAgain" };
  const later = deployed.slice(0, index);
  // A push that the rollouts list is followed like a pull request. For any other commit, the rollouts do not show a revert.
  const isListed =
    rollout.pushes?.some((it) => it.commit === change.commit) === true && later.every((it) => it.pushes !== undefined);
  const isCommit = change.number === undefined && !isListed;
  const back = later.findLast((it) => rollsBack(it, { brought: rollout, change, history }));
  // After a rollback, a newer commit usually has the change again. Only a complete list of pull requests shows that it does not.
  const since = back === undefined ? later : later.slice(0, later.indexOf(back));
  const doubtful = since.findLast((it) => (isCommit ? back !== undefined : it.mayLackPullRequests === true));
  if (doubtful !== undefined) return { state: "unknown", doubt: "incompleteRollout", rollout: doubtful };
  const taken = takes(rollout);
  if (taken !== undefined) return { state: takenStates[taken.by], reason: taken.reason, sinceMs: rollout.deployedMs, rollout };
  if (back !== undefined) return { state: "rolledBack", sinceMs: back.deployedMs, rollout: back };
  if (rollout.outcome === "rolledBack" && fromIt.every((it) => it === rollout || it.rolledBackFrom === undefined))
    return { state: "rolledBack" };
  // A rollback to a pull request's own commit names it again, although it has run all the time.
  const older = deployed.slice(index + 1);
  const end = older.findIndex(
    (it) => isCommit || takes(it) !== undefined || it.outcome === "rolledBack" || it.removedMs !== undefined,
  );
  const first = (end === -1 ? older : older.slice(0, end)).findLast(brings) ?? rollout;
  const sinceMs = first.wasFound === true ? undefined : first.deployedMs;
  return { state: isCommit && later.length > 0 ? "ran" : "runs", sinceMs, rollout: first };
}

interface Arrival {
  readonly brought: PastRollout;
  readonly change: Change;
  readonly history: RolloutHistory;
}

/**
 * True if `rollout` is a rollback to a commit before the change. This finds rollbacks that do not list the change as taken away.
 */
function rollsBack(rollout: PastRollout, { brought, change, history: { rollouts } }: Arrival): boolean {
  const { rolledBackFrom, takenAway, mayLackPullRequests } = rollout;
  const isListComplete = change.number !== undefined && takenAway.length > 0 && mayLackPullRequests !== true;
  if (rolledBackFrom === undefined || isListComplete) return false;
  const placeOf = ({ commit }: PastRollout) => rollouts.findLastIndex((it) => it.commit === commit);
  return brought.outcome === "rolledBack" || rolledBackFrom === brought.commit || placeOf(rollout) > placeOf(brought);
}

/** What became of a change whose rollout never reached every cluster. */
function unfinishedPresence(history: RolloutHistory, rollout: PastRollout, change: Change): Presence {
  const { rollouts, current } = history;
  const { outcome, failure, startedMs, endedMs } = rollout;
  const later = rollouts.slice(0, rollouts.indexOf(rollout));
  const doubtful = later.findLast((it) => isDeployed(it) && it.mayLackPullRequests === true && it.rolledBackFrom === undefined);
  if (doubtful !== undefined) return { state: "unknown", doubt: "incompleteRollout", rollout: doubtful };
  const back = later.findLast((it) => it.rolledBackFrom !== undefined);
  if (outcome === "rolledBack") return { state: "rolledBack", sinceMs: back?.deployedMs, rollout: back };
  if (outcome === "failed") {
    const isHeldUp = rollout.isHeldUp === true || failsInOtherBundles(history, rollout, change);
    return { state: isHeldUp ? "heldUp" : "failed", sinceMs: failure?.sinceMs ?? endedMs, rollout };
  }
  if (outcome === "deploying" && current.state !== "deployed") return { state: "deploying", sinceMs: startedMs, rollout };
  return { state: "replaced", sinceMs: endedMs, rollout: later.at(-1) };
}

/** True if bundles have failed with a GitRepo's rollout, and the change is in none of them. */
function failsInOtherBundles(whole: RolloutHistory, { commit }: PastRollout, change: Change): boolean {
  const failed = (whole.bundles ?? [])
    .filter(({ rollouts }) => rollouts.some((it) => it.commit === commit && it.failure !== undefined))
    .map((it) => historyOfBundle(it, whole));
  return failed.length > 0 && !failed.some((it) => it.rollouts.some(filtersOf(it, change).brings));
}
