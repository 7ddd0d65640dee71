import { Dice } from "./dice.ts";

/**
 * True if a destination receives `ClusterOffline` and `ClusterOnline`. A cluster is offline only after 45 min, so such worlds
 * last for hours. That is why they are rare and small (world-scale.ts).
 */
export function hasClusterNews(seed: number): boolean {
  return new Dice(seed).fork("clusters").chance(0.05);
}
