import { type Inheritance, inherit } from "./inheritance.ts";
import { mergeTiming } from "./make-rule.ts";
import { mergeDestination } from "./merge-destination.ts";
import type { Trust } from "./repository-policy.ts";
import type { Target, TargetSet } from "../rule.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import type { WrittenSpec, WrittenTarget } from "../schema/written-target.ts";

/** The specs of a chain, the highest level first. */
type Specs = readonly WrittenSpec[];

/**
 * Joins the targets of all levels. Those of a higher level come first, and the unnamed target is last. If several levels have a
 * target, the lowest `match` wins. A target without a `match` is left out; `problemsOf` in resolve-problems.ts reports it.
 */
export function targetSetOf(specs: Specs): TargetSet {
  const names = new Set(specs.flatMap((it) => it.targets ?? []).map((it) => it.name));
  const targets: Target[] = [];
  for (const name of names) {
    const match = specs.map((it) => targetOf(it, name)?.match).findLast((it) => it !== undefined);
    if (match !== undefined) targets.push({ name, match, ...standards(specs, name) });
  }
  targets.push({ name: "", match: null, ...standards(specs, "") });
  return { key: JSON.stringify(targets), targets };
}

/** All clusters together, as without any targets. */
export function undivided(standards: Pick<Target, "timing" | "modified">): TargetSet {
  const targets = [{ name: "", match: null, ...standards }];
  return { key: JSON.stringify(targets), targets };
}

/** A spec's destinations in one target: `spec.destinations` with the target's overrides, plus the target's own destinations. */
export function destinationsIn(spec: WrittenSpec, target: string): readonly WrittenDestination[] {
  const changes = new Map(targetOf(spec, target)?.destinations?.map((it) => [it.name, it]));
  const changed = (spec.destinations ?? []).map((destination) => {
    const change = changes.get(destination.name);
    changes.delete(destination.name);
    return change === undefined ? destination : mergeDestination(destination, change);
  });
  return [...changed, ...changes.values()];
}

interface Place {
  readonly target: string;
  readonly destination: string;
}

/** What one spec writes for a destination in a target. */
export function destinationIn(spec: WrittenSpec, { target, destination }: Place): WrittenDestination | undefined {
  return destinationsIn(spec, target).find((it) => it.name === destination);
}

/** Merges a destination of a target over all levels, without a tenant's limits; null if no level has it. */
export function wholeDestination(specs: Specs, place: Place): WrittenDestination | null {
  return inheritanceOf(specs, place, "platform")?.whole ?? null;
}

/** Applies the lower levels to the highest that has the destination; null if none has it. `trust` is that level's in the others. */
export function inheritanceOf(specs: Specs, place: Place, trust: Trust): Inheritance | null {
  const [upper, ...destinations] = specs.flatMap((it) => destinationIn(it, place) ?? []);
  if (upper === undefined) return null;
  const openedByGrant = trust === "granted" ? overridableElsewhere(specs[0] ?? {}, place.destination) : undefined;
  return inherit(upper, { destinations, around: levelsOfTarget(specs.slice(1), place.target), trust, openedByGrant });
}

/**
 * The `overridable` of the spec's entry, or else the fields that every target's list has; undefined if there is no list. It must
 * limit a grant in all targets, because an override can move clusters to another target, or add a target.
 */
function overridableElsewhere(spec: WrittenSpec, destination: string): readonly string[] | undefined {
  const listIn = (it: Pick<WrittenSpec, "destinations">) =>
    it.destinations?.find(({ name }) => name === destination)?.overridable;
  const lists = (spec.targets ?? []).map(listIn).filter((it) => it !== undefined);
  return listIn(spec) ?? lists[0]?.filter((field) => lists.every((it) => it.includes(field)));
}

export function targetOf(spec: WrittenSpec, name: string): WrittenTarget | undefined {
  return spec.targets?.find((it) => it.name === name);
}

/** The places that can set a target's fields. The first wins, so on each level the target comes before the spec. */
export function levelsOfTarget(specs: Specs, name: string): readonly (WrittenTarget | WrittenSpec | undefined)[] {
  return specs.toReversed().flatMap((it) => [targetOf(it, name), it]);
}

/** Merges `timing`, `modified` and `maxOffline`. */
function standards(specs: Specs, name: string): Omit<Target, "name" | "match"> {
  const levels = levelsOfTarget(specs, name);
  const maxOffline = levels.find((it) => it?.maxOffline !== undefined)?.maxOffline;
  return {
    ...(maxOffline !== undefined && { maxOffline }),
    timing: mergeTiming(...levels.map((it) => it?.timing)),
    modified: levels.find((it) => it?.modified !== undefined)?.modified ?? "failure",
  };
}
