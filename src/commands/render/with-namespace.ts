import type { Notification } from "../../core/notification/schema/notification.ts";

/** Sets a default namespace, because a file may leave the namespace to `kubectl apply -n`. */
export function withNamespace(notification: Notification, namespace: string): Notification {
  const { identity } = notification;
  if (identity.kind === "ClusterNotification") return { ...notification, identity: { ...identity, namespace: "" } };
  return { ...notification, identity: { ...identity, namespace: identity.namespace || namespace } };
}
