import type { Writable } from "node:stream";
import { selectAppVersion } from "../../core/app/version.ts";
import { getObjectName } from "../../core/fleet/helm-op.ts";
import { formatValuesNote } from "../../core/fleet/values-note.ts";
import { formatVersion } from "../../core/history/display-texts.ts";
import type { CommitDescription, RolloutHistory } from "../../core/history/rollout-history.ts";
import { truncate } from "../../core/text/truncate.ts";
import { formatRoughDuration } from "../explain/duration.ts";
import { shortenShaInVersion } from "../../core/text/short-version.ts";
import { versionColumnWidth } from "./column-widths.ts";

/** How the output is formatted. */
export interface TerminalView {
  readonly now: number;
  /** The user's offset from UTC at a given time, in minutes. */
  readonly offsetAt: (ms: number) => number;
  /** No line is wider than this. It is Infinity for `-o wide`, which shows everything. */
  readonly width: number;
  readonly showsNamespaces: boolean;
}

/** The width of lines that do not go to a terminal. */
const pipeWidth = 100;

/** The value of `TerminalView.width` for the flag `--output`. */
export function getOutputWidth(output: string, stdout: Writable & { readonly columns?: number }): number {
  return output === "wide" ? Infinity : stdout.columns || pipeWidth;
}

/** The output in both formats. Only the one that is printed is built. */
export interface CommandOutput {
  readonly text: () => string;
  readonly json: () => object;
}

/** `2026-11-23 14:30:05 +01:00`. Each time has its zone, so that it can be given to `--at`, or to a colleague elsewhere. */
export function formatZonedTime(ms: number, { offsetAt }: Pick<TerminalView, "offsetAt">): string {
  const offset = offsetAt(ms);
  const formatClock = (minutes: number) => new Date(minutes * 60_000).toISOString().slice(11, 16);
  const zone = offset === 0 ? "UTC" : `${offset < 0 ? "-" : "+"}${formatClock(Math.abs(offset))}`;
  return `${new Date(ms + offset * 60_000).toISOString().slice(0, 19).replace("T", " ")} ${zone}`;
}

/** `5 h ago`; "" if the time is not known. */
export function formatAgo(ms: number | undefined, { now }: TerminalView): string {
  return ms === undefined ? "" : `${formatRoughDuration(now - ms)} ago`;
}

/** A time for JSON; null if there is none. */
export function toJsonTime(ms: number | undefined): string | null {
  return ms === undefined ? null : new Date(ms).toISOString();
}

export function toHistoryKeyJson({ namespace, gitRepo, target, parent, bundle }: RolloutHistory): object {
  return { namespace, gitRepo, target, ...(parent && { bundle: bundle?.name }) };
}

/** This keeps one long cell from widening every row. `-o wide` shows all. */
const authorWidth = 20;

export function truncateAuthor(author: string, { width }: TerminalView): string {
  return width === Infinity ? author : truncate(author, authorWidth);
}

/** Every version, each with its name. */
export function formatAllVersions({ versions = [] }: CommitDescription = {}): string {
  return [...new Set(versions.map(formatVersion))].join(", ");
}

const ownerWidthMin = 9;

/** The app's version: `2.4.1`, `chart 1.2.0`, `redis 7.4`. `-o wide` shows all. */
export function formatVersionCell(app: string, commit: CommitDescription | undefined, { width }: TerminalView): string {
  if (width === Infinity) return formatAllVersions(commit);
  const shown = selectAppVersion(getObjectName(app), commit?.versions);
  if (shown === undefined) return "";
  const version = shortenShaInVersion(shown.version) + formatValuesNote(shown);
  // A table truncates a cell at its end, so a long owner is shortened to leave room for the version.
  const owner = truncate(shown.of ?? "", Math.max(ownerWidthMin, versionColumnWidth - version.length - 1));
  return `${owner} ${version}`.trimStart();
}
