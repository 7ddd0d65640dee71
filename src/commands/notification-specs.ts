import type { NotificationIdentity } from "../core/notification/rule.ts";
import {
  type SpecCandidates,
  type EffectiveSpec,
  selectEffectiveSpecs,
  readSpecCandidates,
} from "../core/notification/resolving/spec-in-effect.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { listEach } from "../kubernetes/list-each.ts";
import { resources } from "../kubernetes/resources.ts";

/** The ClusterNotifications and a namespace's Notifications, each with its spec in effect. Throws KubernetesError. */
export async function readNotificationSpecs(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<readonly (SpecCandidates & EffectiveSpec)[]> {
  const objects: unknown[] = [];
  const collect = (kind: NotificationIdentity["kind"]) => (object: unknown) => objects.push({ ...(object as object), kind });
  await Promise.all([
    listEach(client, { resource: resources.clusterNotifications, onItem: collect("ClusterNotification") }, signal),
    listEach(client, { resource: resources.notifications, namespace, onItem: collect("Notification") }, signal),
  ]);
  return selectEffectiveSpecs(objects.map((it) => readSpecCandidates(it)));
}
