import { isDeliveredOrSkipped } from "../delivery/stream/journal.ts";
import { buildStreamIdentity, toStreamKey, type StreamState } from "../delivery/stream/stream.ts";
import { hasOnlyAppEvents } from "../delivery/stream/reported-apps.ts";
import { getDestinationTraits } from "../destination/traits.ts";
import { toObjectKey } from "../fleet/record-key.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import type { Rule, TargetSet } from "../notification/rule.ts";
import type { RolloutEvaluation } from "../verdict/evaluate.ts";
import { reasonCodes } from "../verdict/reasons/reason-codes.ts";
import type { Rollout } from "../verdict/rollout.ts";
import type { TargetPartition } from "../verdict/scope.ts";
import type { CoreState } from "../state/core-state.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";

/**
 * Whether a GitRepo has anything to report in one target, if a Notification partitions its clusters.
 * - occupied: it has clusters there, or a failure has removed its bundles from them. A GitRepo without any such target occupies
 *   the unnamed one once it has failed or is known to have no cluster, because that must be reported somewhere.
 * - vacant: it has no cluster there, and none is expected. Its stream ends, and resumes when a cluster is added.
 * - unsettled: no cluster is observed, but Fleet is still working (a commit creates and deletes bundles). No message is queued or
 *   withdrawn meanwhile.
 * A commit may remove the GitRepo from a target. Comments, histories and receivers of app events first get that as a success on 0
 * clusters (`isRemovalRollout`). For other destinations the target is vacant immediately, because their success would read as a
 * deployment.
 */
export type Occupancy =
  | { readonly kind: "occupied"; readonly rollout: Rollout; readonly eachCluster?: RolloutEvaluation["listClusters"] }
  | { readonly kind: "vacant" }
  | { readonly kind: "unsettled"; readonly untilMs?: number };

interface OccupancyInputs extends Pick<RolloutEvaluation, "rollout" | "listClusters"> {
  readonly rule: Rule;
  readonly partition: TargetPartition;
}

/** A cluster that has lost its label is in the unnamed target, until Fleet removes its bundles shortly afterwards. */
const leavingClusterMs = 30_000;

export function computeOccupancy(state: CoreState, inputs: OccupancyInputs, now: number): Occupancy {
  const { rule, rollout, listClusters } = inputs;
  const untilMs = state.losses.relabelledMs + leavingClusterMs;
  if (now < untilMs && opensUnnamedTarget(inputs, findStream(state, inputs, ""))) return { kind: "unsettled", untilMs };
  if (rollout.clusters.total > 0 || !hasSeveralTargets(rule.targets))
    return { kind: "occupied", rollout, eachCluster: listClusters };
  return rollout.phase === "failed" ? classifyAfterFailure(state, inputs) : classifyWithoutFailure(state, inputs);
}

/** The rollout has failed, and this target is one of several and has no cluster. */
function classifyAfterFailure(state: CoreState, inputs: OccupancyInputs): Occupancy {
  const { rule, partition, rollout, listClusters } = inputs;
  const wasEmptied = (target: string) => hasLostBundles(target, findStream(state, inputs, target), partition);
  // The failed commit has removed the bundles from this target's clusters, so it has failed on those.
  if (wasEmptied(rollout.target)) return markFailedOn(findLostClusters(rollout.target, partition), rollout);
  // If no target reports the failure, the unnamed one does.
  const isReportedNowhere =
    partition.view.bundleDeployments.size === 0 && !rule.targets.targets.some((it) => wasEmptied(it.name));
  return rollout.target === "" && isReportedNowhere
    ? { kind: "occupied", rollout, eachCluster: listClusters }
    : { kind: "vacant" };
}

/** The rollout has not failed, and this target is one of several and has no cluster. */
function classifyWithoutFailure(state: CoreState, inputs: OccupancyInputs): Occupancy {
  const { rule, partition, rollout, listClusters } = inputs;
  const reasons = rollout.waitingFor.filter(({ code }) => code !== "NoTargets");
  // A "proof" only confirms what already runs. Any other reason means that Fleet may still create a BundleDeployment.
  if (reasons.some(({ code }) => reasonCodes[code].work !== "proof")) return { kind: "unsettled" };
  // The unnamed target reports a GitRepo without any cluster, unless relabelled clusters have dropped the GitRepo and the
  // histories of its previous stages show that.
  const isShownAsRemoved = isHistoryRule(rule) && partition.memory.absences.untargeted.length > 0;
  const isReportedNowhere = partition.view.bundleDeployments.size === 0 && !isShownAsRemoved;
  if (rollout.target === "" && isReportedNowhere) return { kind: "occupied", rollout, eachCluster: listClusters };
  if (!hasUnreportedRemoval(findStream(state, inputs, rollout.target), inputs)) return { kind: "vacant" };
  // A commit has emptied the target. Until that commit is confirmed, its Job may have cloned the next one.
  if (reasons.length > 0) return { kind: "unsettled" };
  // The removal is reported as a success on 0 clusters.
  return { kind: "occupied", rollout: { ...rollout, phase: "ready", confirming: false, waitingFor: [] } };
}

