import { Dice } from "../../../simulator/simulation/dice.ts";
import type { EstateGitRepo } from "../bundles/estate.ts";

const divisions = ["one GitRepo", "a GitRepo for each app", "a GitRepo for each cluster"] as const;

/** The fleet in which a random story runs. */
export interface DrawnFleet {
  readonly division: (typeof divisions)[number];
  /** By cluster, from c1 on. */
  readonly stages: Readonly<Record<string, string>>;
  /** See `EstateOptions.hasNeighbour`. */
  readonly hasNeighbour: boolean;
}

/** The options that every kind of story accepts. */
export interface Playing<World> {
  /** Replaces parts of the seed's fleet. */
  readonly fleet?: Partial<DrawnFleet>;
  /** Breaks a rule on purpose. */
  readonly sabotage?: (it: World) => unknown;
}

export const undividedAndAlone = { division: "one GitRepo", hasNeighbour: false } as const;

/** Gives each stage one to three clusters. The divisions rotate, so that any three consecutive seeds cover them all. */
export function drawFleet(seed: number, stages: readonly string[], given: Partial<DrawnFleet> = {}): DrawnFleet {
  const dice = new Dice(seed).fork("fleet's shape");
  // Each cluster costs time, so most of the additional ones go to production.
  const further = stages.flatMap((it) => [it, it].filter(() => dice.chance(it === "prod" ? 0.6 : 0.2)));
  return {
    division: divisions[seed % divisions.length]!,
    stages: Object.fromEntries([...stages, ...further].map((stage, index) => [`c${index + 1}`, stage])),
    hasNeighbour: dice.chance(0.5),
    ...given,
  };
}

/** The options of an estate whose apps are in these folders below `apps`. */
export function estateOf({ division, stages, hasNeighbour }: DrawnFleet, apps: readonly string[]) {
  const gitRepos: readonly EstateGitRepo[] = {
    "one GitRepo": [{ name: "house", paths: ["apps"] }],
    "a GitRepo for each app": apps.map((name) => ({ name, paths: [`apps/${name}`] })),
    "a GitRepo for each cluster": Object.keys(stages).map((cluster) => ({ name: `house-${cluster}`, paths: ["apps"], cluster })),
  }[division];
  return { gitRepos, stages, hasNeighbour };
}

export function clustersIn({ stages }: Pick<DrawnFleet, "stages">, stage: string): readonly string[] {
  return Object.keys(stages).filter((it) => stages[it] === stage);
}

/** The first line of a story. */
export function fleetText(fleet: DrawnFleet): string {
  const stages = [...new Set(Object.values(fleet.stages))].map((it) => `${it} is ${clustersIn(fleet, it).join(", ")}`);
  return [fleet.division, ...stages, ...(fleet.hasNeighbour ? ["with a neighbour"] : [])].join("; ");
}
