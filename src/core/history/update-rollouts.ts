import { limits } from "../limits.ts";
import { buildCommitUrls } from "../message/links/commit-urls.ts";
import { type HistoryData, formatFullError } from "../message/history/history-data.ts";
import type { Message } from "../message/message.ts";
import { recordLandingEdits } from "./edits.ts";
import {
  type LandingChanges,
  listsEveryLanding,
  mergeLandingChanges,
  toLastChange,
  toLandingLists,
  getRolloutLandings,
  computeLandingChanges,
  includesLanding,
} from "./landing-changes.ts";
import type { PastRollout, CommitDescription, RolloutHistory, RunningCommit } from "./rollout-history.ts";
import { attributePreexistingFailure } from "./attribute-failure.ts";
import { describeFailureCause } from "./current-health.ts";

type PriorState = Pick<RolloutHistory, "rollouts" | "running">;

/**
 * The rollouts after a message about Fleet's current commit. The message either begins a rollout, or is about the newest one: a
 * commit that changes nothing shares the outcome of the change before it.
 */
export function updateRollouts(before: PriorState, message: Message): readonly PastRollout[] {
  const prior = applyLateSuccess(before, message);
  const [newest, ...older] = prior.rollouts;
  const landings = computeLandingChanges(message, prior.rollouts);
  const isNewRollout = newest === undefined || beginsRollout(message, { newest, landings });
  const subject = isNewRollout ? createRollout(message, prior.rollouts) : newest;
  const rest = isNewRollout ? endNewestRollout(prior.rollouts, message) : older;
  const { phase, key } = message.rollout;
  // A deployed rollout takes no more details here. Only `addLateLandings` and `updateVersions` may still complete them.
  const wasAlreadyDeployed = !isNewRollout && subject.deployedMs !== undefined;
  // A newer commit that has no outcome may yet turn out to be a rollout of its own.
  const isUndecidedCommit = subject.commit !== key.commit && phase === "deploying";
  const takesDetails = !wasAlreadyDeployed && !isUndecidedCommit;
  const detailed = takesDetails ? applyDetails(subject, { message, landings, prior }) : subject;
  const ended = applyOutcome(detailed, message);
  const attributed = attributePreexistingFailure([ended, ...markRolledBack(rest, detailed)], message, {
    hadFailed: subject.failure !== undefined && subject.isHeldUp !== true,
  });
  if (phase !== "ready") return attributed;
  // A success ends every open failure: when the rollout was deployed, or now if it had been deployed before.
  if (wasAlreadyDeployed) return attributed.map((it) => endFailure(it, message.createdMs));
  return recordLandingEdits(attributed, message).map((it) => endFailure(it, ended.deployedMs ?? message.createdMs));
}

/** The message's `forHistory`, or a substitute for a sample and for the message of `render --gitrepo`, which have none. */
export function getHistoryDetails({ forHistory, commitText, rollout }: Message): HistoryData {
  const { firstLine: title = "", author = "" } = commitText ?? {};
  return forHistory ?? { title, author, error: formatFullError(rollout.failure), ...(rollout.changed && { change: "some" }) };
}

/** The message's versions, or the previous ones while Fleet's objects do not show any. */
export function getMessageVersions(message: Message, previous: CommitDescription | undefined): CommitDescription["versions"] {
  const { versions = previous?.versions } = getHistoryDetails(message);
  return versions?.length === 0 ? undefined : versions;
}

/** True if the message begins a new rollout, and false if it is about the `newest` one. */
function beginsRollout(message: Message, { newest, landings }: { newest: PastRollout; landings: LandingChanges }): boolean {
  const { event, relation, rollout } = message;
  if (newest.removedMs !== undefined || getHistoryDetails(message).isOtherContent === true) return true;
  if (newest.commit === rollout.key.commit || event === "GitRepoDegraded") return false;
  const { change } = getHistoryDetails(message);
  // A stream that starts again has not seen what happened since the newest rollout.
  if (change === "some" || relation === "first") return true;
  // `change` is undefined until Fleet's objects show it. If the outcome comes first, the verdict's `changed` decides.
  if (change === undefined && rollout.changed && rollout.phase !== "deploying") return true;
  // Only a descendant commit can finish a rollout. Otherwise a change that was removed before it ran would count as deployed.
  if (newest.deployedMs === undefined) return getRolledBackFrom(message) !== "" || (relation !== "ahead" && relation !== "same");
  // A deployed rollout takes no landings of later commits, so a success that adds or removes landings needs a rollout of its own.
  return rollout.phase === "ready" && landings.added.length + landings.removed.length > 0;
}

