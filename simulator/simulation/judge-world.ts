import { gate } from "../checkers/gate.ts";
import { rest } from "../checkers/rest.ts";
import { check } from "../checkers/index.ts";
import type { Violation } from "../checkers/violation.ts";
import { hasGateWorld, gateTimesIn, playWithGate } from "./gate-world.ts";
import { play, type PlayOptions } from "./play.ts";
import { hasTenantWorld, judgeWithTenant } from "./second-tenant.ts";
import type { SimulatedWorld } from "./simulated-world.ts";

export interface JudgedWorld {
  /** The world in the state where its run stopped; null if it could not be created. */
  readonly world: SimulatedWorld | null;
  readonly violations: readonly Violation[];
}

/** Runs a world and returns its violations. An exception is a violation too; the checkers are then skipped. */
export async function judgeWorld(options: PlayOptions): Promise<JudgedWorld> {
  let world: SimulatedWorld | null = null;
  const onWorld = (begun: SimulatedWorld) => {
    world = begun;
    options.onWorld?.(begun);
  };
  try {
    const played = await play({ ...options, onWorld });
    const violations = check(played);
    if (violations.length === 0 && hasTenantWorld(options.seed)) {
      const beside = await judgeWithTenant(played, { ...options, onWorld });
      if (beside.violations.length > 0) return beside;
    }
    if (violations.length > 0 || !hasGateWorld(options.seed)) return { world: played, violations };
    const gated = await playWithGate({ ...options, onWorld });
    const ofGate = [...gate(gated, gateTimesIn(options.seed)), ...rest(gated)];
    return { world: ofGate.length > 0 ? gated : played, violations: ofGate };
  } catch (error) {
    const begun = world as SimulatedWorld | null;
    return { world: begun, violations: [{ promise: "nothing throws", ms: begun?.nowMs ?? 0, text: textOf(error) }] };
  }
}

/** The error's message and the top of its stack. */
function textOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message).split("\n").slice(0, 4).join("\n    ") : String(error);
}
