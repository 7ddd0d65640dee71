import { findChangesToBundles } from "../../app/changes.ts";
import { computeAppHealth } from "../../app/health.ts";
import { hosts } from "../../destination/hosts.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { mayAcceptEvent } from "../../message/rule-filter.ts";
import { toMessagePullRequest } from "../../message/compose.ts";
import type { CommitResult, Message, NamedPullRequest } from "../../message/message.ts";
import { toCommitResult } from "../../message/pull-request-view.ts";
import { type EventType, type Rule, hasAppScope } from "../../notification/rule.ts";
import { mayAffectGitRepo } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  type Ledger,
  changesNoBundle,
  getCherryPickName,
  isEntryAbsent,
  isEntryReportable,
  getReportedImpact,
  isEntrySuccessful,
  isEntryOpen,
  mayHaveChanged,
} from "../../pull-requests/ledger.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { isDeployedEvent, isFailureEvent } from "../../delivery/stream/event-meaning.ts";
import { showsNotDeployed } from "../../delivery/stream/journal.ts";
import { hasAppEvents, hasOnlyAppEvents } from "../../delivery/stream/reported-apps.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { MessageParams } from "../context.ts";
import { needsPullRequestList } from "../../delivery/stream/received.ts";
import { collectPushers } from "./pushers.ts";

// An update is a difference between the ledger and what was reported to the receiver. These functions add updates to a message.

const listingEvents: readonly EventType[] = [
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoDegraded",
  "GitRepoRolledBack",
];

/** Every evaluation needs this result, which costs up to five evaluations of `when`. */
const listingRuleCache = new WeakMap<Rule, boolean>();

export function canListPullRequests(rule: Rule): boolean {
  if (!getDestinationTraits(rule.config.type).namesPullRequests) return false;
  const names =
    listingRuleCache.get(rule) ?? (hasAppEvents(rule) || listingEvents.some((type) => mayAcceptEvent(rule, { type })));
  listingRuleCache.set(rule, names);
  return names;
}

/** True if this message lists pull requests. A history also lists those of a rollout that has just begun. */
export function listsPullRequests(params: MessageParams): boolean {
  const { rule, event } = params;
  return (
    canListPullRequests(rule) &&
    (listingEvents.includes(event) || getDestinationTraits(rule.config.type).keepsRollouts === true || hasLedgerUpdates(params))
  );
}

/**
 * True if a pull request gets the outcome of its own bundles: in a comment, a history, a status with `scope: apps`, and for a
 * rule with only app events. Everywhere else it gets the outcome of the whole GitRepo.
 */
export function usesBundleOutcomes(rule: Rule): boolean {
  const { keepsRow, keepsRollouts = false } = getDestinationTraits(rule.config.type);
  return keepsRollouts || hasOnlyAppEvents(rule) || hasAppScope(rule) || (keepsRow && rule.events.has("GitRepoReady"));
}

export function getNumberPrefix({ account }: Pick<Rule, "account">): string {
  return hosts[account?.host ?? "github"].numberPrefix;
}

/** True if the destination shows a state on each pull request, and corrects it. The others get lists with each success. */
function showsEntryStatus({ config }: Rule): boolean {
  const { marksCommits, keepsRow } = getDestinationTraits(config.type);
  return marksCommits || keepsRow;
}

/** True if a change of this target has a state that was not reported yet, and that the rollout's event can report. */
export function hasLedgerUpdates({
  rule,
  rollout,
  ledger,
  received,
}: Pick<MessageParams, "rule" | "rollout" | "ledger" | "received">): boolean {
  const { repeatsMessage, keepsRow } = getDestinationTraits(rule.config.type);
  // If the whole GitRepo is about to succeed, the new states wait for that success, so that one message reports them all.
  if (rollout.confirming) return false;
  if (rollout.phase === "deploying" && !hasAppScope(rule))
    return keepsRow && ledger.entries.some((it) => it.version > received.reportedVersion && hasOwnOutcome(it));
  if (rollout.phase === "failed" && !showsEntryStatus(rule)) return false;
  const getVersion = (it: Entry) => (repeatsMessage ? (it.firstSuccess?.version ?? 0) : it.version);
  return ledger.entries.some((it) => getVersion(it) > received.reportedVersion && it.impact === "own" && isEntryReportable(it));
}

/** True if the entry's bundles have an outcome, which need not wait for that of their GitRepo. */
function hasOwnOutcome({ bundles = [], state }: Entry): boolean {
  if (state.crash !== undefined || state.wait !== undefined) return true;
  return bundles.length > 0 && (isEntryOpen(state) ? state.failure !== undefined : state.isRevertPending !== true);
}

/** True if a webhook got its success without pull requests, and there are some to list now. */
export function hasLatePullRequests({
  rule,
  rollout,
  ledger,
  received,
}: Pick<MessageParams, "rule" | "rollout" | "ledger" | "received">): boolean {
  if (rollout.phase !== "ready" || !needsPullRequestList(received, rollout.key.commit)) return false;
  const isUnlisted = (it: Entry) => isEntrySuccessful(it.state) && (it.firstSuccess?.version ?? 0) > received.reportedVersion;
  return ledger.entries.some((it) => it.number !== 0 && isEntryWanted(it, rule) && isUnlisted(it));
}

