import type { BundleDeploymentRecord, ClusterRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import type { Alarm } from "./alarm.ts";
import { namesContent } from "./is-deployed-on-cluster.ts";
import type { Division, Scope } from "./scope.ts";
import type { ClusterCounts, ClusterFailure, Reason, ReasonCode } from "./rollout.ts";
import type { Health } from "./health.ts";
import { verdictOf } from "./verdict-of.ts";
import { healthMessage } from "./health-message.ts";

/** The summary of a scope's BundleDeployments. */
export interface Tally {
  readonly counts: ClusterCounts;
  /** One for each BundleDeployment that breaks rule C; at most `limits.reasonsMax` for each code. */
  readonly reasons: readonly Reason[];
  /** BundleDeployments that failed, at most `limits.listedClustersMax`, sorted by cluster and bundle. */
  readonly failures: readonly ClusterFailure[];
  /** The reason of the first BundleDeployment that is past its deadline without an error; null if there is none. */
  readonly overdue: Reason | null;
  /** Since when rule C holds for all of the scope; Infinity if it does not. */
  readonly okMs: number;
  /** True if some of the GitRepo's clusters are out of the scope. */
  readonly isPartial: boolean;
  /** True if some cluster, in any scope, has an excused wait: other clusters may have to wait for it. */
  readonly isExcused: boolean;
  /** Names of bundles for which only the partitions show whether a cluster in the scope has the content (Fleet 0.13, OCI). */
  readonly needsPartitions: ReadonlySet<string>;
}

type Status = keyof typeof severity;
/** A cluster has the status of its worst bundle. */
const severity = { ready: 0, updating: 1, paused: 2, offline: 3, failed: 4 } as const;

interface ClusterStatus {
  readonly name: string;
  status: Status;
}

/** A scope that is being tallied, with its deadlines. */
interface Counted {
  readonly scope: Scope;
  readonly alarm: Alarm;
}

/** The running totals of one scope. */
interface Count extends Counted {
  readonly clusters: Map<string, ClusterStatus>;
  readonly reasons: Map<ReasonCode, Reason[]>;
  readonly failures: ClusterFailure[];
  readonly needsPartitions: Set<string>;
  deployments: number;
  overdue: Reason | null;
  okMs: number;
}

type Seen = { readonly deployment: BundleDeploymentRecord; readonly health: Health };

/**
 * Counts each BundleDeployment of one GitRepo in the scope of its target, in one pass. Targets without a scope are skipped. A
 * cluster whose target is unknown (`Division.claimOn`) keeps all targets from being ready, but is not a failure.
 */
export function tallyClusters(
  scopes: readonly Counted[],
  claimOn: Division["claimOn"],
): readonly (Counted & { readonly tally: Tally })[] {
  const counts = new Map(scopes.map((it) => [it.scope.target, newCount(it)]));
  let isExcused = false;
  const [first] = scopes;
  for (const deployment of first?.scope.view.bundleDeployments.values() ?? []) {
    const health = first?.scope.memory.deployments.get(deployment.uid);
    if (health === undefined) continue;
    const claim = claimOn(deployment);
    if (claim === null) {
      for (const count of counts.values()) noteUnknown(count, { deployment, health });
      continue;
    }
    const count = counts.get(claim.target);
    if (count !== undefined && countDeployment(count, { deployment, health })) isExcused = true;
    if (claim.movedMs !== -Infinity) for (const it of [claim.target, claim.from]) noteMove(counts.get(it), claim.movedMs);
  }
  return [...counts.values()].map((count) => ({ scope: count.scope, alarm: count.alarm, tally: tallyOf(count, isExcused) }));
}

function newCount({ scope, alarm }: Counted): Count {
  return {
    scope,
    alarm,
    clusters: new Map(),
    reasons: new Map(),
    failures: [],
    needsPartitions: new Set(),
    deployments: 0,
    overdue: null,
    okMs: -Infinity,
  };
}

/** Returns whether the BundleDeployment has an excused wait. */
function countDeployment(count: Count, { deployment, health }: Seen): boolean {
  const { scope, alarm, clusters, reasons, failures } = count;
  const cluster = scope.view.clusterOf(deployment);
  const { status, okMs, isOverdue, isExcused } = verdictOf({ health, cluster, scope }, alarm);
  count.deployments += 1;
  // A BundleDeployment whose deploymentID changed in this rollout has the rollout's content.
  if (!namesContent(deployment) && !health.hasMoved) count.needsPartitions.add(deployment.bundleName);
  count.okMs = Math.max(count.okMs, status === "ready" ? okMs : Infinity);
  const name = noteCluster(clusters, { deployment, cluster, status });
  if (status === "ready") return isExcused;
  const reason = reasonOf({ deployment, health, cluster: name, lastSeenMs: cluster?.lastSeenMs ?? 0, status });
  noteReason(reasons, reason);
  if (isOverdue) count.overdue ??= reason;
  else if (status === "failed")
    noteFailure(failures, { cluster: name, bundle: deployment.bundleName, message: healthMessage(health) });
  return isExcused;
}

function noteMove(count: Count | undefined, movedMs: number): void {
  if (count !== undefined) count.okMs = Math.max(count.okMs, movedMs);
}

function noteUnknown(count: Count, { deployment, health }: Seen): void {
  count.okMs = Infinity;
  const { bundleName, clusterName } = deployment;
  noteReason(count.reasons, {
    code: "ClusterMissing",
    bundle: bundleName,
    cluster: clusterName,
    message: "",
    sinceMs: health.codeMs,
  });
}

function tallyOf({ scope, clusters, reasons, failures, ...count }: Count, isExcused: boolean): Tally {
  return {
    counts: countClusters(clusters),
    reasons: [...reasons.values()].flat(),
    failures: failures.sort(byClusterAndBundle).slice(0, limits.listedClustersMax),
    overdue: count.overdue,
    okMs: count.okMs,
    isPartial: count.deployments < scope.memory.deployments.size,
    isExcused,
    needsPartitions: count.needsPartitions,
  };
}

function noteCluster(
  clusters: Map<string, ClusterStatus>,
  { deployment, cluster, status }: { deployment: BundleDeploymentRecord; cluster: ClusterRecord | null; status: Status },
): string {
  const key = `${deployment.clusterNamespace}/${deployment.clusterName}`;
  const known = clusters.get(key);
  if (known === undefined) {
    const name = cluster?.displayName ?? deployment.clusterName;
    clusters.set(key, { name, status });
    return name;
  }
  if (severity[status] > severity[known.status]) known.status = status;
  return known.name;
}

function reasonOf({
  deployment,
  health,
  cluster,
  lastSeenMs,
  status,
}: {
  deployment: BundleDeploymentRecord;
  health: Health;
  cluster: string;
  lastSeenMs: number;
  status: Status;
}): Reason {
  const { bundleName: bundle } = deployment;
  // The last message of an offline agent may be out of date.
  if (status === "offline") return { code: "Offline", bundle, cluster, message: "", sinceMs: lastSeenMs };
  const code = health.code ?? "NotReady";
  const message = health.errorMessage || health.message;
  return { code, bundle, cluster, message, sinceMs: health.codeMs };
}

function noteReason(reasons: Map<ReasonCode, Reason[]>, reason: Reason): void {
  const known = reasons.get(reason.code);
  if (known === undefined) reasons.set(reason.code, [reason]);
  else if (known.length < limits.reasonsMax) known.push(reason);
}

/** Sorted and cut now and then, so that a thousand failing clusters do not make a long list. */
function noteFailure(failures: ClusterFailure[], failure: ClusterFailure): void {
  failures.push(failure);
  if (failures.length < limits.listedClustersMax * 10) return;
  failures.sort(byClusterAndBundle).length = limits.listedClustersMax;
}

function byClusterAndBundle(one: ClusterFailure, other: ClusterFailure): number {
  return compareText(one.cluster, other.cluster) || compareText(one.bundle, other.bundle);
}

function compareText(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}

function countClusters(clusters: ReadonlyMap<string, ClusterStatus>): ClusterCounts {
  const names: Record<Status, string[]> = { ready: [], updating: [], paused: [], offline: [], failed: [] };
  for (const { name, status } of clusters.values()) names[status].push(name);
  const listed = (status: Status) => names[status].sort(compareText).slice(0, limits.listedClustersMax);
  return {
    total: clusters.size,
    ready: names.ready.length,
    failed: names.failed.length,
    offline: names.offline.length,
    paused: names.paused.length,
    updating: names.updating.length,
    offlineNames: listed("offline"),
    pausedNames: listed("paused"),
    failedNames: listed("failed"),
    updatingNames: listed("updating"),
  };
}
