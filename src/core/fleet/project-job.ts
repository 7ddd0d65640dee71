import { readCondition } from "./condition.ts";
import { newErrorSource } from "./errors/error-source.ts";
import { type ErrorSource, noError } from "./errors/read-error.ts";
import { readMetadata } from "./metadata.ts";
import { type RawObject, toArray, toName, toNumber, toObject, parseTimeMs } from "./raw-value.ts";
import type { JobRecord } from "./record.ts";

/**
 * A Job of `batch/v1` that Fleet made for a GitRepo; null for every other Job. Fleet writes the commit and the generation that it
 * is for as annotations, and the forced sync as a label (fleet-facts §1.1, step 3).
 */
export function projectJob(object: RawObject): JobRecord | null {
  const metadata = readMetadata(object);
  const owner = toArray(metadata?.ownerReferences).map(toObject).find(isFleetGitRepo);
  if (metadata === null || owner === undefined) return null;
  const status = toObject(object["status"]);
  const { outcome, message } = readOutcome(status, newErrorSource("job", object, false));
  return {
    kind: "Job",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    gitRepoUid: toName(owner["uid"]),
    gitRepoName: toName(owner["name"]),
    commit: toName(metadata.annotations["commit"]),
    generation: toNumber(metadata.annotations["generation"] ?? metadata.labels["fleet.cattle.io/gitrepo-generation"]),
    forceSyncGeneration: toNumber(metadata.labels["fleet.cattle.io/force-sync-generation"]),
    outcome,
    message,
    completedMs: parseTimeMs(status["completionTime"]),
    shard: metadata.shard,
  };
}

function isFleetGitRepo(owner: RawObject): boolean {
  return owner["kind"] === "GitRepo" && toName(owner["apiVersion"]).startsWith("fleet.cattle.io/") && toName(owner["uid"]) !== "";
}

/** A Job has ended exactly when `Complete` or `Failed` is True. `SuccessCriteriaMet` and `FailureTarget` are set earlier. */
function readOutcome(status: RawObject, source: ErrorSource): Pick<JobRecord, "outcome" | "message"> {
  const failed = readCondition(status, "Failed", source);
  if (failed?.status === "True") return { outcome: "failed", message: failed.message };
  const isComplete = readCondition(status, "Complete", source)?.status === "True";
  return { outcome: isComplete ? "complete" : "unfinished", message: noError };
}
