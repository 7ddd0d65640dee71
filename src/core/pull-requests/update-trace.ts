import type { HashedDiff } from "./hashed-diff.ts";
import { type RangeOverlap, compareLineRanges } from "./line-ranges.ts";
import {
  type CountedHash,
  type Trace,
  allFilesKey,
  formatTraceHashes,
  getFileHash,
  isLineHash,
  markTraceUnknown,
  parseTraceHashes,
  pickUnknownReason,
  unknownMarker,
} from "./trace.ts";
import type { UnconfirmedReason } from "./unconfirmed.ts";

// Applies a later landing to the trace of an earlier change. update-trace.test.ts has real lines for each case in this file.

export interface LaterChange {
  /** null if the landing's diff cannot be read. */
  readonly diff: HashedDiff | null;
  /** 1 if the landing arrives; -1 if Fleet moves to a commit without the landing. */
  readonly direction: 1 | -1;
  /** The value for `Trace.changedBy`. */
  readonly name: string;
  /** False if all the landing's files clearly belong to something other than this GitRepo. */
  readonly mayAffectGitRepo: boolean;
  /** The landing's own trace, which has only its files in the GitRepo. */
  readonly ownTrace: Trace;
  /** True if the diff's base is the commit that the trace refers to. False for a diff from another branch, and in a rollback. */
  readonly isNextCommit: boolean;
}

/** A later diff, compared with a traced change. */
interface DiffEffect {
  readonly trace: Trace;
  readonly diff: HashedDiff;
  readonly overlap: RangeOverlap;
  /** True if the later landing is the exact revert of the change. */
  readonly isInverse: boolean;
  /** The change's hashes, with the diff's counts added to `remaining`. */
  readonly hashes: readonly CountedHash[];
  readonly changesCounts: boolean;
  /** The hashes that the diff counts against: it removes a line that the change added, or adds one that the change removed. */
  readonly reverted: readonly CountedHash[];
}

/** Applies a later landing to a trace. The first case that matches decides. Returns the same trace if nothing changes. */
export function updateTrace(trace: Trace, later: LaterChange): Trace {
  const { diff, name } = later;
  if (diff === null) return markTraceUnknown(trace, "diffUnavailable");
  if (changesOnlyOtherFiles(trace, diff, later)) return trace;

  const overlap = compareLineRanges(trace.ranges, diff.blocks, later.isNextCommit);
  const { ranges } = overlap;
  if (staysUndone(trace, overlap)) return { ...trace, ranges };

  const effect = computeEffect({ trace, diff, overlap }, later);
  const edited = { ...trace, ranges, ...describeLoss(effect, name) };
  if (hidesLinesOfTracedFile(effect) || isUncountedEdit(effect))
    return setHashes(edited, addUnknownMarker(effect.hashes), "linesChanged");
  if (changesOnlyOtherLines(effect)) return ranges === trace.ranges ? trace : { ...trace, ranges };

  // The remaining case: the line counts show what the diff did to the change.
  // A trace has `allFilesKey` if it is too large, has dropped its hashes, or is unknown. Its hashes then do not cover the change.
  const isFullyTraced = effect.hashes.every((it) => it.key !== allFilesKey);
  return setHashes(edited, effect.hashes, isFullyTraced ? "linesChanged" : "notTraced");
}

/** Most landings change other files and must be cheap to process, so this searches the hashes without parsing them. */
function changesOnlyOtherFiles({ hashes }: Trace, diff: HashedDiff, { mayAffectGitRepo }: LaterChange): boolean {
  if (mayAffectGitRepo && hashes.includes(allFilesKey)) return false;
  return !diff.affectedFiles.some((it) => hashes.includes(it));
}

/** Equal lines at another position do not restore an undone change. */
function staysUndone({ content, loss }: Trace, { mayRestore }: RangeOverlap): boolean {
  return content === "undone" && loss !== undefined && !mayRestore;
}

/** True if the diff changes a file of the change without showing lines, as when it moves the file. */
function hidesLinesOfTracedFile({ hashes, diff, overlap }: DiffEffect): boolean {
  return hashes.map(getFileHash).some((file) => diff.opaqueFiles.has(file) && !overlap.untouchedFiles.has(file));
}

/** True if line numbers show an edit of the change, although the line counts show none. */
function isUncountedEdit({ trace, diff, overlap, reverted }: DiffEffect): boolean {
  if (trace.content !== "whole" || reverted.length > 0) return false;
  // `removesLine` alone is no proof, because a range also covers the lines that other changes have inserted into it.
  const movesOwnLine = overlap.removesLine && diff.movesLines;
  // `fillsGap`: for example, the change removed `limit: 20`, and the diff puts `limit: 30` in its place.
  return movesOwnLine || overlap.fillsGap;
}

function changesOnlyOtherLines({ isInverse, changesCounts }: DiffEffect): boolean {
  return !isInverse && !changesCounts;
}

