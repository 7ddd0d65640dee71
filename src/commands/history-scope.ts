import { toOneLine } from "../core/text/one-line.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { hasStatus } from "../kubernetes/kubernetes-error.ts";
import type { Settings } from "../settings/settings.ts";
import { describeClusterError } from "./cluster-problem.ts";

/** The namespace to read, chosen as kubectl chooses it; "" for all. */
export function resolveNamespace(
  { allNamespaces, shownNamespace: given }: Pick<Settings, "allNamespaces" | "shownNamespace">,
  client: Pick<KubernetesClient, "namespace">,
): string {
  return allNamespaces ? "" : given || client.namespace || "default";
}

/** For `catch`, where a user may have access to only one namespace. */
export function nullIfForbidden(error: unknown): null {
  if (hasStatus(error, 403)) return null;
  throw error;
}

/** The message for a `namespace` without any history; "" means all namespaces. */
export function describeMissingHistory(namespace: string): string {
  const remedy =
    'add a destination with "history: {}" to a Notification, and check that "kubectl get notifications -A" shows it as ready.';
  if (namespace === "") return `the cluster has no rollout history. To record one, ${remedy}`;
  return `the namespace ${toOneLine(namespace)} has no rollout history. If your GitRepos are in another namespace, use -n or -A. Otherwise, ${remedy}`;
}

/** Like `describeClusterError`, with remedies for a user who needs only the permission to read the history. */
export function describeHistoryError(error: unknown, namespace: string): string {
  const narrower =
    namespace === ""
      ? "If you only have access to some namespaces, specify one with -n"
      : "Specify the namespace of your GitRepos with -n";
  const forbidden = `${narrower}, or ask the cluster admin for the role signalman-viewer.`;
  const kind = "Point --context at the cluster that runs Fleet's controllers, or install or upgrade Signalman there.";
  return describeClusterError(error, { forbidden, probe: "kubectl get rollouthistories", kind });
}
