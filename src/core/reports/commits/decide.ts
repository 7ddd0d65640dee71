import { isOfBlock } from "../changes/bystanders.ts";
import { isFollowed } from "../../delivery/stream/followed.ts";
import { admit } from "../../git/admit.ts";
import { limits } from "../../limits.ts";
import { asksFor, mayAskFor, mayAskWithGit } from "../../message/asks-for.ts";
import type { CommitResult, Message } from "../../message/message.ts";
import { pendingFromMs } from "../../message/status/pending-from.ts";
import { isCreatedSince, isMutedFor, type Rule, marksByApp } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { isSkipped } from "../changes/commit-change.ts";
import { failureFocus, furtherDueMs } from "../changes/failure-focus.ts";
import type { Followed } from "../changes/follow-ledger.ts";
import { isNaming, namesPullRequests, withEvidence, hasNews } from "../changes/pull-request-news.ts";
import { bareMessage, withPullRequests } from "./draft.ts";
import { resultsToReport } from "./commit-results.ts";
import type { KnowledgeWithDeadline } from "../git-deadline.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { nextEvent, restatedEvent } from "./next-event.ts";
import { traitsOf } from "../../destination/traits.ts";
import { hasAllButCauses, restatedForHistory, withHistoryDetails } from "./for-history.ts";
import { looksSettled } from "../../delivery/stream/event-meaning.ts";
import { shownText } from "../../delivery/stream/shown-text.ts";
import { receivedBy, lacksCause, isOnlyReworded } from "../../delivery/stream/received.ts";
import { resultsByApp, isOwnOutcomeDue } from "./own-statuses.ts";
import { orderOf, rollbackOf } from "./rollback.ts";
import { possiblePositions } from "../../delivery/stream/receiver-position.ts";
import { withRunningUnreported } from "./running-unreported.ts";
import type { Draft, Pass } from "../pass.ts";
import type { Journal } from "../../delivery/stream/journal.ts";
import { withoutBlameForUnapplied } from "../changes/unapplied.ts";
import { unknownCommit } from "../../verdict/blanks.ts";

/**
 * Pending updates pause for at least this share of the rollout's age. A year then costs some 600 of a commit's 1,000 statuses.
 */
const pendingUpdateShare = 0.02;
/** Comments and deployments are updated less often. */
const looseUpdateMs = 300_000;
/** The pause for each comment that an update edits: 100 edits an hour, of the 500 that GitHub allows. */
const commentUpdateMs = 36_000;
/** Pauses grow with the rollout's age: failing on more and more clusters for a day costs some thirty edits. */
const looseUpdateShare = 0.2;

/**
 * The decision about a rollout in one stream. carry-out.ts acts on it.
 *
 * - nothing: the receiver knows, or did not ask. `wakeAtMs`: when to decide again even without a change.
 * - undecided: the rule's `when` could not be evaluated; nothing is sent.
 * - settled: first sight of a settled rollout. It becomes the baseline; nothing is sent.
 * - reworded: the receiver shows this state in an earlier version's words. `text` becomes the baseline; nothing is sent.
 * - awaitGit: the order of the commits is not known.
 * - awaitDetails: the order is known, but pull requests or other details of the message are not.
 * - unconfirmed: the commit is older or rewritten, and Fleet is not known to want it.
 * - say: send the message.
 */
export type Decision =
  | { readonly kind: "nothing"; readonly reason: SilenceReason; readonly wakeAtMs: number }
  | { readonly kind: "undecided"; readonly message: Message; readonly error: string }
  | { readonly kind: "settled" }
  | { readonly kind: "reworded"; readonly text: string }
  | { readonly kind: "awaitGit"; readonly wakeAtMs: number }
  | { readonly kind: "awaitDetails"; readonly wakeAtMs: number }
  | { readonly kind: "unconfirmed"; readonly reason: "behind" | "diverged" }
  | { readonly kind: "say"; readonly message: Message };

type SilenceReason = "said" | "notAsked" | "suspended" | "firstSight" | "tooSoon";

const nothing = (reason: SilenceReason, wakeAtMs = Infinity): Decision => ({ kind: "nothing", reason, wakeAtMs });

const awaitDetails: Decision = { kind: "awaitDetails", wakeAtMs: Infinity };

export interface Deciding extends Pass, Followed, Pick<Draft, "journal" | "gate" | "eachCluster" | "pullRequestsPending"> {
  /** The source of the message's details, such as pull requests. By default it is the `knowledge` that gives the order. */
  readonly details?: Knowledge;
}

