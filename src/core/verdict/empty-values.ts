import type { Rollout } from "./rollout.ts";

// Four values are "" in stored state and in event data. Each means something that a reader would not guess, so each has a name.

/**
 * `RolloutKey.commit` before Fleet's first poll, and while Fleet's commit is uncertain. Nothing is reported about such a rollout.
 */
export const unknownCommit = "";

/** A `causeCommit` if no commit is known to have caused the failure. It does not mean Fleet's present commit. */
export const noCauseCommit = "";

/** The `bundle` of an app that stands for all bundles of its GitRepo. A filter sees such an app without a namespace. */
export const wholeGitRepo = "";

/** A stage without a name. It counts as production, and a filter that compares `stage` with a name does not match it. */
export const unnamedStage = "";

/** The rollout without its commit, for as long as that commit may not be the one that Fleet deploys. */
export function withUnknownCommit(rollout: Rollout): Rollout {
  return { ...rollout, key: { ...rollout.key, commit: unknownCommit } };
}
