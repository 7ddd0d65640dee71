import { limits } from "../../limits.ts";
import { toMessageRollout } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import { stripAppVersion } from "../../message/sentences/app-text.ts";
import type { BundleChange, RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { ClusterCounts, Rollout } from "../../verdict/rollout.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import { mergeBundleChanges } from "../changes/cluster-view.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import { type StageChanges, nameAppsAcrossStages, groupChangesByStage } from "./stage-changes.ts";
import { wholeGitRepo } from "../../verdict/empty-values.ts";

/** The rollout as it would be if the GitRepo had only these apps, and only in these stages. */
export function buildShownRollout(changes: readonly AppChange[], context: AppReportContext): Pick<Message, "rollout" | "apps"> {
  const { rollout } = context;
  const [first] = changes as [AppChange];
  const { event, details, after } = first;
  const isGitRepoEvent = after.identity.bundle === wholeGitRepo;
  const stages = groupChangesByStage(changes, context);
  // A failure or a wait is explained by the first app, and by its first cluster in any stage, as in a comment.
  const verdicts = changes
    .flatMap((it) => (it.after.identity.bundle === after.identity.bundle ? (it.verdict ?? []) : []))
    .sort((one, other) => (getFirstUnreadyCluster(one) < getFirstUnreadyCluster(other) ? -1 : 1));
  const counted =
    event === "AppFailed" && verdicts.length > 0 ? verdicts.map((it) => it.clusters) : countClustersByContext(stages);
  const clusters = isGitRepoEvent ? { ...rollout.clusters, failed: 0, failedNames: [] } : sumClusterCounts(counted);
  const phase = getShownPhase(changes);
  const bundleChanges = mergeChanges(stages.map((it) => it.bundleChanges));
  const { workloadUrl, causeId, waitingFor = [] } = verdicts[0] ?? {};
  const { workloadUrl: _workloadUrl, causeId: _causeId, ...whole } = rollout;
  const reported = toMessageRollout({
    ...whole,
    phase,
    confirming: false,
    changed: details?.isLater !== true && (event !== "AppRecovered" || bundleChanges.changedCount > 0),
    clusters,
    failure: buildShownFailure(first, verdicts),
    waitingFor,
    bundles: isGitRepoEvent ? rollout.bundles : new Set(stages.flatMap((it) => it.bundles)).size,
    ...(workloadUrl !== undefined && { workloadUrl }),
    ...(causeId !== undefined && { causeId }),
  });
  if (isGitRepoEvent) return { rollout: reported };
  const named = nameAppsAcrossStages(stages, { bundleChanges, context });
  // While some clusters still wait for the fix, the message must not claim that the whole stage runs the fix's version.
  const listed = event === "AppRecovered" && phase !== "ready" ? named.listed.map(stripAppVersion) : named.listed;
  const counts = rollout.bundles > 1 ? { ready: clusters.ready, total: clusters.total } : undefined;
  return { rollout: { ...reported, changes: bundleChanges }, apps: { ...named, listed, counts } };
}

function getFirstUnreadyCluster({ clusters }: Rollout): string {
  return clusters.failedNames[0] ?? clusters.updatingNames[0] ?? clusters.offlineNames[0] ?? "";
}

/** The folders of two stages can run on the same clusters. They then have the same context, and are counted together. */
function countClustersByContext(stages: readonly StageChanges[]): readonly ClusterCounts[] {
  return [...Map.groupBy(stages, (it) => it.context)].map(([{ targetBundles }, own]) => {
    const bundles = own.flatMap((it) => it.bundles);
    const places = own.flatMap(({ scope }) => Object.entries((scope.only === undefined && scope.places) || {}));
    return targetBundles.countClusters(bundles, Object.fromEntries(places));
  });
}

/** The counts must be of different stages, so that no cluster is counted twice. */
function sumClusterCounts(all: readonly ClusterCounts[]): ClusterCounts {
  const count = (read: (it: ClusterCounts) => number) => all.reduce((sum, it) => sum + read(it), 0);
  const names = (read: (it: ClusterCounts) => readonly string[]) => all.flatMap(read).sort().slice(0, limits.listedClustersMax);
  return {
    total: count((it) => it.total),
    ready: count((it) => it.ready),
    failed: count((it) => it.failed),
    offline: count((it) => it.offline),
    paused: count((it) => it.paused),
    updating: count((it) => it.updating),
    offlineNames: names((it) => it.offlineNames),
    pausedNames: names((it) => it.pausedNames),
    failedNames: names((it) => it.failedNames),
    updatingNames: names((it) => it.updatingNames),
  };
}

/** Lists each bundle once. The lists may be truncated, so a count is exact only if the stages have the same bundles or few. */
function mergeChanges(all: readonly RolloutChanges[]): RolloutChanges {
  const only = all.length === 1 ? all[0] : undefined;
  if (only !== undefined) return only;
  const mergeByName = (read: (it: RolloutChanges) => readonly BundleChange[]) =>
    [...Map.groupBy(all.flatMap(read), (it) => it.name).values()].map(mergeBundleChanges);
  const added = mergeByName((it) => it.added);
  const changed = mergeByName((it) => it.changed);
  const addedCount = Math.max(added.length, ...all.map((it) => it.addedCount));
  const changedCount = Math.max(changed.length, ...all.map((it) => it.changedCount));
  return { added, changed, removed: [], addedCount, changedCount, removedCount: 0 };
}

/** Apps count as ready if the current content of each is the content that was last healthy. */
function getShownPhase(changes: readonly AppChange[]): Rollout["phase"] {
  const [{ event }] = changes as [AppChange];
  if (event === "AppFailed") return "failed";
  const runsCurrentContent = ({ after, context }: AppChange) =>
    after.ran === context?.targetBundles.byName.get(after.identity.bundle)?.facts;
  return changes.every(runsCurrentContent) ? "ready" : "deploying";
}

/**
 * The failure of an AppFailed. It omits whether the failure is older than Fleet's commit, as the message names the app's own
 * change.
 */
function buildShownFailure({ event, details }: AppChange, verdicts: readonly Rollout[]): Failure | null {
  const [verdict] = verdicts;
  if (event !== "AppFailed" || !verdict?.failure) return null;
  const { kind, message, uninstalled, isStall, isOnlyModified } = verdict.failure;
  const clusters = verdicts.flatMap((it) => it.failure?.clusters ?? []).slice(0, limits.listedClustersMax);
  const failure: Failure = { kind, message, clusters, ...(uninstalled && { uninstalled }), ...(isStall && { isStall }) };
  return isOnlyModified && details?.isLater === true ? { ...failure, isOnlyModified, isDrift: true } : failure;
}
