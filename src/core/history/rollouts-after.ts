import { limits } from "../limits.ts";
import { commitUrls } from "../message/links/commit-urls.ts";
import { type ForHistory, wholeError } from "../message/history/for-history.ts";
import type { Message } from "../message/message.ts";
import { withEdits } from "./edits.ts";
import { type Moves, namesEveryLanding, joinMoves, lastChangeOf, listsOf, movesIn, movesOf, names } from "./moves.ts";
import type { PastRollout, Recognised, RolloutHistory, RunningCommit } from "./rollout-history.ts";
import { withCause } from "./with-cause.ts";
import { causeOfFailure } from "./present-health.ts";

type Before = Pick<RolloutHistory, "rollouts" | "running">;

/**
 * The rollouts after a message about Fleet's current commit. The message either begins a rollout, or is about the newest one: a
 * commit that changes nothing shares the outcome of the change before it.
 */
export function rolloutsAfter(before: Before, message: Message): readonly PastRollout[] {
  const known = withLateSuccess(before, message);
  const [newest, ...older] = known.rollouts;
  const moves = movesOf(message, known.rollouts);
  const isBegun = newest === undefined || beginsRollout(message, { newest, moves });
  const subject = isBegun ? begun(message, known.rollouts) : newest;
  const rest = isBegun ? withNewestEnded(known.rollouts, message) : older;
  const { phase, key } = message.rollout;
  // A newer commit that has no outcome may yet turn out to be a rollout of its own.
  const isDescribed = (isBegun || subject.deployedMs === undefined) && (subject.commit === key.commit || phase !== "deploying");
  const described = isDescribed ? withDetails(subject, { message, moves, known }) : subject;
  const ended = withOutcome(described, message);
  const blamed = withCause([ended, ...withRolledBack(rest, described)], message, {
    hadFailed: subject.failure !== undefined && subject.isHeldUp !== true,
  });
  const rollouts = isDescribed && phase === "ready" ? withEdits(blamed, message) : blamed;
  const healedMs = (isDescribed ? ended.deployedMs : undefined) ?? message.createdMs;
  return phase === "ready" ? rollouts.map((it) => withFailureOver(it, healedMs)) : rollouts;
}

/** The message's `forHistory`, or a substitute for a sample and for the message of `render --gitrepo`, which have none. */
export function detailsOf({ forHistory, commitText, rollout }: Message): ForHistory {
  const { firstLine: title = "", author = "" } = commitText ?? {};
  return forHistory ?? { title, author, error: wholeError(rollout.failure), ...(rollout.changed && { change: "some" }) };
}

/** The message's versions, or the former ones while Fleet's objects do not show any. */
export function versionsIn(message: Message, former: Recognised | undefined): Recognised["versions"] {
  const { versions = former?.versions } = detailsOf(message);
  return versions?.length === 0 ? undefined : versions;
}

function beginsRollout(message: Message, { newest, moves }: { newest: PastRollout; moves: Moves }): boolean {
  const { event, relation, rollout } = message;
  if (newest.removedMs !== undefined || detailsOf(message).isOtherContent === true) return true;
  if (newest.commit === rollout.key.commit || event === "GitRepoDegraded") return false;
  const { change } = detailsOf(message);
  // A stream that begins anew has not seen what happened since the newest rollout.
  if (change === "some" || relation === "first") return true;
  if (change === undefined && rollout.changed && rollout.phase !== "deploying") return true;
  // Only a descendant commit can finish a rollout. Otherwise a change that was taken back before it ran would count as deployed.
  if (newest.deployedMs === undefined) return rolledBackFromOf(message) !== "" || (relation !== "ahead" && relation !== "same");
  return rollout.phase === "ready" && moves.brought.length + moves.takenAway.length > 0;
}

function rolledBackFromOf({ event, commit, rolledBackFrom }: Message): string {
  return event === "GitRepoRolledBack" ? commit : rolledBackFrom;
}

function begun(message: Message, older: readonly PastRollout[]): PastRollout {
  const { event, relation, rollout, createdMs } = message;
  const { commit } = rollout.key;
  const { title = "", author = "", lastChange } = older.find((it) => it.commit === commit) ?? {};
  // Messages have `rolledBackFrom` for as long as Fleet stays behind that commit. A move forwards in that time is no rollback.
  const isBack = event === "GitRepoRolledBack" || (relation !== "ahead" && message.rolledBackFrom !== "");
  const rolledBackFrom = isBack ? rolledBackFromOf(message) : "";
  const isUnseen = relation === "first" || (older.length === 0 && detailsOf(message).change !== "some");
  const wasFound = event === "GitRepoDegraded" || (rollout.phase === "ready" && isUnseen);
  // By Fleet's times, an attempt can start before the previous rollout started or was removed. The history keeps them in order.
  const earliestMs = older[0]?.removedMs ?? older[0]?.startedMs ?? 0;
  return {
    commit,
    title,
    author,
    lastChange,
    ...commitUrls({ ...message, commit, rolledBackTo: "", rolledBackFrom }),
    outcome: "deploying",
    startedMs: wasFound ? createdMs : Math.min(Math.max(rollout.startedMs, earliestMs), createdMs),
    ...(wasFound && { wasFound, endedMs: createdMs, ...(event === "GitRepoDegraded" && { deployedMs: createdMs }) }),
    ...(isBack && { rolledBackFrom }),
    pullRequests: [],
    takenAway: [],
    pushes: [],
  };
}

