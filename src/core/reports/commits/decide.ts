import { isOrWasBlocked } from "../changes/unrelated-landings.ts";
import { isFollowedSubject } from "../../delivery/stream/followed-subjects.ts";
import { admitCommit } from "../../git/admit.ts";
import { limits } from "../../limits.ts";
import { evaluateRuleFilter, mayAcceptEvent, mayAcceptWithGitData } from "../../message/rule-filter.ts";
import type { CommitResult, Message } from "../../message/message.ts";
import { isCreatedSince, isMutedFor, type Rule, hasAppScope } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { isSkippedAsUnchanged } from "../changes/commit-change.ts";
import { selectFailureFocus } from "../changes/failure-focus.ts";
import type { LedgerSyncResult } from "../changes/sync-ledger.ts";
import { listsPullRequests } from "../changes/pull-request-updates.ts";
import { canListPullRequests } from "../changes/pull-request-rules.ts";
import { correctResultsByLedger } from "../changes/ledger-results.ts";
import { buildBaseMessage, addGitDetails } from "./build-message.ts";
import { collectResultsToReport } from "./commit-results.ts";
import type { GraphWithDeadline } from "../git-deadline.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { selectNextEvent, getResendEvent } from "./next-event.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { getHistoryResendEvent, addHistoryDetails } from "./history-details.ts";
import { isAlreadySettled } from "../../delivery/stream/event-meaning.ts";
import { computeShownText } from "../../delivery/stream/shown-text.ts";
import { predictReceived, hasUnreportedCause, isOnlyReworded, isShownForWholeGitRepo } from "../../delivery/stream/received.ts";
import { filterResultsByApp } from "./app-statuses.ts";
import { createCommitOrder, detectRollback } from "./rollback.ts";
import { listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { applyRunningUnreported } from "./running-unreported.ts";
import type { MessageParams, ReportContext } from "../context.ts";
import type { Journal } from "../../delivery/stream/journal.ts";
import { excludeAppliedFromBlame } from "../changes/unapplied.ts";
import { unknownCommit } from "../../verdict/empty-values.ts";
import { getEarliestSendMs, getEarliestUpdateMs } from "./send-times.ts";

/**
 * The decision about a rollout in one stream. execute-decision.ts acts on it.
 * - nothing: the receiver is up to date, or is not subscribed. `wakeAtMs`: when to decide again even without a change.
 * - undecided: the rule's `when` could not be evaluated; nothing is sent.
 * - settled: the rollout was already settled when first observed. It becomes the baseline; nothing is sent.
 * - reworded: the receiver shows this state in other words. `text` becomes the baseline; nothing is sent.
 * - awaitGit: the order of the commits is not known.
 * - awaitDetails: the order is known, but pull requests or other details of the message are not.
 * - unconfirmed: the commit is older or rewritten, and is not known to be Fleet's desired commit.
 * - send: send the message.
 */
export type ReportDecision =
  | { readonly kind: "nothing"; readonly reason: SkipReason; readonly wakeAtMs: number }
  | { readonly kind: "undecided"; readonly message: Message; readonly error: string }
  | { readonly kind: "settled" }
  | { readonly kind: "reworded"; readonly text: string }
  | { readonly kind: "awaitGit"; readonly wakeAtMs: number }
  | { readonly kind: "awaitDetails"; readonly wakeAtMs: number }
  | { readonly kind: "unconfirmed"; readonly reason: "behind" | "diverged" }
  | { readonly kind: "send"; readonly message: Message };

type SkipReason = "upToDate" | "filteredOut" | "suspended" | "firstObservation" | "tooSoon";

const sendNothing = (reason: SkipReason, wakeAtMs = Infinity): ReportDecision => ({ kind: "nothing", reason, wakeAtMs });

const awaitDetails: ReportDecision = { kind: "awaitDetails", wakeAtMs: Infinity };

export interface DecisionInput
  extends ReportContext, LedgerSyncResult, Pick<MessageParams, "journal" | "gate" | "eachCluster" | "pullRequestsPending"> {
  /** The source of the message's details, such as pull requests. By default it is the commit graph that provides the order. */
  readonly details?: CommitGraph;
}

/**
 * The decision for a rollout that the stream ignores, or that was already deployed when the stream first observed it. null for
 * any other rollout, which `decideReport` handles.
 */
export function decideIfIgnored({ stream, rule, rollout }: ReportContext, now: number): ReportDecision | null {
  if (isMutedFor(rule, rollout.gitRepo)) return sendNothing("suspended");
  if (rollout.key.commit === unknownCommit) return sendNothing("firstObservation");
  const hasObservedCommit = stream.origin !== "";
  // The stream of a preview or an application may begin after its rollout has ended, and must still report that rollout.
  if (hasObservedCommit || isFollowedSubject(stream.identity.subject) || isNewGitRepo(rollout, rule, now)) return null;
  if (listPossiblePositions(predictReceived(stream, rule)).length > 0) return null;
  // A history also records what already runs at the first observation.
  if (rollout.phase === "ready" && !getDestinationTraits(rule.config.type).keepsRollouts) return { kind: "settled" };
  return rollout.phase === "deploying" && isAlreadySettled(rollout) ? sendNothing("firstObservation") : null;
}

/**
 * Compares a rollout with what the receiver has, and does not change the stream. `journal` and `ledger` already include this
 * rollout. `graph` comes from `addGitDeadline`.
 */
export function decideReport(
  { stream, rule, rollout, journal, ledger, isBehind, details, ...others }: DecisionInput,
  graph: GraphWithDeadline,
  now: number,
): ReportDecision {
  const { commit } = rollout.key;
  if (!isBehind) prefetchRange({ stream, rule, rollout, ledger }, graph);
  const received = applyRunningUnreported(predictReceived(stream, rule), { commit, attempt: stream.journal.attempt }, graph);
  const positions = listPossiblePositions(received);
  const { marksCommits, keepsRollouts } = getDestinationTraits(rule.config.type);
  const relation = createCommitOrder({ rule, rollout, journal }, graph);
  const admission = admitCommit({ seen: positions, candidate: { commit, wanted: rollout.wanted } }, (base) =>
    relation(base, commit),
  );
  // The messages in `toRequeue` were decided earlier, so they must be queued first.
  if (admission.kind === "awaitGit" || stream.toRequeue.length > 0) return { kind: "awaitGit", wakeAtMs: graph.deadlineMs };
  if (admission.kind === "unconfirmed") return admission;
  const rollback = detectRollback(received, { ...admission, commit }, { relation });
  if (rollback === null) return { kind: "awaitGit", wakeAtMs: graph.deadlineMs };

  const focus = selectFailureFocus({ rule, rollout, ledger, received });
  const newEvent = selectNextEvent({ stream, received, rule, rollout, journal, ledger, focus }, rollback, now);
  const omitsPullRequests = others.pullRequestsPending === true;
  const commitResults = marksCommits ? selectCommitResults({ rule, rollout, journal, ledger }, graph, { omitsPullRequests }) : [];
  const event =
    newEvent ??
    (keepsRollouts
      ? getHistoryResendEvent({ received, rollout, journal, ledger, ...others })
      : getResendEvent(positions, { rule, rollout, commitResults }));
  if (event === null) return sendNothing("upToDate");
  if (!mayAcceptEvent(rule, { type: event })) return sendNothing("filteredOut");

  const isRestated = newEvent === null;
  const params: MessageParams = {
    stream,
    received,
    rule,
    rollout,
    admission,
    event,
    rolledBackFrom: rollback.from,
    journal,
    ledger,
    commitResults: correctResultsByLedger(commitResults, ledger),
    isRestated,
    focus,
    ...others,
  };
  const dueMs = getEarliestSendMs(params, now);
  if (dueMs > now) return sendNothing("tooSoon", dueMs);
  const awaitsLedger =
    isBehind && !omitsPullRequests && (listsPullRequests(params) || mayBeUnrelated(params) || commitResults.some(isSuccess));
  return decideMessage(params, { graph: details ?? graph, awaitsLedger }, now);
}

/** The results of replaced commits that can be reported now. */
function selectCommitResults(
  sources: Pick<MessageParams, "rule" | "rollout" | "journal" | "ledger">,
  graph: CommitGraph,
  { omitsPullRequests }: { omitsPullRequests: boolean },
): readonly CommitResult[] {
  const { rollout, journal } = sources;
  const changed = collectResultsToReport(journal, { isReady: rollout.phase === "ready" }, graph);
  const all = excludeAppliedFromBlame(changed, sources);
  // Mark no other commit as failed yet: the commit that the clusters run may soon count as deployed.
  const due = rollout.previous?.hasSettled === false ? all.filter(({ result }) => result !== "failed") : all;
  // A message without pull requests has no ledger, so it reports a success only for a commit that was itself seen ready.
  const reportable = omitsPullRequests ? due.filter((it) => !isSuccess(it) || hasRunItself(it, journal)) : due;
  return filterResultsByApp(reportable, sources);
}

/** For a new ledger or a blocked GitRepo, only the ledger can show whether the commit affects the GitRepo. */
function mayBeUnrelated({ rollout, rule, ledger }: MessageParams): boolean {
  return hasAppScope(rule) && (ledger.commit === "" || isOrWasBlocked(rollout));
}

/** The success of another commit needs the ledger, which records whether that commit's lines are still present. */
function isSuccess({ result }: CommitResult): boolean {
  return result === "deployed" || result === "ran";
}

function hasRunItself({ commit }: CommitResult, { commits }: Journal): boolean {
  return commits.some((it) => it.commit === commit && it.outcome === "ran");
}

/**
 * Fetches the landings up to a new commit early, although the ledger may need them only at the commit's outcome. The response
 * lists the parents of the commits, and so saves the requests that compare them.
 */
function prefetchRange(
  { stream, rule, rollout, ledger }: ReportContext & Pick<LedgerSyncResult, "ledger">,
  graph: CommitGraph,
): void {
  const { commit } = rollout.key;
  const isLedgerAtOtherCommit = ledger.commit !== "" && ledger.commit !== commit;
  const willNeedRange = canListPullRequests(rule) && graph.preview === undefined && isLedgerAtOtherCommit;
  if (willNeedRange && stream.journal.commits.at(-1)?.commit !== commit) graph.landings(ledger.commit, commit);
}

/** Every state of a newly created GitRepo is reported: its rollout may have started between two evaluations. */
export function isNewGitRepo({ gitRepo }: Rollout, rule: Rule, now: number): boolean {
  return isCreatedSince(rule, gitRepo) && now - gitRepo.creationMs <= limits.newGitRepoMs;
}

/** Composes the message, and runs the checks that need its content. */
function decideMessage(
  params: MessageParams,
  { graph, awaitsLedger }: { graph: CommitGraph; awaitsLedger: boolean },
  now: number,
): ReportDecision {
  const { rule } = params;
  const base = buildBaseMessage(params, now);
  if (!mayAcceptWithGitData(rule, base)) return sendNothing("filteredOut");
  if (awaitsLedger) return awaitDetails;
  if (isSkippedAsUnchanged(params, base)) return sendNothing("filteredOut");
  const { preview } = graph;
  const addDetails = getDestinationTraits(rule.config.type).keepsRollouts ? addHistoryDetails : addGitDetails;
  const message: Message | null = preview
    ? { ...base, pullRequests: [{ ...preview, isPreview: true }] }
    : addDetails(params, base, graph);
  if (message === null) return awaitDetails;
  const filterResult = evaluateRuleFilter(rule, message);
  if (filterResult.kind === "error") return { kind: "undecided", message, error: filterResult.error };
  if (filterResult.kind === "no") return sendNothing("filteredOut");
  const textDecision = params.isRestated && params.commitResults.length === 0 ? decideByText(params, message) : null;
  if (textDecision !== null) return textDecision;
  const updateMs = params.isRestated ? getEarliestUpdateMs(params, message, now) : now;
  return updateMs > now ? sendNothing("tooSoon", updateMs) : { kind: "send", message };
}

/** The decision about a message that can only change the text at the receiver; null if the message must be sent. */
function decideByText({ stream, received, rule, rollout }: MessageParams, message: Message): ReportDecision | null {
  // Just after a start, the text may be missing a cause that the previous process has reported.
  if (rollout.awaitsCause === true) return sendNothing("upToDate");
  // After a try with an unknown outcome, the text at the receiver is unknown.
  if (stream.head.verify) return null;
  const text = computeShownText(rule.config.type, message);
  const isSameUpdate = isOnlyReworded(received, text) || isShownForWholeGitRepo(received, message);
  if (isSameUpdate && !hasUnreportedCause(received, rollout)) return { kind: "reworded", text };
  return text === received.shownText ? sendNothing("upToDate") : null;
}
