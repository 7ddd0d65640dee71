import type { Admitted } from "../../history/admit.ts";
import { compose, reportedMoves, reportedText } from "../../message/compose.ts";
import type { Fate, Message } from "../../message/message.ts";
import type { EventType } from "../../notification/rule.ts";
import { meansDeployed, meansFailed } from "../stream/event-meaning.ts";
import { possiblePositions } from "../stream/receiver-position.ts";
import { type Journal, deployedBefore, ranBefore } from "../stream/journal.ts";
import type { Standing } from "../stream/standing.ts";
import { traitsOf } from "../../destination/traits.ts";
import { fatesOfMerges } from "./fates.ts";
import type { Knowledge } from "./knowledge.ts";
import { movedPullRequests, noneMoved } from "./moved-pull-requests.ts";
import {
  hasHealedChanges,
  hasUnheardChange,
  haveMarkedRun,
  owedChanges,
  toldTheSame,
  turnsAfterQueue,
  withBlame,
} from "./own-change.ts";
import { withReverts } from "./with-reverts.ts";
import type { Pass } from "./pass.ts";

/** An event that was chosen for a stream, with all that its message is made from. */
export interface Draft extends Pass {
  readonly standing: Standing;
  readonly admission: Admitted;
  readonly event: EventType;
  readonly rolledBackFrom: string;
  /** The stream's journal, including this rollout. */
  readonly journal: Journal;
  /** The new states of other commits. */
  readonly fates: readonly Fate[];
  /** True if the event was already reported, and only its text or another commit's fate may have changed. */
  readonly isRestated: boolean;
}

/** The message without the parts that the host must be asked for. */
export function bareMessage(draft: Draft, now: number): Message {
  const { standing, rollout, admission, event, rolledBackFrom, journal, isRestated } = draft;
  const { epoch, relation, base: previousCommit } = admission;
  // The outcome of a change that was replaced too soon comes with this commit's outcome.
  const turns = turnsAfterQueue(draft, journal.turns);
  const isOwed = owedChanges(turns, event).length > 0;
  const isStanding = rollout.failure?.standingSinceMs !== undefined;
  const arrivesNow =
    rollout.changed || (event === "GitRepoReady" && (hasHealedChanges(journal.turns) || hasUnheardChange(turns)));
  const changed = arrivesNow || (isOwed && event !== "GitRepoDeploying");
  const isChangeEarlier = changed && !arrivesNow && event === "GitRepoReady" && haveMarkedRun(journal.turns);
  const endsFailure = rollout.phase === "ready" && (standing.hasOpenFailure || journal.turns.at(-1)?.isRecovery === true);
  const isForwards = rolledBackFrom === "" && relation !== "diverged";
  const isAsBefore = { deploying: true, ready: !standing.hasOpenFailure, failed: isStanding && standing.hasOpenFailure }[
    rollout.phase
  ];
  // GitRepoRolledBack itself reports the fate of the commit that was rolled back.
  const fates = draft.fates.filter((it) => event !== "GitRepoRolledBack" || it.commit !== rolledBackFrom);
  const content = {
    event,
    epoch,
    relation,
    previousCommit,
    rolledBackFrom,
    fates,
    mayHaveOutcome: mayBeKnown(draft),
    isRestated,
  };
  return {
    ...compose({ ...rollout, changed }, { ...content, ...noneMoved }, now),
    ...(isStanding && isOwed && { blamed: [] }),
    ...(isChangeEarlier && { isChangeEarlier }),
    ...(endsFailure && { endsFailure }),
    ...(!changed && !isOwed && isForwards && isAsBefore && { isUnchanged: true }),
  };
}

/** True if `unchanged: skip` leaves the message out. An outcome is still sent if the receiver waits for one. */
export function isSkipped(
  { rule, standing, journal, event, isRestated }: Draft,
  { rollout, fates, isUnchanged }: Message,
): boolean {
  if (rule.unchanged !== "skip" || isRestated) return false;
  const isOwn = journal.turns.at(-1)?.change === "some";
  if (event === "GitRepoDeploying") return !isOwn;
  if (event === "GitRepoWaiting") return !isOwn && owedChanges(journal.turns, event).length === 0;
  const isShown = rollout.phase === "ready" ? meansDeployed : meansFailed;
  return isUnchanged === true && fates.length === 0 && possiblePositions(standing).every((it) => isShown(it.event));
}

/** Completes the bare message from git history. null: an answer is missing. */
export function withPullRequests(draft: Draft, bare: Message, knowledge: Knowledge): Message | null {
  const { stream, rule, rollout, event, rolledBackFrom, journal } = draft;
  const { commit } = rollout.key;
  const turns = turnsAfterQueue(draft, journal.turns);
  const range = { ...rangeBefore(draft, commit), origin: stream.origin, turns, told: toldTheSame(bare, { rule, turns }) };
  const moved = movedPullRequests({ ...range, rule, event, commit, rolledBackFrom, visits: journal.visits }, knowledge);
  if (moved === null) return null;
  const { marksCommits } = traitsOf(rule.config.type);
  const ofMerges = marksCommits && !draft.isRestated ? fatesOfMerges(moved, { event, journal: stream.journal }) : [];
  const base = range.pullRequestBase || (stream.origin === commit ? "" : stream.origin);
  const message = withReverts(
    { ...bare, ...reportedMoves(moved), fates: [...bare.fates, ...ofMerges] },
    { rule, base, runs: journal.runs },
    knowledge,
  );
  const text = knowledge.commitText?.(bare.commit);
  return message && withBlame({ ...message, ...(text && { commitText: reportedText(text) }) }, { rule, turns }, knowledge);
}

/** The commits that ran and were deployed before `commit`. A webhook continues from its last message, a git host from the journal. */
function rangeBefore({ standing, rule, journal }: Draft, commit: string): { runs: string; pullRequestBase: string } {
  const { pullRequestBase } = standing;
  if (traitsOf(rule.config.type).repeatsMessage) return { runs: journal.runs === commit ? "" : journal.runs, pullRequestBase };
  // A repeated outcome names the same pull requests as the first outcome.
  const isAgain = pullRequestBase === commit && journal.readyMs > 0;
  return { runs: ranBefore(journal, commit), pullRequestBase: isAgain ? deployedBefore(journal, commit) : pullRequestBase };
}

/** True if the receiver may know the commit, and so perhaps its outcome, even from a message that arrived only in part. */
function mayBeKnown({ standing, rollout }: Draft): boolean {
  return possiblePositions(standing).some((it) => it.commit === rollout.key.commit);
}
