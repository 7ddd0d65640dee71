import { hashLength, shortHash } from "../fleet/short-hash.ts";
import { type Block, type ChangedFile, addCount } from "../git/landing.ts";
import { type Blocks, type Meeting, meetingOf, spansOf } from "./spans.ts";
import type { UnconfirmedReason } from "./unconfirmed.ts";

// A trace says whether a change is still there. It is found from diffs and not from commit messages, because most changes are
// undone by hand.

/** What is left of a change in a later commit. */
export interface Trace {
  /** A list of `CountedHash`, kept as text because every stream holds and stores some hundred hashes. */
  readonly hashes: string;
  /** undone: every added line is gone, and every removed line is back. The change stays undone until a line returns. */
  readonly content: "whole" | "partial" | "undone" | "unknown";
  /** Why `content` is "unknown". Absent otherwise, and in data from an earlier release. */
  readonly unknownReason?: UnconfirmedReason | undefined;
  /** The last landing that took something from the change, or the landing that undid it: "#14", or a short SHA. */
  readonly changedBy?: string | undefined;
  /** How `changedBy` took lines from the change. Absent if no line was seen to go. */
  readonly loss?: (typeof losses)[number] | undefined;
  /** The line numbers of the change (spans.ts). Absent if they are not known. */
  readonly spans?: string | undefined;
}

/**
 * - inverse: the later landing takes back the whole change, and does nothing else.
 * - overwrite: the change only added lines, and other lines have replaced them.
 * - bump: later landings have only set newer versions.
 * - edit: anything else.
 */
export const losses = ["inverse", "overwrite", "bump", "edit"] as const;

/** A landing's diff, in which every path and every line is replaced by its hash. */
export interface Diff {
  /** By the hashes of a file and a line: how often the line was added (above 0) or removed (below 0). */
  readonly lines: ReadonlyMap<string, number>;
  /** The hashes of the changed files' paths. */
  readonly files: ReadonlySet<string>;
  /** All files in which the diff can affect a trace. After `diffWithout`, these can be more than `files`. */
  readonly reach: readonly string[];
  /** The files whose change `lines` cannot show: they are binary, too large, moved, or only reordered. */
  readonly opaque: ReadonlySet<string>;
  readonly blocks: Blocks;
  /** The files in which the diff only sets versions. */
  readonly bumped: ReadonlySet<string>;
  /** True if the diff removes more lines than `lines` shows, because it also adds equal lines. */
  readonly movesLines: boolean;
}

/**
 * The hash of a line that a change added (`made` above 0) or removed (below 0). `left` begins as `made`, and later diffs add
 * their counts to it. A key that is only a path's hash means the whole file, and any later change of that file sets `left` to 0.
 */
interface CountedHash {
  readonly key: string;
  readonly made: number;
  readonly left: number;
}

/** A change with more lines is traced by a sample of its lines, and by its files as wholes. */
export const hashesMax = 32;
/** The key that means all files at once. Once its `left` is 0, the change can never be found whole again. */
const everyFile = "*";
const doubt: CountedHash = { key: everyFile, made: 1, left: 0 };

export function diffOf(changed: readonly ChangedFile[]): Diff {
  const [lines, files, opaque] = [new Map<string, number>(), new Set<string>(), new Set<string>()];
  const [blocks, bumped] = [new Map<string, readonly Block[] | null>(), new Set<string>()];
  for (const it of changed) {
    const [file, oldFile] = [shortHash(it.path), shortHash(it.oldPath)];
    const own = Object.entries(it.lines);
    for (const [line, count] of own) addCount(lines, file + line, count);
    const known = files.has(file) || file !== oldFile ? null : (it.blocks ?? null);
    blocks.set(file, known).set(oldFile, known);
    if (it.isBump === true) bumped.add(file);
    files.add(file).add(oldFile);
    if (own.length === 0 || file !== oldFile) opaque.add(file).add(oldFile);
  }
  return { lines, files, opaque, blocks, bumped, reach: [...files], movesLines: changed.some(movesLines) };
}

function movesLines({ lines, blocks = [] }: ChangedFile): boolean {
  const counted = Object.values(lines).reduce((sum, count) => sum - Math.min(count, 0), 0);
  return blocks.reduce((sum, it) => sum + it.removed, 0) > counted;
}

/** `diff` minus the diffs in `parts`. */
export function diffWithout(diff: Diff, parts: readonly Diff[]): Diff {
  if (parts.length === 0) return diff;
  const lines = new Map(diff.lines);
  for (const part of parts) for (const [key, count] of part.lines) addCount(lines, key, -count);
  const isOwn = (file: string) => parts.every((it) => !it.files.has(file));
  const reach = [diff, ...parts].flatMap((it) => it.reach);
  return {
    ...diff,
    lines,
    files: new Set([...diff.files].filter(isOwn)),
    opaque: new Set([...diff.opaque].filter(isOwn)),
    reach,
  };
}

