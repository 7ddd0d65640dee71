import { withTargetsFrom } from "../../core/notification/resolving/targets-from.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { writtenNotifications } from "../written-notifications.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";

/** Applies each `targetsFrom` that names a Notification which is not among the files, but in the cluster. */
export function withLiveTargets(
  notifications: readonly Notification[],
  applied: readonly Notification[],
): readonly Notification[] {
  const lacksTargets = (it: Notification) => withTargetsFrom(it, notifications).problems.length > 0;
  return notifications.map((it) => (lacksTargets(it) ? withTargetsFrom(it, applied).notification : it));
}

/** The specs in effect in the namespace. Empty if the reader may not list them, or Signalman is not installed. */
export async function appliedNotifications(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<readonly Notification[]> {
  const written = await writtenNotifications(client, namespace, signal).catch((error: unknown) => {
    if (error instanceof KubernetesError && (error.status === 403 || error.status === 404)) return [];
    throw error;
  });
  return written.flatMap((it) => it.notification ?? []);
}
