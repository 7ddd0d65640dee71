import { limits } from "../../limits.ts";
import type { WakeTimer } from "../wake-timer.ts";
import { assignBlame, summarizePreexisting } from "./blame.ts";
import type { CausedFailure } from "./failure-states.ts";
import { type ScopeFindings, listBundlesWithError } from "../reasons/find-reasons.ts";
import { formatHealthMessage } from "../tracking/health.ts";
import { isRepoUnreadable, buildJobFailure } from "./job-failure.ts";
import type { EvaluatedDeployment } from "../clusters/evaluate-deployment.ts";
import { getGraceEndMs } from "../clusters/compute-verdict.ts";
import type { Scope } from "../scope.ts";
import { formatOverdueSentence } from "../reasons/reason-sentence.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";
import type { Reason } from "../rollout.ts";
import type { Failure } from "./failure.ts";
import { blameLaterFailure } from "./preexisting-failure.ts";
import type { ClusterTally } from "../clusters/summarize-clusters.ts";
import { collectReasons } from "../reasons/waits.ts";
import { serializeCause } from "../../released/cause.ts";
import { getSourceTerms } from "../../fleet/helm-op.ts";

/**
 * Finds a problem that Fleet will not fix by itself, or has not fixed within its grace (fleet-facts §2.3); null if there is none.
 * The order is: the Job, a rejected GitRepo, a bundle, clusters, and last any work that is overdue without an error. A failure
 * that the commit caused takes precedence over a pre-existing one.
 */
export function findFailure(
  scope: Scope,
  found: { tally: ClusterTally; findings: ScopeFindings },
  timer: WakeTimer,
): Failure | null {
  const { tally, findings } = found;
  const jobFailure = findJobFailure(scope, findings, timer);
  const overdueReason = findOverdueReason(scope, found, timer);
  // All are computed, so that the timer records when another failure may become due.
  const failures = [
    findRejection(scope, findings, timer),
    ...listBundleFailures(scope, timer),
    findClusterFailure(scope, tally),
    overdueReason === null ? null : buildDeadlineFailure(scope, overdueReason),
  ].filter((it) => it !== null);
  return jobFailure ?? failures.find((it) => it.standingSinceMs === undefined) ?? failures[0] ?? null;
}

function findJobFailure(scope: Scope, { rolloutReasons }: ScopeFindings, timer: WakeTimer): Failure | null {
  const failed = rolloutReasons.filter((it) => it.code === "JobFailed");
  const [first] = failed;
  if (first === undefined || !timer.hasPassed(first.sinceMs + limits.jobFailedMs) || isRepoUnreadable(scope)) return null;
  return buildJobFailure(scope, failed);
}

/**
 * Combines the failing clusters into one failure; null if there are none. The clusters whose problem began with or after the
 * commit come first. The kind is "deadline" if those clusters (or all, if there are none) are only overdue, and show no error.
 */
export function findClusterFailure(scope: Scope, tally: Pick<ClusterTally, "failing" | "evaluated" | "change">): Failure | null {
  const failing = tally.failing.toSorted((one, other) => getRank(one) - getRank(other));
  const sinceCommit = failing.filter((it) => it.preexistingSinceMs === Infinity);
  const preexisting = failing.filter((it) => it.preexistingSinceMs !== Infinity);
  const isOnlyPreexisting = sinceCommit.length === 0;
  const deciding = isOnlyPreexisting ? preexisting : sinceCommit;
  const firstReason = deciding[0]?.reason ?? null;
  if (firstReason === null) return null;
  const origin = isOnlyPreexisting ? summarizePreexisting(failing, scope.memory) : blameLaterFailure(tally, scope.memory);
  if (deciding.every((it) => it.verdict.isOverdue)) return { ...buildDeadlineFailure(scope, firstReason), ...origin };
  const clusters = [...sinceCommit, ...preexisting]
    .filter((it) => !it.verdict.isOverdue)
    .slice(0, limits.listedClustersMax)
    .map(({ cluster, deployment, assignment: { health }, reason, preexistingSinceMs }) => ({
      cluster,
      bundle: deployment.bundleName,
      // The reason "ClusterCommit" only states that the label is missing, so the agent's own message is used instead.
      message: formatHealthMessage({
        ...health,
        message: reason === null || reason.code === "ClusterCommit" ? health.message : reason.message,
        brokenMs: Math.min(health.brokenMs, preexistingSinceMs),
      }),
    }));
  const message = clusters.find((it) => it.message !== "")?.message ?? "";
  const isOnlyModified = failing.every(
    ({ assignment: { health } }) => health.code === "Modified" && health.okOrModifiedMs !== Infinity,
  );
  const failure: Failure = { kind: "cluster", message, clusters, ...origin };
  return isOnlyModified ? { ...failure, isOnlyModified } : failure;
}

