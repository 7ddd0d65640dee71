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
 * At width 9:
 * - `payments-production` alone becomes `paym…tion`.
 * - `shop-eu-production` and `shop-us-production` would both become `shop…tion`, so they become `shop-e…on` and `shop-u…on`.
 */
export function truncateNames(names: readonly string[], width: number): ReadonlyMap<string, string> {
  const long = [...new Set(names)]
    .filter((it) => getDisplayWidth(it) > width)
    .map((name) => ({ name, characters: splitGraphemes(name) }));
  const longest = long.reduce((max, it) => Math.max(max, it.characters.length), 0);
  const shortNames = new Map<string, string>();
  const taken = new Set<string>();
  for (const cut of listCuts(width, longest)) {
    if (shortNames.size === long.length) break;
    for (const [text, [only, other]] of Map.groupBy(long, (it) => applyCut(it.characters, cut, width))) {
      const isUnique = only !== undefined && other === undefined && !taken.has(text);
      if (!isUnique || shortNames.has(only.name)) continue;
      shortNames.set(only.name, text);
      taken.add(text);
    }
  }
  const defaultCut = { headWidth: Math.floor(width / 2) };
  return new Map(long.map(({ name, characters }) => [name, shortNames.get(name) ?? applyCut(characters, defaultCut, width)]));
}

/** Keeps both ends of a name (`headWidth: 4` gives `paym…tion`), or its middle (`skipped: 4` gives `…ents-pr…`). */
type Cut = { readonly headWidth: number } | { readonly skipped: number };

/** The possible cuts in order of preference: first those that keep both ends, starting with the most even split. */
function listCuts(width: number, longestName: number): readonly Cut[] {
  const half = Math.floor(width / 2);
  const keepingEnds = Array.from({ length: width }, (_, headWidth) => ({ headWidth }));
  keepingEnds.sort((one, other) => Math.abs(one.headWidth - half) - Math.abs(other.headWidth - half));
  const skippedMax = width > 2 ? Math.max(0, longestName - width) : 0;
  return [...keepingEnds, ...Array.from({ length: skippedMax }, (_, index) => ({ skipped: index + 1 }))];
}

function applyCut(characters: readonly string[], cut: Cut, width: number): string {
  if ("skipped" in cut) return [ellipsis, ...takeFitting(characters.slice(cut.skipped), width - 2), ellipsis].join("");
  const tail = takeFitting(characters.toReversed(), width - 1 - cut.headWidth).toReversed();
  return [...takeFitting(characters, cut.headWidth), ellipsis, ...tail].join("");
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
