import type { RepositoryTruth, TrueCommit } from "../simulation/repository-truth.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { gitRepoOf, isOfGroup } from "./contexts.ts";
import { isByApp } from "./own-apps.ts";
import { repositoryWith } from "./repository-with.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Matches reports of drift. They are true: a rejected commit can leave resources that differ from the commit Fleet returns to.
 */
const differs = / differs| is missing| is not in the commit/;

/**
 * Checks that a commit is not blamed for an earlier commit's error, which stays in Fleet's objects while an agent is offline.
 * Skips worlds in which a bundle became unhealthy or drifted.
 */
export const blame: Checker<SimulatedWorld> = (world) => {
  if (world.hurtMs !== -Infinity) return [];
  return world.ledger.of("status").flatMap(({ ms, sha, context, state, description }): Violation[] => {
    if (state !== "failure" || isOfGroup(context) || !/ clusters? failed|^[^:;]+ failed (?:on|in) /.test(description)) return [];
    if (differs.test(description) || description.startsWith("Blocked by ")) return [];
    const repository = repositoryWith(world.find(gitRepoOf(context)), sha);
    // A status on a pull request's head is about the merge commit.
    const isHead = [...repository.commits.values()].some((it) => it.pullRequest?.headSha === sha);
    // A status by app names all changes that could have caused the failure, and one of them must be the cause.
    const suspects = [sha, ...(isByApp(world, context) ? sharersIn(description, repository) : []).map((it) => it.sha)];
    // If a commit's Job cloned another commit, that one fails under this commit's name (src/core/verdict/README.md#failed).
    const strays = world.fleet.strayClones.filter(
      (it) => it.gitRepo === gitRepoOf(context) && suspects.includes(it.commit) && it.ms <= ms,
    );
    const isRefused = (it: string) => repository.commits.get(it)?.isGood !== true;
    if (isHead || suspects.some(isRefused) || strays.some((it) => isRefused(it.sha))) return [];
    return [{ promise: "blame", ms, text: `${context}: "${description}" on ${sha}, which no cluster refuses` }];
  });
};

/**
 * The other commits that a failure status names as part of the same rollout. If it counts some without naming them, any commit
 * may be meant.
 */
function sharersIn(description: string, { commits }: RepositoryTruth): readonly TrueCommit[] {
  const names = /\(in one rollout with ([^)]+)\)/.exec(description)?.[1]?.split(/,? /) ?? [];
  const isNamed = ({ sha, pullRequest }: TrueCommit) => names.includes(pullRequest ? `#${pullRequest.number}` : sha.slice(0, 7));
  return [...commits.values()].filter((it) => names.includes("more") || isNamed(it));
}
