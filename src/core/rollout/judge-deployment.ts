import type { BundleDeploymentRecord } from "../fleet/record.ts";
import type { Alarm } from "./alarm.ts";
import type { Assignment } from "./assignment.ts";
import type { Reason } from "./rollout.ts";
import type { Scope } from "./scope.ts";
import { type Verdict, verdictOf } from "./verdict-of.ts";

/** What the rollout's commit did to one bundle on one cluster, by the standards of one scope. */
export interface Judged {
  readonly deployment: BundleDeploymentRecord;
  readonly assignment: Assignment;
  /** The cluster's name for people. */
  readonly cluster: string;
  readonly verdict: Verdict;
  /** The commit whose change is open here, also if Fleet still withholds it; "" if there is none. */
  readonly changedBy: string;
  /** Since when its problem lasts, if that began before the commit and the commit did not touch it; otherwise Infinity. */
  readonly standingSinceMs: number;
  /** null if it runs the commit. */
  readonly reason: Reason | null;
}

export function judgeDeployment(
  { deployment, assignment, scope }: Pick<Judged, "deployment" | "assignment"> & { scope: Scope },
  alarm: Alarm,
): Judged {
  const { view, memory } = scope;
  const { health, labelledMs } = assignment;
  const record = view.clusterOf(deployment);
  const cluster = record?.displayName ?? deployment.clusterName;
  const verdict = verdictOf({ health, cluster: record, scope }, alarm);
  const commit = memory.key?.commit ?? "";
  const changedBy = changingCommit(scope, assignment, deployment);
  const sinceMs = health.errorMs === Infinity ? Math.max(health.brokenMs, record?.backMs ?? 0) : health.errorMs;
  const isStanding = verdict.status !== "ready" && changedBy !== commit && sinceMs < memory.commitMs;
  const about = { bundle: deployment.bundleName, cluster, message: "" };
  let reason: Reason | null = null;
  if (labelledMs === Infinity) reason = { ...about, code: "ClusterCommit", sinceMs: memory.startedMs };
  // The last message of an offline agent may be out of date.
  else if (verdict.status === "offline") reason = { ...about, code: "Offline", sinceMs: record?.lastSeenMs ?? 0 };
  else if (verdict.status !== "ready")
    reason = {
      ...about,
      code: health.code ?? "NotReady",
      message: health.errorMessage || health.message,
      sinceMs: health.codeMs,
    };
  return { deployment, assignment, cluster, verdict, changedBy, standingSinceMs: isStanding ? sinceMs : Infinity, reason };
}

function changingCommit({ memory }: Scope, assignment: Assignment, { bundleName }: BundleDeploymentRecord): string {
  const { health, changedBy, staged } = assignment;
  const ofBundle = () => memory.bundles.get(memory.bundlesByName.get(bundleName)?.uid ?? "");
  // A withheld change does not show in the cluster's ids. It came with the last change of the Bundle.
  if (health.code === "ContentNotCurrent" || health.code === "BundlePartitions") return ofBundle()?.changedBy ?? "";
  // An older error counts for this commit if the Job before it may have cloned it (`carryOver`). A changed Bundle rules that out.
  const isInDoubt = changedBy === memory.key?.commit && staged === "no" && health.errorMs < memory.commitMs;
  return isInDoubt && (ofBundle()?.staged ?? "no") !== "no" ? "" : changedBy;
}

export function isLabelled({ assignment }: Judged): boolean {
  return assignment.labelledMs !== Infinity;
}
