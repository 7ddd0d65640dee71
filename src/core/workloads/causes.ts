import { clusterKeyOf } from "../fleet/record-key.ts";
import type { BundleDeploymentRecord } from "../fleet/record.ts";
import { shortHash } from "../fleet/short-hash.ts";
import { causeAgeMs, slowStartMs } from "../verdict/bundles/bundle-trouble.ts";
import type { JudgedDeployment } from "../verdict/clusters/judged.ts";
import { type ReasonCode, reasonCodes } from "../verdict/reasons/reason-codes.ts";
import type { Reason, Rollout, TargetBundle, BundleTrouble } from "../verdict/rollout.ts";
import { rancherIdOf, rancherPageOf } from "./access.ts";
import type { PodCause } from "./pod-cause.ts";
import { type Sampling, byCluster, isAllowed, sample } from "./sample.ts";
import { isSameWork } from "./workload-reads.ts";
import { type Workload, workloadNamedBy } from "./workload.ts";

/**
 * The wait before unready Pods are first read. Most Pods are ready within this time, and cost no request. A Secret that a
 * controller makes has also arrived by then.
 */
const firstReadMs = 15_000;
/** The aim for the time from a Pod's trouble to its message. */
const causeKnownMs = 30_000;
/** The most unready workloads that are examined for one bundle on one target. */
const troublesMax = 4;

/** The clusters on which the same workload of a bundle is not ready. */
export interface UnreadyWorkload {
  readonly bundle: TargetBundle;
  readonly clusters: readonly JudgedDeployment[];
  readonly cause: PodCause | undefined;
  readonly url: string | undefined;
}

/** A bundle's unready workloads, with the causes read so far. `own` are the bundle's BundleDeployments on the target. */
export function unreadyWorkloadsOf(
  { bundle, own, rollout }: { bundle: TargetBundle; own: readonly JudgedDeployment[]; rollout: Rollout },
  sampling: Sampling,
): readonly UnreadyWorkload[] {
  const unready = own.filter((it) => isUnready(it) && isAllowed(it, sampling)).sort(byCluster);
  // The key has only the workload's name from Fleet's message. The rest of the message changes at the deadline, just when the
  // failure needs its cause.
  const alike = Map.groupBy(unready, ({ deployment }) => `${workloadNamedBy(deployment)?.name} ${deployment.variant}`);
  return [...alike].slice(0, troublesMax).map(([name, clusters]) => {
    const { alarm } = sampling;
    const sinceMs = clusters.reduce((ms, it) => Math.min(ms, brokenMsOf(it)), Infinity);
    // In a rollout from cluster to cluster, the Pods that have waited longest are the least likely to be just starting.
    const lateness = (it: JudgedDeployment) => Math.floor((brokenMsOf(it) - sinceMs) / causeKnownMs);
    const candidates = () => clusters.toSorted((one, other) => lateness(one) - lateness(other));
    // A crash loop begins with dips of a few seconds, so content that has run is read at once.
    const canAnswer = (it: JudgedDeployment) => it.assignment.hasRun || alarm.passed(brokenMsOf(it) + firstReadMs);
    const key = `${bundle.facts.name} ${bundle.facts.revision} ${name}`;
    const found = sample({ purpose: "cause", key, candidates, canAnswer }, sampling);
    // A cause ends when its cluster has other work, or has been ready for longer than a crashing Pod is.
    const read = own.find(
      (it) => isSameWork(it.deployment, found?.deployment) && !alarm.passed(it.assignment.health.okMs + firstReadMs),
    );
    const { deployment } = (read ?? clusters[0]) as JudgedDeployment;
    const named = workloadNamedBy(deployment);
    // A Pod that may only be starting is named when a comment first says that the rollout is slow.
    const slowMs = Math.min(sinceMs + slowStartMs, Math.max(rollout.startedMs + slowStartMs, sinceMs + causeAgeMs));
    const isWorthSaying = ({ kind, workload, isCrashLoop }: PodCause) => {
      if (kind !== "slow") return isCrashLoop === true || alarm.passed(sinceMs + firstReadMs);
      return workload.name === named?.name && (bundle.phase === "failed" || alarm.passed(slowMs));
    };
    const cause = read && found?.cause && isWorthSaying(found.cause) ? found.cause : undefined;
    return { bundle, clusters, cause, url: pageOf(cause?.workload ?? named, deployment, sampling) };
  });
}

/**
 * True if an online cluster has applied the bundle, and its Pods may not be ready. `AwaitingAgent` counts too, because an agent's
 * report does not change if one wrong image tag follows another.
 */
function isUnready({ assignment, deployment, verdict }: JudgedDeployment): boolean {
  return (
    isAboutPods(assignment.health) && deployment.appliedDeploymentId === deployment.deploymentId && verdict.status !== "offline"
  );
}

