import { hash } from "node:crypto";
import type { CommentRow } from "../core/message/comment/comment-row.ts";

/**
 * The failures already reported on a pull request. They are stored as a hidden line in its comment and in each announcement, and
 * not in a stream: all streams share the line, it is written together with the update, and it lasts as long as the conversation.
 */
export interface ReportedFailures {
  /** How many announcements were written. */
  readonly announcements: number;
  /**
   * Hashes of the state and commit of each row that has needed an announcement. A workload that fails repeatedly is announced
   * once.
   */
  readonly failures: readonly string[];
  /**
   * Hashes of the rows that have not recovered since. Until they do, further clusters, GitRepos and commits count as the same
   * failure.
   */
  readonly openRows: readonly string[];
  /** When the first of `openRows` failed. A comment can go back to a row's success from before that, which is not a recovery. */
  readonly sinceMs: number;
}

export const noReportedFailures: ReportedFailures = { announcements: 0, failures: [], openRows: [], sinceMs: 0 };

/** The maximum length of each list. Both fit into the space between `limits.commentBodyMax` and the hosts' limits. */
const keysMax = 50;

/** True if a row shows a new failure. While a reported failure is still open, further failures count as part of it. */
export function hasUnreportedFailure(rows: readonly CommentRow[], reported: ReportedFailures): boolean {
  return (
    listOpenRowKeys(rows, reported).length === 0 &&
    rows.some((row) => row.needsAnnouncement && !reported.failures.includes(getFailureKey(row)))
  );
}

/** The failures that are reported once the comment shows these rows. */
export function addReportedFailures(rows: readonly CommentRow[], reported: ReportedFailures): ReportedFailures {
  const failedRows = rows.filter((row) => row.needsAnnouncement);
  const open = listOpenRowKeys(rows, reported);
  const [firstMs = 0] = failedRows.map((row) => Math.floor(row.updatedMs)).sort((a, b) => a - b);
  const keepLatest = (keys: readonly string[]) => [...new Set(keys)].slice(-keysMax);
  return {
    announcements: reported.announcements,
    failures: keepLatest([...reported.failures, ...failedRows.map(getFailureKey)]),
    openRows: keepLatest([...open, ...failedRows.map(getRowKey)].sort()),
    sinceMs: open.length > 0 ? reported.sinceMs : firstMs,
  };
}

/** Inserts the line directly below the body's marker, where no template output or untrusted text can appear. */
export function embedReportedFailures(body: string, { announcements, failures, openRows, sinceMs }: ReportedFailures): string {
  if (failures.length === 0) return body;
  const fields = `announcements=${announcements} failures=${failures.join()} open=${openRows.join()} since=${sinceMs}`;
  return body.replace("\n", `\n<!-- signalman:told ${fields} -->\n`);
}

/** Parses the line of `embedReportedFailures`. A host's editor may have changed the line endings. */
export function parseReportedFailures(body: string): ReportedFailures {
  const line = /^.*\r?\n<!-- signalman:told announcements=(\d{1,6}) failures=([\da-f,]*) open=([\da-f,]*) since=(\d+) -->/.exec(
    body,
  );
  if (line === null) return noReportedFailures;
  const keys = (list = "") => list.split(",").filter((it) => it !== "");
  return { announcements: Number(line[1]), failures: keys(line[2]), openRows: keys(line[3]), sinceMs: Number(line[4]) };
}

const unresolvedStates: ReadonlySet<CommentRow["state"]> = new Set<CommentRow["state"]>(["failed", "rolledBack", "inProgress"]);

/** True if a row that needed an announcement is still failed, rolled back or in progress. */
export function showsOpenFailure(rows: readonly CommentRow[], { openRows }: ReportedFailures): boolean {
  return rows.some((row) => unresolvedStates.has(row.state) && openRows.includes(getRowKey(row)));
}

function listOpenRowKeys(rows: readonly CommentRow[], { openRows, sinceMs }: ReportedFailures): readonly string[] {
  if (openRows.length === 0) return [];
  const unresolved = rows.filter(({ state, updatedMs }) => unresolvedStates.has(state) || updatedMs < sinceMs);
  return unresolved.map(getRowKey).filter((it) => openRows.includes(it));
}

function getFailureKey({ state, commit }: CommentRow): string {
  return hashKeyParts(state, commit);
}

function getRowKey({ gitRepo, target }: CommentRow): string {
  return hashKeyParts(gitRepo, target);
}

export function hashKeyParts(...parts: readonly string[]): string {
  return hash("sha256", JSON.stringify(parts)).slice(0, 8);
}
