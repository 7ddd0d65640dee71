import { hashLength } from "../fleet/short-hash.ts";
import type { Block } from "../git/landing.ts";

// A file can have the same line under several YAML keys. Line numbers show whether a later diff touches the lines of a change, or
// only equal lines elsewhere.

/** By the hash of a file: its changed blocks. null if they are not known, or several commits have changed the file. */
export type Blocks = ReadonlyMap<string, readonly Block[] | null>;

/** Adjacent lines that a change added, or the lines that have replaced them. The length is 0 where lines were only removed. */
interface Span {
  readonly file: string;
  readonly line: number;
  readonly length: number;
  /** True while the lines are known to be at `line`. Otherwise `line` is their last known position. */
  readonly isFollowed: boolean;
}

/** A change in more places has no spans, and its lines are only counted. */
const spansMax = 12;

/** The spans of a change in its own commit, as text. Line numbers from another branch cannot be followed. */
export function spansOf(blocks: Blocks, { isFollowed }: Pick<Span, "isFollowed">): string | undefined {
  const spans = [...blocks].flatMap(([file, own]) =>
    (own ?? []).map((it, index, all) => ({ file, line: it.line + growthOf(all.slice(0, index)), length: it.added, isFollowed })),
  );
  return spans.length > spansMax ? undefined : textOf(spans);
}

/** Where the blocks of a later diff lie, compared with the lines of a change. */
export interface Meeting {
  readonly spans: string | undefined;
  /** The files in which the diff is known to leave the change alone. */
  readonly apart: ReadonlySet<string>;
  /** False if, in some file, the diff does not touch the last known position of the change. */
  readonly isInPlace: boolean;
  /** Like `isInPlace`, but also false if the diff is known only to edit or remove the lines next to that position. */
  readonly mayRestore: boolean;
  /** True if the diff is known to remove a line of the spans. */
  readonly removesLine: boolean;
  /** True if the diff is known to put lines where the change only removed some. */
  readonly fillsGap: boolean;
  /** True if the diff puts other lines where the change's lines stood. */
  readonly replacesLine: boolean;
}

/** Compares the spans in `text` with a later diff. `isNext`: the diff's base is the commit in which the spans are measured. */
export function meetingOf(text: string | undefined, blocks: Blocks, isNext: boolean): Meeting {
  const met = spansIn(text).map((span) => {
    const own = blocks.get(span.file);
    const end = span.line + span.length;
    const near = own?.filter((it) => it.line <= end && it.line + it.removed >= span.line);
    const within = near?.filter((it) => span.length === 0 || (it.line < end && it.line + it.removed > span.line)) ?? [];
    const isExact = span.isFollowed && isNext && own !== null;
    const moved = own === undefined ? span : isExact ? followed(span, { own, within }) : { ...span, isFollowed: false };
    const removing = within.filter((it) => span.length > 0 && it.removed > 0);
    return {
      moved,
      isExact,
      isFar: near?.length === 0,
      isBeside: isExact && within.length === 0 && near?.every((it) => it.added <= it.removed) === true,
      removing,
      isFilled: span.length === 0 && within.some((it) => it.added > it.removed),
    };
  });
  const byFile = [...Map.groupBy(met, (it) => it.moved.file)];
  // A line that was only removed can come back anywhere.
  const apart = byFile.filter(([, all]) => all.every((it) => it.isExact && it.isFar && it.moved.length > 0));
  return {
    spans: textOf(met.map((it) => it.moved)),
    apart: new Set(apart.map(([file]) => file)),
    isInPlace: byFile.every(([, all]) => all.some((it) => !it.isFar)),
    mayRestore: byFile.every(([, all]) => all.some((it) => !it.isFar && !it.isBeside)),
    removesLine: met.some((it) => it.isExact && it.removing.length > 0),
    fillsGap: met.some((it) => it.isExact && it.isFilled),
    replacesLine: met.some((it) => it.removing.some((block) => block.added > 0)),
  };
}

/** The span after a diff. `own` are all blocks of the span's file. The span grows to cover the blocks `within` it. */
function followed(span: Span, { own, within }: { own: readonly Block[]; within: readonly Block[] }): Span {
  const start = Math.min(span.line, ...within.map((it) => it.line));
  const end = Math.max(span.line + span.length, ...within.map((it) => it.line + it.removed));
  const above = own.filter((it) => it.line <= span.line && !within.includes(it));
  return { ...span, line: start + growthOf(above), length: end - start + growthOf(within) };
}

function growthOf(blocks: readonly Block[]): number {
  return blocks.reduce((sum, it) => sum + it.added - it.removed, 0);
}

/** `FILE` and `LINE+LENGTH` for each span, with `~` in place of `+` once it is not followed. */
function textOf(spans: readonly Span[]): string | undefined {
  return spans.map((it) => `${it.file}${it.line}${it.isFollowed ? "+" : "~"}${it.length}`).join(" ") || undefined;
}

function spansIn(text: string | undefined): readonly Span[] {
  return (text?.split(" ") ?? []).map((word) => {
    const [line, length] = word.slice(hashLength).split(/[+~]/);
    return { file: word.slice(0, hashLength), line: Number(line), length: Number(length), isFollowed: word.includes("+") };
  });
}
