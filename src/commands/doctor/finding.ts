import type { ShellCommand } from "../../core/text/shell-command.ts";

/**
 * - error: a message cannot be delivered, now or after an upgrade to this version, or that upgrade needs a decision.
 * - warning: it is delivered, but probably not as the user wants.
 * - notChecked: the user lacks the permission for the check, or a host name does not resolve.
 */
export const findingSeverities = ["error", "warning", "notChecked"] as const;

/** The codes that only `doctor` has. It also uses those of Notifications. All are stable; docs/reference/doctor.md explains these. */
export const doctorCodes = [
  "CheckinInterval",
  "DefaultNotification",
  "IneffectiveSetting",
  "InstallNotChosen",
  "MissingPermission",
  "NoPager",
  "NoShard",
  "NotChecked",
  "NotMonitored",
  "NotRunning",
  "PodsFail",
  "ProductionByDefault",
  "Unreported",
  "UnsupportedVersion",
] as const;

export interface DoctorFinding {
  readonly severity: (typeof findingSeverities)[number];
  readonly code: string;
  /** What is wrong, and what to do. It may quote untrusted names, and never quotes a secret. */
  readonly message: string;
  /** Lines for a POSIX shell, in the order in which they are run. */
  readonly commands: readonly ShellCommand[];
  /** The Notifications whose conditions would report the same problem, by `getNotificationKey`. */
  readonly explains?: readonly string[];
}

export function createNotCheckedFinding(what: string, missingPermission: string): DoctorFinding {
  return {
    severity: "notChecked",
    code: "NotChecked",
    message: `${what}: you do not have permission to ${missingPermission}.`,
    commands: [],
  };
}

/** `1 cluster`, `1,000 clusters`. */
export function formatNounCount(count: number, what: string): string {
  return `${count.toLocaleString("en")} ${what}${count === 1 ? "" : "s"}`;
}