/** Adds the pull requests, and the results of their commits. null: a git query is pending. */
export function addPullRequestUpdates(params: MessageParams, message: Message, graph: CommitGraph): Message | null {
  const { rule, ledger, event } = params;
  const { marksCommits, repeatsMessage } = getDestinationTraits(rule.config.type);
  const { listed, others } = selectUpdatedEntries(params);
  const [pullRequests, alsoAffected] = [resolvePullRequests(listed, graph), resolvePullRequests(others, graph)];
  if (pullRequests === null || alsoAffected === null) return null;
  const commitResults =
    marksCommits && !params.isRestated && !hasAppScope(rule) ? listSkippedMergeResults([...listed, ...others], params) : [];
  return {
    ...message,
    // A webhook stores its whole message, and shows no more than the list.
    pullRequests: repeatsMessage ? pullRequests.map(stripPullRequestState) : pullRequests,
    ...collectPushers(filterByFocus(listed, params), rule, graph),
    ...(alsoAffected.length > 0 && { alsoAffected }),
    ...((isDeployedEvent(event) || (showsEntryStatus(rule) && !(marksCommits && params.isRestated))) && {
      ledgerVersion: ledger.version,
    }),
    ...(repeatsMessage && isFailureEvent(event) && { listsCulprits: listed.some((it) => it.state.status === "failed") }),
    commitResults: [...message.commitResults, ...commitResults],
  };
}

/** If the message names only some of the failing apps: the entries that have changed those. */
function filterByFocus(entries: readonly Entry[], { ledger, focus }: MessageParams): readonly Entry[] {
  const bundles = focus?.named.map((it) => it.name) ?? [];
  return bundles.length === 0 ? entries : findChangesToBundles({ ...ledger, entries }, bundles);
}

export function stripPullRequestState({ impact: _impact, state: _state, ...pullRequest }: NamedPullRequest): NamedPullRequest {
  return pullRequest;
}

/** The entries that the event is about, and the others that have a new state. */
export function selectUpdatedEntries(params: MessageParams): {
  readonly listed: readonly Entry[];
  readonly others: readonly Entry[];
} {
  const { rule, ledger, received } = params;
  const entries = ledger.entries.filter((it) => isEntryWanted(it, rule));
  const { repeatsMessage } = getDestinationTraits(rule.config.type);
  const isUpdated = (it: Entry) => it.version > received.reportedVersion || (!repeatsMessage && belongsToOutcome(it, params));
  const listed = selectListedEntries(entries, params, isUpdated);
  const others = repeatsMessage ? [] : entries.filter((it) => isUpdated(it) && isEntryReportable(it) && !listed.includes(it));
  return { listed, others };
}

/** An event that is sent again, such as a failure with new counts, names the same pull requests as the first time. */
function belongsToOutcome({ state, isFilteredOut }: Entry, { rollout, rolledBackFrom }: MessageParams): boolean {
  if (state.commit !== rollout.key.commit || isFilteredOut === true || isEntryOpen(state) === (rollout.phase === "ready"))
    return false;
  return rolledBackFrom === "" || state.ms >= rollout.startedMs;
}

function selectListedEntries(
  entries: readonly Entry[],
  { rule, received, rollout, event }: MessageParams,
  isUpdated: (entry: Entry) => boolean,
): readonly Entry[] {
  const isShown = showsEntryStatus(rule);
  if (event === "GitRepoRolledBack") return entries.filter((it) => it.state.status === "rolledBack" && isUpdated(it));
  // A message about another bundle's outcome acknowledged the entries that were open then, without reporting them.
  const isUnreported = ({ bundles, state }: Entry) =>
    event === "GitRepoWaiting" && bundles !== undefined && rollout.startedMs - state.ms < rule.timing.notReadyDeadlineMs;
  const present = entries.filter(
    (it) => !isEntryAbsent(it) && (!isShown || (it.state.changedSince === undefined && (isUpdated(it) || isUnreported(it)))),
  );
  // A list includes each pull request only once, even if it fails and recovers later.
  if (event === "GitRepoReady")
    return present.filter(
      (it) => isEntrySuccessful(it.state) && (isShown || (it.firstSuccess?.version ?? 0) > received.reportedVersion),
    );
  if (event === "GitRepoDeploying") return present.filter((it) => !isShown && isEntryOpen(it.state) && mayShowProgress(it, rule));
  if (!isFailureEvent(event))
    return present.filter(
      (it) => it.state.status === "open" && mayHaveChanged(it) && !changesNoBundle(it) && !isUnaffectedByCause(it, rollout),
    );
  const isPreexisting = rollout.failure?.standingSinceMs !== undefined;
  const affected = present.filter(
    ({ state, bundles }) => (!isPreexisting && bundles === undefined) || state.commit === rollout.key.commit,
  );
  const failed = affected.filter((it) => it.state.status === "failed");
  return failed.length > 0 ? failed : affected.filter((it) => it.state.status === "heldUp");
}