/** The first cluster gives the failure's message. So an outage goes first, and clusters with only edited resources go last. */
function getRank({ assignment: { health } }: EvaluatedDeployment): number {
  if (health.outage.isOn) return 0;
  return health.code === "Modified" && !health.missingResource.isOn ? 2 : 1;
}

function buildDeadlineFailure({ view }: Scope, reason: Reason): Failure & CausedFailure {
  const message = formatOverdueSentence(reason, getSourceTerms(view.gitRepo.name));
  return { kind: "deadline", message, clusters: [], ...(reasonCodes[reason.code].isStall && { isStall: true }) };
}

function findRejection({ timing }: Scope, { rolloutReasons }: ScopeFindings, timer: WakeTimer): Failure | null {
  const rejected = rolloutReasons.find((it) => it.code === "NotAccepted");
  if (rejected === undefined) return null;
  const graceMs = Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  return timer.hasPassed(rejected.sinceMs + graceMs) ? { kind: "accepted", message: rejected.message, clusters: [] } : null;
}

/**
 * The errors of Bundles that have outlasted the grace. They get the grace because an error from before the commit can stay for a
 * while if Fleet's controller is down.
 */
function listBundleFailures({ view, memory, timing }: Scope, timer: WakeTimer): readonly Failure[] {
  return [...memory.bundles].flatMap(([uid, assignment]): Failure[] => {
    const { health, labelledMs, changedBy } = assignment;
    const { code, errorMs, message } = health;
    if (code !== "BundleError" || labelledMs === Infinity || !timer.hasPassed(getGraceEndMs(health, errorMs, { timing, memory })))
      return [];
    const blame = assignBlame(assignment, { changedBy, sinceMs: errorMs }, memory);
    const failure: Failure = {
      kind: "bundle",
      message: serializeCause({ bundle: view.bundles.get(uid)?.name, text: message }),
      clusters: [],
    };
    return [
      blame.preexistingSinceMs === Infinity
        ? failure
        : { ...failure, ...summarizePreexisting([{ ...blame, changedBy }], memory) },
    ];
  });
}

/** Finds work that Fleet's controllers should have finished long ago, counted from the rollout's last progress. */
function findOverdueReason(
  scope: Scope,
  { tally, findings }: { tally: ClusterTally; findings: ScopeFindings },
  timer: WakeTimer,
): Reason | null {
  const { memory, timing } = scope;
  const broken = listBundlesWithError(findings);
  const waitingClusters = [...tally.waiting, ...tally.preexisting].filter(
    ({ waitsFor }) => waitsFor === null || waitsFor.on === "fleet",
  );
  const candidates = [...findings.rolloutReasons, ...collectReasons(waitingClusters)];
  const isLabelled = !candidates.some((it) => it.code === "BundleCommit" || it.code === "NoBundles");
  let overdue: Reason | null = null;
  for (const candidate of candidates) {
    const { code, sinceMs, bundle } = candidate;
    if (reasonCodes[code].deadline !== "rollout" || broken.has(bundle)) continue;
    // Fleet's controller is not stalled if it cannot read the repository, as after a mistyped `branch`.
    if (code === "GenerationNotObserved" && isRepoUnreadable(scope)) continue;
    // Not failures: a missed Job with all bundles labelled (a poll will confirm it), and a commit with nothing to deploy.
    if (code === "JobNotSeen" && isLabelled) continue;
    if (code === "NoBundles" && memory.appliedMs !== Infinity) continue;
    const isOver = timer.hasPassed(Math.max(sinceMs, memory.progressMs) + timing.notReadyDeadlineMs);
    if (isOver && (overdue === null || reasonCodes[code].rank < reasonCodes[overdue.code].rank)) overdue = candidate;
  }
  return overdue;
}
