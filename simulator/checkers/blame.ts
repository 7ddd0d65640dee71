import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { gitRepoOf, isOfGroup } from "./contexts.ts";
import { repositoryWith } from "./repository-with.ts";
import type { Checker, Violation } from "./violation.ts";

/** A Job clones the branch's head. For this long after a commit is wanted, its Job may clone a later commit instead. */
const clonedMs = 90_000;

/** Matches reports of drift. They are true: a refused commit can leave resources that differ from the commit Fleet returns to. */
const differs = / differs| is missing| is not in the commit/;

/**
 * Checks that a commit is not blamed for an earlier commit's error, which stays in Fleet's objects while an agent is silent.
 * Skips worlds in which a bundle became unhealthy or drifted. Also skips worlds with a restart, because a new process does not
 * know the earlier state.
 */
export const blame: Checker<SimulatedWorld> = (world) => {
  if (world.hurtMs !== -Infinity || world.begun.length > world.shards.length) return [];
  return world.ledger.of("status").flatMap(({ ms, sha, context, state, description }): Violation[] => {
    if (state !== "failure" || isOfGroup(context) || !/ clusters? failed|^Rollout failed/.test(description)) return [];
    if (differs.test(description)) return [];
    const repository = repositoryWith(world.find(gitRepoOf(context)), sha);
    const { isGood, pushedMs } = repository.commit(sha);
    const wanted = world.wanted.of(gitRepoOf(context)).findLast((it) => it.sha === sha && it.fromMs <= ms);
    const clonedUntilMs = Math.max(pushedMs, wanted?.fromMs ?? 0) + clonedMs;
    const next = [...repository.commits.values()].filter((it) => it.pushedMs >= pushedMs && it.pushedMs <= clonedUntilMs);
    const isHead = next.some((it) => it.pullRequest?.headSha === sha);
    if (!isGood || isHead || next.some((it) => !it.isGood)) return [];
    return [{ promise: "blame", ms, text: `${context}: "${description}" on ${sha}, which no cluster refuses` }];
  });
};
