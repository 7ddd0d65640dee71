import { shortHashLength, toShortHash } from "../fleet/short-hash.ts";
import type { HashedDiff } from "./hashed-diff.ts";
import { encodeLineRanges } from "./line-ranges.ts";
import type { UnconfirmedReason } from "./unconfirmed.ts";

// A trace records whether a change is still present. It is computed from diffs and not from commit messages, because most changes
// are undone manually. This file creates and reads traces, and update-trace.ts applies later diffs to them.

/** What remains of a change in a later commit. README.md in this folder has a worked example. */
export interface Trace {
  /** A list of `CountedHash`, encoded as text because every stream keeps and stores hundreds of hashes. */
  readonly hashes: string;
  /**
   * - whole: every added line is still there, and no removed line is back.
   * - partial: that is true for only some of the lines.
   * - undone: every added line is gone, and every removed line is back. The change stays undone until a line returns.
   * - unknown: the diffs do not show what remains.
   */
  readonly content: "whole" | "partial" | "undone" | "unknown";
  /** Why `content` is "unknown". Absent otherwise, and in data from an earlier release. */
  readonly unknownReason?: UnconfirmedReason | undefined;
  /** The last landing that changed the change's lines, or the landing that undid it: "#14", or a short SHA. */
  readonly changedBy?: string | undefined;
  /** How `changedBy` changed those lines. Absent if no line is known to be lost. */
  readonly loss?: (typeof lossKinds)[number] | undefined;
  /** The line numbers of the change (line-ranges.ts). Absent if they are not known. */
  readonly ranges?: string | undefined;
}

/**
 * - inverse: the later landing reverts the whole change, and does nothing else.
 * - overwrite: the change only added lines, and other lines have replaced them.
 * - bump: later landings have only set newer versions.
 * - edit: anything else.
 */
export const lossKinds = ["inverse", "overwrite", "bump", "edit"] as const;

/**
 * One part of a change. Its `key` is one of:
 * - a file's hash followed by a line's hash. Each later diff adds its own count of that line to `remaining`.
 * - a file's hash alone, for the whole file. Any later change of that file sets `remaining` to 0.
 * - `allFilesKey`. Any later landing that may affect the GitRepo sets `remaining` to 0.
 *
 * Changing `size: 1` to `size: 2` gives two line hashes, with `delta` -1 and +1. If a later diff changes `size: 2` to `size: 3`,
 * their `remaining` is -1 (still removed) and 0 (no longer there).
 */
export interface CountedHash {
  readonly key: string;
  /** How often the change added (positive) or removed (negative) the line; 1 for files. It never changes. */
  readonly delta: number;
  /** How much of `delta` is still in effect. */
  readonly remaining: number;
}

/** A change with more lines is traced by a sample of its lines, and by one hash for each of its files. */
export const traceHashesMax = 32;
export const allFilesKey = "*";
/** No later diff can make a trace with this hash "whole" again. */
export const unknownMarker: CountedHash = { key: allFilesKey, delta: 1, remaining: 0 };

/** The trace of a change in its own commit. `diff` is null if it is not known. `isCarried`: it was made on another branch. */
export function createTrace(diff: HashedDiff | null, { isCarried } = { isCarried: false }): Trace {
  if (diff === null) return dropTraceHashes({ hashes: "", content: "whole" });
  const hashes = [...sampleLineHashes(diff), ...listWholeFileHashes(diff)];
  return {
    hashes: formatTraceHashes(hashes),
    content: "whole",
    ranges: encodeLineRanges(diff.blocks, { isTracked: !isCarried }),
  };
}

/** Sorting by the line's hash, without the file's hash, spreads the sample over all files. */
function sampleLineHashes({ lines }: HashedDiff): readonly CountedHash[] {
  const sorted = [...lines].sort(([one], [other]) => (one.slice(shortHashLength) < other.slice(shortHashLength) ? -1 : 1));
  return sorted.slice(0, traceHashesMax).map(([key, delta]) => ({ key, delta, remaining: delta }));
}

/** A hash for each file whose change the sampled lines may not cover. */
function listWholeFileHashes({ lines, files, opaqueFiles }: HashedDiff): readonly CountedHash[] {
  const uncovered = lines.size > traceHashesMax ? files : opaqueFiles;
  const keys = uncovered.size > traceHashesMax ? [allFilesKey] : [...uncovered];
  return keys.map((key) => ({ key, delta: 1, remaining: 1 }));
}

/** True if none of the lines that the change added remains. */
export function isOverwritten(trace: Trace): boolean {
  const added = parseTraceHashes(trace).filter((it) => isLineHash(it) && it.delta > 0);
  return added.length > 0 && added.every((it) => it.remaining <= 0);
}

/** The trace of a change that unknown diffs may have touched. Its content is "unknown", unless it was undone already. */
export function markTraceUnknown(trace: Trace, reason: UnconfirmedReason | undefined): Trace {
  const marked = { ...trace, ranges: undefined, hashes: formatTraceHashes([unknownMarker]) };
  if (trace.content === "undone") return { ...marked, unknownReason: undefined };
  return { ...marked, content: "unknown", unknownReason: pickUnknownReason(trace, reason) };
}

/** A trace keeps the reason why it first became unknown. */
export function pickUnknownReason(before: Trace, reason: UnconfirmedReason | undefined): UnconfirmedReason | undefined {
  return before.content === "unknown" ? before.unknownReason : reason;
}

/** Saves space. `content` stays as it is until the next landing that may affect the GitRepo. */
export function dropTraceHashes(trace: Trace): Trace {
  if (trace.content === "unknown") return markTraceUnknown(trace, undefined);
  const hashes = formatTraceHashes([{ key: allFilesKey, delta: 1, remaining: 1 }]);
  return { ...trace, unknownReason: undefined, ranges: undefined, hashes };
}

/** The keys of the lines that the change added or removed, with the count of each. */
export function listTracedLines(trace: Trace): readonly Pick<CountedHash, "key" | "delta">[] {
  return parseTraceHashes(trace).filter(isLineHash);
}

export function isFileTraced(trace: Trace, path: string): boolean {
  return parseTraceHashes(trace).some((it) => getFileHash(it) === toShortHash(path));
}

export function countTraceHashes({ hashes }: Trace): number {
  return hashes.split(" ").length;
}

export function getFileHash({ key }: CountedHash): string {
  return key.slice(0, shortHashLength);
}

export function isLineHash({ key }: CountedHash): boolean {
  return key.length > shortHashLength;
}

/** `KEY,DELTA` for each hash, and `KEY,DELTA,REMAINING` once the two differ. */
export function formatTraceHashes(hashes: readonly CountedHash[]): string {
  return hashes
    .map(({ key, delta, remaining }) => (remaining === delta ? `${key},${delta}` : `${key},${delta},${remaining}`))
    .join(" ");
}

export function parseTraceHashes({ hashes }: Trace): readonly CountedHash[] {
  if (hashes === "") return [];
  return hashes.split(" ").map((text) => {
    const [key = "", delta, remaining = delta] = text.split(",");
    return { key, delta: Number(delta), remaining: Number(remaining) };
  });
}
