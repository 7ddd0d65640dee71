import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import { redactSecrets } from "../../secrets/redact-secrets.ts";

export interface StuckReport {
  readonly notification: string;
  readonly destination: string;
  readonly target: string;
  readonly cause: string;
  readonly reason: string;
  readonly sinceTime: string;
}

/** The overdue reports about a GitRepo or its group, from the streams that `run` stored: one for each destination and target. */
export function listStuckReports(streams: Iterable<StreamState>, gitRepoUid: string): readonly StuckReport[] {
  const reports = new Map<string, StuckReport>();
  for (const stream of streams) {
    if (stream.stuck === undefined || (stream.gitRepoUid !== gitRepoUid && !stream.shownBy.uids.includes(gitRepoUid))) continue;
    const { cause, reason, sinceMs } = stream.stuck;
    const { notification, destination, target } = stream.identity;
    const identity = { notification: `${notification.kind} ${notification.name}`, destination, target };
    reports.set(JSON.stringify(identity), {
      ...identity,
      cause,
      reason: toOneLine(redactSecrets(reason)),
      sinceTime: new Date(sinceMs).toISOString(),
    });
  }
  return [...reports.values()];
}

/** A paragraph for the end of an explanation; "" if no report is stuck. */
export function formatStuckReports(reports: readonly StuckReport[]): string {
  const lines = reports.map(({ notification, destination, target, reason, sinceTime }) => {
    const where = target === "" ? "" : ` (${target})`;
    return `  ${notification}, destination ${destination}${where}, since ${sinceTime.slice(0, 16).replace("T", " ")} UTC: ${reason}\n`;
  });
  return lines.length === 0 ? "" : `\nStuck reports:\n${lines.join("")}`;
}
