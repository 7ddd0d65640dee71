import { projectGitRepo } from "../core/fleet/project-git-repo.ts";
import { projectHelmOp } from "../core/fleet/project-helm-op.ts";
import type { GitRepoRecord } from "../core/fleet/record.ts";
import { limits } from "../core/limits.ts";
import { summarizeError } from "../core/message/errors/error-text.ts";
import { truncate } from "../core/text/truncate.ts";
import { toNumber, toObject, parseTimeMs } from "../core/fleet/raw-value.ts";
import type { FleetCounts, LiveStatus } from "../core/history/queries/live-status.ts";
import type { KubernetesClient } from "./client.ts";
import { nullIfNotFound } from "./kubernetes-error.ts";
import { listEach } from "./list-each.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { toObjectKey } from "../core/fleet/record-key.ts";
import { projectCluster } from "../core/fleet/project-cluster.ts";
import { checkinAnnotation, fleetCheckinAnnotation } from "./lease-object.ts";

/** These reads only supplement the history, so a result does not wait longer for them. */
export const optionalReadTimeoutMs = 3_000;

/** Fleet's counts of the GitRepos and HelmOps of a namespace ("" for all). Never rejects: what cannot be read is omitted. */
export async function listFleetCounts(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<LiveStatus["counts"]> {
  const counts = new Map<string, FleetCounts>();
  const kinds = [
    { resource: resources.gitRepos, kind: "GitRepo" },
    { resource: resources.helmOps, kind: "HelmOp" },
  ] as const;
  const lists = kinds.map(({ resource, kind }) => {
    const onItem = (object: unknown) => {
      const record = (kind === "GitRepo" ? projectGitRepo : projectHelmOp)(toObject(object));
      if (record === null) return;
      const commit = kind === "GitRepo" ? record.commit : undefined;
      const announcedMs = (record.webhookCommit === commit && record.lastWebhookMs) || undefined;
      // The Job then clones the branch, and only labels it with the revision (fleet-facts §1.1).
      const isRevisionIgnored = record.branch !== "" && record.revision !== "";
      const status = toObject(object)["status"];
      counts.set(`${record.namespace}/${record.name}`, {
        ...toFleetCounts(status),
        ...getFleetErrors(record),
        commit,
        announcedMs,
        isRevisionIgnored,
      });
    };
    const timeoutSignal = AbortSignal.any([signal, AbortSignal.timeout(optionalReadTimeoutMs)]);
    return listEach(client, { resource, namespace, onItem }, timeoutSignal);
  });
  await Promise.allSettled(lists);
  return counts;
}

/** After a failed poll, Fleet keeps `Stalled` set until the next commit. So it counts only if the Job has failed too. */
function getFleetErrors(record: GitRepoRecord): Pick<FleetCounts, "pollError" | "applyError"> {
  const { gitPolling, gitJobStatus, stalled, accepted } = record;
  const getErrorLine = (condition: GitRepoRecord["stalled"], status: string) =>
    condition?.status === status ? truncate(summarizeError(condition.message), limits.summaryMax) : undefined;
  const jobError = gitJobStatus === "Failed" ? (getErrorLine(stalled, "True") ?? "") : undefined;
  return { pollError: getErrorLine(gitPolling, "False"), applyError: jobError ?? getErrorLine(accepted, "False") };
}

function toFleetCounts(status: unknown): FleetCounts {
  const { readyClusters, desiredReadyClusters, perClusterResourceCounts } = toObject(status);
  const clusters = Object.entries(toObject(perClusterResourceCounts)).map(([key, resourceCounts]) => {
    const { ready, desiredReady } = toObject(resourceCounts);
    return [key, toNumber(ready) >= toNumber(desiredReady)] as const;
  });
  return { ready: toNumber(readyClusters), total: toNumber(desiredReadyClusters), isReadyOn: new Map(clusters) };
}

/** The last check-in of each Cluster of a namespace ("" for all), by NAMESPACE/NAME. Never rejects, like `listFleetCounts`. */
export async function listCheckins(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  const checkins = new Map<string, number>();
  const onItem = (object: unknown) => {
    const cluster = projectCluster(toObject(object));
    if (cluster !== null) checkins.set(toObjectKey(cluster.namespace, cluster.name), cluster.lastSeenMs);
  };
  const timeoutSignal = AbortSignal.any([signal, AbortSignal.timeout(optionalReadTimeoutMs)]);
  await Promise.allSettled([listEach(client, { resource: resources.clusters, namespace, onItem }, timeoutSignal)]);
  return checkins;
}

/** The information in a Lease about the process that holds it. */
export interface LeaseInfo {
  /** null if there is no Lease. */
  readonly renewedMs: number | null;
  /** Absent if an earlier version holds it. */
  readonly checkinIntervalMs?: number | undefined;
  /** See `fleetCheckinAnnotation`. */
  readonly fleetCheckinIntervalMs?: number | undefined;
}

/** Reads the Lease NAMESPACE/NAME. Throws KubernetesError if it cannot be read. */
export async function readLease(client: KubernetesClient, lease: string, signal: AbortSignal): Promise<LeaseInfo> {
  const [, namespace, name] = /^([a-z0-9-]+)\/(signalman[\w.-]*)$/.exec(lease) ?? [];
  if (namespace === undefined || name === undefined) return { renewedMs: null };
  const path = toResourcePath(resources.leases, { namespace, name });
  const stored = await client.get(path, { signal, timeoutMs: optionalReadTimeoutMs }).catch(nullIfNotFound);
  const annotations = toObject(stored?.metadata.annotations);
  return {
    renewedMs: parseTimeMs(toObject(stored?.spec)["renewTime"]) || null,
    checkinIntervalMs: Number(annotations[checkinAnnotation]) || undefined,
    fleetCheckinIntervalMs: Number(annotations[fleetCheckinAnnotation]) || undefined,
  };
}
