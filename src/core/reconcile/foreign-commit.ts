import { repositoryKeyOf } from "../git/parse-repository.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { type RolloutMemory, noteShown } from "../verdict/tracking/memory.ts";
import type { ShownCommit } from "../verdict/tracking/known-commits.ts";
import { withCommitInDoubt } from "../verdict/blanks.ts";

/**
 * Hides the rollout's commit until it is known to belong to the GitRepo's current repository. After `spec.repo` changes, Fleet
 * shows the former repository's commit until the next poll, and may even make a Job for it (fleet-facts §1.5).
 */
export function withoutForeignCommit(memory: RolloutMemory, rollout: Rollout): Rollout {
  const { gitRepo, key } = rollout;
  const { shown } = memory;
  const repository = repositoryKeyOf(gitRepo.repo);
  if (shown?.repository !== repository && mayBeOfAnother(rollout, shown)) {
    if (shown !== null) noteShown(memory, { ...shown, repository: null });
    return withCommitInDoubt(rollout);
  }
  noteShown(memory, { commit: key.commit, repository });
  return rollout;
}

/**
 * True if the commit may belong to another repository. A ready rollout has confirmed its commit. Otherwise Fleet must have
 * observed the current spec, or the rollout must have failed: a refused commit was polled. If the former repository showed the
 * same commit, Fleet must also be known to want it (`wanted`).
 */
function mayBeOfAnother({ gitRepo, key, phase, wanted }: Rollout, shown: ShownCommit | null): boolean {
  if (phase === "ready") return false;
  const isObserved = phase === "failed" || gitRepo.observedGeneration === gitRepo.generation;
  return !isObserved || (key.commit === shown?.commit && !wanted);
}
