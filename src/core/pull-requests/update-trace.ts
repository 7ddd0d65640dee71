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

// Applies a later landing to the trace of an earlier change. If #1 adds `limit: 20`, its trace has a hash of that line, with
// `delta` +1 (what #1 did) and `remaining` +1 (what is left of it). If #2 removes the line, `remaining` becomes 0: #1 is undone.
// A hash stands for one line, for one file (of a change that is too large, or has no lines), or for all files (`allFilesKey`).
// The last two only record whether anything has touched them. update-trace.test.ts has real lines for each case in this file.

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
  /**
   * The hashes that the diff counts against: it removes a line that the change added, adds one that the change removed, or
   * touches what a file hash or `allFilesKey` stands for.
   */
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
  const reasonIfUnknown = effect.hashes.some(isAllFilesHash) ? "notTraced" : "linesChanged";
  return setHashes(edited, effect.hashes, reasonIfUnknown);
}

/** True for the hash that stands for all files. A trace has it if its other hashes, if any, do not cover the whole change. */
function isAllFilesHash({ key }: CountedHash): boolean {
  return key === allFilesKey;
}

/** Most landings change other files and must be cheap to process, so this searches the hashes without parsing them. */
function changesOnlyOtherFiles({ hashes }: Trace, diff: HashedDiff, { mayAffectGitRepo }: LaterChange): boolean {
  if (mayAffectGitRepo && hashes.includes(allFilesKey)) return false;
  return !diff.affectedFiles.some((it) => hashes.includes(it));
}

/** If `limit: 20` was added and then reverted, a later `limit: 20` under another YAML key does not restore that change. */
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
  // The diff removes a line within the change's ranges, yet no count has dropped. Either another landing had inserted that line
  // there, or it is the change's own line and the diff adds it again elsewhere. The latter requires a diff that moves lines.
  const mayMoveOwnLine = overlap.removesLine && diff.movesLines;
  // `fillsGap`: for example, the change removed `limit: 20`, and the diff puts `limit: 30` in its place.
  return mayMoveOwnLine || overlap.fillsGap;
}

function changesOnlyOtherLines({ isInverse, changesCounts }: DiffEffect): boolean {
  return !isInverse && !changesCounts;
}

function computeEffect(compared: Pick<DiffEffect, "trace" | "diff" | "overlap">, later: LaterChange): DiffEffect {
  const { trace, diff, overlap } = compared;
  const before = parseTraceHashes(trace);
  // Opposite lines are a revert only at the change's own position, and not under another YAML key.
  const isInverse = overlap.touchesAllFiles && !isCountedTwice(before, later) && isInverseOf(before, later);

  /** What the diff adds to the hash's `remaining`. */
  const getCountChange = (hash: CountedHash): number => {
    const dropToZero = -hash.remaining;
    if (overlap.untouchedFiles.has(getFileHash(hash))) return 0;
    if (isInverse) return dropToZero;
    if (isLineHash(hash)) return later.direction * (diff.lines.get(hash.key) ?? 0);
    if (isAllFilesHash(hash)) return later.mayAffectGitRepo ? dropToZero : 0;
    // The hash stands for one file.
    return diff.files.has(hash.key) ? dropToZero : 0;
  };
  return {
    ...compared,
    isInverse,
    hashes: before.map((it) => ({ ...it, remaining: it.remaining + getCountChange(it) })),
    changesCounts: before.some((it) => getCountChange(it) !== 0),
    // An undone change has nothing left to revert. Otherwise a count change with the opposite sign of `delta` reverts the hash.
    reverted: trace.content === "undone" ? [] : before.filter((it) => getCountChange(it) * it.delta < 0),
  };
}

/** 1 if the hash is in effect as the change left it, 0 if it is undone, and 2 if its line was added (or removed) twice. */
function getShareInEffect({ remaining, delta }: CountedHash): number {
  return remaining / delta;
}

/**
 * Example: #1 has added `limit: 20` on this branch. A promotion then brings two landings from another branch: one adds the same
 * line, so that it is counted twice, and one reverts that. This revert only cancels the second count, and does not undo #1.
 */
