import type { NamedPartition, RolloutStrategy } from "../world/fleet-content.ts";
import type { Act } from "./act.ts";
import { Dice } from "./dice.ts";
import { isDividedWorld } from "./is-divided-world.ts";
import { stages } from "./simulated-notification.ts";

/** A partition blocks later ones only if two of its clusters are behind. So a staged world needs two pairs of clusters. */
export const stagedClustersMin = 4;

const partitions: readonly NamedPartition[] = [
  { name: "canary", maxUnavailable: 1, selector: { key: "stage", operator: "In", values: ["dev"] } },
  { name: "main", maxUnavailable: 1, selector: { key: "stage", operator: "In", values: ["prod"] } },
  { name: "rest", maxUnavailable: 1, selector: { key: "stage", operator: "NotIn", values: stages } },
];

/**
 * The `rolloutStrategy` of this seed's world. It is undefined for most worlds, which also have no commits that change Helm
 * values.
 */
export function stagedRollout(seed: number): RolloutStrategy | undefined {
  const dice = new Dice(seed).fork("strategy");
  const isDivided = isDividedWorld(seed);
  if (!dice.chance(isDivided ? 0.6 : 0.02)) return undefined;
  if (isDivided && dice.chance(0.5)) return { partitions };
  const automatic = { maxUnavailable: 1, autoPartitionSize: dice.pick([2, 2, 3]) };
  return dice.pick([{}, automatic, automatic, { ...automatic, maxUnavailablePartitions: 1 }]);
}

/** Extra acts after the story of a staged world: good values, bad values and sometimes a fix, each with time for a verdict. */
export function stagedStory(seed: number, lastMs: number): readonly Act[] {
  const dice = new Dice(seed).fork("staged story");
  if (stagedRollout(seed) === undefined || dice.chance(0.4)) return [];
  const kinds = (["push", "pushOptions", "pushBadOptions", "pushOptions"] as const).slice(0, dice.between(3, 4));
  return kinds.map((kind, index) => ({ kind, atMs: lastMs + 10_000 + index * 130_000, seed: dice.fork(`act ${index}`).seed }));
}
