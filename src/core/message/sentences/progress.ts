import { type ReasonCode, isConfirmation, isMissingDependency } from "../../verdict/reasons/reason-codes.ts";
import type { ClusterCounts, Reason } from "../../verdict/rollout.ts";
import type { MessageRollout } from "../message.ts";
import { limits } from "../../limits.ts";
import { oneLine } from "../../text/one-line.ts";
import { dependenciesIn, errorLine } from "../errors/error-text.ts";
import { dayMinute, listNames } from "./names.ts";
import { type Sentence, causeIn } from "./sentence.ts";
import { bundleCause } from "./cause-text.ts";
import type { Cause } from "../../released/cause.ts";
import { gitTerms } from "../../fleet/helm-op.ts";
import { capitalised } from "../../text/letter-case.ts";

export function isConfirming({ confirming, waitingFor }: Pick<MessageRollout, "confirming" | "waitingFor">): boolean {
  return confirming || waitingFor.every(isConfirmation);
}

/** Describes how far an unfinished rollout is and why it waits. */
export function progress(rollout: MessageRollout, { source, commit } = gitTerms): Sentence {
  const { clusters, waitingFor } = rollout;
  const has = (code: ReasonCode) => waitingFor.some((it) => it.code === code);
  const reason = waitingFor.find((it) => causeOf(it) !== undefined);
  const why = reason && { cause: causeOf(reason) };
  if (isAllReady(clusters) && isConfirming(rollout)) return allReady(rollout, "verifying");
  if (has("BranchAndRevision"))
    return { opening: "The GitRepo sets both branch and revision, so the deployed commit is unknown; set only one" };
  if (has("AwaitingVersion")) return { opening: "Waiting for Fleet's next poll to choose a version of the chart" };
  if (has("BundlesElsewhere")) return { opening: elsewhereTexts[source] };
  if (awaitsApply(rollout)) return { opening: `Waiting for Fleet to apply this ${commit}`, ...(has("NotAccepted") && why) };
  if (has("NoBundles")) return { opening: `No bundles in the paths of this ${source}` };
  if (has("BundleError")) return { opening: "Fleet cannot update a bundle", isOpeningCause: true, ...why };
  if (clusters.total === 0) return { opening: `No clusters match this ${source}` };
  if (isAllReady(clusters)) return { ...allReady(rollout, "waiting for Fleet"), ...why };
  if (awaitsOnlyPaused(clusters)) return { opening: paused(clusters.paused) };
  return countedSentence(rollout, reason);
}

/** The counts of the clusters, and the cause that `reason` gives. */
function countedSentence(rollout: MessageRollout, reason: Reason | undefined): Sentence {
  const cause = reason && causeOf(reason);
  if (reason === undefined || cause === undefined) return clusterGroups(rollout);
  // A Pod's cause already names the cluster on which it was seen, so no other clusters are listed.
  if (cause.seenOn !== undefined)
    return {
      opening: countReady(rollout),
      cause,
      ...(rollout.clusters.total === 1 && { plainOpening: "", names: [cause.seenOn] }),
    };
  const cluster = needsClusterName(reason, rollout.clusters) ? oneLine(reason.cluster) : undefined;
  return { ...clusterGroups(rollout), cause: { ...cause, cluster } };
}

const elsewhereTexts = {
  GitRepo: "Bundles remain in another shard until the next commit or forced sync",
  HelmOp: "Bundle not found: it was deleted or is in another shard",
} as const;

