import { formatDuration } from "../../core/fields/duration.ts";
import { provenCheckinMs, punctualMs } from "../../core/fleet/checkins.ts";
import { limits } from "../../core/limits.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import type { Finding } from "./finding.ts";
import { isAllowedInterval } from "./helm-values.ts";
import type { ReadFleet } from "./read-fleet.ts";
import type { Remedies, Remedy } from "./remedies.ts";

// Agents keep their former interval until Fleet's controller restarts, so its ConfigMap is compared with their check-ins.

/** Signalman's interval, and the one in Fleet's ConfigMap. Each is null if it is not known. */
type Intervals = Readonly<Record<"ownMs" | "fleetMs", number | null>>;

export interface Checkins extends Intervals {
  /** The clusters whose last check-in is too old for the ConfigMap's interval, but not for the former one. */
  readonly overdue: readonly string[];
  /** True if at least half of the running agents are overdue. Fewer may just have gone down. */
  readonly isContradicted: boolean;
  /** The interval by which `doctor` calls a cluster silent. */
  readonly expectedMs: number;
}

export function compareCheckins({ records }: ReadFleet, { ownMs, fleetMs }: Intervals, now: number): Checkins {
  const defaultMs = limits.checkinIntervalDefaultMs;
  const findPunctual = (checkinIntervalMs: number) =>
    records.filter((it) => it.kind === "Cluster").filter((it) => now - provenCheckinMs(it) <= punctualMs({ checkinIntervalMs }));
  const running = findPunctual(Math.max(ownMs ?? 0, defaultMs));
  const punctual = new Set(findPunctual(fleetMs ?? Infinity));
  const overdue = running.filter((it) => !punctual.has(it)).map((it) => it.displayName);
  const isContradicted = overdue.length > 0 && 2 * overdue.length >= running.length;
  return { ownMs, fleetMs, overdue, isContradicted, expectedMs: ownMs ?? (isContradicted ? null : fleetMs) ?? defaultMs };
}

export function withInterval(fleet: ReadFleet, checkinIntervalMs: number): ReadFleet {
  return { ...fleet, records: fleet.records.map((it) => (it.kind === "Cluster" ? { ...it, checkinIntervalMs } : it)) };
}

interface Installation {
  readonly install: Install | null;
  readonly remedies: Remedies;
  readonly fleetNamespace: string;
}

export function intervalFindings(checkins: Checkins, { install, remedies, fleetNamespace }: Installation): readonly Finding[] {
  const { ownMs, fleetMs, overdue, isContradicted } = checkins;
  if (fleetMs === null) return [];
  const interval = formatDuration(fleetMs);
  const warn = (remedy: Remedy): readonly Finding[] => [{ severity: "warning", code: "CheckinInterval", ...remedy }];
  // A single agent with the former interval would page again and again, so it rules out the advice of a shorter one.
  if (isContradicted || (overdue.length > 0 && ownMs !== fleetMs)) {
    const names = listNames(overdue.toSorted(), overdue.length);
    const message = `Fleet's agentCheckinInterval is ${interval}, but the last check-in of ${names} is older than that. Agents keep their previous interval until the Fleet controller restarts. Unless these clusters are down, restart the controller and run doctor again:`;
    const restart = remedies.kubectl("rollout", "restart", "deployment/fleet-controller", { "--namespace": fleetNamespace });
    return warn({ message, commands: [restart] });
  }
  if (ownMs === null || ownMs === fleetMs) return [];
  const effect = ownMs > fleetMs ? "offline clusters are reported late" : "healthy clusters may be reported as offline";
  const found = `Fleet's agents check in every ${interval}, but Signalman expects ${formatDuration(ownMs)}, so ${effect}.`;
  if (!isAllowedInterval(fleetMs))
    return warn({ message: `${found} Signalman supports 1s to 24h, so change Fleet's interval.`, commands: [] });
  const message = `${found} Set AGENT_CHECKIN_INTERVAL.`;
  const setting = { message, values: { "env.AGENT_CHECKIN_INTERVAL": interval }, variable: `AGENT_CHECKIN_INTERVAL=${interval}` };
  return warn(install === null ? { message, commands: [] } : remedies.setting(install, setting));
}
