import { limits } from "../limits.ts";
import type { Rule } from "../notification/rule.ts";

/** 0 if the rule is not a gate. */
export function getHealthyForMs({ config }: Rule): number {
  return "healthyForMs" in config ? config.healthyForMs : 0;
}

/** How long resources may be unready before the healthy time starts again; 0 if the gate has no grace. */
export function getUnreadyGraceMs({ config }: Rule): number {
  return "unreadyGraceMs" in config ? config.unreadyGraceMs : 0;
}

/**
 * The steady time: after this much healthy time, an unready period is known not to be part of a crash loop. The kubelet resets a
 * container's backoff after ten minutes. A short gate needs less: its `notReadyDeadline`, but between half and all of
 * `healthyFor`.
 */
export function getSteadyMs(rule: Rule): number {
  const healthyForMs = getHealthyForMs(rule);
  return Math.min(limits.steadyMaxMs, healthyForMs, Math.max(rule.timing.notReadyDeadlineMs, healthyForMs / 2));
}
