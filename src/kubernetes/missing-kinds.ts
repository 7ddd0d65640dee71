import type { FleetObjectKind } from "../core/fleet/record.ts";
import type { KubernetesClient } from "./client.ts";
import { KubernetesError } from "./kubernetes-error.ts";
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
  const looks = kindsWithout().map(async ({ kind, resource, isOptional }) => {
    if (!isOptional) return;
    const refusal = await tryList(client, resource, signal).then(
      () => null,
      (error: unknown) => error,
    );
    if (refusal instanceof KubernetesError && (refusal.status === 403 || refusal.status === 404)) {
      missing.set(kind, refusal.message);
    }
  });
  await Promise.all(looks);
  return missing;
}
