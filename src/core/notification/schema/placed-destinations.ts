import type { Problem } from "../rule.ts";
import type { WrittenDestination } from "./written-destination.ts";
import type { WrittenSpec } from "./written-target.ts";

interface PlacedDestination {
  readonly written: WrittenDestination;
  /** "" for an entry of `spec.destinations`. */
  readonly target: string;
  readonly path: Problem["path"];
}

/** Each destination as it is written, with its place in the Notification. */
export function placedDestinations(spec: WrittenSpec): readonly PlacedDestination[] {
  const owners = [
    { name: "", destinations: spec.destinations, path: ["spec"] },
    ...(spec.targets ?? []).map(({ name, destinations }, index) => ({ name, destinations, path: ["spec", "targets", index] })),
  ];
  return owners.flatMap(({ name: target, destinations = [], path }) =>
    destinations.map((written, index) => ({ written, target, path: [...path, "destinations", index] })),
  );
}
