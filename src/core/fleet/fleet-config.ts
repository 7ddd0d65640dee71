import { limits } from "../limits.ts";
import { type RawObject, parseGoDurationMs, parseJson, toName, toObject } from "./raw-value.ts";

/** The ConfigMap with Fleet's settings. It is in the first of these namespaces that has it. */
export const fleetConfigMap = { name: "fleet-controller", namespaces: ["cattle-fleet-system", "fleet-system"] } as const;

export interface FleetConfig {
  readonly agentImage: string;
  readonly checkinIntervalMs: number;
}

/** A setting that is missing or invalid has Fleet's default. */
export function parseFleetConfig({ data }: RawObject): FleetConfig {
  const text = toObject(data)["config"];
  const { agentImage, agentCheckinInterval } = toObject(typeof text === "string" ? parseJson(text) : null);
  return {
    agentImage: toName(agentImage),
    checkinIntervalMs: parseGoDurationMs(agentCheckinInterval) || limits.checkinIntervalDefaultMs,
  };
}

/**
 * The interval at which agents are expected to check in. `fleetMs` is null if the ConfigMap cannot be read. A shorter interval
 * there is not used, because the agents keep their previous one until Fleet's controller restarts (fleet-facts §2.4).
 */
export function chooseCheckinInterval({ ownMs, fleetMs }: { readonly ownMs: number; readonly fleetMs: number | null }): number {
  return Math.max(ownMs, fleetMs ?? 0);
}
