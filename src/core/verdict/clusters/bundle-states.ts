import type { BundleDeploymentRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { Alarm } from "../alarm.ts";
import type { Division, Scope } from "../scope.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { healthMessage, steadySinceMs } from "../tracking/health.ts";
import { phaseOf } from "../phase.ts";
import { graceEndMs, verdictOf } from "./verdict-of.ts";
import { whyNotConfirmed } from "../ready-rule/why-not-applied.ts";

/**
 * The state of one bundle on one cluster, for bundle events.
 *
 * - deployed: the commit's content has run there for `settle`; `isNew` if the rollout gave the agent work.
 * - failed: it failed by the rules of a rollout (`verdictOf`).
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
export function bundleStates(
  division: Division,
  now: number,
): { readonly states: ReadonlyMap<string, readonly BundleState[]>; readonly wakeAtMs: number } {
  const { view, memory, targets, claimOn } = division;
  const alarm = new Alarm(now);
  const isSettled = memory.writtenMs !== Infinity && whyNotConfirmed(memory, view, now).length === 0;
  const correcting = new Set([...view.bundles.values()].filter((it) => it.correctsDrift).map((it) => it.name));
  const scopes = new Map(targets.map((it): [string, Scope] => [it.target, { view, memory, ...it, modified: "failure" }]));
  const states = new Map(targets.map((it): [string, BundleState[]] => [it.target, []]));
  for (const deployment of view.bundleDeployments.values()) {
    const assignment = memory.deployments.get(deployment.uid);
    const target = claimOn(deployment)?.target;
    const scope = target === undefined ? undefined : scopes.get(target);
    if (assignment === undefined || scope === undefined) continue;
    const { health, hasMoved, hasWorked } = assignment;
    const isCorrected = correcting.has(deployment.bundleName);
    const state = stateOf({ deployment, assignment, scope }, { isSettled, isCorrected, alarm });
    const message = healthMessage(health);
    states.get(scope.target)?.push({ deployment, state, isNew: hasMoved || hasWorked, hasMoved, message });
  }
  return { states, wakeAtMs: alarm.nextMs };
}

const stateOfPhase = { deploying: "open", ready: "deployed", failed: "failed" } as const;

/** Drift is not a phase, so it is checked first. Every other state follows from the phase. */
function stateOf(
  { deployment, assignment, scope }: { deployment: BundleDeploymentRecord; assignment: Assignment; scope: Scope },
  { isSettled, isCorrected, alarm }: { isSettled: boolean; isCorrected: boolean; alarm: Alarm },
): BundleState["state"] {
  const { timing, memory } = scope;
  const { health, labelledMs } = assignment;
  if (labelledMs === Infinity) return "open";
  if (health.code === "Modified" && !isCorrected) {
    return alarm.passed(health.codeMs + Math.max(timing.settleMs, limits.errorGraceMinMs)) ? "drifted" : "open";
  }
  // Fleet corrects this bundle's drift. The correction begins with a rollout, so the grace counts from there, also for older
  // drift.
  if (health.code === "Modified" && !alarm.passed(graceEndMs(health, memory.startedMs, { timing, memory }))) return "open";
  const { bundleName } = deployment;
  const phase = phaseOf({
    hasFailed:
      health.code !== null &&
      verdictOf({ health, cluster: scope.view.clusterOf(deployment), scope, bundleName }, alarm).status === "failed",
    isDeployed: health.code === null && isSettled,
    hasSettled: () => alarm.passed(Math.max(labelledMs, steadySinceMs(health, timing)) + timing.settleMs),
  });
  return stateOfPhase[phase];
}
