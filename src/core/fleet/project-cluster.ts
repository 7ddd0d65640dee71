import { hasTemplateValues } from "./errors/error-source.ts";
import { limits } from "../limits.ts";
import { isComputedNamespace } from "./cluster-namespaces.ts";
import { readConditionMs } from "./condition.ts";
import { readMetadata } from "./metadata.ts";
import { type RawObject, isTrue, toName, toNumber, toObject, toStringMap, parseTimeMs } from "./raw-value.ts";
import type { ClusterRecord } from "./record.ts";

/**
 * A Cluster of `fleet.cattle.io/v1alpha1`; null if it has no identity.
 *
 * The agent's check-in interval is not in the object, but in Fleet's own configuration
 * (`agentCheckinInterval`, fleet-facts §2.4).
 */
export function projectCluster(
  object: RawObject,
  { checkinIntervalMs = limits.checkinIntervalDefaultMs }: { readonly checkinIntervalMs?: number | undefined } = {},
): ClusterRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const status = toObject(object["status"]);
  const deploymentNamespace = toName(status["namespace"]);
  const isRenamed = deploymentNamespace !== "" && !isComputedNamespace(deploymentNamespace, metadata.namespace, metadata.name);
  return {
    kind: "Cluster",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    displayName: toName(metadata.labels["management.cattle.io/cluster-display-name"]) || metadata.name,
    labels: toStringMap(metadata.labels),
    paused: isTrue(toObject(object["spec"])["paused"]),
    creationMs: metadata.creationMs,
    ...(metadata.deleting && { deleting: true }),
    ...readCheckin(status, metadata.creationMs),
    checkinIntervalMs,
    reconnectedMs: 0,
    ...(hasTemplateValues(toObject(object["spec"])) && { hasTemplateValues: true }),
    ...(isRenamed && { deploymentNamespace }),
  };
}

/**
 * Fleet clears `lastSeen` when it redeploys an agent, and records the time in the condition `Imported` (fleet-facts §2.4). The
 * counts from the previous agent stay, which distinguishes the cluster from a new one.
 */
function readCheckin(status: RawObject, creationMs: number): Pick<ClusterRecord, "lastSeenMs" | "isLastSeenEstimated"> {
  const lastSeenMs = parseTimeMs(toObject(status["agent"])["lastSeen"]);
  const resources = toNumber(toObject(status["resourceCounts"])["desiredReady"]);
  const readyBundles = toNumber(toObject(status["summary"])["ready"]);
  if (lastSeenMs !== 0 || resources + readyBundles === 0) return { lastSeenMs };
  return { lastSeenMs: Math.max(readConditionMs(status, "Imported"), creationMs), isLastSeenEstimated: true };
}
