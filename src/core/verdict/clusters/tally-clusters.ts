import { limits } from "../../limits.ts";
import type { Alarm } from "../alarm.ts";
import { type ClusterVerdict, countClusters, listClusters } from "./count-clusters.ts";
import { type Judged, type JudgedDeployment, isLabelled, judgeAbsent, judgeDeployment, okMsOf } from "./judged.ts";
import { leaveOutOffline } from "./leave-out-offline.ts";
import { MissingDeployments } from "./missing-deployments.ts";
import type { ReasonCode } from "../reasons/reason-codes.ts";
import type { ClusterCounts } from "../rollout.ts";
import type { Division, Scope } from "../scope.ts";
import { blockersOf, withWaits } from "../reasons/waits.ts";
import { type WhoseChange, changeByIds } from "./whose-change.ts";
import type { JudgedOnce } from "./judged-once.ts";

/** The summary of a scope's clusters. */
export interface Tally {
  readonly counts: ClusterCounts;
  /** Every cluster of `counts`. The list is made on request, because no message needs it. */
  readonly eachCluster: () => readonly ClusterVerdict[];
  /** The BundleDeployments that an outcome waits for. */
  readonly judged: readonly JudgedDeployment[];
  /** Stands for all BundleDeployments that the scope may still get; undefined if it has them all. */
  readonly missing: Judged | undefined;
  /** The BundleDeployments that count as failed, sorted by cluster and bundle; empty until one has outlasted its grace. */
  readonly failing: readonly JudgedDeployment[];
  /** The BundleDeployments that break rule C (ready-rule.ts) or are missing; at most `limits.reasonsMax` for each code. */
  readonly waiting: readonly Judged[];
  /** Like `waiting`, but for standing problems, which began before the commit. No BundleDeployment is in both lists. */
  readonly standing: readonly Judged[];
  /** Since when the scope has all of its BundleDeployments, and rule C holds for them; Infinity if not. */
  readonly okMs: number;
  readonly change: WhoseChange;
  /** The BundleDeployments of every scope. */
  readonly ofAllScopes: readonly (readonly JudgedDeployment[])[];
}

/** A scope that is being tallied, with its deadlines. */
interface Counted {
  readonly scope: Scope;
  readonly alarm: Alarm;
}

/**
 * Counts each BundleDeployment of one GitRepo in the scope of its target. Targets without a scope are skipped. A cluster whose
 * target is unknown (`Division.claimOn`) keeps all targets from being ready, but is not a failure.
 */
export function tallyClusters(
  scopes: readonly Counted[],
  division: Omit<Division, "targets">,
  once?: JudgedOnce,
): readonly (Counted & { readonly tally: Tally })[] {
  const { memory, claimOn } = division;
  const { shares, unclaimed } = divide(scopes, division, once);
  const blockers = blockersOf(shares);
  const missingDeployments = new MissingDeployments(division, blockers);
  const explained = shares.map((it) => ({ ...it, judged: withWaits(it, blockers) }));
  const ofAllScopes = explained.map((it) => it.judged);
  const emptied = new Set([...memory.removed.clusters.values()].map((it) => claimOn(it)?.target));
  return explained.map(({ scope, alarm, judged: all, movedMs }) => {
    const failing = failingOf(all.filter(isLabelled), { scope, alarm });
    const lacking = missingDeployments.judge(scope.target);
    const counts = countClusters([...lacking, ...all], new Set(failing));
    const judged = leaveOutOffline(all, counts, scope);
    const presentOkMs = Math.max(movedMs, okMsOf(judged), okMsOf(unclaimed));
    const isElsewhere = all.length > 0 && missingDeployments.areElsewhere(scope.target, { isRunning: presentOkMs !== Infinity });
    const missing = isElsewhere ? [] : lacking.slice(0, 1);
    const tally: Tally = {
      counts,
      eachCluster: () => listClusters([...lacking, ...all], new Set(failing)),
      judged,
      missing: missing[0],
      failing,
      waiting: someOfEachCode([...missing, ...unclaimed, ...judged.filter((it) => it.standingSinceMs === Infinity)]),
      standing: someOfEachCode(judged.filter((it) => it.standingSinceMs !== Infinity)),
      okMs: Math.max(presentOkMs, okMsOf(missing), memory.countedMs),
      change: memory.isChangedEverywhere || emptied.has(scope.target) ? "own" : changeByIds(judged, scope),
      ofAllScopes,
    };
    return { scope, alarm, tally };
  });
}

