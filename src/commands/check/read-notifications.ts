import type { Readable } from "node:stream";
import { oneLine } from "../../core/template/one-line.ts";
import { type CheckedNotification, checkSource } from "./check-source.ts";
import { checkTogether } from "./check-together.ts";
import { formatFindings } from "./format-findings.ts";
import { readSources } from "./source.ts";

export type ReadNotifications =
  /** There is at least one Notification, and all are valid. */
  | { readonly kind: "notifications"; readonly notifications: readonly CheckedNotification[] }
  /** The errors, as `check` prints them. */
  | { readonly kind: "wrong"; readonly text: string }
  /** A file cannot be read, or none has a Notification. */
  | { readonly kind: "misuse"; readonly message: string };

/** Reads Notifications from files and folders for other commands. Rejects the same input as `check`. */
export async function readNotifications(
  files: readonly string[],
  input: { readonly stdin: Readable; readonly signal?: AbortSignal },
): Promise<ReadNotifications> {
  const sources = await readSources(files, input);
  for (const it of sources) {
    if ("reason" in it) return { kind: "misuse", message: `${oneLine(it.file)} cannot be read: ${it.reason}.` };
  }
  const checked = sources.filter((it) => "text" in it).map(checkSource);
  const notifications = checked.flatMap((it) => it.notifications);
  const findings = [...checked.flatMap((it) => it.findings), ...checkTogether(notifications)];
  if (findings.length > 0) {
    return { kind: "wrong", text: formatFindings(findings, { output: "text", notifications: notifications.length }) };
  }
  if (notifications.length > 0) return { kind: "notifications", notifications };
  const named = files.map((it) => oneLine(it)).join(", ");
  return { kind: "misuse", message: `${named}: no Notification or ClusterNotification found.` };
}
