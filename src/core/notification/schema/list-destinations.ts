import type { Problem } from "../rule.ts";
import type { DestinationSpec } from "./destination-spec.ts";
import type { LevelSpec } from "./target-spec.ts";

interface LocatedDestination {
  readonly configured: DestinationSpec;
  /** "" for an entry of `spec.destinations`. */
  readonly target: string;
  readonly path: Problem["path"];
}

/** Each configured destination, with its target and its path in the Notification. */
export function listSpecDestinations(spec: LevelSpec): readonly LocatedDestination[] {
  const owners = [
    { name: "", destinations: spec.destinations, path: ["spec"] },
    ...(spec.targets ?? []).map(({ name, destinations }, index) => ({ name, destinations, path: ["spec", "targets", index] })),
  ];
  return owners.flatMap(({ name: target, destinations = [], path }) =>
    destinations.map((configured, index) => ({ configured, target, path: [...path, "destinations", index] })),
  );
}
