import { Dice } from "./dice.ts";

/** True if users point GitRepos to other repositories in this world. */
export function changesRepositories(seed: number): boolean {
  return new Dice(seed).fork("repositories").chance(0.08);
}
