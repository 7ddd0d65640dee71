import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import { limits } from "../../limits.ts";
import { type Violation, listViolations } from "./clause.ts";
import { isPollingOffOrSlow } from "./is-confirmed.ts";
import type { RolloutMemory } from "../tracking/memory.ts";
import type { BundleRecord } from "../../fleet/bundle-record.ts";

/** How long to wait for Fleet to pick up a newer commit, after the git host reported it as the branch's head. */
const branchHeadMovedMs = 60_000;

/** The violated clauses of rule A; empty if the commit's bundles are in the API. */
export function checkCommitApplied(memory: RolloutMemory, view: GitRepoView, now: number): readonly Violation[] {
  const { job, key } = memory;
  return listViolations(memory.rule.applied, {
    gitRepo: view.gitRepo,
    commit: key?.commit ?? "",
    jobOutcome: job.outcome,
    jobMessage: job.message,
    isAppliedWithoutJob: job.outcome === "notSeen" && isAppliedWithoutJob(memory, view, now),
    areBundlesForceSynced: areBundlesForceSynced(view),
  });
}

function areBundlesForceSynced(view: GitRepoView): boolean {
  return view.bundles.size > 0 && listUnsyncedBundles(view).length === 0;
}

/** The Bundles that no Job has written since the GitRepo's last forced sync. */
export function listUnsyncedBundles({ gitRepo, bundles }: GitRepoView): readonly BundleRecord[] {
  return [...bundles.values()].filter((it) => (it.forceSyncGeneration ?? 0) !== gitRepo.forceSyncGeneration);
}

/** The clauses that keep an applied commit from being confirmed; empty if it is confirmed. */
export function checkCommitConfirmed(memory: RolloutMemory, { gitRepo }: GitRepoView, now: number): readonly Violation[] {
  const { branchHead, confirmedMs, firstAppliedMs, key } = memory;
  const isHeadMoved =
    branchHead !== null &&
    branchHead.sha !== key?.commit &&
    branchHead.requestedMs >= firstAppliedMs &&
    now < branchHead.requestedMs + branchHeadMovedMs;
  return listViolations(memory.rule.confirmed, { gitRepo, commit: key?.commit ?? "", confirmedMs, isHeadMoved });
}

/** If a Job was missed (a restart, a watch gap), a later poll and the labels of all bundles count as proof (fleet-facts §1.3). */
function isAppliedWithoutJob(memory: RolloutMemory, { gitRepo, bundles }: GitRepoView, now: number): boolean {
  if (now < memory.startedMs + limits.watchLagMs || bundles.size === 0) return false;
  const awaitsPoll = !isPollingOffOrSlow(gitRepo) && memory.polls.newestMs <= memory.job.missedPollMs;
  if (awaitsPoll) return false;
  // An object of a HelmOp may name no commit, and a tombstone stands for a deleted Bundle. Neither contradicts the commit.
  return [...bundles.values()].every((it) => it.commit === null || it.commit === memory.key?.commit || it.isTombstone === true);
}
