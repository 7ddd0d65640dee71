import { limits } from "../../limits.ts";
import type { Violation } from "../ready-rule/clause.ts";
import { isSha } from "../ready-rule/is-confirmed.ts";
import type { Scope } from "../scope.ts";
import { type ReasonCode, reasonCodes } from "./reason-codes.ts";
import type { Reason } from "../rollout.ts";
import type { ClusterTally } from "../clusters/summarize-clusters.ts";
import { collectReasons } from "./waits.ts";
import { checkCommitApplied, checkCommitConfirmed } from "../ready-rule/check-applied.ts";

/** Why a scope is not deployed yet. */
export interface ScopeFindings {
  /** Ordered by importance, at most `limits.reasonsMax`; empty if the whole rule holds. */
  readonly reasons: readonly Reason[];
  /** The violated clauses of rules A and B (ready-rule.ts), in this order. */
  readonly rolloutReasons: readonly Reason[];
  /** Since when the whole rule holds; Infinity if it does not. */
  readonly settlingSinceMs: number;
  /** Since when the commit is applied and confirmed. Valid only if no reason in `rolloutReasons` contradicts that. */
  readonly confirmedMs: number;
  /** Since when rule B holds for the bundles that the commit changed. */
  readonly ownBundlesOkMs: number;
}

/** Checks all of `ReadyRule`, that there is at least one cluster, and that each Bundle has all of its BundleDeployments. */
export function findReasons(scope: Scope, tally: ClusterTally, now: number): ScopeFindings {
  const { view, memory } = scope;
  // An applied commit violates no clause of rule A. A commit can be confirmed only after its Job has written Bundles.
  const isApplied = memory.appliedMs !== Infinity;
  const isWritten = memory.writtenMs !== Infinity;
  const rolloutReasons = [
    ...(isApplied ? [] : checkCommitApplied(memory, view, now)),
    ...(isWritten ? checkCommitConfirmed(memory, view, now) : []),
  ].map((it) => toGitRepoReason(scope, it));
  const bundles = checkBundles(scope);
  rolloutReasons.push(...bundles.reasons);
  if (view.bundles.size === 0) rolloutReasons.push(newReason(explainMissingBundles(scope, now), memory.startedMs));
  else if (tally.counts.total === 0 && tally.missing === undefined) rolloutReasons.push(newReason("NoTargets", memory.startedMs));
  // An app that stays broken must not hide what the commit itself waits for.
  const reasons = [
    ...sortByRank([...rolloutReasons, ...collectReasons(tally.waiting)]),
    ...sortByRank(collectReasons(tally.preexisting)),
  ];
  // A commit that is cloned by its SHA needs no poll, so a poll does not restart the settle time.
  const isConfirmedByPoll = memory.confirmedMs !== Infinity && !isSha(view.gitRepo.revision);
  const confirmedMs = Math.max(memory.writtenMs, isConfirmedByPoll ? memory.confirmedMs : memory.firstAppliedMs);
  const settlingSinceMs = Math.max(confirmedMs, bundles.okMs, tally.okMs);
  return {
    reasons: reasons.slice(0, limits.reasonsMax),
    rolloutReasons,
    settlingSinceMs,
    confirmedMs,
    ownBundlesOkMs: bundles.ownOkMs,
  };
}

function sortByRank(reasons: readonly Reason[]): readonly Reason[] {
  return reasons.toSorted((one, other) => reasonCodes[one.code].rank - reasonCodes[other.code].rank);
}

/** The names of the bundles that show an error of rendering or targeting. */
export function listBundlesWithError({ rolloutReasons }: ScopeFindings): ReadonlySet<string> {
  return new Set(rolloutReasons.filter((it) => it.code === "BundleError").map((it) => it.bundle));
}

/**
 * Why no Bundle of the GitRepo is seen. If a GitRepo moves to another shard, its Bundles stay in the old shard until the next
 * Job.
 */
function explainMissingBundles({ view, memory }: Scope, now: number): ReasonCode {
  const isJobDue = memory.job.outcome === "unfinished" || now < memory.startedMs + limits.watchLagMs;
  return view.gitRepo.hasDeployments && !isJobDue ? "BundlesElsewhere" : "NoBundles";
}

/** A reason that is about no bundle and no cluster. */
export function newReason(code: ReasonCode, sinceMs: number): Reason {
  return { code, bundle: "", cluster: "", message: "", sinceMs };
}

function toGitRepoReason({ memory }: Scope, { code, message }: Violation): Reason {
  return { code, bundle: "", cluster: "", message, sinceMs: memory.waits.get(code) ?? memory.firstAppliedMs };
}

function checkBundles({ view, memory }: Scope): { reasons: Reason[]; okMs: number; ownOkMs: number } {
  const found = { reasons: [] as Reason[], okMs: -Infinity, ownOkMs: -Infinity };
  for (const { uid, name: bundle } of view.bundles.values()) {
    const assignment = memory.bundles.get(uid);
    if (assignment === undefined) continue;
    const { health, labelledMs, changedBy } = assignment;
    found.okMs = Math.max(found.okMs, health.okMs, labelledMs);
    if (changedBy === memory.key?.commit) found.ownOkMs = Math.max(found.ownOkMs, health.okMs);
    if (labelledMs === Infinity) found.reasons.push({ ...newReason("BundleCommit", memory.startedMs), bundle });
    else if (health.code !== null)
      found.reasons.push({ ...newReason(health.code, health.codeMs), bundle, message: health.message });
  }
  return found;
}