/** Ends the newest rollout if it has no outcome, because another commit has come, or the GitRepo is gone. */
export function withNewestEnded(rollouts: readonly PastRollout[], { createdMs }: Message): readonly PastRollout[] {
  return rollouts.map((it) => (it.outcome === "deploying" ? { ...it, outcome: "replaced", endedMs: createdMs } : it));
}

/**
 * Copies the message's details into the rollout. A success lists all the rollout's landings; other messages may list only some.
 */
function withDetails(
  rollout: PastRollout,
  { message, moves, known }: { message: Message; moves: Moves; known: Before },
): PastRollout {
  const { title, author, mayLackPullRequests, lastChange, isCommitIdle } = detailsOf(message);
  const isOwn = rollout.commit === message.rollout.key.commit;
  const isSuccess = message.rollout.phase === "ready";
  const isWhole = isSuccess && mayLackPullRequests !== true && !skipsRunning(message, known);
  const { changes = rollout.changes } = message.rollout;
  return {
    ...rollout,
    ...(isOwn && title !== "" && { title, author }),
    ...(isOwn && { isCommitIdle }),
    versions: versionsIn(message, rollout),
    ...(lastChange && { lastChange: lastChangeOf(lastChange) }),
    ...listsOf(isWhole ? moves : joinMoves(movesIn(rollout), moves)),
    mayLackPullRequests: isSuccess ? !isWhole || undefined : mayLackPullRequests,
    pullRequestsPending: message.pullRequestsPending,
    changes,
  };
}

/**
 * True if the message knows nothing of the pull requests that run. That is so if the process died before it stored their
 * success, and a force-push took them away before the next one began.
 */
function skipsRunning(message: Message, { rollouts, running }: Before): boolean {
  const ran = rollouts.find((it) => it.deployedMs !== undefined);
  const isKnown = [message.lastDeployedCommit, message.commit].includes(running?.commit);
  return ran !== undefined && running !== undefined && !isKnown && !namesEveryLanding(message, ran);
}

function withOutcome(rollout: PastRollout, message: Message): PastRollout {
  const { createdMs, rollout: judged } = message;
  const { readyMs = createdMs } = detailsOf(message);
  const atMs = Math.max(readyMs, rollout.failure?.sinceMs ?? rollout.startedMs);
  const { endedMs = atMs, deployedMs, failure } = rollout;
  if (judged.phase === "ready")
    return { ...rollout, outcome: failure ? "recovered" : "deployed", endedMs, deployedMs: deployedMs ?? atMs };
  if (judged.phase !== "failed") return rollout;
  const sinceMs = failure !== undefined && failure.untilMs === undefined ? failure.sinceMs : createdMs;
  const cause = causeOfFailure(judged, { apps: message.apps, hasRun: deployedMs !== undefined });
  const outcome = deployedMs === undefined ? "failed" : "degraded";
  const { error, blockedBy = [] } = detailsOf(message);
  const unreadApps = blockedBy.length === 0 ? undefined : blockedBy.slice(0, limits.namesInDescriptionMax);
  return { ...rollout, outcome, endedMs, failure: { sinceMs, ...cause, error, unreadApps } };
}

function withFailureOver(rollout: PastRollout, untilMs: number): PastRollout {
  const { failure } = rollout;
  return failure === undefined || failure.untilMs !== undefined ? rollout : { ...rollout, failure: { ...failure, untilMs } };
}

/**
 * Marks the rollouts that a rollback undoes: all since the last rollout of the commit that it returns to. If that commit has no
 * rollout, because it changed nothing, they are found by the landings that the rollback takes away.
 */
function withRolledBack(older: readonly PastRollout[], rollback: PastRollout): readonly PastRollout[] {
  const { commit, rolledBackFrom } = rollback;
  if (rolledBackFrom === undefined) return older;
  const target = older.findIndex((it) => it.commit === commit);
  const losing = older.findIndex((it) => it.commit === rolledBackFrom);
  const brought = older.map((it) => movesIn(it).brought);
  const firstBringing = movesIn(rollback).takenAway.map((taken) => brought.findIndex((it) => names(it, taken)));
  const count = target === -1 ? Math.max(losing, 0, ...firstBringing) + 1 : target;
  return older.map((it, index) => {
    const isLeft = index < count && (it.outcome !== "replaced" || index === 0);
    return isLeft ? { ...it, outcome: "rolledBack" } : it;
  });
}

/**
 * Records the success of an earlier commit. It can prove to run on every cluster after a newer, failing commit has replaced it.
 */
function withLateSuccess(before: Before, { lastDeployedCommit, createdMs, rollout }: Message): Before {
  if (lastDeployedCommit === rollout.key.commit) return before;
  const { rollouts, running } = before;
  const index = rollouts.findIndex((it) => it.commit === lastDeployedCommit || (it.deployedMs ?? it.removedMs) !== undefined);
  const ran = rollouts[index];
  if (ran === undefined || (ran.deployedMs ?? ran.removedMs) !== undefined || ran.commit === running?.commit) return before;
  const outcome = ran.outcome === "rolledBack" ? ran.outcome : ran.failure ? "recovered" : "deployed";
  const deployed = { ...ran, outcome, endedMs: ran.endedMs ?? createdMs, deployedMs: createdMs } as const;
  return { rollouts: rollouts.with(index, deployed), running: runningAs(ran, createdMs) };
}

export function runningAs(
  { commit, title, versions, lastChange }: Omit<RunningCommit, "sinceMs">,
  sinceMs: number,
): RunningCommit {
  return { commit, title, versions, lastChange, sinceMs };
}
