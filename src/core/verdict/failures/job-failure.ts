import { hash } from "node:crypto";
import { limits } from "../../limits.ts";
import type { RolloutMemory } from "../tracking/memory.ts";
import type { Reason } from "../rollout.ts";
import type { Failure } from "./failure.ts";
import type { GitRepoToEvaluate } from "../scope.ts";
import { isCloneError } from "../../fleet/errors/job-error.ts";

/**
 * True if Fleet cannot read the repository, and the bundles have the commit from an earlier attempt. After a mistyped `revision`
 * or `branch`, Fleet names the failing Job after the commit that runs (fleet-facts §1.5). That commit is not the cause.
 */
export function isRepoUnreadable({ view: { gitRepo, bundles }, memory }: GitRepoToEvaluate): boolean {
  const hasReadError = gitRepo.gitPolling?.status === "False" || isCloneError(memory.job.message);
  if (!hasReadError) return false;
  return bundles.size > 0 && [...bundles.values()].every((it) => it.commit === memory.key?.commit);
}

/**
 * True if some Bundles have the commit although its Job has failed. Fleet 0.17 writes the readable ones first (fleet-facts §1.1),
 * and before a forced sync an earlier Job has written them all. The failure does not apply to these Bundles.
 */
export function isWrittenDespiteFailure({ view, memory }: GitRepoToEvaluate): boolean {
  const { job, key, previous } = memory;
  if (job.outcome !== "failed" || isCloneError(job.message)) return false;
  // A pin confirms only what its own Job has written. The Job before it may have put this label on a newer commit's content.
  if (view.gitRepo.revision !== "" && previous?.isUnconfirmed && previous.commit === key?.commit) return false;
  return [...view.bundles.values()].some((it) => it.commit === key?.commit);
}

/** The failure of a Job whose grace is over. All `reasons` have the code "JobFailed". */
export function buildJobFailure({ memory }: GitRepoToEvaluate, reasons: readonly Reason[]): Failure {
  const message = reasons.find((it) => it.message !== "")?.message ?? "";
  // The Job deletes the bundles that it no longer finds, before it fails.
  const uninstalled = [...memory.removed.bundles].filter((it) => !memory.bundlesByName.has(it)).sort();
  const before = uninstalled.length === 0 ? findSameEarlierFailure(memory) : null;
  const failure: Failure = {
    kind: "job",
    message,
    clusters: [],
    ...(uninstalled.length > 0 && { uninstalled: uninstalled.slice(0, limits.namesInDescriptionMax) }),
  };
  return before === null ? failure : { ...failure, standingSinceMs: before.sinceMs, causeCommit: before.commit };
}

/** The value of `RolloutMemory.failedJob` for the rollout that follows this one. */
export function getNextFailedJob(memory: RolloutMemory): RolloutMemory["failedJob"] {
  const { job, key, waits, startedMs } = memory;
  if (key === null) return null;
  // An attempt that was replaced before Fleet applied it does not show whether the earlier failure is over.
  if (job.outcome !== "failed") return memory.firstAppliedMs === Infinity ? memory.failedJob : null;
  const own = { commit: key.commit, cause: hashJobError(job.message), sinceMs: waits.get("JobFailed") ?? startedMs };
  return findSameEarlierFailure(memory) ?? own;
}

function findSameEarlierFailure({ failedJob, job, key }: RolloutMemory): RolloutMemory["failedJob"] {
  return failedJob?.cause === hashJobError(job.message) && failedJob.commit !== key?.commit ? failedJob : null;
}

/**
 * A hash that is equal for Jobs that failed in the same way. Timestamps are removed from the log, and its lines are sorted,
 * because Fleet joins the errors of several folders in any order.
 */
function hashJobError(message: string): string {
  const lines = message.replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+/g, "").split("\n");
  return hash("sha1", lines.sort().join("\n"), "base64url");
}
