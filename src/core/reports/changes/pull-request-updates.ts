import { findChangesToBundles } from "../../app/changes.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { toMessagePullRequest } from "../../message/compose.ts";
import type { Message, NamedPullRequest } from "../../message/message.ts";
import { hasAppScope } from "../../notification/rule.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  getCherryPickName,
  isEntryReportable,
  getReportedImpact,
  isEntrySuccessful,
  isEntryOpen,
} from "../../pull-requests/ledger.ts";
import { isDeployedEvent, isFailureEvent } from "../../delivery/stream/event-meaning.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { MessageParams } from "../context.ts";
import { needsPullRequestList } from "../../delivery/stream/received.ts";
import { canListPullRequests, isEntryWanted, pullRequestEvents, showsEntryStatus } from "./pull-request-rules.ts";
import { listSkippedMergeResults } from "./ledger-results.ts";
import { selectUpdatedEntries } from "./select-entries.ts";
import { collectPushers } from "./pushers.ts";

// An update is a difference between the ledger and what was reported to the receiver. These functions add updates to a message.

type UpdateSources = Pick<MessageParams, "rule" | "rollout" | "ledger" | "received">;

/** True if this message lists pull requests. A history also lists those of a rollout that has just begun. */
export function listsPullRequests(params: MessageParams): boolean {
  const { rule, event } = params;
  return (
    canListPullRequests(rule) &&
    (pullRequestEvents.includes(event) ||
      getDestinationTraits(rule.config.type).keepsRollouts === true ||
      hasLedgerUpdates(params))
  );
}

/** True if a change of this target has a state that was not reported yet, and that the rollout's event can report. */
export function hasLedgerUpdates({ rule, rollout, ledger, received }: UpdateSources): boolean {
  const { repeatsMessage, keepsRow } = getDestinationTraits(rule.config.type);
  // If the whole GitRepo is about to succeed, the new states wait for that success, so that one message reports them all.
  if (rollout.confirming) return false;
  // During a rollout, a comment reports an entry as soon as the entry's own bundles have something to report.
  if (rollout.phase === "deploying" && !hasAppScope(rule))
    return keepsRow && ledger.entries.some((it) => it.version > received.reportedVersion && hasOwnOutcome(it));
  if (rollout.phase === "failed" && !showsEntryStatus(rule)) return false;
  // A webhook's success lists a pull request only once, at its first success, so later states are no update for it.
  const getVersion = (it: Entry) => (repeatsMessage ? (it.firstSuccess?.version ?? 0) : it.version);
  return ledger.entries.some((it) => getVersion(it) > received.reportedVersion && it.impact === "own" && isEntryReportable(it));
}

/** True if the entry has a crash warning, a wait, or an outcome of its bundles. None of these waits for the GitRepo's outcome. */
function hasOwnOutcome({ bundles = [], state }: Entry): boolean {
  if (state.crash !== undefined || state.wait !== undefined) return true;
  return bundles.length > 0 && (isEntryOpen(state) ? state.failure !== undefined : state.isRevertPending !== true);
}

/** True if a webhook got its success without pull requests, and there are some to list now. */
export function hasLatePullRequests({ rule, rollout, ledger, received }: UpdateSources): boolean {
  if (rollout.phase !== "ready" || !needsPullRequestList(received, rollout.key.commit)) return false;
  const isUnlisted = (it: Entry) => isEntrySuccessful(it.state) && (it.firstSuccess?.version ?? 0) > received.reportedVersion;
  return ledger.entries.some((it) => it.number !== 0 && isEntryWanted(it, rule) && isUnlisted(it));
}

/** Adds the pull requests, and the results of their commits. null: a git query is pending. */
export function addPullRequestUpdates(params: MessageParams, message: Message, graph: CommitGraph): Message | null {
  const { rule, ledger, event } = params;
  const { marksCommits, repeatsMessage } = getDestinationTraits(rule.config.type);
  const { listed, others } = selectUpdatedEntries(params);
  const pullRequests = resolvePullRequests(listed, graph);
  const alsoAffected = resolvePullRequests(others, graph);
  if (pullRequests === null || alsoAffected === null) return null;
  const commitResults =
    marksCommits && !params.isRestated && !hasAppScope(rule) ? listSkippedMergeResults([...listed, ...others], params) : [];
  const reportsAllStates = isDeployedEvent(event) || (showsEntryStatus(rule) && !(marksCommits && params.isRestated));
  return {
    ...message,
    // A webhook stores its whole message, and shows no more than the list.
    pullRequests: repeatsMessage ? pullRequests.map(stripPullRequestState) : pullRequests,
    ...collectPushers(filterByFocus(listed, params), rule, graph),
    ...(alsoAffected.length > 0 && { alsoAffected }),
    ...(reportsAllStates && { ledgerVersion: ledger.version }),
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
