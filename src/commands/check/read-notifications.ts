import { oneLine } from "../../core/text/one-line.ts";
import { type CheckedSource, checkSource } from "./check-source.ts";
import { checkTogether } from "./check-together.ts";
import { formatFindings } from "./format-findings.ts";
import { readSources } from "./source.ts";
import type { Call } from "../command.ts";

type Read = Pick<CheckedSource, "notifications" | "secrets">;

/** Reads at least one valid Notification for another command. What `check` rejects is reported, and gives the exit code instead. */
export async function readNotifications(files: readonly string[], call: Call): Promise<Read | number> {
  const sources = await readSources(files, call);
  const unreadable = sources.find((it) => "reason" in it);
  if (unreadable !== undefined) return call.misuse(`${oneLine(unreadable.file)} cannot be read: ${unreadable.reason}.`);
  const checked = sources.filter((it) => "text" in it).map(checkSource);
  const notifications = checked.flatMap((it) => it.notifications);
  const findings = [...checked.flatMap((it) => it.findings), ...checkTogether(notifications)];
  if (findings.length > 0) {
    call.stderr.write(formatFindings(findings, { output: "text", notifications: notifications.length }));
    return 1;
  }
  const secrets = checked.flatMap((it) => it.secrets);
  if (notifications.length > 0) return { notifications, secrets };
  return call.misuse(`${files.map((it) => oneLine(it)).join(", ")}: no Notification or ClusterNotification found.`);
}
