import { clusterKeyOf } from "../fleet/record-key.ts";
import { limits } from "../limits.ts";
import type { Alarm } from "./alarm.ts";
import { countClusters } from "./count-clusters.ts";
import {
  type Blockers,
  type MissingCause,
  blockersFor,
  blockersOf,
  waitsForOthers,
  whyMissing,
  withBlocker,
} from "./blockers.ts";
import { type Judged, isLabelled, judgeDeployment } from "./judge-deployment.ts";
import { leaveOutOffline } from "./leave-out-offline.ts";
import { incompleteBundles, isMissingElsewhere } from "./missing-deployments.ts";
import type { Division, Scope } from "./scope.ts";
import type { ClusterCounts, Reason } from "./rollout.ts";
import { type WhoseChange, changeByIds } from "./whose-change.ts";

/** The summary of a scope's BundleDeployments. */
export interface Tally {
  readonly counts: ClusterCounts;
  /** The BundleDeployments that an outcome waits for. */
  readonly judged: readonly Judged[];
  /** Those that count as failed, sorted by cluster and bundle; empty until one has outlasted its grace. */
  readonly failing: readonly Judged[];
  /** One for each BundleDeployment that breaks rule C; at most `limits.reasonsMax` for each code. */
  readonly reasons: readonly Reason[];
  /** The same for the problems that the commit found and did not touch. They are not in `reasons`. */
  readonly standingReasons: readonly Reason[];
  /** Since when rule C holds for all of the scope; Infinity if it does not. */
  readonly okMs: number;
  /** Since when no BundleDeployment of the scope is missing; Infinity if one may be. */
  readonly countsMs: number;
  /** Why a BundleDeployment is missing, in any scope. */
  readonly missingCause: MissingCause | undefined;
  readonly change: WhoseChange;
  /** True if some cluster, in any scope, has an excused wait: other clusters may have to wait for it. */
  readonly isExcused: boolean;
  readonly blockers: Blockers;
  /** The BundleDeployments of every scope. */
  readonly ofAllScopes: readonly (readonly Judged[])[];
}

/** A scope that is being tallied, with its deadlines. */
interface Counted {
  readonly scope: Scope;
  readonly alarm: Alarm;
}

/** The part of a GitRepo that belongs to one scope. */
interface Share extends Counted {
  readonly judged: Judged[];
  /** As in `countClusters`. */
  readonly heldBack: Map<string, string>;
  /** When a cluster last came from another target, or went to one. */
  movedMs: number;
}

/**
 * Counts each BundleDeployment of one GitRepo in the scope of its target. Targets without a scope are skipped. A cluster whose
 * target is unknown (`Division.claimOn`) keeps all targets from being ready, but is not a failure.
 */
export function tallyClusters(
  scopes: readonly Counted[],
  { view, memory, claimOn }: Omit<Division, "targets">,
): readonly (Counted & { readonly tally: Tally })[] {
  const shares = scopes.map((it): Share => ({ ...it, judged: [], heldBack: new Map(), movedMs: -Infinity }));
  const byTarget = new Map(shares.map((it) => [it.scope.target, it]));
  const unknown: Reason[] = [];
  for (const deployment of view.bundleDeployments.values()) {
    const assignment = memory.deployments.get(deployment.uid);
    if (assignment === undefined) continue;
    const claim = claimOn(deployment);
    if (claim === null) {
      const { bundleName: bundle, clusterName: cluster } = deployment;
      unknown.push({ code: "ClusterMissing", bundle, cluster, message: "", sinceMs: assignment.health.codeMs });
      continue;
    }
    const share = byTarget.get(claim.target);
    share?.judged.push(judgeDeployment({ deployment, assignment, scope: share.scope }, share.alarm));
    for (const it of [share, byTarget.get(claim.from)]) if (it !== undefined) it.movedMs = Math.max(it.movedMs, claim.movedMs);
  }
  const emptied = new Set([...memory.removed.clusters.values()].map((it) => claimOn(it)?.target));
  // A cluster that Fleet holds back can still owe an answer to earlier work, and so keep the others waiting.
  const isSilent = ({ reason, deployment }: Judged) => waitsForOthers(reason) && memory.unanswered.has(deployment.uid);
  const isExcused = shares.some(({ judged }) => judged.some((it) => it.verdict.isExcused || isSilent(it)));
  const blockers = blockersOf(shares);
  const ofAllScopes = shares.map((it) => it.judged);
  // The first rollout to a large fleet is incomplete in every pass, and mostly has no use for the list.
  const isStopped = blockers.size > 0 || [...view.bundles.values()].some((it) => it.withheld !== null);
  const stopped = memory.countsMs === Infinity && isStopped ? incompleteBundles(view) : undefined;
  for (const place of stopped?.flatMap((it) => it.heldBack) ?? []) {
    const claim = claimOn(place);
    const name = view.clusterOf(place)?.displayName ?? place.clusterName;
    if (claim !== null) byTarget.get(claim.target)?.heldBack.set(clusterKeyOf(place), name);
  }
  let incomplete = stopped;
  return shares.map((share) => {
    const { scope, alarm, judged, heldBack } = share;
    const tally = tallyOf(share, { unknown, blockers });
    const change = memory.isChangedEverywhere || emptied.has(scope.target) ? "own" : tally.change;
    const isOnlyWaiting = memory.countsMs === Infinity && Number.isFinite(tally.okMs) && judged.length > 0;
    const isAsked = isOnlyWaiting || (stopped !== undefined && judged.length > 0);
    const isElsewhere = isAsked && isMissingElsewhere((incomplete ??= incompleteBundles(view)), scope.target, claimOn);
    const countsMs = isElsewhere ? memory.countsBrokenMs : memory.countsMs;
    const missingCause = whyMissing(stopped ?? [], { target: scope.target, isCounted: heldBack.size > 0 }, blockers);
    return { scope, alarm, tally: { ...tally, countsMs, missingCause, change, isExcused, ofAllScopes } };
  });
}

