import type { RolloutPhase } from "./rollout.ts";

/** What is known of a rollout, a group of them, a bundle, or a bundle on one cluster. */
interface Evidence {
  /** True if a problem will not fix itself, or has outlasted its grace. */
  readonly hasFailed: boolean;
  /** True if nothing is left to wait for but the settle time. */
  readonly isDeployed: boolean;
  /**
   * Absent if the parts have had their own settle times. It is asked last, because asking sets an alarm, and the end of the settle
   * time is no reason to wake while anything else is missing.
   */
  readonly hasSettled?: () => boolean;
}

/**
 * Turns evidence into a phase, for every subject that is judged. The callers differ only in their evidence. Nothing is remembered,
 * so what has failed is ready once it runs again and has settled.
 */
export function phaseOf({ hasFailed, isDeployed, hasSettled }: Evidence): RolloutPhase {
  if (hasFailed) return "failed";
  return isDeployed && (hasSettled?.() ?? true) ? "ready" : "deploying";
}
