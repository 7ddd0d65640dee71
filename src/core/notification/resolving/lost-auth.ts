import { chosenHost } from "../../destination/written-host.ts";
import type { Problem } from "../rule.ts";
import type { Notification } from "../schema/notification.ts";
import { placedDestinations } from "../schema/placed-destinations.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import { levelsAbove, specsOf } from "./chains.ts";
import { finalNamesOf } from "./final-destinations.ts";
import { targetSetOf, wholeDestination } from "./target-set.ts";

/**
 * Finds the entries that take `auth` away from a destination, in an override or in a target (`mergeDestination`). The other
 * receiver may need none, so the warning is for commands, and does not stay in the Notification's status.
 */
export function lostAuthOf(own: Notification, all: readonly Notification[]): readonly Problem[] {
  const above = specsOf(levelsAbove(own, all));
  const finalNames = finalNamesOf(above[0] ?? null);
  const withoutTargets = [...above, { destinations: own.spec.destinations }];
  return placedDestinations(own.spec).flatMap(({ written: { name }, target: ownTarget, path }) => {
    const targets = ownTarget === "" ? targetSetOf(above).targets.map((it) => it.name) : [ownTarget];
    const withoutEntry = ownTarget === "" ? above : withoutTargets;
    const [lost] = targets.flatMap((target) => {
      const place = { target, destination: name };
      const [before, after] = [withoutEntry, [...above, own.spec]].map((it) => receiverOf(wholeDestination(it, place)));
      return before?.hasAuth && after?.field === before.field && !after.hasAuth ? after.field : [];
    });
    if (lost === undefined || finalNames.has(name)) return [];
    const message =
      `Destination "${name}" does not inherit ${lost}.auth, because this entry changes the request that the credentials were ` +
      `configured for. If the receiver requires them, set ${lost}.auth here too.`;
    return [{ code: "AuthNotInherited", path: [...path, lost], message }];
  });
}

function receiverOf(destination: WrittenDestination | null): { field: string; hasAuth: boolean } {
  const host = destination && chosenHost(destination);
  if (host) return { field: host.name, hasAuth: host.written.auth !== undefined };
  return { field: destination?.webhook === undefined ? "" : "webhook", hasAuth: destination?.webhook?.auth !== undefined };
}
