import { changesRepositories } from "./changes-repositories.ts";
import { Dice } from "./dice.ts";
import { hasClusterNews } from "./has-cluster-news.ts";
import { stagedClustersMin, stagedRollout } from "./staged-rollout.ts";

type Range = readonly [least: number, most: number];

/** A size class of worlds: the range of each count, and how often the class is drawn. */
interface Scale {
  readonly weight: number;
  readonly repositories: Range;
  readonly gitRepos: Range;
  readonly clusters: Range;
  readonly acts: Range;
}

/**
 * Most worlds are tiny. Measured over all sabotages, a tiny world costs a quarter of a long one, and finds two thirds of the
 * sabotages fastest. The rest need several GitRepos or a longer history. With a lower share of larger worlds, finding all
 * sabotages takes more worlds and the same time.
 */
const scales = {
  tiny: { weight: 80, repositories: [1, 1], gitRepos: [1, 1], clusters: [1, 2], acts: [1, 4] },
  small: { weight: 12, repositories: [1, 1], gitRepos: [1, 2], clusters: [1, 2], acts: [2, 7] },
  long: { weight: 7.5, repositories: [1, 2], gitRepos: [1, 3], clusters: [1, 4], acts: [5, 14] },
  large: { weight: 0.5, repositories: [1, 3], gitRepos: [2, 5], clusters: [5, 30], acts: [3, 8] },
} as const satisfies Readonly<Record<string, Scale>>;

/** The size of worlds with cluster events. */
const patient = { repositories: [1, 1], gitRepos: [1, 1], clusters: [1, 3], acts: [3, 7] } as const satisfies Omit<
  Scale,
  "weight"
>;

/** The size of this seed's world, and the number of acts in its story. */
export function worldScale(seed: number): { repositories: number; gitRepos: number; clusters: number; acts: number } {
  const dice = new Dice(seed).fork("scale");
  const weights = Object.fromEntries(Object.entries(scales).map(([name, { weight }]) => [name, weight]));
  const scale: Omit<Scale, "weight"> = hasClusterNews(seed)
    ? patient
    : scales[dice.weighted(weights as Record<keyof typeof scales, number>)];
  return {
    repositories: Math.max(dice.between(...scale.repositories), changesRepositories(seed) ? 2 : 1),
    gitRepos: dice.between(...scale.gitRepos),
    clusters: Math.max(dice.between(...scale.clusters), stagedRollout(seed) === undefined ? 1 : stagedClustersMin),
    acts: dice.between(...scale.acts),
  };
}
