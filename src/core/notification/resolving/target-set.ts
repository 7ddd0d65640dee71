import { type Inheritance, applyOverride } from "./inheritance.ts";
import { mergeTiming } from "./build-rule.ts";
import { mergeDestination } from "./merge-destination.ts";
import type { Trust } from "./repository-policy.ts";
import type { Target, TargetSet } from "../rule.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import type { LevelSpec, TargetSpec } from "../schema/target-spec.ts";

/** The specs of a chain, the highest level first. */
type Specs = readonly LevelSpec[];

/**
 * Joins the targets of all levels. Those of a higher level come first, and the unnamed target is last. If several levels have a
 * target, the lowest `match` wins. A target without a `match` is omitted; `findMergeProblems` in resolve-problems.ts reports it.
 */
export function buildTargetSet(specs: Specs): TargetSet {
  const names = new Set(specs.flatMap((it) => it.targets ?? []).map((it) => it.name));
  const targets: Target[] = [];
  for (const name of names) {
    const match = specs.map((it) => findTargetSpec(it, name)?.match).findLast((it) => it !== undefined);
    if (match !== undefined) targets.push({ name, match, ...mergeTargetSettings(specs, name) });
  }
  targets.push({ name: "", match: null, ...mergeTargetSettings(specs, "") });
  return { key: JSON.stringify(targets), targets };
}

/** One target for all clusters, as if no targets were configured. */
export function buildSingleTargetSet(settings: Pick<Target, "timing" | "modified">): TargetSet {
  const targets = [{ name: "", match: null, ...settings }];
  return { key: JSON.stringify(targets), targets };
}

/** A spec's destinations in one target: `spec.destinations` with the target's overrides, plus the target's own destinations. */
export function listTargetDestinations(spec: LevelSpec, target: string): readonly DestinationSpec[] {
  const changes = new Map(findTargetSpec(spec, target)?.destinations?.map((it) => [it.name, it]));
  const changed = (spec.destinations ?? []).map((destination) => {
    const change = changes.get(destination.name);
    changes.delete(destination.name);
    return change === undefined ? destination : mergeDestination(destination, change);
  });
  return [...changed, ...changes.values()];
}

interface DestinationKey {
  readonly target: string;
  readonly destination: string;
}

/** What one spec configures for a destination in a target. */
export function findTargetDestination(spec: LevelSpec, { target, destination }: DestinationKey): DestinationSpec | undefined {
  return listTargetDestinations(spec, target).find((it) => it.name === destination);
}

/** Merges a destination of a target over all levels, without a tenant's limits; null if no level has it. */
export function getMergedDestination(specs: Specs, key: DestinationKey): DestinationSpec | null {
  return resolveInheritance(specs, key, "platform")?.merged ?? null;
}

/**
 * Applies the lower levels to the highest that has the destination; null if none has it. `trust` is how far that level trusts the
 * lower ones.
 */
export function resolveInheritance(specs: Specs, key: DestinationKey, trust: Trust): Inheritance | null {
  const [upper, ...destinations] = specs.flatMap((it) => findTargetDestination(it, key) ?? []);
  if (upper === undefined) return null;
  return applyOverride(upper, { destinations, enclosing: listTargetLevels(specs.slice(1), key.target), trust });
}

export function findTargetSpec(spec: LevelSpec, name: string): TargetSpec | undefined {
  return spec.targets?.find((it) => it.name === name);
}

/** The specs and targets that can set a target's fields. The first wins, so on each level the target comes before the spec. */
export function listTargetLevels(specs: Specs, name: string): readonly (TargetSpec | LevelSpec | undefined)[] {
  return specs.toReversed().flatMap((it) => [findTargetSpec(it, name), it]);
}

/** Merges `timing`, `modified` and `maxOffline`. */
function mergeTargetSettings(specs: Specs, name: string): Omit<Target, "name" | "match"> {
  const levels = listTargetLevels(specs, name);
  const maxOffline = levels.find((it) => it?.maxOffline !== undefined)?.maxOffline;
  return {
    ...(maxOffline !== undefined && { maxOffline }),
    timing: mergeTiming(...levels.map((it) => it?.timing)),
    modified: levels.find((it) => it?.modified !== undefined)?.modified ?? "failure",
  };
}
