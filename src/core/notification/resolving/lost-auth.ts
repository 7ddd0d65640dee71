import { findConfiguredHost } from "../../destination/host-spec.ts";
import type { Problem } from "../rule.ts";
import type { Notification } from "../schema/notification.ts";
import { listSpecDestinations } from "../schema/list-destinations.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import { findLevelsAbove, listSpecs } from "./chains.ts";
import { getFinalNames } from "./final-destinations.ts";
import { buildTargetSet, getMergedDestination } from "./target-set.ts";

/**
 * Finds the entries that remove `auth` from a destination, in an override or in a target (`mergeDestination`). The new receiver
 * may not need any, so only commands show this warning, and the Notification's status does not.
 */
export function findLostAuth(own: Notification, all: readonly Notification[]): readonly Problem[] {
  const above = listSpecs(findLevelsAbove(own, all));
  const finalNames = getFinalNames(above[0] ?? null);
  const withoutTargets = [...above, { destinations: own.spec.destinations }];
  return listSpecDestinations(own.spec).flatMap(({ configured: { name }, target: ownTarget, path }) => {
    const targets = ownTarget === "" ? buildTargetSet(above).targets.map((it) => it.name) : [ownTarget];
    const withoutEntry = ownTarget === "" ? above : withoutTargets;
    const [field] = targets.flatMap((target) => {
      const key = { target, destination: name };
      const [before, after] = [withoutEntry, [...above, own.spec]].map((it) => describeAuth(getMergedDestination(it, key)));
      // If `field` differs, the entry has changed the type of the destination, and no credentials could apply.
      return before?.hasAuth && after?.field === before.field && !after.hasAuth ? after.field : [];
    });
    if (field === undefined || finalNames.has(name)) return [];
    const message =
      `Destination "${name}" does not inherit ${field}.auth, because this entry changes the request that the credentials were ` +
      `configured for. If the receiver requires them, set ${field}.auth here too.`;
    return [{ code: "AuthNotInherited", path: [...path, field], message }];
  });
}

function describeAuth(destination: DestinationSpec | null): { field: string; hasAuth: boolean } {
  const host = destination && findConfiguredHost(destination);
  if (host) return { field: host.name, hasAuth: host.spec.auth !== undefined };
  return { field: destination?.webhook === undefined ? "" : "webhook", hasAuth: destination?.webhook?.auth !== undefined };
}