function findStream({ delivery }: CoreState, { rule, rollout }: OccupancyInputs, target: string): StreamState | undefined {
  return delivery.streams.get(toStreamKey(buildStreamIdentity({ ...rule, target }, rollout.gitRepo, "")));
}

/** True if the stream exists and is not an orphan, which is a stream that has lost its GitRepo, its rule or its clusters. */
function isActive(stream: StreamState | undefined): boolean {
  return stream?.orphanedFor === "";
}

/** True if clusters have appeared in the unnamed target of several, and that target has no active stream yet. */
function opensUnnamedTarget({ rule, rollout }: OccupancyInputs, stream: StreamState | undefined): boolean {
  return rollout.target === "" && rollout.clusters.total > 0 && hasSeveralTargets(rule.targets) && !isActive(stream);
}

function hasSeveralTargets({ targets, configured }: TargetSet): boolean {
  return targets.length > 1 || configured !== undefined;
}

/** The target's clusters from which the rollout has removed a bundle. Deleted clusters are excluded. */
function findLostClusters(target: string, { view, memory, matchTarget }: TargetPartition): readonly ClusterRecord[] {
  const removed = [...memory.removed.clusters.values()].filter((it) => matchTarget(it)?.target === target);
  return removed.flatMap((it) => view.getCluster(it) ?? []);
}

/** True if the target was in use until this rollout, and still has a cluster. A restart can lose which clusters had bundles. */
function hasLostBundles(target: string, stream: StreamState | undefined, partition: TargetPartition): boolean {
  const { view, memory, matchTarget } = partition;
  if (stream !== undefined && !isActive(stream)) return false;
  if (findLostClusters(target, partition).length > 0) return true;
  // No removal is recorded for the target. One is assumed if a restart has lost the clusters, or if no Bundle is left.
  const mayHaveRemovedAnywhere = memory.isChangedEverywhere || view.bundles.size === 0;
  if (stream === undefined || !mayHaveRemovedAnywhere) return false;
  return [...view.clusters()].some(
    (it) => matchTarget({ clusterNamespace: it.namespace, clusterName: it.name, bundleName: "" })?.target === target,
  );
}

function markFailedOn(lost: readonly ClusterRecord[], rollout: Rollout): Occupancy {
  if (lost.length === 0) return { kind: "occupied", rollout };
  const failedNames = lost
    .map((it) => it.displayName)
    .sort()
    .slice(0, limits.listedClustersMax);
  return {
    kind: "occupied",
    rollout: { ...rollout, clusters: { ...rollout.clusters, total: lost.length, failed: lost.length, failedNames } },
    eachCluster: () =>
      lost.map((it) => ({ name: it.displayName, key: toObjectKey(it.namespace, it.name), status: "failed", reasons: [] })),
  };
}

/** True if a commit has emptied the target and the stream has not reported that yet, even if other commits have come since. */
function hasUnreportedRemoval(stream: StreamState | undefined, { rule, partition, rollout }: OccupancyInputs): boolean {
  const { keepsRow, keepsRollouts = false } = getDestinationTraits(rule.config.type);
  if (stream === undefined || !isActive(stream)) return false;
  if (hasOnlyAppEvents(rule)) {
    const hasApps = [...(stream.apps?.records.values() ?? [])].some((it) => it.isGone !== true);
    return hasApps && hasLostBundles(rollout.target, stream, partition);
  }
  const isCommentOrHistory = keepsRow || keepsRollouts;
  if (!isCommentOrHistory) return false;
  const { runs: runningCommit, lastRun, commits } = stream.journal;
  // The journal records a removal as a commit that runs without any bundle.
  const isRemovalRecorded = runningCommit !== "" && lastRun?.bundles?.length === 0;
  if (!isRemovalRecorded) return runningCommit !== rollout.key.commit && hasLostBundles(rollout.target, stream, partition);
  // The removal is reported once the queue is empty, the ledger has reached its commit, and the last commit is delivered.
  return stream.queue.length > 0 || stream.ledger.commit !== runningCommit || !commits.slice(-1).every(isDeliveredOrSkipped);
}
