import { getClusterKey } from "../fleet/record-key.ts";
import type { BundleDeploymentRecord } from "../fleet/bundle-record.ts";
import { toShortHash } from "../fleet/short-hash.ts";
import { waitCauseMinMs, slowStartMs } from "../verdict/bundles/bundle-problem.ts";
import type { EvaluatedDeployment } from "../verdict/clusters/evaluate-deployment.ts";
import { type ReasonCode, reasonCodes } from "../verdict/reasons/reason-codes.ts";
import type { Reason, Rollout, TargetBundle, BundleProblem } from "../verdict/rollout.ts";
import { getRancherId, buildRancherPageUrl } from "./access.ts";
import type { PodCause } from "./pod-cause.ts";
import { type SamplingContext, compareByCluster, isInAllowedWorkspace, sampleWorkload } from "./sample.ts";
import { type WorkloadQuery, isSameDeployment } from "./workload-reads.ts";
import { type Workload, findReportedWorkload } from "./workload.ts";

/**
 * The wait before unready Pods are first read. Most Pods are ready within this time, and cost no request. A Secret that a
 * controller creates has also arrived by then.
 */
const firstReadMs = 15_000;
/** The intended maximum time from a Pod's problem to its message. */
const causeKnownMs = 30_000;
/** The most unready workloads that are examined for one bundle on one target. */
const workloadsMax = 4;

/** The clusters on which the same workload of a bundle is not ready. */
export interface UnreadyWorkload {
  readonly bundle: TargetBundle;
  readonly clusters: readonly EvaluatedDeployment[];
  readonly cause: PodCause | undefined;
  readonly url: string | undefined;
}

/** A bundle's unready workloads, with the causes read so far. `own` are the bundle's BundleDeployments on the target. */
export function listUnreadyWorkloads(
  { bundle, own, rollout }: { bundle: TargetBundle; own: readonly EvaluatedDeployment[]; rollout: Rollout },
  context: SamplingContext,
): readonly UnreadyWorkload[] {
  const unready = own.filter((it) => isUnready(it) && isInAllowedWorkspace(it, context)).sort(compareByCluster);
  // The key has only the workload's name from Fleet's message. The rest of the message changes at the deadline, just when the
  // failure needs its cause.
  const byWorkload = Map.groupBy(unready, ({ deployment }) => `${findReportedWorkload(deployment)?.name} ${deployment.variant}`);
  return [...byWorkload].slice(0, workloadsMax).map(([name, clusters]) => {
    const { timer } = context;
    const sinceMs = clusters.reduce((ms, it) => Math.min(ms, getBrokenMs(it)), Infinity);
    const found = sampleCause({ key: `${bundle.facts.name} ${bundle.facts.revision} ${name}`, clusters, sinceMs }, context);
    // The cause no longer applies once the cluster that was read has another deployment id, or has been ready for `firstReadMs`.
    // A shorter time is not enough, because a crashing Pod can be ready for a moment.
    const sampled = own.find(
      (it) => isSameDeployment(it.deployment, found?.deployment) && !timer.hasPassed(it.assignment.health.okMs + firstReadMs),
    );
    const { deployment } = (sampled ?? clusters[0]) as EvaluatedDeployment;
    const reported = findReportedWorkload(deployment);
    // A Pod that may only be starting is named when a comment first reports that the rollout is slow.
    const slowMs = Math.min(sinceMs + slowStartMs, Math.max(rollout.startedMs + slowStartMs, sinceMs + waitCauseMinMs));
    const shouldReport = ({ kind, workload, isCrashLoop }: PodCause) => {
      if (kind !== "slow") return isCrashLoop === true || timer.hasPassed(sinceMs + firstReadMs);
      return workload.name === reported?.name && (bundle.phase === "failed" || timer.hasPassed(slowMs));
    };
    const cause = sampled && found?.cause && shouldReport(found.cause) ? found.cause : undefined;
    return { bundle, clusters, cause, url: getWorkloadUrl(cause?.workload ?? reported, deployment, context) };
  });
}

/** The last result of reading the Pods on one of `clusters`. `sinceMs`: when the first of them became unready. */
function sampleCause(
  { key, clusters, sinceMs }: { key: string; clusters: readonly EvaluatedDeployment[]; sinceMs: number },
  context: SamplingContext,
): WorkloadQuery["found"] {
  // In a rollout from cluster to cluster, the Pods that have waited longest are the least likely to be just starting.
  const getRank = (it: EvaluatedDeployment) => Math.floor((getBrokenMs(it) - sinceMs) / causeKnownMs);
  const candidates = () => clusters.toSorted((one, other) => getRank(one) - getRank(other));
  // A crash loop begins with outages of a few seconds, so content that has run is read at once.
  const canRead = (it: EvaluatedDeployment) => it.assignment.hasRun || context.timer.hasPassed(getBrokenMs(it) + firstReadMs);
  return sampleWorkload({ purpose: "cause", key, candidates, canRead }, context);
}

/**
 * True if an online cluster has applied the bundle, and its Pods may not be ready. `AwaitingAgent` counts too, because an agent's
 * report does not change if one wrong image tag follows another.
 */
