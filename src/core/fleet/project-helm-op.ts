import { conditionMs, conditionOf } from "./condition.ts";
import { sourceOf } from "./errors/error-source.ts";
import { type ErrorSource, readError } from "./errors/read-error.ts";
import { type Chart, chartOf, helmOpRecordName } from "./helm-op.ts";
import { projectGitRepo } from "./project-git-repo.ts";
import { type RawObject, nameOf, objectOf } from "./raw-value.ts";
import type { BundleDeploymentRecord, BundleRecord, ConditionRecord, GitRepoRecord } from "./record.ts";

/**
 * A HelmOp of `fleet.cattle.io/v1alpha1` as a GitRepo record; null if it has no identity. It has no Job, branch, commit
 * or confirming poll. Only its Bundle's version and the clusters show the deployed version (fleet-facts §3).
 */
export function projectHelmOp(object: RawObject): GitRepoRecord | null {
  const record = projectGitRepo(object, "helmop");
  if (record === null) return null;
  const status = objectOf(object["status"]);
  const spec = objectOf(object["spec"]);
  const chart = chartOf(objectOf(spec["helm"]));
  const source = sourceOf("helmop", object, false);
  // Fleet never clears `status.version`, and writes none for a tarball.
  const found = chart.isTarball ? "" : nameOf(status["version"]);
  const commit = found || (chart.isExact ? chart.version : "");
  // Only a poll writes `Polled`, so its last error stays for ever when the polls end.
  const polled = isPolled(chart, spec) ? conditionOf(status, "Polled", source) : null;
  return {
    ...record,
    name: helmOpRecordName(record.name),
    repo: chart.name,
    // The Bundle gets `spec.labels`, and not the HelmOp's own labels. Only the Bundle's shard sees the clusters.
    shard: nameOf(objectOf(spec["labels"])["fleet.cattle.io/shard-ref"]),
    // Fleet accepts a HelmOp after it has written the Bundle.
    hasDeployments: record.hasDeployments || record.accepted?.status === "True",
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
    gitPolling: commit === "" ? missingVersion(record.accepted, source) : polled,
    gitPollingMs: conditionMs(status, commit === "" ? "Accepted" : "Polled"),
  };
}

/** Reads the chart's version from the spec of a HelmOp's Bundle. A recording may have left the chart out. */
export function bundleVersionOf(spec: RawObject): Pick<BundleRecord, "commit" | "awaitsVersion"> {
  const { name, version, isExact } = chartOf(objectOf(spec["helm"]));
  return isExact ? { commit: version } : { commit: null, ...(name !== "" && { awaitsVersion: true }) };
}

/**
 * Reads the chart's version from the spec of a HelmOp's BundleDeployment. For a target with values of its own, Fleet writes the
 * range there, and not the version that it chose.
 */
export function clusterVersionOf(spec: RawObject): Pick<BundleDeploymentRecord, "chartVersion"> {
  const { version } = chartOf(objectOf(objectOf(spec["options"])["helm"]));
  return version === "" ? {} : { chartVersion: version };
}

/** Fleet polls if there is an interval and the version is a range. To Fleet, "v1.2.3" is a range too. */
function isPolled({ isTarball, isExact, version }: Chart, spec: RawObject): boolean {
  return /[1-9]/.test(nameOf(spec["pollingInterval"])) && !isTarball && (!isExact || version.startsWith("v"));
}

function missingVersion(accepted: ConditionRecord | null, source: ErrorSource): ConditionRecord {
  const advice = "Fleet found no version of the chart. Set spec.helm.version, or see the HelmOp's status";
  return { status: "False", reason: "NoVersion", message: accepted?.message || readError(advice, source) };
}