function computeEffect(compared: Pick<DiffEffect, "trace" | "diff" | "overlap">, later: LaterChange): DiffEffect {
  const { trace, diff, overlap } = compared;
  const before = parseTraceHashes(trace);
  const isInverse = overlap.touchesAllFiles && !hasSecondCopy(before, later) && isInverseOf(before, later);
  const getCountChange = (hash: CountedHash) => {
    if (overlap.untouchedFiles.has(getFileHash(hash))) return 0;
    const isWholeFileChanged = hash.key === allFilesKey ? later.mayAffectGitRepo : diff.files.has(hash.key);
    if (isInverse || isWholeFileChanged) return -hash.remaining;
    return later.direction * (diff.lines.get(hash.key) ?? 0);
  };
  return {
    ...compared,
    isInverse,
    hashes: before.map((it) => ({ ...it, remaining: it.remaining + getCountChange(it) })),
    changesCounts: before.some((it) => getCountChange(it) !== 0),
    // An undone change has nothing left to revert.
    reverted: trace.content === "undone" ? [] : before.filter((it) => getCountChange(it) * it.delta < 0),
  };
}

/** A promotion can list a change that is already present. A revert in the same promotion then removes only that second copy. */
function hasSecondCopy(hashes: readonly CountedHash[], { isNextCommit }: LaterChange): boolean {
  return !isNextCommit && hashes.every((it) => it.remaining / it.delta > 1);
}

/** True if both have the same hashes, with opposite line counts. A large change and its revert have the same sample too. */
function isInverseOf(hashes: readonly CountedHash[], { ownTrace, direction }: LaterChange): boolean {
  const earlier = hashes.filter((it) => it.key !== allFilesKey);
  const later = parseTraceHashes(ownTrace).filter((it) => it.key !== allFilesKey);
  const hasOpposite = (hash: CountedHash) =>
    later.some((it) => it.key === hash.key && (!isLineHash(it) || direction * it.delta === -hash.delta));
  return earlier.some(isLineHash) && earlier.length === later.length && earlier.every(hasOpposite);
}

/** Which landing has edited the traced lines, and how. A field that is omitted keeps its value from an earlier landing. */
function describeLoss(effect: DiffEffect, name: string): Pick<Trace, "changedBy" | "loss"> {
  const editedBy = effect.reverted.length > 0 || isUncountedEdit(effect) ? { changedBy: name } : {};
  if (effect.isInverse) return { ...editedBy, loss: "inverse" };
  if (!losesLine(effect)) return editedBy;
  if (isOverwrite(effect)) return { ...editedBy, loss: "overwrite" };
  return { ...editedBy, loss: isVersionBump(effect) ? "bump" : "edit" };
}

/** True if a line of the change is known to be lost. A change of one of its files is not enough. */
function losesLine(effect: DiffEffect): boolean {
  const { trace, overlap, reverted } = effect;
  // A large change has hashes for only a sample of its lines, but its ranges cover all of them.
  const losesUnsampledLine = trace.content === "whole" && overlap.removesLine && reverted.length > 0;
  return reverted.some(isLineHash) || losesUnsampledLine || isUncountedEdit(effect);
}

/** True if the change only added lines, and the diff has replaced all of them. */
function isOverwrite({ overlap, hashes }: DiffEffect): boolean {
  return overlap.replacesLine && hashes.every((it) => it.delta > 0) && classifyCounts(hashes) === "undone";
}

/** True if the diff only sets versions in the files in which it reverts lines, and no earlier landing made another edit. */
function isVersionBump({ trace, diff, reverted }: DiffEffect): boolean {
  return trace.loss !== "edit" && reverted.length > 0 && reverted.every((it) => diff.bumpedFiles.has(getFileHash(it)));
}

function addUnknownMarker(hashes: readonly CountedHash[]): readonly CountedHash[] {
  return [...hashes.filter(({ key }) => key !== allFilesKey), unknownMarker];
}

/** Stores the hashes, and the `content` that follows from them. `reason` is used if that content is "unknown". */
function setHashes(trace: Trace, counted: readonly CountedHash[], reason: UnconfirmedReason): Trace {
  const hashes = formatTraceHashes(counted);
  const content = computeContent(trace.content, counted);
  // A change that is whole again has no `changedBy` and no `loss`.
  if (content === "whole") return { hashes, content, ranges: trace.ranges, unknownReason: undefined };
  return { ...trace, hashes, content, unknownReason: content === "unknown" ? pickUnknownReason(trace, reason) : undefined };
}

/** The counts decide, except that an undone or unknown change never becomes "partial". */
function computeContent(previous: Trace["content"], hashes: readonly CountedHash[]): Trace["content"] {
  const counted = classifyCounts(hashes);
  if (counted === "whole" || counted === "undone") return counted;
  if (previous === "whole" || previous === "partial") return counted;
  // An undone change counts again only if its own lines come back. A newer value at their position does not count.
  const isPartlyBack = hashes.some((it) => isLineHash(it) && it.delta > 0 && it.remaining > 0);
  return isPartlyBack ? "unknown" : previous;
}

/** `remaining / delta` is the share of a hash that is still in effect, for added and removed lines alike. */
function classifyCounts(hashes: readonly CountedHash[]): Trace["content"] {
  const lines = hashes.filter(isLineHash);
  if (lines.length > 0 && lines.every(({ delta, remaining }) => remaining / delta <= 0)) return "undone";
  if (hashes.every(({ delta, remaining }) => remaining / delta >= 1)) return "whole";
  const hasUnknownMarker = hashes.some(({ key, remaining }) => key === allFilesKey && remaining === 0);
  return lines.length === 0 || hasUnknownMarker ? "unknown" : "partial";
}
