import { type FleetTimings, recordedTimings } from "../world/fleet-timings.ts";

export const checkinMs = 60_000;

/** The recorded timings, with a shorter check-in interval: some failures are reported only after the agent has checked in. */
export const worldTimings: FleetTimings = { ...recordedTimings, agentCheckin: checkinMs };
