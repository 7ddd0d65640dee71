import { apiVersionOf } from "../world/kubernetes-kind.ts";
import type { KubernetesKind } from "../world/kubernetes-kind.ts";
import type { KubernetesObjects } from "../world/kubernetes-objects.ts";

/** `/openapi/v3`: the URL of each group's OpenAPI document. */
export function openapiIndex(world: KubernetesObjects): unknown {
  const roots = new Set(world.kinds.map(rootOf));
  return { paths: Object.fromEntries([...roots].map((root) => [root, { serverRelativeURL: `/openapi/v3/${root}` }])) };
}

/**
 * A minimal OpenAPI document without field schemas; null if there is no such group. Before kubectl applies an object, it detects
 * from this document that the server checks fields (`fieldValidation`), and skips its own check.
 */
export function openapiOf(world: KubernetesObjects, root: string): unknown {
  const own = world.kinds.filter((kind) => rootOf(kind) === root);
  if (own.length === 0) return null;
  return {
    openapi: "3.0.0",
    info: { title: "Kubernetes", version: "simulated" },
    paths: Object.fromEntries(own.map((kind) => [addressOf(kind), { patch: patchOf(kind) }])),
  };
}

/** `apis/fleet.cattle.io/v1alpha1`, `api/v1`. */
function rootOf(kind: KubernetesKind): string {
  return `${kind.group === "" ? "api" : "apis"}/${apiVersionOf(kind)}`;
}

function addressOf(kind: KubernetesKind): string {
  return `/${rootOf(kind)}/${kind.namespaced ? "namespaces/{namespace}/" : ""}${kind.plural}/{name}`;
}

function patchOf({ group, version, kind }: KubernetesKind): unknown {
  return {
    parameters: [{ name: "fieldValidation", in: "query", schema: { type: "string" } }],
    responses: { 200: { description: "OK" } },
    "x-kubernetes-action": "patch",
    "x-kubernetes-group-version-kind": { group, version, kind },
  };
}
