import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import type { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";

/** Creates or changes Fleet's ConfigMap. */
export function writeFleetInterval(
  objects: KubernetesObjects,
  agentCheckinInterval: string,
  namespace = "cattle-fleet-system",
): void {
  const kind = kinds.configMap;
  const metadata = { namespace, name: "fleet-controller" };
  const data = { config: JSON.stringify({ agentCheckinInterval }) };
  if (objects.find(kinds.namespace, { namespace: "", name: namespace }) === undefined)
    objects.create(kinds.namespace, { metadata: { name: namespace } }, { nowMs: 0 });
  if (objects.find(kind, metadata) === undefined) objects.create(kind, { metadata, data }, { nowMs: 0 });
  else objects.patch(kind, { ...metadata, patch: { data } }, { nowMs: 0 });
}
