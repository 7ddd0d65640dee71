import { type ReasonCode, isConfirmation, isMissingDependency } from "../../verdict/reasons/reason-codes.ts";
import type { ClusterCounts, Reason } from "../../verdict/rollout.ts";
import type { MessageRollout } from "../message.ts";
import { limits } from "../../limits.ts";
import { toOneLine } from "../../text/one-line.ts";
import { parseDependencyNames, summarizeError } from "../errors/error-text.ts";
import { formatTimeAndDay, formatNameList } from "./names.ts";
import { type Sentence, parseOptionalCause } from "./sentence.ts";
import { parseBundleCause } from "./cause-text.ts";
import type { Cause } from "../../released/cause.ts";
import { gitTerms } from "../../fleet/helm-op.ts";
import { capitalize } from "../../text/letter-case.ts";

export function isConfirming({ confirming, waitingFor }: Pick<MessageRollout, "confirming" | "waitingFor">): boolean {
  return confirming || waitingFor.every(isConfirmation);
}

/** Describes how far an unfinished rollout is and why it waits. */
export function buildProgressSentence(rollout: MessageRollout, { source, commit } = gitTerms): Sentence {
  const { clusters, waitingFor } = rollout;
  const has = (code: ReasonCode) => waitingFor.some((it) => it.code === code);
  const reason = waitingFor.find((it) => getReasonCause(it) !== undefined);
  const why = reason && { cause: getReasonCause(reason) };
  if (isAllReady(clusters) && isConfirming(rollout)) return buildAllReadySentence(rollout, "verifying");
  if (has("BranchAndRevision"))
    return { prefix: "The GitRepo sets both branch and revision, so the deployed commit is unknown; set only one" };
  if (has("AwaitingVersion")) return { prefix: "Waiting for Fleet's next poll to choose a version of the chart" };
  if (has("BundlesElsewhere")) return { prefix: elsewhereTexts[source] };
  if (awaitsApply(rollout)) return { prefix: `Waiting for Fleet to apply this ${commit}`, ...(has("NotAccepted") && why) };
  if (has("NoBundles")) return { prefix: `No bundles in the paths of this ${source}` };
  if (has("BundleError")) return { prefix: "Fleet cannot update a bundle", isPrefixCause: true, ...why };
  if (clusters.total === 0) return { prefix: `No clusters match this ${source}` };
  if (isAllReady(clusters)) return { ...buildAllReadySentence(rollout, "waiting for Fleet"), ...why };
  if (awaitsOnlyPaused(clusters)) return { prefix: formatPaused(clusters.paused) };
  return buildCountsSentence(rollout, reason);
}

/** The counts of the clusters, and the cause that `reason` gives. */
function buildCountsSentence(rollout: MessageRollout, reason: Reason | undefined): Sentence {
  const cause = reason && getReasonCause(reason);
  if (reason === undefined || cause === undefined) return describeClusterGroups(rollout);
  // A Pod's cause already names the cluster on which it was seen, so no other clusters are listed.
  if (cause.seenOn !== undefined)
    return {
      prefix: formatReadyCount(rollout),
      cause,
      ...(rollout.clusters.total === 1 && { plainPrefix: "", names: [cause.seenOn] }),
    };
  const cluster = needsClusterName(reason, rollout.clusters) ? toOneLine(reason.cluster) : undefined;
  return { ...describeClusterGroups(rollout), cause: { ...cause, cluster } };
}

const elsewhereTexts = {
  GitRepo: "Bundles remain in another shard until the next commit or forced sync",
  HelmOp: "Bundle not found: it was deleted or is in another shard",
} as const;

function buildAllReadySentence(rollout: MessageRollout, next: string): Sentence {
  return {
    prefix: `${formatReadyCount(rollout)}, ${next}`,
    plainPrefix: rollout.clusters.total === 1 ? `Ready, ${next}` : undefined,
  };
}

function isAllReady({ ready, total }: ClusterCounts): boolean {
  return total > 0 && ready === total;
}

/** True if Fleet has not applied the commit yet. A rollout that only waits for a confirmation does not count. */
function awaitsApply(rollout: MessageRollout): boolean {
  if (rollout.applied) return false;
  const awaitsOnlyConfirmation = isConfirming(rollout) && rollout.waitingFor.length > 0;
  return !awaitsOnlyConfirmation;
}

function awaitsOnlyPaused(clusters: ClusterCounts): boolean {
  return clusters.paused > 0 && clusters.ready + clusters.paused === clusters.total;
}

