/** A shorter word could match the end of a candidate by chance. */
const suffixLengthMin = 4;

/**
 * The candidate that was probably meant: one that differs in at most a third of the characters, and in no more than 3; otherwise
 * the only one that ends with the word, as GitRepoReady does with "ready". null if none is close.
 */
export function findClosestMatch(word: string, candidates: Iterable<string>): string | null {
  const all = [...candidates];
  const text = word.toLowerCase();
  let best: string | null = null;
  let bestDistance = Math.min(3, Math.floor(Math.max(word.length, 3) / 3)) + 1;
  for (const candidate of all) {
    const distance = computeEditDistance(text, candidate.toLowerCase(), bestDistance);
    if (distance >= bestDistance) continue;
    best = candidate;
    bestDistance = distance;
  }
  if (best !== null || text.length < suffixLengthMin) return best;
  const [only = null, another] = all.filter((it) => it.toLowerCase().endsWith(text));
  return another === undefined ? only : null;
}

/** The edit distance (insertions, deletions, changes and swaps of adjacent characters), capped at `limit`. */
function computeEditDistance(a: string, b: string, limit: number): number {
  if (Math.abs(a.length - b.length) >= limit || a.length > 64) return limit;
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const row = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const changed = (previous[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      let least = Math.min(changed, (previous[j] ?? 0) + 1, (row[j - 1] ?? 0) + 1);
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (isSwap) least = Math.min(least, (beforePrevious[j - 2] ?? 0) + 1);
      row.push(least);
    }
    beforePrevious = previous;
    previous = row;
  }
  return previous[b.length] ?? limit;
}
