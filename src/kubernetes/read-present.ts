import { projectGitRepo } from "../core/fleet/project-git-repo.ts";
import { projectHelmOp } from "../core/fleet/project-helm-op.ts";
import type { GitRepoRecord } from "../core/fleet/record.ts";
import { limits } from "../core/limits.ts";
import { errorLine } from "../core/message/errors/error-text.ts";
import { cut } from "../core/text/cut.ts";
import { numberOf, objectOf, timeMsOf } from "../core/fleet/raw-value.ts";
import type { FleetCounts, Present } from "../core/history/questions/present.ts";
import type { KubernetesClient } from "./client.ts";
import { nullIfNotFound } from "./kubernetes-error.ts";
import { listEach } from "./list-each.ts";
import { resourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/** An answer from the history does not wait longer for what only adds to it. */
const patienceMs = 3_000;

/** Fleet's counts of the GitRepos and HelmOps of a namespace ("" for all). Never rejects: what cannot be read is left out. */
export async function listFleetCounts(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<Present["counts"]> {
  const counts = new Map<string, FleetCounts>();
  const kinds = [
    { resource: resources.gitRepos, kind: "GitRepo" },
    { resource: resources.helmOps, kind: "HelmOp" },
  ] as const;
  const lists = kinds.map(({ resource, kind }) => {
    const onItem = (object: unknown) => {
      const record = (kind === "GitRepo" ? projectGitRepo : projectHelmOp)(objectOf(object));
      if (record === null) return;
      const commit = kind === "GitRepo" ? record.commit : undefined;
      const announcedMs = (record.webhookCommit === commit && record.lastWebhookMs) || undefined;
      // The Job then clones the branch, and only labels it with the revision (fleet-facts §1.1).
      const isRevisionIgnored = record.branch !== "" && record.revision !== "";
      const status = objectOf(object)["status"];
      counts.set(`${record.namespace}/${record.name}`, {
        ...countsOf(status),
        ...errorsOf(record),
        commit,
        announcedMs,
        isRevisionIgnored,
      });
    };
    return listEach(client, { resource, namespace, onItem }, AbortSignal.any([signal, AbortSignal.timeout(patienceMs)]));
  });
  await Promise.allSettled(lists);
  return counts;
}

/** Fleet leaves `Stalled` after a poll that failed, until the next commit. So that counts only beside a failed Job. */
function errorsOf({ gitPolling, gitJobStatus, stalled, accepted }: GitRepoRecord): Pick<FleetCounts, "pollError" | "applyError"> {
  const lineOf = (condition: GitRepoRecord["stalled"], status: string) =>
    condition?.status === status ? cut(errorLine(condition.message), limits.summaryMax) : undefined;
  const jobError = gitJobStatus === "Failed" ? (lineOf(stalled, "True") ?? "") : undefined;
  return { pollError: lineOf(gitPolling, "False"), applyError: jobError ?? lineOf(accepted, "False") };
}

function countsOf(status: unknown): FleetCounts {
  const { readyClusters, desiredReadyClusters, perClusterResourceCounts } = objectOf(status);
  const clusters = Object.entries(objectOf(perClusterResourceCounts)).map(([key, resourceCounts]) => {
    const { ready, desiredReady } = objectOf(resourceCounts);
    return [key, numberOf(ready) >= numberOf(desiredReady)] as const;
  });
  return { ready: numberOf(readyClusters), total: numberOf(desiredReadyClusters), isReadyOn: new Map(clusters) };
}

/** When the Lease NAMESPACE/NAME was last renewed; null if there is none. Throws KubernetesError if it cannot be read. */
export async function leaseRenewedMs(client: KubernetesClient, lease: string, signal: AbortSignal): Promise<number | null> {
  const [, namespace, name] = /^([a-z0-9-]+)\/(signalman[\w.-]*)$/.exec(lease) ?? [];
  if (namespace === undefined || name === undefined) return null;
  const path = resourcePath(resources.leases, { namespace, name });
  const stored = await client.get(path, { signal, timeoutMs: patienceMs }).catch(nullIfNotFound);
  return timeMsOf(objectOf(stored?.spec)["renewTime"]) || null;
}