function isUnready({ assignment, deployment, verdict }: EvaluatedDeployment): boolean {
  return (
    isAboutPods(assignment.health) && deployment.appliedDeploymentId === deployment.deploymentId && verdict.status !== "offline"
  );
}

function isAboutPods({ code }: { readonly code: ReasonCode | null }): boolean {
  return code === "NotReady" || code === "AwaitingAgent";
}

function getBrokenMs({ assignment }: EvaluatedDeployment): number {
  return assignment.health.brokenMs;
}

function getWorkloadUrl(
  workload: Workload | undefined,
  deployment: BundleDeploymentRecord,
  { reads, view, inventory }: SamplingContext,
): string | undefined {
  const { rancherUrl } = reads.access;
  const cluster = view.getCluster(deployment);
  const id = rancherUrl === "" || cluster === null ? "" : getRancherId(cluster, inventory.clusters());
  return workload === undefined || id === "" ? undefined : buildRancherPageUrl(workload, rancherUrl, id);
}

/** Replaces Fleet's messages by the Pods' causes. The phase, the counts and the blame stay as they are. */
export function applyPodCauses(
  rollout: Rollout,
  workloads: readonly UnreadyWorkload[],
  { reads, timer }: SamplingContext,
): Rollout {
  if (workloads.length === 0) return rollout;
  const findWorkload = (location: Pick<Reason, "bundle" | "cluster"> | undefined) =>
    workloads.find(
      (it) => it.bundle.facts.name === location?.bundle && it.clusters.some(({ cluster }) => cluster === location.cluster),
    );
  const newCauses = workloads.flatMap((unready) => listNewCauses(unready, rollout));
  const waitingFor = moveToFront(newCauses[0]?.reason, rollout.waitingFor).map((it): Reason => {
    const cause = isAboutPods(it) ? findWorkload(it)?.cause : undefined;
    return cause === undefined ? it : { ...it, code: "NotReady", message: cause.text };
  });
  const clusters = rollout.failure?.clusters.map((it) => ({ ...it, message: findWorkload(it)?.cause?.text ?? it.message })) ?? [];
  const failure = rollout.failure && { ...rollout.failure, clusters, message: clusters[0]?.message || rollout.failure.message };
  const { url } = findWorkload(failure === null ? waitingFor.find((it) => it.cluster !== "") : clusters[0]) ?? {};
  const ids = newCauses.map((it) => it.id).sort();
  const mayGetCause = reads.access.covers !== undefined && workloads.some((it) => it.cause === undefined);
  return {
    ...rollout,
    waitingFor,
    failure,
    ...(url !== undefined && { workloadUrl: url }),
    ...(ids.length > 0 && { causeId: toShortHash(ids.join()) }),
    ...(mayGetCause && !timer.hasPassed(reads.startedMs + causeKnownMs) && { awaitsCause: true }),
  };
}

/** The workload's cause, if it is a failure that is new in this rollout (`isNewProblem`). The list has at most one item. */
function listNewCauses(unready: UnreadyWorkload, rollout: Rollout): readonly { id: string; reason: Reason }[] {
  const { clusters, cause } = unready;
  if (cause === undefined || cause.kind === "slow") return [];
  const reason = clusters.find(
    (it) => isNewProblem(it, unready, rollout) && it.reason !== null && isAboutPods(it.reason),
  )?.reason;
  return reason ? [{ id: `${reason.bundle} ${cause.workload.name} ${cause.kind}`, reason }] : [];
}

/** True if the problem is blamed on this commit, or began so shortly before the commit that its cause may be unreported. */
function isNewProblem({ preexistingSinceMs }: EvaluatedDeployment, { bundle }: UnreadyWorkload, { startedMs }: Rollout): boolean {
  return preexistingSinceMs === Infinity || (bundle.isKnown && preexistingSinceMs > startedMs - causeKnownMs);
}

/** The problem that a bundle's Pods show; undefined if they may only be starting. A new problem is preferred to an old one. */
export function findPodProblem(workloads: readonly UnreadyWorkload[], rollout: Rollout): BundleProblem | undefined {
  const found = workloads.flatMap((unready): readonly BundleProblem[] => {
    const { clusters, cause } = unready;
    const evaluated = clusters.find((it) => isNewProblem(it, unready, rollout)) ?? clusters[0];
    if (evaluated === undefined || cause === undefined || cause.kind === "slow") return [];
    const pods = { failureKind: cause.kind, text: cause.text, isCrashLoop: cause.isCrashLoop === true };
    return [{ cluster: getClusterKey(evaluated.deployment), isPreexisting: !isNewProblem(evaluated, unready, rollout), pods }];
  });
  return found.find((it) => !it.isPreexisting) ?? found[0];
}

/** Moves the reason `first` to the front, because a message has only the first reasons. Only Fleet's errors stay before it. */
function moveToFront(first: Reason | undefined, reasons: readonly Reason[]): readonly Reason[] {
  if (first === undefined) return reasons;
  const others = reasons.filter((it) => it.bundle !== first.bundle || it.cluster !== first.cluster);
  const index = others.findIndex((it) => reasonCodes[it.code].rank >= reasonCodes.NotReady.rank);
  return others.toSpliced(index === -1 ? others.length : index, 0, first);
}
