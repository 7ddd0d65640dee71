import type { NotificationIdentity } from "../core/notification/rule.ts";
import { type Candidates, type InEffect, chooseSpecs, readCandidates } from "../core/notification/resolving/spec-in-effect.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { listEach } from "../kubernetes/list-each.ts";
import { resources } from "../kubernetes/resources.ts";

/** The ClusterNotifications and a namespace's Notifications, each with its spec in effect. Throws KubernetesError. */
export async function writtenNotifications(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<readonly (Candidates & InEffect)[]> {
  const written: unknown[] = [];
  const reads = (kind: NotificationIdentity["kind"]) => (object: unknown) => written.push({ ...(object as object), kind });
  await Promise.all([
    listEach(client, { resource: resources.clusterNotifications, onItem: reads("ClusterNotification") }, signal),
    listEach(client, { resource: resources.notifications, namespace, onItem: reads("Notification") }, signal),
  ]);
  return chooseSpecs(written.map((it) => readCandidates(it)));
}
