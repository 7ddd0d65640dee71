import { buildCommitUrls } from "../../message/links/commit-urls.ts";
import { toMessageCommitText } from "../../message/compose.ts";
import type { HistoryLandings } from "../../message/history/history-data.ts";
import type { Message } from "../../message/message.ts";
import { mayAffectGitRepo } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  changesNoBundle,
  getCherryPickName,
  isEntryAbsent,
  getReportedImpact,
  isCertainCause,
  isEntryOpen,
  mayHaveChanged,
} from "../../pull-requests/ledger.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { MessageParams } from "../context.ts";
import { resolvePullRequests, stripPullRequestState } from "./pull-request-updates.ts";
import { selectUpdatedEntries } from "./select-entries.ts";
import type { BundlesReport } from "../../message/history/bundles-report.ts";

// A history lists pushes (entries with the number 0) as well as pull requests, and also lists them for each bundle. This file
// selects those entries from the ledger, and gets their titles and authors from git. The ledger has a "gap" if it is new, or if
// the host could not list the landings between two commits (`moveLedgerTo`).

/**
 * The maximum number of pushes whose title is fetched, as after a restart. Each costs a request, so older pushes get no title.
 */
const fetchedPushesMax = 10;

/** What a history reads from the ledger in addition to the message's pull requests. null: a git query is pending. */
export function collectHistoryLandings(
  params: MessageParams,
  message: Message,
  graph: CommitGraph,
): (HistoryLandings & { readonly ofBundles: BundlesReport["landings"] }) | null {
  const { ledger, rollout, journal } = params;
  const { listed, others } = selectUpdatedEntries(params);
  const updates = [...listed, ...others];
  // After a gap, Fleet's ids show the combined effect of all unlisted commits. Only a landing's files show its own effect.
  const affectsTarget = (entry: Entry) =>
    hasLedgerGap(params) ? mayAffectGitRepo(entry.location) : mayHaveChanged(entry) && !changesNoBundle(entry);
  // A commit without a change continues the previous rollout, so the history keeps that rollout's last change.
  const isQuiet = journal.commits.at(-1)?.change === "none" && !message.rollout.changed && !hasLedgerGap(params);
  const lastChange = isQuiet ? undefined : findLastChange(params);
  const ofBundles = selectBundleEntries(params);
  const unapplied = ledger.entries.filter((it) => it.state.jobError !== undefined && !isEntryAbsent(it));

  const named = new Set([...ofBundles, ...updates, ...unapplied, ...(lastChange ? [lastChange] : [])]);
  const pushed = [...named].filter((it) => it.number === 0);
  const untitled = pushed.filter((it) => affectsTarget(it) && graph.commitText?.(it.commit) === null).slice(-fetchedPushesMax);
  // Reading a commit's landing queues the query that also fetches its title. `map` queues all queries at once.
  const isQueryPending = untitled.map((it) => graph.landings("", it.commit)).includes("unknownYet");
  const lastPullRequests = resolvePullRequests(lastChange ? [lastChange] : [], graph);
  const pullRequests = resolvePullRequests([...new Set([...ofBundles, ...unapplied])], graph);
  if (isQueryPending || lastPullRequests === null || pullRequests === null) return null;

  const toPush = (entry: Entry) => describePush(entry, message, graph);
  const toLanding = (entry: Entry) => pullRequests.find((it) => it.number === entry.number) ?? toPush(entry);
  const merges = updates.flatMap(({ number, commit }) => {
    const mergedMs = graph.commitText?.(commit)?.mergedMs;
    return number === 0 || mergedMs === undefined ? [] : [[commit, mergedMs] as const];
  });
  const ofCommit = ledger.entries.filter((it) => it.commit === rollout.key.commit);
  const landings = ofBundles.map((entry) => ({
    ...toLanding(entry),
    state: entry.state,
    bundles: entry.bundles,
    isShared: !isCertainCause(entry) || undefined,
  }));
  return {
    ofBundles: landings,
    unapplied: unapplied.map(toLanding),
    pushes: updates.filter((it) => it.number === 0).map(toPush),
    lastChange: lastChange && stripPullRequestState(lastPullRequests[0] ?? toPush(lastChange)),
    mergedMs: Object.fromEntries(merges),
    isCommitIdle: (ofCommit.length > 0 && !ofCommit.some(affectsTarget)) || undefined,
  };
}

/** Describes a push in the form of a pull request. The title and the author are "" if the commit's text was not fetched. */
function describePush({ commit, impact, state }: Entry, message: Message, graph: CommitGraph) {
  const { firstLine: title, author } = toMessageCommitText(graph.commitText?.(commit) ?? { firstLine: "", author: "" });
  const url = buildCommitUrls({ ...message, commit }).commitUrl;
  const reportedImpact = getReportedImpact({ impact, state });
  return { number: 0, mergeCommit: commit, headSha: commit, title, url, author, impact: reportedImpact, state };
}

/**
 * The entries that the bundles' histories list. A change that has failed and lost lines is omitted until it has its final state,
 * so that no bundle lists it as running.
 */
function selectBundleEntries({ ledger, received, rollout }: MessageParams): readonly Entry[] {
  if (rollout.bundles < 2) return [];
  return ledger.entries.filter((it) => {
    const { state, version, content } = it;
    if (!mayHaveChanged(it) || changesNoBundle(it)) return false;
    if (isEntryOpen(state))
      return !isEntryAbsent(it) && (content === "whole" || (content === "partial" && state.hasFailed !== true));
    return version > received.reportedVersion || state.commit === rollout.key.commit;
  });
}

/** True if the ledger has skipped commits that it could not list, or has just been created. */
export function hasLedgerGap({ ledger, received }: Pick<MessageParams, "ledger" | "received">): boolean {
  return (ledger.gapVersion ?? 0) > received.reportedVersion;
}

/**
 * The newest landing that changed the target. Among landings that arrived together, one in the GitRepo's folders is preferred.
 */
function findLastChange(params: MessageParams): Entry | undefined {
  const { ledger, rollout } = params;
  if (ledger.commit !== rollout.key.commit) return undefined;
  const present = ledger.entries.filter((it) => !isEntryAbsent(it) && getCherryPickName(it) === undefined);
  if (hasLedgerGap(params)) return present.findLast((it) => it.commit === ledger.commit && it.location === "inside");
  const changing = present.filter((it) => mayHaveChanged(it) && !changesNoBundle(it));
  const newest = changing.at(-1);
  return changing.findLast((it) => it.introducedBy === newest?.introducedBy && it.location === "inside") ?? newest;
}
