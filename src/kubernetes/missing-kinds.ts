import type { FleetObjectKind } from "../core/fleet/record.ts";
import { getErrorMessage } from "../core/text/error-message.ts";
import type { KubernetesClient } from "./client.ts";
import { hasStatus } from "./kubernetes-error.ts";
import { probeList } from "./list-each.ts";
import { listFleetKinds } from "./watch-fleet.ts";

/**
 * The optional kinds that are not installed or that Signalman may not read, each with the reason. If the server is unreachable,
 * no kind counts as missing. Never rejects.
 */
export async function findMissingKinds(
  client: Pick<KubernetesClient, "list">,
  signal: AbortSignal,
): Promise<ReadonlyMap<FleetObjectKind, string>> {
  const missing = new Map<FleetObjectKind, string>();
  for (const { kind, resource } of listFleetKinds().filter((it) => it.isOptional)) {
    await probeList(client, resource, signal).catch((error: unknown) => {
      if (hasStatus(error, 403) || hasStatus(error, 404)) missing.set(kind, getErrorMessage(error));
    });
  }
  return missing;
}
