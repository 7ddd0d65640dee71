import { formatDuration } from "../../core/fields/duration.ts";
import { getProvenCheckinMs, getCheckinGapMaxMs } from "../../core/fleet/checkins.ts";
import { chooseCheckinInterval, fleetConfigMap } from "../../core/fleet/fleet-config.ts";
import { limits } from "../../core/limits.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { resources } from "../../kubernetes/resources.ts";
import type { DoctorFinding } from "./finding.ts";
import { isValidCheckinInterval } from "./helm-values.ts";
import type { FleetObjects } from "./read-fleet.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";

// Agents keep their previous interval until Fleet's controller restarts, so its ConfigMap is compared with their check-ins.

/** Signalman's interval, and the one in Fleet's ConfigMap. Each is null if it is not known. */
type Intervals = Readonly<Record<"ownMs" | "fleetMs", number | null>>;

export interface CheckinComparison extends Intervals {
  /** The clusters whose last check-in is too old for the ConfigMap's interval, but not for the previous one. */
  readonly overdue: readonly string[];
  /** True if at least half of the running agents are overdue. Fewer may just have gone down. */
  readonly isContradicted: boolean;
  /** The interval that `doctor` uses to detect missed check-ins. */
  readonly expectedMs: number;
}

/**
 * The interval that Signalman uses; null if it is not known. `ownMs` is its setting. An install from before the permission for
 * Fleet's ConfigMap gets that permission with its upgrade.
 */
export async function findEffectiveInterval(
  { ownMs, fleetMs }: Intervals,
  { install, fleetNamespace }: Omit<InstallContext, "remedies">,
): Promise<number | null> {
  if (ownMs === null) return null;
  const permission = { verb: "get", resource: resources.configMaps, namespace: fleetNamespace, name: fleetConfigMap.name };
  const isDenied = install?.hasSafeDefaults === true && (await install.permissions.allows(permission)) === false;
  return chooseCheckinInterval({ ownMs, fleetMs: isDenied ? null : fleetMs });
}

export function compareCheckins({ records }: FleetObjects, { ownMs, fleetMs }: Intervals, now: number): CheckinComparison {
  const defaultMs = limits.checkinIntervalDefaultMs;
  const findOnTime = (checkinIntervalMs: number) =>
    records
      .filter((it) => it.kind === "Cluster")
      .filter((it) => now - getProvenCheckinMs(it) <= getCheckinGapMaxMs({ checkinIntervalMs }));
  const running = findOnTime(Math.max(ownMs ?? 0, defaultMs));
  const onTime = new Set(findOnTime(fleetMs ?? Infinity));
  const overdue = running.filter((it) => !onTime.has(it)).map((it) => it.displayName);
  const isContradicted = overdue.length > 0 && 2 * overdue.length >= running.length;
  return { ownMs, fleetMs, overdue, isContradicted, expectedMs: ownMs ?? (isContradicted ? null : fleetMs) ?? defaultMs };
}

export function setCheckinInterval(fleet: FleetObjects, checkinIntervalMs: number): FleetObjects {
  return { ...fleet, records: fleet.records.map((it) => (it.kind === "Cluster" ? { ...it, checkinIntervalMs } : it)) };
}

interface InstallContext {
  readonly install: Install | null;
  readonly remedies: RemedyBuilder;
  readonly fleetNamespace: string;
}

export function checkCheckinInterval(
  checkins: CheckinComparison,
  { install, remedies, fleetNamespace }: InstallContext,
): readonly DoctorFinding[] {
  const { ownMs, fleetMs, overdue, isContradicted } = checkins;
  if (fleetMs === null) return [];
  const interval = formatDuration(fleetMs);
  const warn = (remedy: DoctorRemedy): readonly DoctorFinding[] => [{ severity: "warning", code: "CheckinInterval", ...remedy }];
  // A single agent with the previous interval would cause repeated pages, so a shorter interval is not recommended while one
  // exists.
  if (isContradicted || (overdue.length > 0 && ownMs !== fleetMs)) {
    const names = formatNameList(overdue.toSorted(), overdue.length);
    const message = `Fleet's agentCheckinInterval is ${interval}, but the last check-in of ${names} is older than that. Agents keep their previous interval until the Fleet controller restarts. Unless these clusters are down, restart the controller and run doctor again:`;
    const restart = remedies.kubectl("rollout", "restart", "deployment/fleet-controller", { "--namespace": fleetNamespace });
    return warn({ message, commands: [restart] });
  }
  if (ownMs === null || ownMs === fleetMs) return [];
  const effect = ownMs > fleetMs ? "offline clusters are reported late" : "healthy clusters may be reported as offline";
  const found = `Fleet's agents check in every ${interval}, but Signalman expects ${formatDuration(ownMs)}, so ${effect}.`;
  if (!isValidCheckinInterval(fleetMs))
    return warn({ message: `${found} Signalman supports 1s to 24h, so change Fleet's interval.`, commands: [] });
  const message = `${found} Set AGENT_CHECKIN_INTERVAL.`;
  const setting = { message, values: { "env.AGENT_CHECKIN_INTERVAL": interval }, variable: `AGENT_CHECKIN_INTERVAL=${interval}` };
  return warn(install === null ? { message, commands: [] } : remedies.setVariable(install, setting));
}
