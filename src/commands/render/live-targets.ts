import { applyTargetsFrom } from "../../core/notification/resolving/targets-from.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { readNotificationSpecs } from "../notification-specs.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";

/** Applies each `targetsFrom` that names a Notification which is not among the files, but in the cluster. */
export function applyLiveTargets(
  notifications: readonly Notification[],
  applied: readonly Notification[],
): readonly Notification[] {
  const hasUnresolvedTargets = (it: Notification) => applyTargetsFrom(it, notifications).problems.length > 0;
  return notifications.map((it) => (hasUnresolvedTargets(it) ? applyTargetsFrom(it, applied).notification : it));
}

/** The specs in effect in the namespace. Empty if the user may not list them, or Signalman is not installed. */
export async function readAppliedNotifications(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<readonly Notification[]> {
  const candidates = await readNotificationSpecs(client, namespace, signal).catch((error: unknown) => {
    if (error instanceof KubernetesError && (error.status === 403 || error.status === 404)) return [];
    throw error;
  });
  return candidates.flatMap((it) => it.notification ?? []);
}
