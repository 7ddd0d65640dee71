import type { BundleDeploymentRecord } from "../../fleet/record.ts";
import { clusterKeyOf } from "../../fleet/record-key.ts";
import type { Alarm } from "../alarm.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { type Blame, blameOf } from "../failures/blame.ts";
import { isMissingDependency } from "../reasons/reason-codes.ts";
import type { Reason } from "../rollout.ts";
import { type Scope, bundleAssignment } from "../scope.ts";
import { type Verdict, updating, verdictOf } from "./verdict-of.ts";
import { explainWait } from "../reasons/explain-wait.ts";
import { noCauseCommit } from "../blanks.ts";
import { startingSinceMs } from "./new-cluster.ts";

/** What the rollout's commit did to one bundle on one cluster, by the standards of one scope. */
export interface Judged {
  /** The cluster's name for people. */
  readonly cluster: string;
  /** Unique among the scope's clusters. "" if no cluster of the scope can be named; the value is then left out of the counts. */
  readonly clusterId: string;
  /** See `Assignment.labelledMs`. */
  readonly labelledMs: number;
  readonly verdict: Verdict;
  /** Why the cluster does not run the commit; null if it does. */
  readonly reason: Reason | null;
  /** Set if the cluster is held back or missing, so that nothing on the cluster itself can end its wait (waits.ts). */
  readonly waitsFor: Wait | null;
}

export interface Wait {
  /**
   * - failure: a fix, because the bundle has failed on some cluster.
   * - excused: something else that may take any time, such as a cluster that is paused or offline.
   * - fleet: only Fleet's next step. No other wait has a deadline.
   */
  readonly on: "failure" | "excused" | "fleet";
  /** Replaces the reason's message, because Fleet has none about the wait. */
  readonly message: string;
}

/** The usual case: the BundleDeployment exists, and its cluster belongs to the scope. */
export interface JudgedDeployment extends Judged, Blame {
  readonly deployment: BundleDeploymentRecord;
  readonly assignment: Assignment;
  /** The commit whose change is open (`Assignment.changedBy`), also if Fleet still holds the change back; "" if there is none. */
  readonly changedBy: string;
}

/** A BundleDeployment that Fleet has not made yet, or whose Cluster was not seen yet. */
export function judgeAbsent(about: Pick<Reason, "bundle" | "cluster" | "sinceMs">, waitsFor: Wait): Judged {
  const reason: Reason = {
    code: "ClusterMissing",
    bundle: about.bundle,
    cluster: about.cluster,
    message: "",
    sinceMs: about.sinceMs,
  };
  return { cluster: about.cluster, clusterId: "", labelledMs: Infinity, verdict: updating, reason, waitsFor };
}

/** Judges one BundleDeployment alone. `waitsFor` depends on the other BundleDeployments, so `withWaits` adds it later. */
export function judgeDeployment(
  { deployment, assignment, scope }: Pick<JudgedDeployment, "deployment" | "assignment"> & { scope: Scope },
  alarm: Alarm,
): JudgedDeployment {
  const { view, memory } = scope;
  const { health, labelledMs } = assignment;
  const { bundleName: bundle } = deployment;
  const record = view.clusterOf(deployment);
  const {
    uid: clusterId = clusterKeyOf(deployment),
    displayName: cluster = deployment.clusterName,
    backMs = 0,
    lastSeenMs = 0,
  } = record ?? {};
  const startingMs = startingSinceMs(assignment, { cluster: record, gitRepo: view.gitRepo });
  const verdict = verdictOf({ health, cluster: record, scope, bundleName: bundle, startingMs }, alarm);
  const changedBy = changingCommit(scope, assignment, bundle);
  const sinceMs = health.errorMs === Infinity ? Math.max(health.brokenMs, backMs) : health.errorMs;
  // A new `dependsOn` changes no id, so only the Bundle knows which commit brought it.
  const cause = changedBy || (isMissingDependency(health) ? (bundleAssignment(scope, bundle)?.givenBy ?? "") : "");
  const blame =
    startingMs !== Infinity && verdict.status === "failed"
      ? { standingSinceMs: startingMs, causeCommit: noCauseCommit }
      : blameOf(assignment, { changedBy: cause, sinceMs: verdict.status === "ready" ? Infinity : sinceMs }, memory);
  let reason: Reason | null = null;
  if (labelledMs === Infinity) reason = { bundle, cluster, message: "", code: "ClusterCommit", sinceMs: memory.startedMs };
  // The last message of an offline agent may be out of date.
  else if (verdict.status === "offline") reason = { bundle, cluster, message: "", code: "Offline", sinceMs: lastSeenMs };
  else if (verdict.status !== "ready" && health.code !== null)
    reason = { bundle, cluster, message: health.errorMessage || health.message, code: health.code, sinceMs: health.codeMs };
  reason &&= explainWait(reason, { deployment, assignment, verdict, lastSeenMs }, alarm);
  // This runs for each BundleDeployment in each verdict, and a spread would take V8 several times as long.
  const { standingSinceMs, causeCommit } = blame;
  return {
    cluster,
    clusterId,
    labelledMs,
    verdict,
    reason,
    waitsFor: null,
    deployment,
    assignment,
    changedBy,
    standingSinceMs,
    causeCommit,
  };
}

/**
 * The commit that is responsible for a BundleDeployment's state. This is `Assignment.changedBy`, except in two cases where the
 * Bundle shows more.
 *
 * A held-back change does not show in the cluster's ids, and neither does a new `dependsOn`. Both came with the last change of
 * the Bundle.
 *
 * If the former Job may have cloned this commit, `carryOver` has passed that Job's changes to this commit, with the errors that
 * they caused. A Bundle that changes in this rollout shows that the former Job had other content. An error from before the commit
 * is then not the commit's fault.
 */
function changingCommit(scope: Scope, assignment: Assignment, bundleName: string): string {
  const { memory } = scope;
  const { health, changedBy, staged } = assignment;
  const hasCarriedError = changedBy === memory.key?.commit && staged === "no" && health.errorMs < memory.commitMs;
  if (!hasFormerIds(assignment) && health.code !== "DependencyWait" && !hasCarriedError) return changedBy;
  const bundle = bundleAssignment(scope, bundleName);
  if (hasFormerIds(assignment)) return bundle?.changedBy ?? "";
  if (health.code === "DependencyWait") return bundle?.changedBy || changedBy;
  return bundle === undefined || bundle.staged === "no" ? changedBy : "";
}

/** True if Fleet holds back the change from the cluster, or may do so. */
export function hasFormerIds({ health }: Assignment): boolean {
  return health.code === "ContentNotCurrent" || health.code === "BundlePartitions";
}

export function isLabelled({ labelledMs }: Judged): boolean {
  return labelledMs !== Infinity;
}

/** Since when all these BundleDeployments run the commit; Infinity if any of them does not. */
export function okMsOf(judged: readonly Judged[]): number {
  return judged.reduce((ms, { verdict, labelledMs }) => Math.max(ms, verdict.okMs, labelledMs), -Infinity);
}
