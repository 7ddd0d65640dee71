import { rewordForHelmOp } from "../fleet/helm-op.ts";
import { limits } from "../limits.ts";
import type { Alarm } from "./alarm.ts";
import type { Findings } from "./find-reasons.ts";
import type { Scope } from "./scope.ts";
import { overdueSentence } from "./overdue-sentence.ts";
import { rankOf } from "./rank-of.ts";
import type { Failure, Reason, ReasonCode } from "./rollout.ts";
import type { Tally } from "./tally-clusters.ts";

/**
 * Finds a problem that Fleet will not fix by itself, or has not fixed within its grace (fleet-facts §2.3); null if there is none.
 * The order is: the Job, a refusal, a bundle, clusters, and last any work that is overdue without an error.
 */
export function findFailure(scope: Scope, found: { tally: Tally; findings: Findings }, alarm: Alarm): Failure | null {
  const { tally, findings } = found;
  // Compute both before returning, so that the alarm knows when another failure may become due.
  const ofGitRepo = jobFailure(findings, alarm) ?? refusal(scope, findings, alarm) ?? bundleFailure(scope, findings, alarm);
  const late = overdue(scope, found, alarm);
  if (ofGitRepo !== null) return ofGitRepo;
  if (tally.failures.length > 0) {
    const first = tally.failures.find((it) => it.message !== "") ?? tally.failures[0];
    return { kind: "cluster", message: first?.message ?? "", clusters: tally.failures };
  }
  const overdueReason = tally.overdue ?? late;
  if (overdueReason === null) return null;
  return { kind: "deadline", message: rewordForHelmOp(scope.view.gitRepo.name, overdueSentence(overdueReason)), clusters: [] };
}

function jobFailure({ ofRollout }: Findings, alarm: Alarm): Failure | null {
  const failed = ofRollout.filter((it) => it.code === "JobFailed");
  const [first] = failed;
  if (first === undefined || !alarm.passed(first.sinceMs + limits.jobFailedMs)) return null;
  return { kind: "job", message: failed.find((it) => it.message !== "")?.message ?? "", clusters: [] };
}

function refusal({ timing }: Scope, { ofRollout }: Findings, alarm: Alarm): Failure | null {
  const refused = ofRollout.find((it) => it.code === "NotAccepted");
  if (refused === undefined) return null;
  const graceMs = Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  return alarm.passed(refused.sinceMs + graceMs) ? { kind: "accepted", message: refused.message, clusters: [] } : null;
}

/** A bundle's error gets the grace too: an error from before the commit can stay for a while if the controller is down. */
function bundleFailure({ timing }: Scope, { ofRollout }: Findings, alarm: Alarm): Failure | null {
  const graceMs = Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  const first = ofRollout.find((it) => it.code === "BundleError" && alarm.passed(it.sinceMs + graceMs));
  return first === undefined ? null : { kind: "bundle", message: `${first.bundle}: ${first.message}`, clusters: [] };
}

/** Waits that may last: for a person, for another commit, for a poll. They are reported, but are not failures. */
const mayLast: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "NoCommit",
  "BranchAndRevision",
  "NoTargets",
  "BundlesElsewhere",
  "AwaitingPoll",
  "AwaitingBranchHead",
]);
/** Reasons that have a grace of their own. */
const hasGrace: ReadonlySet<ReasonCode> = new Set<ReasonCode>(["JobFailed", "NotAccepted", "BundleError"]);
/** Reasons that end when other clusters make room. They are not failures while some cluster's wait is excused. */
const waitsForOthers: ReadonlySet<ReasonCode> = new Set<ReasonCode>(["OutOfSync", "ContentNotCurrent", "BundlePartitions"]);
/** Reasons that wait for Fleet's controllers. The rest of rule C is the agent's work, which `verdictOf` judges. */
const controllerReasons: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "OutOfSync",
  "ContentNotCurrent",
  "ClusterCommit",
  "BundleDeleting",
]);

/** Finds work that Fleet's controllers should have finished long ago, counted from the rollout's last progress. */
function overdue(
  { memory, timing }: Scope,
  { tally, findings }: { tally: Tally; findings: Findings },
  alarm: Alarm,
): Reason | null {
  const candidates = [...findings.ofRollout, ...tally.reasons.filter((it) => controllerReasons.has(it.code))];
  const isLabelled = !candidates.some((it) => it.code === "BundleCommit" || it.code === "NoBundles");
  let found: Reason | null = null;
  for (const candidate of candidates) {
    const { code, sinceMs } = candidate;
    if (mayLast.has(code) || hasGrace.has(code) || (tally.isExcused && waitsForOthers.has(code))) continue;
    // Not failures: a missed Job with all bundles labelled (a poll will confirm it), and a commit with nothing to deploy.
    if (code === "JobNotSeen" && isLabelled) continue;
    if (code === "NoBundles" && memory.appliedMs !== Infinity) continue;
    // The unavailable cluster may belong to another target.
    if (code === "BundlePartitions" && tally.isPartial) continue;
    const isOver = alarm.passed(Math.max(sinceMs, memory.progressMs) + timing.notReadyDeadlineMs);
    if (isOver && (found === null || rankOf(code) < rankOf(found.code))) found = candidate;
  }
  return found;
}
