import type { BundleDeploymentRecord } from "../../fleet/bundle-record.ts";
import { limits } from "../../limits.ts";
import { WakeTimer } from "../wake-timer.ts";
import type { TargetPartition, Scope } from "../scope.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { formatHealthMessage, getStableSinceMs } from "../tracking/health.ts";
import { computePhase } from "../phase.ts";
import { getGraceEndMs, computeVerdict } from "./compute-verdict.ts";
import { checkCommitConfirmed } from "../ready-rule/check-applied.ts";

/**
 * The state of one bundle on one cluster, for bundle events.
 *
 * - deployed: the commit's content has run there for `settle`; `isNew` if the rollout gave the agent work.
 * - failed: it failed by the rules of a rollout (`computeVerdict`).
 * - drifted: live resources have differed for a while, and Fleet does not correct drift.
 * - open: none of these is certain: deploying, paused, offline.
 */
export interface BundleState {
  readonly deployment: BundleDeploymentRecord;
  readonly state: "deployed" | "failed" | "drifted" | "open";
  readonly isNew: boolean;
  /** True if the rollout gave the BundleDeployment other content or options. */
  readonly hasMoved: boolean;
  /** Fleet's message, or "". Untrusted. */
  readonly message: string;
}

/** The states of all BundleDeployments by target, and when they may change by time alone. Costs O(BundleDeployments). */
export function computeBundleStates(
  partition: TargetPartition,
  now: number,
): { readonly states: ReadonlyMap<string, readonly BundleState[]>; readonly wakeAtMs: number } {
  const { view, memory, targets, matchTarget } = partition;
  const timer = new WakeTimer(now);
  const isConfirmed = memory.writtenMs !== Infinity && checkCommitConfirmed(memory, view, now).length === 0;
  const driftCorrected = new Set([...view.bundles.values()].filter((it) => it.correctsDrift).map((it) => it.name));
  const scopes = new Map(targets.map((it): [string, Scope] => [it.target, { view, memory, ...it, modified: "failure" }]));
  const states = new Map(targets.map((it): [string, BundleState[]] => [it.target, []]));
  for (const deployment of view.bundleDeployments.values()) {
    const assignment = memory.deployments.get(deployment.uid);
    const target = matchTarget(deployment)?.target;
    const scope = target === undefined ? undefined : scopes.get(target);
    if (assignment === undefined || scope === undefined) continue;
    const { health, hasMoved, hasWorked } = assignment;
    const isCorrected = driftCorrected.has(deployment.bundleName);
    const state = computeState({ deployment, assignment, scope }, { isConfirmed, isCorrected, timer });
    const message = formatHealthMessage(health);
    states.get(scope.target)?.push({ deployment, state, isNew: hasMoved || hasWorked, hasMoved, message });
  }
  return { states, wakeAtMs: timer.nextMs };
}

const stateByPhase = { deploying: "open", ready: "deployed", failed: "failed" } as const;

/** Drift is not a phase, so it is checked first. Every other state follows from the phase. */
function computeState(
  { deployment, assignment, scope }: { deployment: BundleDeploymentRecord; assignment: Assignment; scope: Scope },
  { isConfirmed, isCorrected, timer }: { isConfirmed: boolean; isCorrected: boolean; timer: WakeTimer },
): BundleState["state"] {
  const { timing, memory } = scope;
  const { health, labelledMs } = assignment;
  if (labelledMs === Infinity) return "open";
  if (health.code === "Modified" && !isCorrected) {
    return timer.hasPassed(health.codeMs + Math.max(timing.settleMs, limits.errorGraceMinMs)) ? "drifted" : "open";
  }
  // Fleet corrects this bundle's drift. The correction begins with a rollout, so the grace counts from there, also for older
  // drift.
  if (health.code === "Modified" && !timer.hasPassed(getGraceEndMs(health, memory.startedMs, { timing, memory }))) return "open";
  const { bundleName } = deployment;
  const phase = computePhase({
    hasFailed:
      health.code !== null &&
      computeVerdict({ health, cluster: scope.view.getCluster(deployment), scope, bundleName }, timer).status === "failed",
    isDeployed: health.code === null && isConfirmed,
    hasSettled: () => timer.hasPassed(Math.max(labelledMs, getStableSinceMs(health, timing)) + timing.settleMs),
  });
  return stateByPhase[phase];
}
