import type { FleetObjectKind } from "../core/fleet/record.ts";
import type { KubernetesClient } from "./client.ts";
import { hasStatus, messageOf } from "./kubernetes-error.ts";
import { tryList } from "./list-each.ts";
import { kindsWithout } from "./watch-fleet.ts";

/**
 * The optional kinds that are not installed or that Signalman may not read, each with the reason. If the server is unreachable,
 * no kind counts as missing. Never rejects.
 */
export async function missingKinds(
  client: Pick<KubernetesClient, "list">,
  signal: AbortSignal,
): Promise<ReadonlyMap<FleetObjectKind, string>> {
  const missing = new Map<FleetObjectKind, string>();
  for (const { kind, resource } of kindsWithout().filter((it) => it.isOptional)) {
    await tryList(client, resource, signal).catch((error: unknown) => {
      if (hasStatus(error, 403) || hasStatus(error, 404)) missing.set(kind, messageOf(error));
    });
  }
  return missing;
}
