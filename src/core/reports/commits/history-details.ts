import { getGitRepoApp } from "../../app/name.ts";
import { getHelmOpName } from "../../fleet/helm-op.ts";
import { limits } from "../../limits.ts";
import { toMessageCommitText } from "../../message/compose.ts";
import { type HistoryData, fingerprintHistoryData, formatFullError } from "../../message/history/history-data.ts";
import type { Message } from "../../message/message.ts";
import { type HistoryCluster, listHistoryClusters, hashPlacement } from "../../message/history/placement.ts";
import { listAffectedPullRequests } from "../../message/pull-request-view.ts";
import type { EventType } from "../../notification/rule.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";
import { truncate } from "../../text/truncate.ts";
import { showsSuccess } from "../../delivery/stream/journal.ts";
import { hasLedgerGap, collectHistoryLandings } from "../changes/history-landings.ts";
import { buildBundlesReport, getBundlesFingerprint, getCausesFingerprint } from "../changes/bundles-report.ts";
import { listRolloutVersions } from "../changes/versions.ts";
import { addGitDetails } from "./build-message.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { MessageParams } from "../context.ts";
import { isGitRepoFailure } from "../../verdict/bundles/bundle-failure.ts";
import { createAppResolver } from "../../app/app-resolver.ts";
import { isBlamedForJob } from "../../pull-requests/job-culprits.ts";
import { findUnreadableBundles } from "../../pull-requests/unwritten-bundles.ts";

/** Limits on the GitRepo's `paths` in a message. They only distinguish apps, and each queued message has a copy. */
const pathsMax = 10;
const pathMax = 200;

/** Completes the base message from git history, and adds `Message.forHistory`. null: a git query is pending. */
export function addHistoryDetails(params: MessageParams, base: Message, graph: CommitGraph): Message | null {
  const { rollout, journal, gate } = params;
  const message = addGitDetails(params, base, graph);
  const listed = collectHistoryLandings(params, base, graph);
  if (message === null || listed === null) return null;
  const { ofBundles, ...landings } = listed;
  const listedAfter = findLateLedgerStart(params);
  const hasUnexplainedGap = hasLedgerGap(params) && listedAfter === undefined;
  // A chart has no pull requests that could be missing.
  const isListIncomplete =
    (hasUnexplainedGap || params.pullRequestsPending === true) && getHelmOpName(rollout.gitRepo.name) === null;
  const landingsCount = Math.max(listAffectedPullRequests(message).length, landings.pushes?.length ?? 0);
  const { firstLine: title, author } = toMessageCommitText(
    graph.commitText?.(rollout.key.commit) ?? { firstLine: "", author: "" },
  );
  const forHistory: HistoryData = {
    bundles: buildBundlesReport(params, ofBundles),
    ...landings,
    change: journal.commits.at(-1)?.change,
    title,
    author,
    error: formatFullError(rollout.failure),
    readyMs: (rollout.phase === "ready" && journal.readyMs) || undefined,
    mayLackPullRequests: isListIncomplete || landingsCount >= limits.pullRequestsMax || undefined,
    listedAfter,
    versions: listRolloutVersions(params),
    gate,
    clusters: listClusters(params),
    causes: getCausesFingerprint(rollout),
    blockedBy: rollout.failure !== null && isGitRepoFailure(rollout.failure) ? listUnreadableApps(params) : undefined,
    paths: rollout.gitRepo.folders?.slice(0, pathsMax).map((it) => truncate(it, pathMax)),
  };
  return { ...message, forHistory };
}

function listUnreadableApps({ rollout, ledger }: MessageParams): readonly string[] {
  const apps = createAppResolver(rollout, ledger);
  return [
    ...new Set(findUnreadableBundles(ledger.entries.filter(isBlamedForJob), rollout).map((it) => apps.getOwnName(it).name)),
  ];
}

/** The commit at which the ledger began, if that is its only gap, and the history got that commit's success before then. */
function findLateLedgerStart(params: MessageParams): string | undefined {
  const [first, ...later] = params.journal.commits;
  // `gapVersion` is the ledger's version at its latest gap. If that is its first version, there has been no other gap.
  const isOnlyGap = hasLedgerGap(params) && params.ledger.gapVersion === emptyLedger.version + 1;
  return isOnlyGap && first !== undefined && later.length > 0 && showsSuccess(first) ? first.commit : undefined;
}

function listClusters({
  rollout,
  eachCluster,
}: Pick<MessageParams, "rollout" | "eachCluster">): readonly HistoryCluster[] | undefined {
  return eachCluster && listHistoryClusters(eachCluster(), rollout.gitRepo.namespace);
}

type HistoryInput = Pick<
  MessageParams,
  "pullRequestsPending" | "received" | "journal" | "ledger" | "gate" | "rollout" | "eachCluster"
>;

/** The event to send again if the history is outdated, although the commit's phase is the same. */
export function getHistoryResendEvent(input: HistoryInput): EventType | null {
  const { acknowledged, shownText } = input.received;
  // Without a known last event, there is nothing to repeat.
  if (acknowledged === null || acknowledged.event === "any") return null;
  if (isCurrentExceptCauses(input) && shownText.includes(getCausesFingerprint(input.rollout) ?? "")) return null;
  return acknowledged.event === "GitRepoRolledBack" ? "GitRepoReady" : acknowledged.event;
}

/**
 * False if the gate's time, the versions, the names, the clusters or the bundles have changed, the commit has turned out to be a
 * change, or its pull requests have become known.
 */
export function isCurrentExceptCauses(input: HistoryInput): boolean {
  const { received, journal, gate, rollout, ledger, eachCluster, pullRequestsPending } = input;
  // Clusters arrive one by one during a rollout, and flap during a crash loop. Neither may cost a write each time.
  // So "deploying" and "failed" compare only the first hashes from `hashPlacement`.
  const hashCount = { deploying: 1, failed: 2, ready: 3 }[rollout.phase];
  const gitRepo = { ...rollout.gitRepo, app: getGitRepoApp(rollout.gitRepo) };
  const placement = hashPlacement(gitRepo, hashCount > 1 ? listClusters({ rollout, eachCluster }) : []).slice(0, hashCount);
  const versions = listRolloutVersions({ rollout, ledger, journal });
  const text = fingerprintHistoryData({ change: journal.commits.at(-1)?.change, gate, versions, pullRequestsPending });
  const ofBundles = getBundlesFingerprint({ rollout, ledger, journal }) ?? "";
  return received.shownText.startsWith([text, ...placement].join(" ")) && received.shownText.endsWith(ofBundles);
}
