import type { Message } from "../../message/message.ts";
import type { EventType } from "../../notification/rule.ts";
import { meansDeployed, meansFailed } from "../../delivery/stream/event-meaning.ts";
import { type SeenCommit, hasRun, sinceLastRun, isDeliveredOrLeftOut } from "../../delivery/stream/journal.ts";
import { positionOf, possiblePositions } from "../../delivery/stream/receiver-position.ts";
import { traitsOf } from "../../destination/traits.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { Draft, Pass } from "../pass.ts";
import { hasNews } from "./pull-request-news.ts";
import { blamesNobody } from "../../pull-requests/job-culprits.ts";

// Fleet gives every GitRepo of a repository every commit. These functions find whether a message brings a change, and whose.

export interface CommitChange {
  /** The value of `rollout.changed` in the message. */
  readonly changed: boolean;
  /** True if the message also reports the changes of earlier commits that were replaced before they were reported. */
  readonly isOwed: boolean;
  /** See `Message.isUnchanged`. */
  readonly isUnchanged: boolean;
}

export function commitChangeOf(draft: Draft): CommitChange {
  const { received, rule, rollout, admission, event, rolledBackFrom, journal } = draft;
  const turns = turnsAfterQueue(draft, journal.turns);
  const isOwed = owedChanges(turns, event).length > 0;
  const isSuccess = event === "GitRepoReady";
  const arrivesNow = rollout.changed || (isSuccess && (hasHealedChanges(journal.turns) || hasUnreportedChange(turns)));
  // The outcome of a change that was replaced too soon comes with this commit's outcome, unless an earlier mark shows it.
  const isMarkedEarlier = isSuccess && traitsOf(rule.config.type).marksCommits && haveMarkedRun(journal.turns);
  const changed = arrivesNow || (isOwed && event !== "GitRepoDeploying" && !isMarkedEarlier);
  const isForwards = rolledBackFrom === "" && admission.relation !== "diverged";
  const wasFailing = received.hasOpenFailure && draft.focus?.isFurther !== true && rollout.failure?.standingSinceMs !== undefined;
  const isAsBefore = { deploying: true, ready: !received.hasOpenFailure, failed: wasFailing }[rollout.phase];
  const isQuiet = !changed && !isOwed && !hasNews(draft);
  return { changed, isOwed, isUnchanged: isQuiet && isForwards && isAsBefore };
}

/** True if `unchanged: skip` leaves the message out. An outcome is still sent if the receiver waits for one. */
export function isSkipped(draft: Draft, { rollout, commitResults, isUnchanged }: Message): boolean {
  const { rule, received, journal, event, isRestated } = draft;
  if (rule.unchanged !== "skip" || isRestated || hasNews(draft)) return false;
  const isOwn = journal.turns.at(-1)?.change === "some";
  if (event === "GitRepoDeploying") return !isOwn;
  if (event === "GitRepoWaiting") return !isOwn && owedChanges(journal.turns, event).length === 0;
  const isShown = rollout.phase === "ready" ? meansDeployed : meansFailed;
  return isUnchanged === true && commitResults.length === 0 && possiblePositions(received).every((it) => isShown(it.event));
}

/** The commits of the journal, as if the messages that wait under `order: every` had arrived. */
function turnsAfterQueue({ stream, rule }: Omit<Pass, "rollout">, turns: readonly SeenCommit[]): readonly SeenCommit[] {
  const queued = rule.order === "every" ? stream.queue.filter((it) => it.rollout.phase !== "deploying") : [];
  const ended = new Set(queued.map((it) => positionOf(it).commit));
  return ended.size === 0 ? turns : turns.map((it) => (ended.has(it.commit) ? { ...it, shows: "ended" } : it));
}

/** The replaced commits with a change, for which this message is the first report of an outcome or of a wait. */
function owedChanges(turns: readonly SeenCommit[], event: EventType): readonly SeenCommit[] {
  const replaced = turns.slice(0, -1);
  return replaced.slice(replaced.findLastIndex((it) => hasHeard(it, event)) + 1).filter((it) => it.change === "some");
}

/** True if an unchanged commit has recovered, and so the changes that failed before it run now. */
function hasHealedChanges(turns: readonly SeenCommit[]): boolean {
  const last = turns.at(-1);
  if (last?.isRecovery !== true || last.change !== "none") return false;
  return sinceLastRun(turns).some((it) => it.change === "some");
}

/** True if the current commit was seen to change something, and its outcome is still to be reported. */
function hasUnreportedChange(turns: readonly SeenCommit[]): boolean {
  const last = turns.at(-1);
  return last?.change === "some" && last.isRecovery !== true && !isDeliveredOrLeftOut(last);
}

/**
 * True if an earlier commit's mark already tells that the replaced changes ran. For example, A changes the app, and has run
 * when B replaces it. A has a mark, which says "Deployed" or is about to. If neither B nor a commit in between changed anything,
 * B says "No changes", and does not report A's change a second time.
 */
function haveMarkedRun(turns: readonly SeenCommit[]): boolean {
  const ran = turns.slice(0, -1).findLast(hasRun);
  return ran !== undefined && ran.shows !== "" && sinceLastRun(turns).every((it) => it.change !== "some");
}

function hasHeard(turn: SeenCommit, event: EventType): boolean {
  return isDeliveredOrLeftOut(turn) || (event === "GitRepoWaiting" && turn.shows === "waiting");
}

/** Fills `Message.blamed`, or takes the blame from the commit at which a Job first failed. null: not known yet. */
export function withBlame(draft: Draft, message: Message, knowledge: Knowledge): Message | null {
  const { event, rollout, commitResults } = message;
  if (rollout.failure !== null && blamesNobody(draft.ledger, draft.rollout)) {
    const { causeCommit: _causeCommit, ...failure } = rollout.failure;
    return { ...message, rollout: { ...rollout, failure }, listsCulprits: false };
  }
  const owed = owedChanges(turnsAfterQueue(draft, draft.journal.turns), event);
  const cause = owed.find((it) => it.commit === rollout.failure?.causeCommit)?.commit;
  if (cause === undefined) return message;
  const commits = [...new Set([cause, ...commitResults.map((it) => it.commit)])];
  if (commits.map((it) => knowledge.relation(it, cause)).includes("unknownYet")) return null;
  return { ...message, blamed: commits.filter((it) => knowledge.relation(it, cause) !== "behind") };
}