function isCountedTwice(hashes: readonly CountedHash[], { isNextCommit }: LaterChange): boolean {
  return !isNextCommit && hashes.every((it) => getShareInEffect(it) > 1);
}

/** True if both have the same hashes, with opposite line counts. A large change and its revert have the same sample too. */
function isInverseOf(hashes: readonly CountedHash[], { ownTrace, direction }: LaterChange): boolean {
  const earlier = hashes.filter((it) => !isAllFilesHash(it));
  const later = parseTraceHashes(ownTrace).filter((it) => !isAllFilesHash(it));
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
  if (reverted.some(isLineHash) || isUncountedEdit(effect)) return true;
  // A large change has line hashes for only a sample of its lines. The removal of any other line reverts only the file's hash,
  // as every edit of that file does. But the ranges cover all lines, and show whether the removed line was one of the change's.
  const revertsFileHash = reverted.some((it) => !isLineHash(it));
  return trace.content === "whole" && revertsFileHash && overlap.removesLine;
}

/** True if the change only added lines, and the diff has replaced all of them. */
function isOverwrite({ overlap, hashes }: DiffEffect): boolean {
  return overlap.replacesLine && hashes.every((it) => it.delta > 0) && classifyCounts(hashes) === "undone";
}

/** True if the diff only sets versions in the files in which it reverts lines, and no earlier landing made another edit. */
function isVersionBump({ trace, diff, reverted }: DiffEffect): boolean {
  return trace.loss !== "edit" && reverted.length > 0 && reverted.every((it) => diff.bumpedFiles.has(getFileHash(it)));
}

/** The marker is `allFilesKey` with `remaining` 0. No diff raises that count, so the trace cannot be counted as "whole" again. */
function addUnknownMarker(hashes: readonly CountedHash[]): readonly CountedHash[] {
  return [...hashes.filter((it) => !isAllFilesHash(it)), unknownMarker];
}

/** Stores the hashes, and the `content` that follows from them. `reason` is used if that content is "unknown". */
function setHashes(trace: Trace, counted: readonly CountedHash[], reason: UnconfirmedReason): Trace {
  const hashes = formatTraceHashes(counted);
  const content = computeContent(trace.content, counted);
  // A change that is whole again has no `changedBy` and no `loss`.
  if (content === "whole") return { hashes, content, ranges: trace.ranges, unknownReason: undefined };
  return { ...trace, hashes, content, unknownReason: content === "unknown" ? pickUnknownReason(trace, reason) : undefined };
}

/** The counts decide. If they show neither "whole" nor "undone", the result also depends on the previous content. */
function computeContent(previous: Trace["content"], hashes: readonly CountedHash[]): Trace["content"] {
  const counted = classifyCounts(hashes);
  if (counted === "whole" || counted === "undone") return counted;
  if (previous === "whole" || previous === "partial") return counted;
  if (previous === "unknown") return "unknown";
  // The change was undone: say, `size: 1` to `size: 2` was reverted. A later `size: 3` removes `size: 1` again, but brings back
  // nothing that the change added, so it stays undone. If some added lines do come back, it is unknown whether the change has.
  const isAddedLineBack = hashes.some((it) => isLineHash(it) && it.delta > 0 && it.remaining > 0);
  return isAddedLineBack ? "unknown" : "undone";
}

function classifyCounts(hashes: readonly CountedHash[]): Trace["content"] {
  const lines = hashes.filter(isLineHash);
  if (lines.length > 0 && lines.every((it) => getShareInEffect(it) <= 0)) return "undone";
  if (hashes.every((it) => getShareInEffect(it) >= 1)) return "whole";
  // Something was touched. Only line hashes can show that a part of the change remains, and only without the unknown marker.
  const hasUnknownMarker = hashes.some((it) => isAllFilesHash(it) && it.remaining === 0);
  return lines.length === 0 || hasUnknownMarker ? "unknown" : "partial";
}
