import { limits } from "../../limits.ts";
import type { Alarm } from "../alarm.ts";
import { blameOf, standingOf } from "./blame.ts";
import type { Caused } from "./failure-states.ts";
import { type Findings, bundlesWithError } from "../reasons/find-reasons.ts";
import { healthMessage } from "../tracking/health.ts";
import { isUnreadable, jobFailure } from "./job-failure.ts";
import type { JudgedDeployment } from "../clusters/judged.ts";
import { graceEndMs } from "../clusters/verdict-of.ts";
import type { Scope } from "../scope.ts";
import { overdueSentence } from "../reasons/reason-sentence.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";
import type { Failure, Reason } from "../rollout.ts";
import { laterFailure } from "./standing-failure.ts";
import type { Tally } from "../clusters/tally-clusters.ts";
import { reasonsOf } from "../reasons/waits.ts";
import { storeCause } from "../../released/cause.ts";
import { termsOf } from "../../fleet/helm-op.ts";

/**
 * Finds a problem that Fleet will not fix by itself, or has not fixed within its grace (fleet-facts §2.3); null if there is none.
 * The order is: the Job, a refusal, a bundle, clusters, and last any work that is overdue without an error.
 * A failure that the commit caused goes before a standing one.
 */
export function findFailure(scope: Scope, found: { tally: Tally; findings: Findings }, alarm: Alarm): Failure | null {
  const { tally, findings } = found;
  const ofJob = failedJob(scope, findings, alarm);
  const late = overdue(scope, found, alarm);
  // All are computed, so that the alarm knows when another failure may become due.
  const failures = [
    refusal(scope, findings, alarm),
    ...bundleFailures(scope, alarm),
    clusterFailure(scope, tally),
    late === null ? null : deadlineFailure(scope, late),
  ].filter((it) => it !== null);
  return ofJob ?? failures.find((it) => it.standingSinceMs === undefined) ?? failures[0] ?? null;
}

function failedJob(scope: Scope, { ofRollout }: Findings, alarm: Alarm): Failure | null {
  const failed = ofRollout.filter((it) => it.code === "JobFailed");
  const [first] = failed;
  if (first === undefined || !alarm.passed(first.sinceMs + limits.jobFailedMs) || isUnreadable(scope)) return null;
  return jobFailure(scope, failed);
}

export function clusterFailure(scope: Scope, tally: Pick<Tally, "failing" | "judged" | "change">): Failure | null {
  const failing = tally.failing.toSorted((one, other) => rankOf(one) - rankOf(other));
  const own = failing.filter((it) => it.standingSinceMs === Infinity);
  const ordered = [...own, ...failing.filter((it) => it.standingSinceMs !== Infinity)];
  const reason = ordered[0]?.reason ?? null;
  if (reason === null) return null;
  const standing = own.length === 0 ? standingOf(failing, scope.memory) : laterFailure(tally, scope.memory);
  if ((own.length === 0 ? failing : own).every((it) => it.verdict.isOverdue))
    return { ...deadlineFailure(scope, reason), ...standing };
  const clusters = ordered
    .filter((it) => !it.verdict.isOverdue)
    .slice(0, limits.listedClustersMax)
    .map(({ cluster, deployment, assignment: { health }, reason: own, standingSinceMs }) => ({
      cluster,
      bundle: deployment.bundleName,
      message: healthMessage({
        ...health,
        message: own === null || own.code === "ClusterCommit" ? health.message : own.message,
        brokenMs: Math.min(health.brokenMs, standingSinceMs),
      }),
    }));
  const message = clusters.find((it) => it.message !== "")?.message ?? "";
  const isOnlyModified = failing.every(({ assignment: { health } }) => health.code === "Modified" && health.soundMs !== Infinity);
  const failure: Failure = { kind: "cluster", message, clusters, ...standing };
  return isOnlyModified ? { ...failure, isOnlyModified } : failure;
}

/** The first cluster gives the failure's message. So an outage goes first, and clusters with only edited resources go last. */
function rankOf({ assignment: { health } }: JudgedDeployment): number {
  if (health.outage.isOn) return 0;
  return health.code === "Modified" && !health.lack.isOn ? 2 : 1;
}

function deadlineFailure({ view }: Scope, reason: Reason): Failure & Caused {
  const message = overdueSentence(reason, termsOf(view.gitRepo.name));
  return { kind: "deadline", message, clusters: [], ...(reasonCodes[reason.code].isStall && { isStall: true }) };
}

function refusal({ timing }: Scope, { ofRollout }: Findings, alarm: Alarm): Failure | null {
  const refused = ofRollout.find((it) => it.code === "NotAccepted");
  if (refused === undefined) return null;
  const graceMs = Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  return alarm.passed(refused.sinceMs + graceMs) ? { kind: "accepted", message: refused.message, clusters: [] } : null;
}

/**
 * The errors of Bundles that have outlasted the grace. They get the grace because an error from before the commit can stay for a
 * while if Fleet's controller is down.
 */
function bundleFailures({ view, memory, timing }: Scope, alarm: Alarm): readonly Failure[] {
  return [...memory.bundles].flatMap(([uid, assignment]): Failure[] => {
    const { health, labelledMs, changedBy } = assignment;
    const { code, errorMs, message } = health;
    if (code !== "BundleError" || labelledMs === Infinity || !alarm.passed(graceEndMs(health, errorMs, { timing, memory })))
      return [];
    const blame = blameOf(assignment, { changedBy, sinceMs: errorMs }, memory);
    const failure: Failure = {
      kind: "bundle",
      message: storeCause({ bundle: view.bundles.get(uid)?.name, text: message }),
      clusters: [],
    };
    return [blame.standingSinceMs === Infinity ? failure : { ...failure, ...standingOf([{ ...blame, changedBy }], memory) }];
  });
}

/** Finds work that Fleet's controllers should have finished long ago, counted from the rollout's last progress. */
function overdue(scope: Scope, { tally, findings }: { tally: Tally; findings: Findings }, alarm: Alarm): Reason | null {
  const { memory, timing } = scope;
  const broken = bundlesWithError(findings);
  const ofClusters = [...tally.waiting, ...tally.standing].filter(({ waitsFor }) => waitsFor === null || waitsFor.on === "fleet");
  const candidates = [...findings.ofRollout, ...reasonsOf(ofClusters)];
  const isLabelled = !candidates.some((it) => it.code === "BundleCommit" || it.code === "NoBundles");
  let found: Reason | null = null;
  for (const candidate of candidates) {
    const { code, sinceMs, bundle } = candidate;
    if (reasonCodes[code].deadline !== "rollout" || broken.has(bundle)) continue;
    if (code === "GenerationNotObserved" && isUnreadable(scope)) continue;
    // Not failures: a missed Job with all bundles labelled (a poll will confirm it), and a commit with nothing to deploy.
    if (code === "JobNotSeen" && isLabelled) continue;
    if (code === "NoBundles" && memory.appliedMs !== Infinity) continue;
    const isOver = alarm.passed(Math.max(sinceMs, memory.progressMs) + timing.notReadyDeadlineMs);
    if (isOver && (found === null || reasonCodes[code].rank < reasonCodes[found.code].rank)) found = candidate;
  }
  return found;
}
