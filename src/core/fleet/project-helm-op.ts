import { readConditionMs, readCondition, type ConditionRecord } from "./condition.ts";
import { newErrorSource } from "./errors/error-source.ts";
import { type ErrorSource, readError } from "./errors/read-error.ts";
import { type HelmChart, readHelmChart, toHelmOpRecordName } from "./helm-op.ts";
import { projectGitRepo } from "./project-git-repo.ts";
import { type RawObject, toName, toObject } from "./raw-value.ts";
import type { GitRepoRecord } from "./record.ts";
import type { BundleDeploymentRecord, BundleRecord } from "./bundle-record.ts";

/**
 * A HelmOp of `fleet.cattle.io/v1alpha1` as a GitRepo record; null if it has no identity. It has no Job, branch, commit
 * or confirming poll. Only its Bundle's version and the clusters show the deployed version (fleet-facts §3).
 */
export function projectHelmOp(object: RawObject): GitRepoRecord | null {
  const record = projectGitRepo(object, "helmop");
  if (record === null) return null;
  const status = toObject(object["status"]);
  const spec = toObject(object["spec"]);
  const chart = readHelmChart(toObject(spec["helm"]));
  const source = newErrorSource("helmop", object, false);
  // Fleet never clears `status.version`, and writes none for a tarball.
  const found = chart.isTarball ? "" : toName(status["version"]);
  const commit = found || (chart.isExact ? chart.version : "");
  // Only a poll writes `Polled`, so its last error stays for ever when the polls end.
  const polled = isPolled(chart, spec) ? readCondition(status, "Polled", source) : null;
  return {
    ...record,
    name: toHelmOpRecordName(record.name),
    repo: chart.name,
    // The Bundle gets `spec.labels`, and not the HelmOp's own labels. Only the Bundle's shard sees the clusters.
    shard: toName(toObject(spec["labels"])["fleet.cattle.io/shard-ref"]),
    // Fleet accepts a HelmOp after it has written the Bundle.
    hasDeployments: record.hasDeployments || record.accepted?.status === "True",
    branch: "",
    revision: chart.version || "*",
    pollingDisabled: true,
    lastPollingMs: 0,
    commit,
    // A version that Fleet rejects appears only in this field, like a GitRepo's rejected commit.
    pollingCommit: chart.version || commit,
    webhookCommit: "",
    lastWebhookMs: 0,
    gitJobStatus: "",
    observedGeneration: record.generation,
    forceSyncGeneration: 0,
    updateGeneration: 0,
    gitPolling: commit === "" ? newNoVersionCondition(record.accepted, source) : polled,
    gitPollingMs: readConditionMs(status, commit === "" ? "Accepted" : "Polled"),
  };
}

/** Reads the chart's version from the spec of a HelmOp's Bundle. A recording may omit the chart. */
export function readBundleChartVersion(spec: RawObject): Pick<BundleRecord, "commit" | "awaitsVersion"> {
  const { name, version, isExact } = readHelmChart(toObject(spec["helm"]));
  return isExact ? { commit: version } : { commit: null, ...(name !== "" && { awaitsVersion: true }) };
}

/**
 * Reads the chart's version from the spec of a HelmOp's BundleDeployment. For a target with values of its own, Fleet writes the
 * range there, and not the version that it chose.
 */
export function readClusterChartVersion(spec: RawObject): Pick<BundleDeploymentRecord, "chartVersion"> {
  const { version } = readHelmChart(toObject(toObject(spec["options"])["helm"]));
  return version === "" ? {} : { chartVersion: version };
}

/** Fleet polls if there is an interval and the version is a range. To Fleet, "v1.2.3" is a range too. */
function isPolled({ isTarball, isExact, version }: HelmChart, spec: RawObject): boolean {
  return /[1-9]/.test(toName(spec["pollingInterval"])) && !isTarball && (!isExact || version.startsWith("v"));
}

function newNoVersionCondition(accepted: ConditionRecord | null, source: ErrorSource): ConditionRecord {
  const advice = "Fleet found no version of the chart. Set spec.helm.version, or see the HelmOp's status";
  return { status: "False", reason: "NoVersion", message: accepted?.message || readError(advice, source) };
}