function allReady(rollout: MessageRollout, next: string): Sentence {
  return {
    opening: `${countReady(rollout)}, ${next}`,
    plainOpening: rollout.clusters.total === 1 ? `Ready, ${next}` : undefined,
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
  if (cause.checkinMs !== undefined) return clusters.total - clusters.ready > 1;
  return clusters.offline + clusters.paused > 0 || clusters.failedNames.some((it) => it !== cause.cluster);
}

/** `31/40 clusters ready`. */
export function countReady({ clusters }: Pick<MessageRollout, "clusters">): string {
  return `${clusters.ready}/${clusters.total} clusters ready`;
}

/** `; offline: c10`, the clusters that a success leaves out (`maxOffline`); "" if there are none. */
export function offlineText({
  clusters: { offline, offlineNames },
}: {
  clusters: Pick<MessageRollout["clusters"], "offline" | "offlineNames">;
}): string {
  return offline === 0 ? "" : `; offline: ${listNames(offlineNames, offline)}`;
}

function paused(count: number): string {
  return count === 1 ? "Paused on 1 cluster" : `Paused on ${count} clusters`;
}

/**
 * `31/40 clusters ready, 7 updating, 2 offline`, and the names of the last group. Clusters that are updating are named only if
 * all of them can be: they change all the time, and each change would be another status.
 */
function clusterGroups(rollout: MessageRollout): Sentence {
  const { clusters } = rollout;
  const groups = [
    { count: clusters.updating, word: "updating", isUpdating: true, names: clusters.updatingNames },
    { count: clusters.paused, word: "paused", names: clusters.pausedNames },
    { count: clusters.failed, word: "failing", names: clusters.failedNames },
    { count: clusters.offline, word: "offline", names: clusters.offlineNames },
  ].filter((group) => group.count > 0);
  const opening = [countReady(rollout), ...groups.map((group) => `${group.count} ${group.word}`)].join(", ");
  const last = groups.at(-1);
  if (last === undefined || (last.isUpdating === true && last.count > limits.namesInDescriptionMax)) return { opening };
  const ofOne = last.isUpdating === true ? "" : capitalised(last.word);
  const isOne = clusters.total === 1 && last.names.length === 1;
  return { opening, plainOpening: isOne ? ofOne : undefined, names: last.names, count: last.count };
}

/** Tells a reader without access to the clusters what a pending commit waits for; undefined if the counts say it all. */
function causeOf(reason: Reason): Cause | undefined {
  const { code, checkinMs } = reason;
  if (checkinMs !== undefined)
    return { text: checkinMs === 0 ? "its agent has never checked in" : `last check-in at ${dayMinute(checkinMs)}` };
  return causes[code]?.(reason);
}

/** The cause for each reason that says more than the counts of clusters do. */
const causes: Readonly<Partial<Record<ReasonCode, (reason: Reason) => Cause | undefined>>> = {
  NotAccepted: bundleCause,
  BundleError: bundleCause,
  ErrApplied: bundleCause,
  NotInstalled: bundleCause,
  NotMonitored: bundleCause,
  WaitApplied: bundleCause,
  // The counts of Pods change all the time, and each change would be another status.
  NotReady: ({ bundle, message }) => bundleCause({ bundle, message: message.replace(podCounts, ": Pods are not ready") }),
  Modified: (reason) => bundleCause(reason) ?? { text: "live resources differ" },
  AwaitingAgent: ({ message }) =>
    message === "" ? undefined : { text: `last error, from before this commit: ${errorLine(message)}` },
  DependencyWait: dependencyOf,
  OffSchedule: () => ({ text: "outside the schedule" }),
  WaitingForValues: () => ({ text: "waiting for Helm values" }),
  OutOfSync: heldBackCause,
  ContentNotCurrent: heldBackCause,
  ClusterMissing: ({ message }) => causeIn(errorLine(message)),
  BundlePartitions: ({ message }) => ({ text: `may be ${errorLine(message)}` }),
};

function heldBackCause({ message }: Reason): Cause {
  return { text: errorLine(message) || "held back by the rolloutStrategy" };
}

const podCounts = /: (?:Deployment does not have minimum availability, )?(?:Replicas|Available|Ready|Current): \d+\/\d+$/;

function dependencyOf(reason: Reason): Cause {
  if (isMissingDependency(reason)) return { text: errorLine(reason.message) };
  const awaited = dependenciesIn(reason.message).map((it) => oneLine(it));
  return awaited.length === 0 ? { text: "waiting for another bundle" } : { text: "", awaited };
}
