import type { RolloutPhase } from "./rollout.ts";

/** What is known of a rollout, a group of rollouts, a bundle, or a bundle on one cluster. */
interface PhaseEvidence {
  /** True if a problem will not fix itself, or has outlasted its grace. */
  readonly hasFailed: boolean;
  /** True if nothing is left to wait for but the settle time. */
  readonly isDeployed: boolean;
  /**
   * Absent for a group, whose members have had their own settle times. This function is called last, because the call sets a wake
   * time, and the end of the settle time is no reason to wake while anything else is missing.
   */
  readonly hasSettled?: () => boolean;
}

/**
 * Derives the phase from the evidence, for everything that is evaluated. The function is stateless, so a subject that has failed
 * is ready once it runs again and has settled.
 */
export function computePhase({ hasFailed, isDeployed, hasSettled }: PhaseEvidence): RolloutPhase {
  if (hasFailed) return "failed";
  return isDeployed && (hasSettled?.() ?? true) ? "ready" : "deploying";
}
