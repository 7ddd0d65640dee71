const pairs = [
  "onto",
  "on",
  "in",
  "unknown",
  "as",
  "at",
  "drops",
  "files",
  "reverts",
  "overwrites",
  "picks",
  "names",
  "for",
  "atOnce",
  "partitions",
];
const outcomes = ["ok", "same", "jobFails", "applyFails", "neverReady", "unhealthyLate", "crashesSoon"];

/** Pairs of words (`onto a`); a single word is an outcome. */
export function optionsOf(words: readonly string[]): ReadonlyMap<string, string> {
  const options = new Map<string, string>();
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index]!;
    if (outcomes.includes(word)) options.set("outcome", word);
    else if (pairs.includes(word)) options.set(word, words[(index += 1)] ?? "");
    else throw new Error(`"${word}" is unknown here. Allowed: ${pairs.join(", ")}, ${outcomes.join(", ")}`);
  }
  return options;
}
