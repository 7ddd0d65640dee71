import { compose, reportedMoves, reportedText } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import { possiblePositions } from "../stream/receiver-position.ts";
import { deployedBefore, ranBefore } from "../stream/journal.ts";
import { traitsOf } from "../../destination/traits.ts";
import { fatesOfMerges } from "./fates.ts";
import type { Knowledge } from "./knowledge.ts";
import { movedPullRequests, noneMoved } from "./change/moved-pull-requests.ts";
import { commitChangeOf, toldTheSame, turnsAfterQueue, withBlame } from "./change/commit-change.ts";
import { missedAfter, missedSince } from "./change/missed-changes.ts";
import { withReverts } from "./change/with-reverts.ts";
import type { Draft } from "./pass.ts";
import { withChanges } from "./change/since-last-run.ts";
import { withPagesOf } from "../../message/commit-urls.ts";

/** The message without the parts that the host must be asked for. */
export function bareMessage(draft: Draft, now: number): Message {
  const { received, rollout, admission, event, rolledBackFrom, journal, isRestated } = draft;
  const { epoch, relation, base: previousCommit } = admission;
  const { changed, isOwed, isUnchanged } = commitChangeOf(draft);
  const isStanding = rollout.failure?.standingSinceMs !== undefined;
  const endsFailure = rollout.phase === "ready" && (received.hasOpenFailure || journal.turns.at(-1)?.isRecovery === true);
  const missed = event === "GitRepoReady" ? missedAfter(received, rollout) : [];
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
  const composed = compose({ ...rollout, changed }, { ...content, ...noneMoved }, now);
  return {
    ...withPagesOf(draft.rule, withChanges(composed, draft)),
    ...(isStanding && isOwed && { blamed: [] }),
    ...(missed.length > 0 && { missed }),
    ...(endsFailure && { endsFailure }),
    ...(isUnchanged && { isUnchanged }),
  };
}

/** Completes the bare message from git history. null: an answer is missing. */
export function withPullRequests(draft: Draft, bare: Message, knowledge: Knowledge): Message | null {
  const { stream, rule, rollout, event, rolledBackFrom, journal } = draft;
  const { commit } = rollout.key;
  const turns = turnsAfterQueue(draft, journal.turns);
  const range = { ...rangeBefore(draft, commit), origin: stream.origin, turns, told: toldTheSame(bare, { rule, turns }) };
  const isStandingFailure = rollout.failure?.standingSinceMs !== undefined;
  const moved = movedPullRequests(
    { ...range, rule, event, commit, rolledBackFrom, isStandingFailure, visits: journal.visits },
    knowledge,
  );
  if (moved === null) return null;
  const { marksCommits, keepsRow } = traitsOf(rule.config.type);
  const ofMerges = marksCommits && !draft.isRestated ? fatesOfMerges(moved, { event, journal: stream.journal }) : [];
  const base = range.pullRequestBase || (stream.origin === commit ? "" : stream.origin);
  const untouched = keepsRow ? moved.untouched.map((it) => it.number) : [];
  const message = withReverts(
    { ...bare, ...reportedMoves(moved), fates: [...bare.fates, ...ofMerges], ...(untouched.length > 0 && { untouched }) },
    { rule, base, journal, untouched: moved.untouched },
    knowledge,
  );
  const text = knowledge.commitText?.(bare.commit);
  return message && withBlame({ ...message, ...(text && { commitText: reportedText(text) }) }, { rule, turns }, knowledge);
}

/** The commits that ran and were deployed before `commit`. A webhook continues from its last message, a git host from the journal. */
function rangeBefore(
  { received, rule, rollout, journal }: Draft,
  commit: string,
): { runs: string; pullRequestBase: string; isReportedAgain?: true } {
  const { pullRequestBase } = received;
  const since = missedSince(received, rollout);
  if (since !== undefined) return { runs: since, pullRequestBase: since, isReportedAgain: true };
  if (traitsOf(rule.config.type).repeatsMessage) return { runs: journal.runs === commit ? "" : journal.runs, pullRequestBase };
  // A repeated outcome names the same pull requests as the first outcome.
  const isAgain = pullRequestBase === commit && journal.readyMs > 0;
  return { runs: ranBefore(journal, commit), pullRequestBase: isAgain ? deployedBefore(journal, commit) : pullRequestBase };
}

/** True if the receiver may know the commit, and so perhaps its outcome, even from a message that arrived only in part. */
function mayBeKnown({ received, rollout }: Draft): boolean {
  return possiblePositions(received).some((it) => it.commit === rollout.key.commit);
}
