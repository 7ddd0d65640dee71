import { fleetConfigMap, parseFleetConfig } from "../core/fleet/fleet-config.ts";
import { toObject } from "../core/fleet/raw-value.ts";
import type { KubernetesClient } from "./client.ts";
import { optionalReadTimeoutMs } from "./read-live-status.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/** Fleet's `agentCheckinInterval`; null if its ConfigMap is missing or cannot be read. Never rejects. */
export async function readFleetCheckinInterval(client: KubernetesClient, signal: AbortSignal): Promise<number | null> {
  const { name, namespaces } = fleetConfigMap;
  const reads = namespaces.map((namespace) =>
    client.get(toResourcePath(resources.configMaps, { namespace, name }), { signal, timeoutMs: optionalReadTimeoutMs }),
  );
  const found = (await Promise.allSettled(reads)).find((it) => it.status === "fulfilled");
  return found === undefined ? null : parseFleetConfig(toObject(found.value)).checkinIntervalMs;
}