/** The decision for a rollout that the stream does not follow, or sees for the first time; null for any other. */
export function silenceAtFirst({ stream, rule, rollout }: Pass, now: number): Decision | null {
  if (isMutedFor(rule, rollout.gitRepo)) return nothing("suspended");
  if (rollout.key.commit === unknownCommit) return nothing("firstSight");
  // The stream of a preview or an application may begin after its rollout has ended.
  if (stream.origin !== "" || isFollowed(stream.identity.subject) || isNewGitRepo(rollout, rule, now)) return null;
  if (possiblePositions(receivedBy(stream, rule)).length > 0) return null;
  if (rollout.phase === "ready" && !traitsOf(rule.config.type).keepsRollouts) return { kind: "settled" };
  return rollout.phase === "deploying" && looksSettled(rollout) ? nothing("firstSight") : null;
}

/**
 * Compares a rollout with what the receiver has, and does not change the stream. `journal` and `ledger` already include this
 * rollout. `knowledge` comes from `withGitDeadline`.
 */
export function decide(
  { stream, rule, rollout, journal, ledger, isBehind, details, ...others }: Deciding,
  knowledge: KnowledgeWithDeadline,
  now: number,
): Decision {
  const { commit } = rollout.key;
  if (!isBehind) askForRange({ stream, rule, rollout, ledger }, knowledge);
  const received = withRunningUnreported(receivedBy(stream, rule), { commit, attempt: stream.journal.attempt }, knowledge);
  const positions = possiblePositions(received);
  const { marksCommits, keepsRollouts } = traitsOf(rule.config.type);
  const relation = orderOf({ rule, rollout, journal }, knowledge);
  const admission = admit({ seen: positions, candidate: { commit, wanted: rollout.wanted } }, (base) => relation(base, commit));
  // Unplaced messages were decided earlier, so they must be queued first.
  if (admission.kind === "awaitGit" || stream.unplaced.length > 0) return { kind: "awaitGit", wakeAtMs: knowledge.deadlineMs };
  if (admission.kind === "unconfirmed") return admission;
  const rollback = rollbackOf(received, { ...admission, commit }, { relation });
  if (rollback === null) return { kind: "awaitGit", wakeAtMs: knowledge.deadlineMs };
  const focus = failureFocus({ rule, rollout, ledger, received });
  const news = nextEvent({ stream, received, rule, rollout, journal, ledger, focus }, rollback, now);
  const isReady = rollout.phase === "ready";
  const all = marksCommits
    ? withoutBlameForUnapplied(resultsToReport(journal, { isReady }, knowledge), { journal, rollout })
    : [];
  // Mark no other commit as failed yet: the commit that the clusters run may count as deployed in a moment.
  const due = rollout.former?.hasSettled === false ? all.filter(({ result }) => result !== "failed") : all;
  const isBare = others.pullRequestsPending === true;
  const proven = isBare ? due.filter((it) => !isSuccess(it) || hasRunItself(it, journal)) : due;
  const commitResults = resultsByApp(proven, { rule, rollout, journal, ledger });
  const event =
    news ??
    (keepsRollouts
      ? restatedForHistory({ received, rollout, journal, ledger, ...others })
      : restatedEvent(positions, { rule, rollout, commitResults }));
  if (event === null) return nothing("said");
  if (!mayAskFor(rule, { type: event })) return nothing("notAsked");
  const isRestated = news === null;
  const draft: Draft = {
    stream,
    received,
    rule,
    rollout,
    admission,
    event,
    rolledBackFrom: rollback.from,
    journal,
    ledger,
    commitResults: withEvidence(commitResults, ledger),
    isRestated,
    focus,
    ...others,
  };
  const dueMs = earliestMs(draft, now);
  if (dueMs > now) return nothing("tooSoon", dueMs);
  const awaitsLedger = isBehind && !isBare && (isNaming(draft) || mayBeBystander(draft) || commitResults.some(isSuccess));
  return decideDraft(draft, { knowledge: details ?? knowledge, awaitsLedger }, now);
}

/** In a new or blocked GitRepo, only the ledger can show whether the commit has anything to do with it. */
function mayBeBystander({ rollout, rule, ledger }: Draft): boolean {
  return marksByApp(rule) && (ledger.commit === "" || isOfBlock(rollout));
}

/** The success of another commit needs the ledger, which knows whether that commit's lines are still there. */
function isSuccess({ result }: CommitResult): boolean {
  return result === "deployed" || result === "ran";
}

function hasRunItself({ commit }: CommitResult, { turns }: Journal): boolean {
  return turns.some((it) => it.commit === commit && it.outcome === "ran");
}

/**
 * Asks the git host early for the landings up to a new commit, which the ledger may need only at the commit's outcome. The answer
 * lists the parents of the commits, and so saves the requests that compare them.
 */
function askForRange({ stream, rule, rollout, ledger }: Pass & Pick<Followed, "ledger">, knowledge: Knowledge): void {
  const { commit } = rollout.key;
  const isPutOff = namesPullRequests(rule) && knowledge.preview === undefined && ledger.commit !== "" && ledger.commit !== commit;
  if (isPutOff && stream.journal.turns.at(-1)?.commit !== commit) knowledge.landings(ledger.commit, commit);
}