/**
 * True if only other bundles have a Pod failure. That is reported immediately, but not to a pull request whose Pods are starting.
 */
function isUnaffectedByCause({ bundles }: Entry, rollout: Rollout): boolean {
  const own = bundles?.flatMap((it) => rollout.targetBundles?.byName.get(it) ?? []);
  const isHealthy = (bundle: TargetBundle) =>
    (computeAppHealth(bundle, rollout).commitVerdict?.causeId ?? bundle.problem) === undefined;
  return rollout.causeId !== undefined && own?.every(isHealthy) === true;
}

/** Under `unchanged: skip`, a pull request that changed nothing on the target gets no report. */
export function isEntryWanted({ impact }: Pick<Entry, "impact">, rule: Rule | null): boolean {
  return impact !== "none" || rule?.unchanged !== "skip";
}

/**
 * True if the entry may be shown as in progress. A landing outside the GitRepo's folders counts as a change only until a later
 * commit explains Fleet's ids better (`assignImpacts`). Under `unchanged: skip` it then gets no outcome, so it must not have
 * shown progress.
 */
export function mayShowProgress(entry: Entry, rule: Rule | null): boolean {
  return mayHaveChanged(entry) && (rule?.unchanged !== "skip" || (mayAffectGitRepo(entry.location) && !changesNoBundle(entry)));
}

/** See `Rows.settling`. */
export function listSettlingPullRequests(
  { entries }: Ledger,
  { rule, rollout }: Pick<MessageParams, "rule" | "rollout">,
): readonly number[] {
  const runs = ({ bundles }: Entry) => {
    const { updating, failed, paused } = (bundles && rollout.targetBundles?.countClusters(bundles)) ?? rollout.clusters;
    return updating + failed + paused === 0;
  };
  return entries.filter((it) => isEntryOpen(it.state) && mayShowProgress(it, rule) && runs(it)).map((it) => it.number);
}

/** The pull requests among the entries, with their details. null: a git query is pending. */
export function resolvePullRequests(entries: readonly Entry[], graph: CommitGraph): readonly NamedPullRequest[] | null {
  const found = entries.flatMap((entry) => {
    const { number, commit, pullRequest, impact, state } = entry;
    if (number === 0) return [];
    const known = pullRequest ?? graph.pullRequest(number);
    if (known === "unknownYet") return [null];
    // A comment needs only the number.
    const details = known === "unknownEver" ? { number, headSha: "", title: "", url: "" } : known;
    return [
      {
        ...toMessagePullRequest({ ...details, mergeCommit: commit }),
        impact: getReportedImpact({ impact, state }),
        state,
        ...(getCherryPickName(entry) && { copiedAs: getCherryPickName(entry) }),
      },
    ];
  });
  return found.every((it) => it !== null) ? found : null;
}

/**
 * Corrects the successes among the results. In git, a later commit contains an earlier one even after a revert, so only the
 * earlier commit's lines show whether it shares the success.
 */
export function correctResultsByLedger(commitResults: readonly CommitResult[], { entries }: Ledger): readonly CommitResult[] {
  return commitResults.map((result) => {
    if (result.result !== "deployed" && result.result !== "ran") return result;
    const unproven = entries.find((it) => it.commit === result.commit && getCherryPickName(it) === undefined && isUnproven(it));
    if (unproven === undefined) return result;
    return {
      ...result,
      ...(isEntryOpen(unproven.state) ? { result: "unconfirmed", reason: "notSeenRunning" } : toCommitResult(unproven.state)),
    };
  });
}

function isUnproven({ state, firstSuccess, impact }: Entry): boolean {
  return isEntryOpen(state)
    ? firstSuccess === undefined && impact !== "none"
    : !isEntrySuccessful(state) && state.status !== "rolledBack";
}

/** The results of merge commits that Fleet never deployed on their own, because they came between two of its polls. */
function listSkippedMergeResults(entries: readonly Entry[], { stream, rollout }: MessageParams): readonly CommitResult[] {
  const shown = new Map(stream.journal.commits.map((it) => [it.commit, it]));
  return entries.flatMap(({ number, commit, state }): readonly CommitResult[] => {
    const seenCommit = shown.get(commit);
    // The journal provides the results of its own commits, but does not record that a change was restored. The `wait` command
    // gives a push without a status the success of a later commit, and would miss its failure.
    const needsResult = number !== 0 || (state.status === "changed" && !isEntrySuccessful(state));
    const isNew = seenCommit === undefined ? needsResult : showsNotDeployed(seenCommit) && isEntrySuccessful(state);
    const result = toCommitResult(state, rollout);
    return isNew && result !== undefined ? [{ commit, ...result, isRevised: true }] : [];
  });
}
