import { RE2JS } from "@bufbuild/re2";

/** RE2's tokens: quoted text, an escape, a class, flags, the start of a group, a repetition, or a single character. */
const tokens =
  /\\Q[^]*?(?:\\E|$)|\\[pPx]\{[^}]*\}|\\[^]|\[\^?\]?(?:\[:[^\]]*:\]|\\[^]|[^\]\\])*\]|(?<flags>\(\?[a-zA-Z-]*\))|(?<open>\((?:\?[a-zA-Z-]*:)?)|(?<close>\))|(?<sign>[*+?|])|\{(?<min>\d+)(?:,(?<max>\d*))?\}|[^]/gu;

/** A range in a class, with the character that it ends at. */
const ranges = /(?:\\x\{[^}]*\}|\\[^]|[^\\])-(?<end>\\x\{[^}]*\}|\\[^]|[^\\])/gu;
const unicodeClasses = /\\[pP]/gu;
const ignoresCase = /\(\?[a-zA-Z]*i/u;

/** One step for the start of a group, and one for its end. */
const groupSize = 2;
/** A Unicode class has hundreds of ranges, which are merged with its neighbours (measured: about 0.3 ms). */
const unicodeClassSize = 100;
/** To ignore case, RE2 visits each letter of a non-ASCII range, up to the last that has a case (measured: about 0.2 µs each). */
const foldedCharactersPerStep = 20;
const lastFolded = 0x1_e9_43;

/**
 * An upper bound for the steps in RE2's program for a pattern. RE2 expands repetitions: `(ab){3}` becomes `ababab`. Computed
 * without compiling, because compiling takes about 10 µs for each step.
 */
export function estimatePatternSize(pattern: string): number {
  const isFolded = ignoresCase.test(pattern);
  /** The size of each open group. */
  const sums = [0];
  const add = (size: number) => sums.push((sums.pop() ?? 0) + size);
  /** The size of the last item, which a following `{n}` would repeat. */
  let last = 0;
  for (const { 0: token, groups = {} } of pattern.matchAll(tokens)) {
    if (groups["flags"] !== undefined) continue;
    if (groups["open"] !== undefined) sums.push(groupSize);
    else if (groups["close"] !== undefined) {
      // The content of an empty group is a step too.
      last = sums.length > 1 ? Math.max(groupSize + 1, sums.pop() ?? 0) : 0;
      add(last);
    } else if (groups["sign"] !== undefined) {
      last += 2;
      add(2);
    } else if (groups["min"] !== undefined) {
      const [min, max] = [Number(groups["min"]), Number(groups["max"] ?? groups["min"])];
      const times = Math.max(1, min, max);
      // One copy is already counted. Each optional copy takes one more step.
      const added = last * (times - 1) + (times - min) + 2;
      last += added;
      add(added);
    } else {
      last = token.startsWith("\\Q") ? token.length : 1;
      add(estimateTokenSize(token, isFolded));
    }
  }
  return sums.reduce((sum, it) => sum + it, 0);
}

/** The cost of reading one token. RE2 reads a character class only once, however often it is repeated. */
function estimateTokenSize(token: string, isFolded: boolean): number {
  const classesSize = [...token.matchAll(unicodeClasses)].length * unicodeClassSize;
  if (!isFolded || !token.startsWith("[")) return token.length + classesSize;
  const ends = [...token.matchAll(ranges)].map(({ groups }) => groups?.["end"] ?? "");
  const letters = ends.reduce((sum, it) => sum + Math.max(0, getLastCodePoint(it) - 0x7f), 0);
  return token.length + classesSize + letters / foldedCharactersPerStep;
}

function getLastCodePoint(end: string): number {
  if (/^\\[x0-7]/u.test(end)) return lastFolded;
  return Math.min(lastFolded, end.codePointAt(end.length > 2 || end.startsWith("\\") ? 1 : 0) ?? 0);
}

/** True if RE2 can compile the pattern. */
export function isValidPattern(pattern: string): boolean {
  try {
    RE2JS.compile(pattern);
    return true;
  } catch {
    return false;
  }
}