function getRolledBackFrom({ event, commit, rolledBackFrom }: Message): string {
  return event === "GitRepoRolledBack" ? commit : rolledBackFrom;
}

function createRollout(message: Message, older: readonly PastRollout[]): PastRollout {
  const { event, relation, rollout, createdMs } = message;
  const { commit } = rollout.key;
  const { title = "", author = "", lastChange } = older.find((it) => it.commit === commit) ?? {};
  // Messages have `rolledBackFrom` for as long as Fleet stays behind that commit. A move forwards in that time is not a rollback.
  const isRollback = event === "GitRepoRolledBack" || (relation !== "ahead" && message.rolledBackFrom !== "");
  const rolledBackFrom = isRollback ? getRolledBackFrom(message) : "";
  // `wasFound`: the commit was deployed before anything watched it. It is already healthy in the first message of a stream or a
  // history, or it is degraded, which only a commit that has run can be.
  const mayPredateHistory = relation === "first" || (older.length === 0 && getHistoryDetails(message).change !== "some");
  const wasFound = event === "GitRepoDegraded" || (rollout.phase === "ready" && mayPredateHistory);
  // By Fleet's times, an attempt can start before the previous rollout started or was removed. The history keeps them in order.
  const earliestMs = older[0]?.removedMs ?? older[0]?.startedMs ?? 0;
  return {
    commit,
    title,
    author,
    lastChange,
    ...buildCommitUrls({ ...message, commit, rolledBackTo: "", rolledBackFrom }),
    outcome: "deploying",
    startedMs: wasFound ? createdMs : Math.min(Math.max(rollout.startedMs, earliestMs), createdMs),
    ...(wasFound && { wasFound, endedMs: createdMs, ...(event === "GitRepoDegraded" && { deployedMs: createdMs }) }),
    ...(isRollback && { rolledBackFrom }),
    pullRequests: [],
    takenAway: [],
    pushes: [],
  };
}

/** Ends the newest rollout if it has no outcome, because another commit has come, or the GitRepo is gone. */
export function endNewestRollout(rollouts: readonly PastRollout[], { createdMs }: Message): readonly PastRollout[] {
  return rollouts.map((it) => (it.outcome === "deploying" ? { ...it, outcome: "replaced", endedMs: createdMs } : it));
}

/**
 * Copies the message's details into the rollout. A success lists all the rollout's landings; other messages may list only some.
 */
function applyDetails(
  rollout: PastRollout,
  { message, landings, prior }: { message: Message; landings: LandingChanges; prior: PriorState },
): PastRollout {
  const { title, author, mayLackPullRequests, lastChange, isCommitIdle } = getHistoryDetails(message);
  const isSameCommit = rollout.commit === message.rollout.key.commit;
  const isSuccess = message.rollout.phase === "ready";
  const isComplete = isSuccess && mayLackPullRequests !== true && !skipsRunning(message, prior);
  const { changes = rollout.changes } = message.rollout;
  return {
    ...rollout,
    ...(isSameCommit && title !== "" && { title, author }),
    ...(isSameCommit && { isCommitIdle }),
    versions: getMessageVersions(message, rollout),
    ...(lastChange && { lastChange: toLastChange(lastChange) }),
    ...toLandingLists(isComplete ? landings : mergeLandingChanges(getRolloutLandings(rollout), landings)),
    mayLackPullRequests: isSuccess ? !isComplete || undefined : mayLackPullRequests,
    pullRequestsPending: message.pullRequestsPending,
    changes,
  };
}

/**
 * True if the message counts its landings from another commit than the one that runs, and omits some of the running rollout's.
 * For example, the history has #12 as deployed, but the process died before the stream stored that. A force-push then removes
 * #12 before the next process starts, whose message does not list the removal.
 */
function skipsRunning(message: Message, { rollouts, running }: PriorState): boolean {
  const ran = rollouts.find((it) => it.deployedMs !== undefined);
  const startsAtRunning = [message.lastDeployedCommit, message.commit].includes(running?.commit);
  return ran !== undefined && running !== undefined && !startsAtRunning && !listsEveryLanding(message, ran);
}