/** The trace of a change in its own commit. `diff` is null if it is not known. */
export function traceOf(diff: Diff | null, { isCarried } = { isCarried: false }): Trace {
  if (diff === null) return withoutHashes({ hashes: "", content: "whole" });
  // Sorting by the line's hash, without the file's hash, spreads the sample over all files.
  const byLine = ([one]: [string, number], [other]: [string, number]) =>
    one.slice(hashLength) < other.slice(hashLength) ? -1 : 1;
  const sample = [...diff.lines].sort(byLine).slice(0, hashesMax);
  const files = [...(diff.lines.size > hashesMax ? diff.files : diff.opaque)];
  const wholes = (files.length > hashesMax ? [everyFile] : files).map((it) => [it, 1] as const);
  const hashes = textOf([...sample, ...wholes].map(([key, made]) => ({ key, made, left: made })));
  return { hashes, content: "whole", spans: spansOf(diff.blocks, { isFollowed: !isCarried }) };
}

export interface LaterChange {
  /** null if the landing's diff cannot be read. */
  readonly diff: Diff | null;
  /** 1 if the landing arrives; -1 if Fleet moves to a commit without the landing. */
  readonly direction: 1 | -1;
  readonly name: string;
  /** False if all the landing's files plainly belong to something other than this GitRepo. */
  readonly mayConcern: boolean;
  /** The landing's own trace, which has only its files in the GitRepo. */
  readonly own: Trace;
  /** False if the diff's line numbers are those of another branch, or Fleet goes back. */
  readonly isNext: boolean;
}

/** What is left of a change after a later landing. Returns `trace` itself if that landing leaves the change alone. */
export function traceAfter(trace: Trace, later: LaterChange): Trace {
  const { diff, direction, name, mayConcern } = later;
  if (diff === null) return markUnknown(trace, "diffUnavailable");
  if (!mayHit(trace, diff, mayConcern)) return trace;
  const before = hashesIn(trace);
  const meeting = meetingOf(trace.spans, diff.blocks, later.isNext);
  const { spans, apart, isInPlace } = meeting;
  // Equal lines in another place do not bring a change back.
  if (trace.content === "undone" && trace.loss !== undefined && !meeting.mayRestore) return { ...trace, spans };
  const isInverse = isInPlace && !hasSecondCopy(before, later) && isInverseOf(before, later);
  const countFor = (hash: CountedHash) => {
    const { key, left } = hash;
    if (apart.has(fileOf(hash))) return 0;
    const isWiped = isInverse || (key === everyFile ? mayConcern : diff.files.has(key));
    return isWiped ? -left : direction * (diff.lines.get(key) ?? 0);
  };
  const taken = trace.content === "undone" ? [] : before.filter((it) => countFor(it) * it.made < 0);
  const hit = { trace, diff, meeting, taken };
  const isUnreadable = isUncountedEdit(hit) || before.some((it) => diff.opaque.has(fileOf(it)) && !apart.has(fileOf(it)));
  if (!isUnreadable && !isInverse && before.every((it) => countFor(it) === 0))
    return spans === trace.spans ? trace : { ...trace, spans };
  const hashes = before.map((it) => ({ ...it, left: it.left + countFor(it) }));
  const after = traceWith(isUnreadable ? withDoubt(hashes) : hashes, {
    ...trace,
    spans,
    ...(taken.length > 0 && { changedBy: name }),
    ...(takesLine(hit) && { changedBy: name, loss: lossOf(hit, hashes) }),
    ...(isInverse && { loss: "inverse" }),
  });
  const isTraced = isUnreadable || before.every((it) => it.key !== everyFile);
  return withReason(after, trace, isTraced ? "linesChanged" : "notTraced");
}

/** A quick test that does not parse the hashes. Most landings are for other files, and must cost little. */
function mayHit({ hashes }: Trace, diff: Diff, mayConcern: boolean): boolean {
  return (mayConcern && hashes.includes(everyFile)) || diff.reach.some((it) => hashes.includes(it));
}

/** A promotion can list a change that is here already. A revert in the same promotion then takes back only that second copy. */
function hasSecondCopy(hashes: readonly CountedHash[], { isNext }: LaterChange): boolean {
  return !isNext && hashes.every((it) => it.left / it.made > 1);
}

/** A later diff that touches the files of a traced change. */
interface Hit {
  readonly trace: Trace;
  readonly diff: Diff;
  readonly meeting: Meeting;
  /** The hashes of the trace that the diff takes back. */
  readonly taken: readonly CountedHash[];
}

function takesLine(hit: Hit): boolean {
  return isUncountedEdit(hit) || removesOwnLine(hit) || hit.taken.some(isLine);
}

/** True if only line numbers show the edit: the diff moves an equal line elsewhere, or sets a removed key to another value. */
function isUncountedEdit(hit: Hit): boolean {
  const { trace, meeting, taken } = hit;
  return (removesOwnLine(hit) || (meeting.fillsGap && trace.content === "whole")) && taken.length === 0;
}

