import { toOneLine } from "../../core/text/one-line.ts";
import { type CheckedSource, checkSource } from "./check-source.ts";
import { checkTogether } from "./check-together.ts";
import { formatFindings } from "./format-findings.ts";
import { readSources } from "./source.ts";
import type { CommandContext } from "../command.ts";

type NotificationFiles = Pick<CheckedSource, "notifications" | "secrets">;

/**
 * Reads at least one valid Notification for another command. If `check` would reject the files, prints the errors and returns the
 * exit code instead.
 */
export async function readNotificationFiles(files: readonly string[], call: CommandContext): Promise<NotificationFiles | number> {
  const sources = await readSources(files, call);
  const unreadable = sources.find((it) => "reason" in it);
  if (unreadable !== undefined) return call.usageError(`${toOneLine(unreadable.file)} cannot be read: ${unreadable.reason}.`);
  const checked = sources.filter((it) => "text" in it).map(checkSource);
  const notifications = checked.flatMap((it) => it.notifications);
  const findings = [...checked.flatMap((it) => it.findings), ...checkTogether(notifications)];
  if (findings.length > 0) {
    call.stderr.write(formatFindings(findings, { output: "text", notifications: notifications.length }));
    return 1;
  }
  const secrets = checked.flatMap((it) => it.secrets);
  if (notifications.length > 0) return { notifications, secrets };
  return call.usageError(`${files.map((it) => toOneLine(it)).join(", ")}: no Notification or ClusterNotification found.`);
}
