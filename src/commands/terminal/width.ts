import { ellipsis } from "../../core/text/truncate.ts";

const segmenter = new Intl.Segmenter();
const narrow = /^[ -~…]*$/;
const eastAsian = String.raw`[\p{sc=Han}\p{sc=Hangul}\u2e80-\u33ff\ua000-\ua4cf\ufe10-\ufe19\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{1b000}-\u{1b2ff}\u{1f200}-\u{1f265}]`;
const wide = new RegExp(String.raw`^(?:\p{RGI_Emoji}|\p{Emoji_Presentation}|[${eastAsian}--[\uff61-\uffdc]])`, "v");

/** A grapheme looks like one character: a letter with its accents, a flag, or a family of emoji. */
function splitGraphemes(text: string): readonly string[] {
  return narrow.test(text) ? text.split("") : Array.from(segmenter.segment(text), (it) => it.segment);
}

/** Terminals give two cells to East Asian characters and emoji, and none to accents. */
export function getDisplayWidth(text: string): number {
  if (narrow.test(text)) return text.length;
  const countCells = (it: string) => (wide.test(it) ? 2 : Array.from(it.replaceAll(/[\p{Mn}\p{Me}\p{Cf}]/gu, "")).length);
  return splitGraphemes(text).reduce((sum, it) => sum + countCells(it), 0);
}

/** As many of the first characters as fit. */
function takeFitting(characters: readonly string[], width: number): readonly string[] {
  let used = 0;
  const end = characters.findIndex((it) => (used += getDisplayWidth(it)) > width);
  return end === -1 ? characters : characters.slice(0, end);
}

/** A word with a digit is kept whole or not at all, because "1.2" of "1.20.3" would be read as another version. */
export function truncateEnd(text: string, width: number): string {
  if (getDisplayWidth(text) <= width) return text;
  const kept = takeFitting(splitGraphemes(text), width - 1).join("");
  const isInWord = /^[!-~]/.test(text.slice(kept.length));
  return `${(isInWord ? kept.replace(/[!-~]+$/, (word) => (/\d/.test(word) ? "" : word)) : kept).trimEnd()}${ellipsis}`;
}

/**
 * Truncates each name that is wider than `width`. It removes the middle, or another part if two names would then look the same.
 * At width 9, `payments-production` becomes `paym…tion`.
 */
export function truncateNames(names: readonly string[], width: number): ReadonlyMap<string, string> {
  const long = [...new Set(names)]
    .filter((it) => getDisplayWidth(it) > width)
    .map((name) => ({ name, characters: splitGraphemes(name) }));
  const keepEnds = (head: number) => (all: readonly string[]) =>
    [...takeFitting(all, head), ellipsis, ...takeFitting(all.toReversed(), width - 1 - head).toReversed()].join("");
  const keepMiddle = (start: number) => (all: readonly string[]) =>
    [ellipsis, ...takeFitting(all.slice(start), width - 2), ellipsis].join("");
  const half = Math.floor(width / 2);
  const heads = Array.from({ length: width }, (_, it) => it).sort((one, other) => Math.abs(one - half) - Math.abs(other - half));
  const longest = long.reduce((max, it) => Math.max(max, it.characters.length), 0);
  const starts = Array.from({ length: width > 2 ? Math.max(0, longest - width) : 0 }, (_, it) => it + 1);
  const shown = new Map<string, string>();
  const taken = new Set<string>();
  for (const cut of [...heads.map(keepEnds), ...starts.map(keepMiddle)]) {
    if (shown.size === long.length) break;
    for (const [text, [only, other]] of Map.groupBy(long, (it) => cut(it.characters))) {
      if (only === undefined || other !== undefined || shown.has(only.name) || taken.has(text)) continue;
      shown.set(only.name, text);
      taken.add(text);
    }
  }
  return new Map(long.map(({ name, characters }) => [name, shown.get(name) ?? keepEnds(half)(characters)]));
}

/** Breaks a text between words. Only a word that is longer than a whole line is broken itself. */
export function wrapText(text: string, width: number): readonly string[] {
  if (getDisplayWidth(text) <= width) return [text];
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && getDisplayWidth(joined) <= width) lines[lines.length - 1] = joined;
    else
      for (let rest = splitGraphemes(word); rest.length > 0;) {
        const count = Math.max(1, takeFitting(rest, width).length);
        lines.push(rest.slice(0, count).join(""));
        rest = rest.slice(count);
      }
  }
  return lines;
}
