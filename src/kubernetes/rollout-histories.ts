import { toReaderHistory } from "../core/history/stored-history.ts";
import type { RolloutHistory } from "../core/history/rollout-history.ts";
import type { KubernetesClient } from "./client.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { listEach } from "./list-each.ts";
import { Reflector, type ReflectorOptions } from "./reflector.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { fromHistoryObject, historyLeaseAnnotation } from "./rollout-history-object.ts";

interface Scope {
  /** Absent or "": all namespaces. */
  readonly namespace?: string;
}

/**
 * Reads the histories once. Throws KubernetesError: with status 403 without the permission, with the reason "KindMissing" without
 * the CRD.
 */
export async function listRolloutHistories(
  client: KubernetesClient,
  { namespace = "" }: Scope,
  signal: AbortSignal,
): Promise<readonly RolloutHistory[]> {
  const found: (RolloutHistory | null)[] = [];
  const onItem = (object: unknown) => found.push(toRolloutHistory(object));
  await listEach(client, { resource: resources.rolloutHistories, namespace, onItem }, signal);
  return found.filter((it) => it !== null);
}

/** Reports each history and each change of one, until the reflector is stopped. */
export function watchRolloutHistories({
  namespace = "",
  ...options
}: Scope & Omit<ReflectorOptions<RolloutHistory>, "path" | "project">): Reflector<RolloutHistory> {
  return new Reflector({
    ...options,
    path: toResourcePath(resources.rolloutHistories, { namespace }),
    project: toRolloutHistory,
  });
}

function toRolloutHistory(object: unknown): RolloutHistory | null {
  const stored = fromHistoryObject(object as KubernetesObject);
  const lease = (object as KubernetesObject).metadata.annotations?.[historyLeaseAnnotation];
  // Copying the object would call its getter, which unpacks the rollouts.
  return stored && Object.assign(toReaderHistory(stored), lease !== undefined && { lease });
}