/** Line numbers alone do not prove the removal, because a span also covers lines that other changes have inserted into it. */
function removesOwnLine({ trace, diff, meeting, taken }: Hit): boolean {
  return meeting.removesLine && trace.content === "whole" && (taken.length > 0 || diff.movesLines);
}

/** How the diff took lines from the change (see `losses`). `after` are the change's hashes with the diff counted in. */
function lossOf({ trace, diff, meeting, taken }: Hit, after: readonly CountedHash[]): Trace["loss"] {
  if (meeting.replacesLine && after.every((it) => it.made > 0) && contentOf(after) === "undone") return "overwrite";
  const isBump = trace.loss !== "edit" && taken.length > 0 && taken.every((it) => diff.bumped.has(fileOf(it)));
  return isBump ? "bump" : "edit";
}

/** True if the later change is the exact inverse. This also works for large changes: both have the same sample and files. */
function isInverseOf(hashes: readonly CountedHash[], { own, direction }: LaterChange): boolean {
  const [mine = [], theirs = []] = [hashes, hashesIn(own)].map((all) => all.filter((it) => it.key !== everyFile));
  const isTakenBack = (hash: CountedHash) =>
    theirs.some((it) => it.key === hash.key && (!isLine(it) || direction * it.made === -hash.made));
  return mine.some(isLine) && mine.length === theirs.length && mine.every(isTakenBack);
}

/** True if none of the lines that the change added is left. */
export function isOverwritten(trace: Trace): boolean {
  const added = hashesIn(trace).filter((it) => isLine(it) && it.made > 0);
  return added.length > 0 && added.every((it) => it.left <= 0);
}

/** The trace of a change that unknown diffs may have touched. Its content is "unknown", unless it was undone already. */
export function markUnknown(trace: Trace, reason: UnconfirmedReason | undefined): Trace {
  const content = trace.content === "undone" ? "undone" : "unknown";
  return withReason({ ...trace, spans: undefined, hashes: textOf([doubt]), content }, trace, reason);
}

/** A trace keeps the reason for which it first became unknown. */
function withReason(after: Trace, before: Trace, reason: UnconfirmedReason | undefined): Trace {
  const first = before.content === "unknown" ? before.unknownReason : reason;
  return { ...after, unknownReason: after.content === "unknown" ? first : undefined };
}

/** Drops the hashes to save space. `content` stays as it is until the next landing that may concern the GitRepo. */
export function withoutHashes(trace: Trace): Trace {
  return trace.content === "unknown"
    ? markUnknown(trace, undefined)
    : { ...trace, unknownReason: undefined, spans: undefined, hashes: textOf([{ key: everyFile, made: 1, left: 1 }]) };
}

/** The keys of the lines that the change added or removed, with the count of each. */
export function linesOf(trace: Trace): readonly Pick<CountedHash, "key" | "made">[] {
  return hashesIn(trace).filter(isLine);
}

export function hasFile(trace: Trace, path: string): boolean {
  return hashesIn(trace).some((it) => fileOf(it) === shortHash(path));
}

export function countHashes({ hashes }: Trace): number {
  return hashes.split(" ").length;
}

function traceWith(hashes: readonly CountedHash[], before: Trace): Trace {
  const found = contentOf(hashes);
  if (found === "whole") return { hashes: textOf(hashes), content: found, spans: before.spans };
  if (found === "undone" || before.content === "whole" || before.content === "partial")
    return { ...before, hashes: textOf(hashes), content: found };
  // A change that was undone counts again only if its own lines come back. A newer value in their place does not count.
  const isPartlyBack = hashes.some((it) => isLine(it) && it.made > 0 && it.left > 0);
  return { ...before, hashes: textOf(hashes), content: isPartlyBack ? "unknown" : before.content };
}

function contentOf(hashes: readonly CountedHash[]): Trace["content"] {
  const lines = hashes.filter(isLine);
  if (lines.length > 0 && lines.every(({ made, left }) => left / made <= 0)) return "undone";
  if (hashes.every(({ made, left }) => left / made >= 1)) return "whole";
  return lines.length === 0 || hashes.some(({ key, left }) => key === everyFile && left === 0) ? "unknown" : "partial";
}

function withDoubt(hashes: readonly CountedHash[]): readonly CountedHash[] {
  return [...hashes.filter(({ key }) => key !== everyFile), doubt];
}

function fileOf({ key }: CountedHash): string {
  return key.slice(0, hashLength);
}

function isLine({ key }: CountedHash): boolean {
  return key.length > hashLength;
}

/** `KEY,MADE` for each hash, and `KEY,MADE,LEFT` once the two differ. */
function textOf(hashes: readonly CountedHash[]): string {
  return hashes.map(({ key, made, left }) => (left === made ? `${key},${made}` : `${key},${made},${left}`)).join(" ");
}

function hashesIn({ hashes }: Trace): readonly CountedHash[] {
  if (hashes === "") return [];
  return hashes.split(" ").map((text) => {
    const [key = "", made, left = made] = text.split(",");
    return { key, made: Number(made), left: Number(left) };
  });
}