function isAboutPods({ code }: { readonly code: ReasonCode | null }): boolean {
  return code === "NotReady" || code === "AwaitingAgent";
}

function brokenMsOf({ assignment }: JudgedDeployment): number {
  return assignment.health.brokenMs;
}

function pageOf(
  workload: Workload | undefined,
  place: BundleDeploymentRecord,
  { reads, view, inventory }: Sampling,
): string | undefined {
  const [{ rancherUrl }, cluster] = [reads.access, view.clusterOf(place)];
  const id = rancherUrl === "" || cluster === null ? "" : rancherIdOf(cluster, inventory.clusters());
  return workload === undefined || id === "" ? undefined : rancherPageOf(workload, rancherUrl, id);
}

/** Puts the Pods' causes in the place of Fleet's messages. The phase, the counts and the blame stay as they are. */
export function withCauses(rollout: Rollout, troubles: readonly UnreadyWorkload[], { reads, alarm }: Sampling): Rollout {
  if (troubles.length === 0) return rollout;
  const troubleAt = (place: Pick<Reason, "bundle" | "cluster"> | undefined) =>
    troubles.find((it) => it.bundle.facts.name === place?.bundle && it.clusters.some(({ cluster }) => cluster === place.cluster));
  const news = troubles.flatMap((trouble) => newsIn(trouble, rollout));
  const waitingFor = withFirst(news[0]?.reason, rollout.waitingFor).map((it): Reason => {
    const cause = isAboutPods(it) ? troubleAt(it)?.cause : undefined;
    return cause === undefined ? it : { ...it, code: "NotReady", message: cause.text };
  });
  const clusters = rollout.failure?.clusters.map((it) => ({ ...it, message: troubleAt(it)?.cause?.text ?? it.message })) ?? [];
  const failure = rollout.failure && { ...rollout.failure, clusters, message: clusters[0]?.message || rollout.failure.message };
  const { url } = troubleAt(failure === null ? waitingFor.find((it) => it.cluster !== "") : clusters[0]) ?? {};
  const ids = news.map((it) => it.id).sort();
  const mayComeYet = reads.access.covers !== undefined && troubles.some((it) => it.cause === undefined);
  return {
    ...rollout,
    waitingFor,
    failure,
    ...(url !== undefined && { workloadUrl: url }),
    ...(ids.length > 0 && { causeId: shortHash(ids.join()) }),
    ...(mayComeYet && !alarm.passed(reads.startedMs + causeKnownMs) && { awaitsCause: true }),
  };
}

function newsIn(trouble: UnreadyWorkload, rollout: Rollout): readonly { id: string; reason: Reason }[] {
  const { clusters, cause } = trouble;
  if (cause === undefined || cause.kind === "slow") return [];
  const reason = clusters.find((it) => isNew(it, trouble, rollout) && it.reason !== null && isAboutPods(it.reason))?.reason;
  return reason ? [{ id: `${reason.bundle} ${cause.workload.name} ${cause.kind}`, reason }] : [];
}

/** True if the trouble is blamed on this commit, or began so shortly before the commit that its cause may be unreported. */
function isNew({ standingSinceMs }: JudgedDeployment, { bundle }: UnreadyWorkload, { startedMs }: Rollout): boolean {
  return standingSinceMs === Infinity || (bundle.isKnown && standingSinceMs > startedMs - causeKnownMs);
}

/** The trouble that a bundle's Pods show; undefined if they may only be starting. A new fault goes before an old one. */
export function podTroubleOf(troubles: readonly UnreadyWorkload[], rollout: Rollout): BundleTrouble | undefined {
  const found = troubles.flatMap((trouble): readonly BundleTrouble[] => {
    const { clusters, cause } = trouble;
    const place = clusters.find((it) => isNew(it, trouble, rollout)) ?? clusters[0];
    if (place === undefined || cause === undefined || cause.kind === "slow") return [];
    const pods = { fault: cause.kind, text: cause.text, isCrashLoop: cause.isCrashLoop === true };
    return [{ cluster: clusterKeyOf(place.deployment), isStanding: !isNew(place, trouble, rollout), pods }];
  });
  return found.find((it) => !it.isStanding) ?? found[0];
}

/** Moves the reason `first` to the front, because a message has only the first reasons. Only Fleet's errors stay before it. */
function withFirst(first: Reason | undefined, reasons: readonly Reason[]): readonly Reason[] {
  if (first === undefined) return reasons;
  const others = reasons.filter((it) => it.bundle !== first.bundle || it.cluster !== first.cluster);
  const index = others.findIndex((it) => reasonCodes[it.code].rank >= reasonCodes.NotReady.rank);
  return others.toSpliced(index === -1 ? others.length : index, 0, first);
}
