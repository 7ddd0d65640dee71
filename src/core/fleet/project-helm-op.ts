import { conditionMs, conditionOf } from "./condition.ts";
import { chartOf, helmOpRecordName } from "./helm-op.ts";
import { projectGitRepo } from "./project-git-repo.ts";
import { type RawObject, nameOf, objectOf } from "./raw-value.ts";
import type { ConditionRecord, GitRepoRecord } from "./record.ts";

/**
 * A HelmOp of `fleet.cattle.io/v1alpha1` as a GitRepo record; null if it has no identity. It has no Job, branch, commit on GitHub
 * or confirming poll. Only its Bundle's version and the clusters show the deployed version (fleet-facts §3).
 */
export function projectHelmOp(object: RawObject): GitRepoRecord | null {
  const record = projectGitRepo(object);
  if (record === null) return null;
  const status = objectOf(object["status"]);
  const chart = chartOf(objectOf(objectOf(object["spec"])["helm"]));
  const commit = nameOf(status["version"]) || (chart.isExact ? chart.version : "");
  return {
    ...record,
    name: helmOpRecordName(record.name),
    repo: chart.name,
    branch: "",
    revision: chart.version || "*",
    pollingDisabled: true,
    lastPollingMs: 0,
    commit,
    // A version that Fleet refuses appears only in this field, like a GitRepo's refused commit.
    pollingCommit: chart.version || commit,
    webhookCommit: "",
    lastWebhookMs: 0,
    gitJobStatus: "",
    observedGeneration: record.generation,
    forceSyncGeneration: 0,
    updateGeneration: 0,
    gitPolling: commit === "" ? missingVersion(record.accepted) : conditionOf(status, "Polled"),
    gitPollingMs: conditionMs(status, commit === "" ? "Accepted" : "Polled"),
  };
}

function missingVersion(accepted: ConditionRecord | null): ConditionRecord {
  const message =
    accepted?.message || "Fleet has found no version of the chart. Set spec.helm.version, or see the HelmOp's status";
  return { status: "False", reason: "NoVersion", message };
}