function applyOutcome(rollout: PastRollout, message: Message): PastRollout {
  const { createdMs, rollout: evaluated } = message;
  const { readyMs = createdMs } = getHistoryDetails(message);
  const atMs = Math.max(readyMs, rollout.failure?.sinceMs ?? rollout.startedMs);
  const { endedMs = atMs, deployedMs, failure } = rollout;
  if (evaluated.phase === "ready")
    return { ...rollout, outcome: failure ? "recovered" : "deployed", endedMs, deployedMs: deployedMs ?? atMs };
  if (evaluated.phase !== "failed") return rollout;
  const sinceMs = failure !== undefined && failure.untilMs === undefined ? failure.sinceMs : createdMs;
  const cause = describeFailureCause(evaluated, { apps: message.apps, hasRun: deployedMs !== undefined });
  const outcome = deployedMs === undefined ? "failed" : "degraded";
  const { error, blockedBy = [] } = getHistoryDetails(message);
  const unreadApps = blockedBy.length === 0 ? undefined : blockedBy.slice(0, limits.namesInDescriptionMax);
  return { ...rollout, outcome, endedMs, failure: { sinceMs, ...cause, error, unreadApps } };
}

function endFailure(rollout: PastRollout, untilMs: number): PastRollout {
  const { failure } = rollout;
  return failure === undefined || failure.untilMs !== undefined ? rollout : { ...rollout, failure: { ...failure, untilMs } };
}

/**
 * Marks the rollouts that a rollback undoes: all since the last rollout of the commit that it returns to. If that commit has no
 * rollout, because it changed nothing, they are found by the landings that the rollback removes.
 */
function markRolledBack(older: readonly PastRollout[], rollback: PastRollout): readonly PastRollout[] {
  const { commit, rolledBackFrom } = rollback;
  if (rolledBackFrom === undefined) return older;
  const returnIndex = older.findIndex((it) => it.commit === commit);
  const rolledBackIndex = older.findIndex((it) => it.commit === rolledBackFrom);
  const addedByRollout = older.map((it) => getRolloutLandings(it).added);
  const addingIndexes = getRolloutLandings(rollback).removed.map((removed) =>
    addedByRollout.findIndex((it) => includesLanding(it, removed)),
  );
  // `older` is newest first, so this is the oldest rollout that is known to be undone. The newest one always is.
  const oldestUndoneIndex = Math.max(0, rolledBackIndex, ...addingIndexes);
  const undoneCount = returnIndex === -1 ? oldestUndoneIndex + 1 : returnIndex;
  return older.map((it, index) => {
    // A rollout stays "replaced", unless the rollback itself has replaced it.
    const isUndone = index < undoneCount && (it.outcome !== "replaced" || index === 0);
    return isUndone ? { ...it, outcome: "rolledBack" } : it;
  });
}

/**
 * Records the success of an earlier commit. It can prove to run on every cluster after a newer, failing commit has replaced it.
 */
function applyLateSuccess(before: PriorState, { lastDeployedCommit, createdMs, rollout }: Message): PriorState {
  if (lastDeployedCommit === rollout.key.commit) return before;
  const { rollouts, running } = before;
  // The search ends at the newest rollout that was deployed or removed, because an older commit cannot be running.
  const isDeployedOrRemoved = (it: PastRollout) => (it.deployedMs ?? it.removedMs) !== undefined;
  const index = rollouts.findIndex((it) => it.commit === lastDeployedCommit || isDeployedOrRemoved(it));
  const ran = rollouts[index];
  if (ran === undefined || isDeployedOrRemoved(ran) || ran.commit === running?.commit) return before;
  const success = ran.failure ? "recovered" : "deployed";
  const outcome = ran.outcome === "rolledBack" ? ran.outcome : success;
  const deployed = { ...ran, outcome, endedMs: ran.endedMs ?? createdMs, deployedMs: createdMs } as const;
  return { rollouts: rollouts.with(index, deployed), running: toRunningCommit(ran, createdMs) };
}

export function toRunningCommit(
  { commit, title, versions, lastChange }: Omit<RunningCommit, "sinceMs">,
  sinceMs: number,
): RunningCommit {
  return { commit, title, versions, lastChange, sinceMs };
}