/** Judges each BundleDeployment in its scope. `movedMs`: when a cluster last came from another target, or went to one. */
function divide(scopes: readonly Counted[], { view, memory, claimOn }: Omit<Division, "targets">, once?: JudgedOnce) {
  const shares = scopes.map(({ scope, alarm }) => ({ scope, alarm, judged: [] as JudgedDeployment[], movedMs: -Infinity }));
  const byTarget = new Map(shares.map((it) => [it.scope.target, it]));
  const unclaimed: Judged[] = [];
  let index = -1;
  for (const deployment of view.bundleDeployments.values()) {
    index += 1;
    const assignment = memory.deployments.get(deployment.uid);
    if (assignment === undefined) continue;
    const claim = claimOn(deployment);
    if (claim === null) {
      const about = { bundle: deployment.bundleName, cluster: deployment.clusterName, sinceMs: assignment.health.codeMs };
      unclaimed.push(judgeAbsent(about, { on: "excused", message: "" }));
      continue;
    }
    const share = byTarget.get(claim.target);
    if (share !== undefined) {
      const subject = { deployment, assignment, scope: share.scope };
      share.judged.push(once?.at(index, subject, share.alarm) ?? judgeDeployment(subject, share.alarm));
    }
    if (claim.movedMs === -Infinity) continue;
    for (const it of [share, byTarget.get(claim.from)]) if (it !== undefined) it.movedMs = Math.max(it.movedMs, claim.movedMs);
  }
  return { shares, unclaimed };
}

function someOfEachCode(judged: readonly Judged[]): readonly Judged[] {
  const counts = new Map<ReasonCode, number>();
  return judged.filter(({ reason }) => {
    if (reason === null) return false;
    const count = (counts.get(reason.code) ?? 0) + 1;
    counts.set(reason.code, count);
    return count <= limits.reasonsMax;
  });
}

/** Pods that are not ready for this long are not just starting, if the same Pods have failed on another cluster. */
const notStartingMs = 30_000;

/**
 * The value of `Tally.failing`. Once one cluster has failed, every cluster that shows an error counts, even within its grace. The
 * reason is that a webhook's message cannot be corrected a second later.
 */
export function failingOf(judged: readonly JudgedDeployment[], { scope, alarm }: Counted): readonly JudgedDeployment[] {
  const failed = judged.filter((it) => it.verdict.status === "failed");
  if (failed.length === 0) return [];
  const isUnready = (it: JudgedDeployment) => it.assignment.health.code === "NotReady";
  const unready = new Set(failed.filter(isUnready).map((it) => it.deployment.bundleName));
  const longMs = Math.min(notStartingMs, scope.timing.notReadyDeadlineMs / 2);
  const failsAlike = (it: JudgedDeployment) =>
    isUnready(it) && unready.has(it.deployment.bundleName) && alarm.passed(it.assignment.health.brokenMs + longMs);
  // A standing failure does not shorten the grace of the commit's own changes.
  const isLeftAlone = (it: JudgedDeployment) => it.standingSinceMs !== Infinity && it.changedBy !== scope.memory.key?.commit;
  const isOnlyStanding = failed.every(isLeftAlone);
  const alike = judged
    .filter((it) => it.verdict.status === "updating" && it.verdict.isHarmless !== true)
    .filter((it) => !isOnlyStanding || isLeftAlone(it))
    .filter((it) => it.verdict.showsError || failsAlike(it));
  return [...failed, ...alike].sort(
    (one, other) =>
      compareText(one.cluster, other.cluster) || compareText(one.deployment.bundleName, other.deployment.bundleName),
  );
}

function compareText(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
