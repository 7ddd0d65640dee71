import { Dice } from "./dice.ts";

/** The shards of a world, between which GitRepos move. Most worlds have only the unnamed shard. */
export function shardsOf(seed: number): readonly string[] {
  return new Dice(seed).fork("shards").chance(0.06) ? ["", "b"] : [""];
}

/** The shard to which a GitRepo was last assigned, and when. */
export interface Given {
  readonly shard: string;
  readonly ms: number;
}
