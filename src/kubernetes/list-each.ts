import { limits } from "../core/limits.ts";
import type { KubernetesClient, ListOptions } from "./client.ts";
import { KubernetesError, hasStatus } from "./kubernetes-error.ts";
import { type KubernetesResource, toResourcePath } from "./resource-path.ts";

interface Collection {
  readonly resource: KubernetesResource;
  /** Absent: all namespaces. */
  readonly namespace?: string;
  readonly labelSelector?: string;
  /** Called with each object as soon as it is decoded. Objects above `limits.kubernetesObjectBytesMax` are skipped. */
  readonly onItem: (object: unknown) => void;
}

/** Reads a collection once, page by page. Throws KubernetesError; its reason is "KindMissing" if the kind is not installed. */
export async function listEach(
  client: KubernetesClient,
  { resource, namespace = "", labelSelector, onItem }: Collection,
  signal: AbortSignal,
): Promise<void> {
  const query = { limit: limits.kubernetesPageItemsMax, ...(labelSelector !== undefined && { labelSelector }) };
  try {
    await listPages(client, toResourcePath(resource, { namespace }), { signal, query, onItem });
  } catch (error) {
    throw asKindMissing(error, resource);
  }
}

/** Reads all pages of a list, and returns the list's resourceVersion. */
export async function listPages(client: KubernetesClient, path: string, options: ListOptions): Promise<string> {
  const first = await client.list(path, options);
  let page = first;
  while (page.continueToken !== "")
    page = await client.list(path, { ...options, query: { ...options.query, continue: page.continueToken } });
  return first.resourceVersion;
}

/** Requests one object. Throws like `listEach` if the collection is forbidden or does not exist. */
export async function probeList(
  client: Pick<KubernetesClient, "list">,
  { namespace = "", ...resource }: KubernetesResource & Pick<Collection, "namespace">,
  signal: AbortSignal,
): Promise<void> {
  try {
    await client.list(toResourcePath(resource, { namespace }), { signal, query: { limit: 1 }, onItem: () => {} });
  } catch (error) {
    throw asKindMissing(error, resource);
  }
}

/** A 404 means that the kind is missing, because listing a missing namespace returns an empty list. */
function asKindMissing(error: unknown, { plural, group }: KubernetesResource): unknown {
  if (!hasStatus(error, 404)) return error;
  return new KubernetesError({ status: 404, reason: "KindMissing", message: `the cluster has no ${plural}.${group}` });
}
