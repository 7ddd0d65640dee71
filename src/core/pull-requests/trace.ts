import { shortHashLength, toShortHash } from "../fleet/short-hash.ts";
import { type DiffBlock, type ChangedFile, addCount } from "../git/landing.ts";
import { type BlocksByFile, type RangeOverlap, compareLineRanges, encodeLineRanges } from "./line-ranges.ts";
import type { UnconfirmedReason } from "./unconfirmed.ts";

// A trace records whether a change is still present. It is computed from diffs and not from commit messages, because most changes
// are undone manually.

/** What remains of a change in a later commit. README.md in this folder has a worked example. */
export interface Trace {
  /** A list of `CountedHash`, encoded as text because every stream keeps and stores hundreds of hashes. */
  readonly hashes: string;
  /** undone: every added line is gone, and every removed line is back. The change stays undone until a line returns. */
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

/** A landing's diff, in which every path and every line is replaced by its hash. */
export interface HashedDiff {
  /** By file hash plus line hash: how often the line was added (positive) or removed (negative). */
  readonly lines: ReadonlyMap<string, number>;
  /** The hashes of the changed files' paths. */
  readonly files: ReadonlySet<string>;
  /** All files in which the diff can affect a trace. After `subtractDiffs`, these can be more than `files`. */
  readonly affectedFiles: readonly string[];
  /** The files whose change `lines` cannot show: they are binary, too large, moved, or only reordered. */
  readonly opaqueFiles: ReadonlySet<string>;
  readonly blocks: BlocksByFile;
  /** The files in which the diff only sets versions. */
  readonly bumpedFiles: ReadonlySet<string>;
  /** True if the diff removes more lines than `lines` shows, because it also adds equal lines. */
  readonly movesLines: boolean;
}

/**
 * The hash of a line that a change added (`delta` is positive) or removed (negative). `remaining` starts as `delta`, and later
 * diffs add their counts to it. A key that is only a path hash means the whole file, and any later change of that file sets
 * `remaining` to 0.
 */
interface CountedHash {
  readonly key: string;
  readonly delta: number;
  readonly remaining: number;
}

/** A change with more lines is traced by a sample of its lines, and by one hash for each of its files. */
export const traceHashesMax = 32;
/** The key that represents all files. Once its `remaining` is 0, the change can never be "whole" again. */
const allFilesKey = "*";
const unknownMarker: CountedHash = { key: allFilesKey, delta: 1, remaining: 0 };

export function buildHashedDiff(changed: readonly ChangedFile[]): HashedDiff {
  const [lines, files, opaqueFiles] = [new Map<string, number>(), new Set<string>(), new Set<string>()];
  const [blocks, bumpedFiles] = [new Map<string, readonly DiffBlock[] | null>(), new Set<string>()];
  for (const it of changed) {
    const [file, oldFile] = [toShortHash(it.path), toShortHash(it.oldPath)];
    const lineCounts = Object.entries(it.lines);
    for (const [line, count] of lineCounts) addCount(lines, file + line, count);
    const knownBlocks = files.has(file) || file !== oldFile ? null : (it.blocks ?? null);
    blocks.set(file, knownBlocks).set(oldFile, knownBlocks);
    if (it.isBump === true) bumpedFiles.add(file);
    files.add(file).add(oldFile);
    if (lineCounts.length === 0 || file !== oldFile) opaqueFiles.add(file).add(oldFile);
  }
  return { lines, files, opaqueFiles, blocks, bumpedFiles, affectedFiles: [...files], movesLines: changed.some(movesLines) };
}

function movesLines({ lines, blocks = [] }: ChangedFile): boolean {
  const counted = Object.values(lines).reduce((sum, count) => sum - Math.min(count, 0), 0);
  return blocks.reduce((sum, it) => sum + it.removed, 0) > counted;
}

export function subtractDiffs(diff: HashedDiff, parts: readonly HashedDiff[]): HashedDiff {
  if (parts.length === 0) return diff;
  const lines = new Map(diff.lines);
  for (const part of parts) for (const [key, count] of part.lines) addCount(lines, key, -count);
  const isOwn = (file: string) => parts.every((it) => !it.files.has(file));
  const affectedFiles = [diff, ...parts].flatMap((it) => it.affectedFiles);
  return {
    ...diff,
    lines,
    files: new Set([...diff.files].filter(isOwn)),
    opaqueFiles: new Set([...diff.opaqueFiles].filter(isOwn)),
    affectedFiles,
  };
}

/** The trace of a change in its own commit. `diff` is null if it is not known. */
export function createTrace(diff: HashedDiff | null, { isCarried } = { isCarried: false }): Trace {
  if (diff === null) return dropTraceHashes({ hashes: "", content: "whole" });
  // Sorting by the line's hash, without the file's hash, spreads the sample over all files.
  const byLine = ([one]: [string, number], [other]: [string, number]) =>
    one.slice(shortHashLength) < other.slice(shortHashLength) ? -1 : 1;
  const sample = [...diff.lines].sort(byLine).slice(0, traceHashesMax);
  const files = [...(diff.lines.size > traceHashesMax ? diff.files : diff.opaqueFiles)];
  const fileHashes = (files.length > traceHashesMax ? [allFilesKey] : files).map((it) => [it, 1] as const);
  const hashes = formatHashes([...sample, ...fileHashes].map(([key, delta]) => ({ key, delta, remaining: delta })));
  return { hashes, content: "whole", ranges: encodeLineRanges(diff.blocks, { isTracked: !isCarried }) };
}

export interface LaterChange {
  /** null if the landing's diff cannot be read. */
  readonly diff: HashedDiff | null;
  /** 1 if the landing arrives; -1 if Fleet moves to a commit without the landing. */
  readonly direction: 1 | -1;
  readonly name: string;
  /** False if all the landing's files clearly belong to something other than this GitRepo. */
  readonly mayAffectGitRepo: boolean;
  /** The landing's own trace, which has only its files in the GitRepo. */
  readonly ownTrace: Trace;
  /** False if the diff's line numbers are from another branch, or Fleet rolls back. */
  readonly isNext: boolean;
}

/** Applies a later landing to a trace. Returns the same trace if that landing does not touch the change. */
export function updateTrace(trace: Trace, later: LaterChange): Trace {
  const { diff, direction, name, mayAffectGitRepo } = later;
  if (diff === null) return markTraceUnknown(trace, "diffUnavailable");
  if (!mayOverlap(trace, diff, mayAffectGitRepo)) return trace;
  const before = parseHashes(trace);
  const overlap = compareLineRanges(trace.ranges, diff.blocks, later.isNext);
  const { ranges, untouchedFiles, touchesAllFiles } = overlap;
  // Equal lines at another position do not restore a change.
  if (trace.content === "undone" && trace.loss !== undefined && !overlap.mayRestore) return { ...trace, ranges };
  const isInverse = touchesAllFiles && !hasSecondCopy(before, later) && isInverseOf(before, later);
  const getCountChange = (hash: CountedHash) => {
    const { key, remaining } = hash;
    if (untouchedFiles.has(getFileHash(hash))) return 0;
    const isReset = isInverse || (key === allFilesKey ? mayAffectGitRepo : diff.files.has(key));
    return isReset ? -remaining : direction * (diff.lines.get(key) ?? 0);
  };
  const reverted = trace.content === "undone" ? [] : before.filter((it) => getCountChange(it) * it.delta < 0);
  const match = { trace, diff, overlap, reverted };
  const isUnreadable =
    isUncountedEdit(match) || before.some((it) => diff.opaqueFiles.has(getFileHash(it)) && !untouchedFiles.has(getFileHash(it)));
  if (!isUnreadable && !isInverse && before.every((it) => getCountChange(it) === 0))
    return ranges === trace.ranges ? trace : { ...trace, ranges };
  const hashes = before.map((it) => ({ ...it, remaining: it.remaining + getCountChange(it) }));
  const after = rebuildTrace(isUnreadable ? addUnknownMarker(hashes) : hashes, {
    ...trace,
    ranges,
    ...(reverted.length > 0 && { changedBy: name }),
    ...(revertsLine(match) && { changedBy: name, loss: classifyLoss(match, hashes) }),
    ...(isInverse && { loss: "inverse" }),
  });
  const isTraced = isUnreadable || before.every((it) => it.key !== allFilesKey);
  return keepFirstReason(after, trace, isTraced ? "linesChanged" : "notTraced");
}

/** A fast check that does not parse the hashes. Most landings change other files, and must be cheap to process. */
function mayOverlap({ hashes }: Trace, diff: HashedDiff, mayAffectGitRepo: boolean): boolean {
  return (mayAffectGitRepo && hashes.includes(allFilesKey)) || diff.affectedFiles.some((it) => hashes.includes(it));
}

/** A promotion can list a change that is already present. A revert in the same promotion then removes only that second copy. */
function hasSecondCopy(hashes: readonly CountedHash[], { isNext }: LaterChange): boolean {
  return !isNext && hashes.every((it) => it.remaining / it.delta > 1);
}

/** A later diff that touches the files of a traced change. */
interface DiffOverlap {
  readonly trace: Trace;
  readonly diff: HashedDiff;
  readonly overlap: RangeOverlap;
  /** The hashes of the trace that the diff reverts. */
  readonly reverted: readonly CountedHash[];
}

function revertsLine(match: DiffOverlap): boolean {
  return isUncountedEdit(match) || removesOwnLine(match) || match.reverted.some(isLine);
}

/** True if only line numbers show the edit: the diff moves an equal line elsewhere, or sets a removed key to another value. */
function isUncountedEdit(match: DiffOverlap): boolean {
  const { trace, overlap, reverted } = match;
  return (removesOwnLine(match) || (overlap.fillsGap && trace.content === "whole")) && reverted.length === 0;
}

/** Line numbers alone do not prove the removal, because a span also covers lines that other changes have inserted into it. */
function removesOwnLine({ trace, diff, overlap, reverted }: DiffOverlap): boolean {
  return overlap.removesLine && trace.content === "whole" && (reverted.length > 0 || diff.movesLines);
}

/** See `lossKinds`. `after` are the change's hashes with the diff applied. */
function classifyLoss({ trace, diff, overlap, reverted }: DiffOverlap, after: readonly CountedHash[]): Trace["loss"] {
  if (overlap.replacesLine && after.every((it) => it.delta > 0) && classifyContent(after) === "undone") return "overwrite";
  const isBump = trace.loss !== "edit" && reverted.length > 0 && reverted.every((it) => diff.bumpedFiles.has(getFileHash(it)));
  return isBump ? "bump" : "edit";
}

/** True if the later change is the exact inverse. This also works for large changes: both have the same sample and files. */
function isInverseOf(hashes: readonly CountedHash[], { ownTrace, direction }: LaterChange): boolean {
  const [mine = [], theirs = []] = [hashes, parseHashes(ownTrace)].map((all) => all.filter((it) => it.key !== allFilesKey));
  const isReverted = (hash: CountedHash) =>
    theirs.some((it) => it.key === hash.key && (!isLine(it) || direction * it.delta === -hash.delta));
  return mine.some(isLine) && mine.length === theirs.length && mine.every(isReverted);
}

/** True if none of the lines that the change added remains. */
export function isOverwritten(trace: Trace): boolean {
  const added = parseHashes(trace).filter((it) => isLine(it) && it.delta > 0);
  return added.length > 0 && added.every((it) => it.remaining <= 0);
}

/** The trace of a change that unknown diffs may have touched. Its content is "unknown", unless it was undone already. */
export function markTraceUnknown(trace: Trace, reason: UnconfirmedReason | undefined): Trace {
  const content = trace.content === "undone" ? "undone" : "unknown";
  return keepFirstReason({ ...trace, ranges: undefined, hashes: formatHashes([unknownMarker]), content }, trace, reason);
}

/** A trace keeps the reason why it first became unknown. */
function keepFirstReason(after: Trace, before: Trace, reason: UnconfirmedReason | undefined): Trace {
  const first = before.content === "unknown" ? before.unknownReason : reason;
  return { ...after, unknownReason: after.content === "unknown" ? first : undefined };
}

/** Saves space. `content` stays as it is until the next landing that may affect the GitRepo. */
export function dropTraceHashes(trace: Trace): Trace {
  return trace.content === "unknown"
    ? markTraceUnknown(trace, undefined)
    : {
        ...trace,
        unknownReason: undefined,
        ranges: undefined,
        hashes: formatHashes([{ key: allFilesKey, delta: 1, remaining: 1 }]),
      };
}

/** The keys of the lines that the change added or removed, with the count of each. */
export function listTracedLines(trace: Trace): readonly Pick<CountedHash, "key" | "delta">[] {
  return parseHashes(trace).filter(isLine);
}

export function isFileTraced(trace: Trace, path: string): boolean {
  return parseHashes(trace).some((it) => getFileHash(it) === toShortHash(path));
}

export function countTraceHashes({ hashes }: Trace): number {
  return hashes.split(" ").length;
}

function rebuildTrace(hashes: readonly CountedHash[], before: Trace): Trace {
  const found = classifyContent(hashes);
  if (found === "whole") return { hashes: formatHashes(hashes), content: found, ranges: before.ranges };
  if (found === "undone" || before.content === "whole" || before.content === "partial")
    return { ...before, hashes: formatHashes(hashes), content: found };
  // An undone change counts again only if its own lines come back. A newer value at their position does not count.
  const isPartlyBack = hashes.some((it) => isLine(it) && it.delta > 0 && it.remaining > 0);
  return { ...before, hashes: formatHashes(hashes), content: isPartlyBack ? "unknown" : before.content };
}

function classifyContent(hashes: readonly CountedHash[]): Trace["content"] {
  const lines = hashes.filter(isLine);
  if (lines.length > 0 && lines.every(({ delta, remaining }) => remaining / delta <= 0)) return "undone";
  if (hashes.every(({ delta, remaining }) => remaining / delta >= 1)) return "whole";
  return lines.length === 0 || hashes.some(({ key, remaining }) => key === allFilesKey && remaining === 0)
    ? "unknown"
    : "partial";
}

function addUnknownMarker(hashes: readonly CountedHash[]): readonly CountedHash[] {
  return [...hashes.filter(({ key }) => key !== allFilesKey), unknownMarker];
}

function getFileHash({ key }: CountedHash): string {
  return key.slice(0, shortHashLength);
}

function isLine({ key }: CountedHash): boolean {
  return key.length > shortHashLength;
}

/** `KEY,DELTA` for each hash, and `KEY,DELTA,REMAINING` once the two differ. */
function formatHashes(hashes: readonly CountedHash[]): string {
  return hashes
    .map(({ key, delta, remaining }) => (remaining === delta ? `${key},${delta}` : `${key},${delta},${remaining}`))
    .join(" ");
}

function parseHashes({ hashes }: Trace): readonly CountedHash[] {
  if (hashes === "") return [];
  return hashes.split(" ").map((text) => {
    const [key = "", delta, remaining = delta] = text.split(",");
    return { key, delta: Number(delta), remaining: Number(remaining) };
  });
}
