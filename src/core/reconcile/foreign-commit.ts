import { parseRepositoryKey } from "../git/parse-repository.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { type RolloutMemory, recordShownCommit } from "../verdict/tracking/memory.ts";
import type { ShownCommit } from "../verdict/tracking/known-commits.ts";
import { withUnknownCommit } from "../verdict/empty-values.ts";

/**
 * Hides the rollout's commit until it is known to belong to the GitRepo's current repository. After `spec.repo` changes, Fleet
 * shows the previous repository's commit until the next poll, and may even create a Job for it (fleet-facts §1.5).
 */
export function hideForeignCommit(memory: RolloutMemory, rollout: Rollout): Rollout {
  const { shown } = memory;
  const repository = parseRepositoryKey(rollout.gitRepo.repo);
  if (shown?.repository === repository || isOfCurrentRepository(rollout, shown)) {
    recordShownCommit(memory, { commit: rollout.key.commit, repository });
    return rollout;
  }
  // Clear the repository, so that the commit stays hidden even if `spec.repo` is changed back.
  if (shown !== null) recordShownCommit(memory, { ...shown, repository: null });
  return withUnknownCommit(rollout);
}

/** True if Fleet's objects prove that the commit is from the repository in the spec. `shown` is the last commit that was not hidden. */
function isOfCurrentRepository({ gitRepo, key, phase, wanted }: Rollout, shown: ShownCommit | null): boolean {
  // A ready rollout has confirmed its commit.
  if (phase === "ready") return true;
  // Fleet does not observe a spec whose commit it rejects, but it has polled that commit.
  const hasReadSpec = gitRepo.observedGeneration === gitRepo.generation || phase === "failed";
  // Both repositories may have the same commit. That one counts only if Fleet is known to want it.
  const isLeftOver = key.commit === shown?.commit && !wanted;
  return hasReadSpec && !isLeftOver;
}
