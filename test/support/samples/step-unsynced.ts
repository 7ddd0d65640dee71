import { applyNotificationChanges } from "../../../src/core/active-rules/change-notifications.ts";
import type { CoreState } from "../../../src/core/state/core-state.ts";
import { type CoreInput, step } from "../../../src/core/step.ts";

/** Applies inputs and resolves the rules, in a core that is not synced and therefore evaluates nothing. */
export function stepUnsynced(state: CoreState, inputs: readonly CoreInput[], now: number): void {
  step(state, inputs, now);
  applyNotificationChanges(state, now);
}