function tallyOf(
  share: Share,
  { unknown, blockers }: { unknown: readonly Reason[]; blockers: Blockers },
): Omit<Tally, "isExcused" | "countsMs" | "missingCause" | "ofAllScopes"> {
  const { scope } = share;
  const failing = failingOf(share);
  const counts = countClusters(share.judged, new Set(failing), share.heldBack);
  const judged = leaveOutOffline(share.judged, counts, scope);
  const explaining = blockersFor(share, blockers);
  const { own = [], standing = [] } = Object.groupBy(judged, (it) => (it.standingSinceMs === Infinity ? "own" : "standing"));
  const reasonsOf = (some: readonly Judged[]) =>
    someOfEachCode(some.flatMap((it) => it.reason ?? [])).map((it) => withBlocker(it, scope, explaining));
  return {
    counts,
    judged,
    failing,
    reasons: [...someOfEachCode(unknown), ...reasonsOf(own)],
    standingReasons: reasonsOf(standing),
    okMs: unknown.length > 0 ? Infinity : Math.max(share.movedMs, okMsOf(judged)),
    change: changeByIds(judged, scope),
    blockers,
  };
}

function someOfEachCode(reasons: readonly Reason[]): readonly Reason[] {
  return [...Map.groupBy(reasons, (it) => it.code).values()].flatMap((it) => it.slice(0, limits.reasonsMax));
}

/** Since when all of them run the commit; Infinity if one does not. */
export function okMsOf(judged: readonly Judged[]): number {
  return judged.reduce((ms, { verdict, assignment }) => Math.max(ms, verdict.okMs, assignment.labelledMs), -Infinity);
}

/** Pods that are not ready for this long are not just starting, if the same Pods have failed on another cluster. */
const notStartingMs = 30_000;

/** Once one cluster has failed, every cluster that shows an error counts: a webhook is not corrected a second later. */
function failingOf({ judged, scope, alarm }: Share): readonly Judged[] {
  const labelled = judged.filter(isLabelled);
  const failed = labelled.filter((it) => it.verdict.status === "failed");
  if (failed.length === 0) return [];
  const isUnready = (it: Judged) => it.assignment.health.code === "NotReady";
  const unready = new Set(failed.filter(isUnready).map((it) => it.deployment.bundleName));
  const longMs = Math.min(notStartingMs, scope.timing.notReadyDeadlineMs / 2);
  const failsAlike = (it: Judged) =>
    isUnready(it) && unready.has(it.deployment.bundleName) && alarm.passed(it.assignment.health.brokenMs + longMs);
  // An old failure does not take the grace from the commit's own work.
  const isOnlyStanding = failed.every((it) => it.standingSinceMs !== Infinity);
  const alike = labelled
    .filter((it) => it.verdict.status === "updating" && (!isOnlyStanding || it.standingSinceMs !== Infinity))
    .filter((it) => it.verdict.showsError || failsAlike(it));
  return [...failed, ...alike].sort(
    (one, other) =>
      compareText(one.cluster, other.cluster) || compareText(one.deployment.bundleName, other.deployment.bundleName),
  );
}

function compareText(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