/** True if the sentence may name other clusters before the cause. The cause would then seem to be about those clusters. */
function needsClusterName(cause: Reason, clusters: ClusterCounts): boolean {
  if (cause.cluster === "") return false;
  // A check-in time belongs to one cluster, which must be named if several are not ready.
  if (cause.checkinMs !== undefined) return clusters.total - clusters.ready > 1;
  return clusters.offline + clusters.paused > 0 || clusters.failedNames.some((it) => it !== cause.cluster);
}

/** `31/40 clusters ready`. */
export function formatReadyCount({ clusters }: Pick<MessageRollout, "clusters">): string {
  return `${clusters.ready}/${clusters.total} clusters ready`;
}

/** `; offline: c10`, the clusters that a success excludes (`maxOffline`); "" if there are none. */
export function formatOfflineSuffix({
  clusters: { offline, offlineNames },
}: {
  clusters: Pick<MessageRollout["clusters"], "offline" | "offlineNames">;
}): string {
  return offline === 0 ? "" : `; offline: ${formatNameList(offlineNames, offline)}`;
}

function formatPaused(count: number): string {
  return count === 1 ? "Paused on 1 cluster" : `Paused on ${count} clusters`;
}

/**
 * `31/40 clusters ready, 7 updating, 2 offline`, and the names of the last group. Clusters that are updating are named only if
 * all of them can be: they change all the time, and each change would be another status.
 */
function describeClusterGroups(rollout: MessageRollout): Sentence {
  const { clusters } = rollout;
  const groups = [
    { count: clusters.updating, label: "updating", isUpdating: true, names: clusters.updatingNames },
    { count: clusters.paused, label: "paused", names: clusters.pausedNames },
    { count: clusters.failed, label: "failing", names: clusters.failedNames },
    { count: clusters.offline, label: "offline", names: clusters.offlineNames },
  ].filter((group) => group.count > 0);
  const prefix = [formatReadyCount(rollout), ...groups.map((group) => `${group.count} ${group.label}`)].join(", ");
  const last = groups.at(-1);
  if (last === undefined || (last.isUpdating === true && last.count > limits.namesInDescriptionMax)) return { prefix };
  const singleClusterPrefix = last.isUpdating === true ? "" : capitalize(last.label);
  const isSingleCluster = clusters.total === 1 && last.names.length === 1;
  return { prefix, plainPrefix: isSingleCluster ? singleClusterPrefix : undefined, names: last.names, count: last.count };
}

/** What a pending commit is waiting for, for readers without access to the clusters; undefined if the counts are enough. */
function getReasonCause(reason: Reason): Cause | undefined {
  const { code, checkinMs } = reason;
  if (checkinMs !== undefined)
    return { text: checkinMs === 0 ? "its agent has never checked in" : `last check-in at ${formatTimeAndDay(checkinMs)}` };
  return causeByReason[code]?.(reason);
}

/** The cause for each reason that adds information to the cluster counts. */
const causeByReason: Readonly<Partial<Record<ReasonCode, (reason: Reason) => Cause | undefined>>> = {
  NotAccepted: parseBundleCause,
  BundleError: parseBundleCause,
  ErrApplied: parseBundleCause,
  NotInstalled: parseBundleCause,
  NotMonitored: parseBundleCause,
  WaitApplied: parseBundleCause,
  // The counts of Pods change all the time, and each change would be another status.
  NotReady: ({ bundle, message }) => parseBundleCause({ bundle, message: message.replace(podCounts, ": Pods are not ready") }),
  Modified: (reason) => parseBundleCause(reason) ?? { text: "live resources differ" },
  AwaitingAgent: ({ message }) =>
    message === "" ? undefined : { text: `last error, from before this commit: ${summarizeError(message)}` },
  DependencyWait: getDependencyCause,
  OffSchedule: () => ({ text: "outside the schedule" }),
  WaitingForValues: () => ({ text: "waiting for Helm values" }),
  OutOfSync: getRolloutStrategyCause,
  ContentNotCurrent: getRolloutStrategyCause,
  ClusterMissing: ({ message }) => parseOptionalCause(summarizeError(message)),
  BundlePartitions: ({ message }) => ({ text: `may be ${summarizeError(message)}` }),
};

function getRolloutStrategyCause({ message }: Reason): Cause {
  return { text: summarizeError(message) || "held back by the rolloutStrategy" };
}

const podCounts = /: (?:Deployment does not have minimum availability, )?(?:Replicas|Available|Ready|Current): \d+\/\d+$/;

function getDependencyCause(reason: Reason): Cause {
  if (isMissingDependency(reason)) return { text: summarizeError(reason.message) };
  const awaited = parseDependencyNames(reason.message).map((it) => toOneLine(it));
  return awaited.length === 0 ? { text: "waiting for another bundle" } : { text: "", awaited };
}