/** Every state of a newly created GitRepo is news: its rollout may have started between two passes. */
export function isNewGitRepo({ gitRepo }: Rollout, rule: Rule, now: number): boolean {
  return isCreatedSince(rule, gitRepo) && now - gitRepo.creationMs <= limits.newGitRepoMs;
}

/** Composes the message, and runs the checks that need its content. */
function decideDraft(
  draft: Draft,
  { knowledge, awaitsLedger }: { knowledge: Knowledge; awaitsLedger: boolean },
  now: number,
): Decision {
  const { stream, received, rule, rollout } = draft;
  const bare = bareMessage(draft, now);
  if (!mayAskWithGit(rule, bare)) return nothing("notAsked");
  if (awaitsLedger) return awaitDetails;
  if (isSkipped(draft, bare)) return nothing("notAsked");
  const { preview } = knowledge;
  const complete = traitsOf(rule.config.type).keepsRollouts ? withHistoryDetails : withPullRequests;
  const message: Message | null = preview
    ? { ...bare, pullRequests: [{ ...preview, isPreview: true }] }
    : complete(draft, bare, knowledge);
  if (message === null) return awaitDetails;
  const answer = asksFor(rule, message);
  if (answer.kind === "error") return { kind: "undecided", message, error: answer.error };
  if (answer.kind === "no") return nothing("notAsked");
  const unsent = draft.isRestated && draft.commitResults.length === 0 ? decideByText(draft, message) : null;
  if (unsent !== null) return unsent;
  // A destination that has shown nothing of this rollout yet uses the shorter pauses of a status.
  const {
    pauseMs,
    share,
    ofPullRequestMs,
    ofBundleMs = 0,
  }: Pauses = lacksCause(received, rollout)
    ? forNewCause
    : restating[received.shownText === "" ? "closely" : traitsOf(rule.config.type).followsText];
  const ofPullRequestsMs = message.pullRequests.length * ofPullRequestMs;
  const ofBundlesMs = Math.min((rollout.bundles - 1) * ofBundleMs, limits.pendingUpdateMs);
  const soonestMs = stream.lastSentMs + Math.max(pauseMs, ofBundlesMs, (now - rollout.startedMs) * share, ofPullRequestsMs);
  if (draft.isRestated && soonestMs > now) return nothing("tooSoon", soonestMs);
  return { kind: "say", message };
}

/** The decision about a message that can only change the text at the receiver; null if it does. */
function decideByText({ stream, received, rule, rollout }: Draft, message: Message): Decision | null {
  if (rollout.awaitsCause === true) return nothing("said");
  // After a try with an unknown outcome, the text at the receiver is unknown.
  if (stream.front.verify) return null;
  const text = shownText(rule.config.type, message);
  if (isOnlyReworded(received, text) && !lacksCause(received, rollout)) return { kind: "reworded", text };
  return text === received.shownText ? nothing("said") : null;
}

/**
 * The pause before a text update is the longest of: `pauseMs`, a share of the rollout's age, and a time for each pull request or
 * bundle.
 */
interface Pauses {
  readonly pauseMs: number;
  readonly share: number;
  readonly ofPullRequestMs: number;
  readonly ofBundleMs?: number;
}

const forNewCause: Pauses = { pauseMs: 0, share: pendingUpdateShare, ofPullRequestMs: 0 };

const restating = {
  closely: { pauseMs: limits.pendingUpdateMs, share: pendingUpdateShare, ofPullRequestMs: 0 },
  loosely: { pauseMs: looseUpdateMs, share: looseUpdateShare, ofPullRequestMs: commentUpdateMs },
  rarely: { pauseMs: 0, share: 0, ofPullRequestMs: 0, ofBundleMs: 50 },
  never: { pauseMs: Infinity, share: 0, ofPullRequestMs: 0 },
} as const;

/**
 * The earliest time to show a commit as pending, to report a further failure, or to give a history another cause. Any other
 * message is due at once.
 */
function earliestMs(draft: Draft, now: number): number {
  const { event, rule, rollout, rolledBackFrom, focus, stream, received } = draft;
  if (focus?.isFurther === true && received.acknowledged?.commit === rollout.key.commit)
    return furtherDueMs({ stream, rule }, focus);
  const { marksCommits, keepsRollouts } = traitsOf(rule.config.type);
  // The clusters and the cause of a crash loop can change all the time.
  if (keepsRollouts && draft.isRestated && hasAllButCauses(draft)) return stream.lastSentMs + limits.pendingUpdateMs;
  if (event !== "GitRepoDeploying" || !(marksCommits || keepsRollouts) || rolledBackFrom !== "") return now;
  return marksByApp(rule) && (hasNews(draft) || isOwnOutcomeDue(draft)) ? now : pendingFromMs(rollout);
}
