import { toShortHash } from "../fleet/short-hash.ts";
import { type DiffBlock, type ChangedFile, addCount } from "../git/landing.ts";
import type { BlocksByFile } from "./line-ranges.ts";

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

export function buildHashedDiff(changed: readonly ChangedFile[]): HashedDiff {
  const lines = new Map<string, number>();
  const files = new Set<string>();
  const opaqueFiles = new Set<string>();
  const bumpedFiles = new Set<string>();
  const blocks = new Map<string, readonly DiffBlock[] | null>();
  for (const it of changed) {
    const file = toShortHash(it.path);
    const oldFile = toShortHash(it.oldPath);
    const isMoved = file !== oldFile;
    const lineCounts = Object.entries(it.lines);
    for (const [line, count] of lineCounts) addCount(lines, file + line, count);
    // A file is listed again for each rebased commit that changes it, and each commit has its own line numbers.
    const knownBlocks = files.has(file) || isMoved ? null : (it.blocks ?? null);
    blocks.set(file, knownBlocks).set(oldFile, knownBlocks);
    files.add(file).add(oldFile);
    if (it.isBump === true) bumpedFiles.add(file);
    if (lineCounts.length === 0 || isMoved) opaqueFiles.add(file).add(oldFile);
  }
  return { lines, files, opaqueFiles, blocks, bumpedFiles, affectedFiles: [...files], movesLines: changed.some(movesLines) };
}

function movesLines({ lines, blocks = [] }: ChangedFile): boolean {
  const counted = Object.values(lines).reduce((sum, count) => sum - Math.min(count, 0), 0);
  return blocks.reduce((sum, it) => sum + it.removed, 0) > counted;
}

/** What `diff` changes in addition to `parts`: for example, a promotion without the pull requests that it carries. */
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
