import { limits } from "../limits.ts";
import type { Rule } from "../notification/rule.ts";

/** 0 if the rule is not a gate. */
export function healthyForMsOf({ config }: Rule): number {
  return "healthyForMs" in config ? config.healthyForMs : 0;
}

/** 0 if the gate is strict. */
export function unreadyGraceMsOf({ config }: Rule): number {
  return "unreadyGraceMs" in config ? config.unreadyGraceMs : 0;
}

/**
 * The healthy time after which a dip is known to be no round of a crash loop. The kubelet forgets a container's crashes after
 * ten minutes. A short gate asks for less: its deadline, but between half and all of its own time.
 */
export function steadyMsOf(rule: Rule): number {
  const healthyForMs = healthyForMsOf(rule);
  return Math.min(limits.steadyMaxMs, healthyForMs, Math.max(rule.timing.notReadyDeadlineMs, healthyForMs / 2));
}
