import { withheldPlaceholder } from "./safe-patterns.ts";

const { raw } = String;
const quoted = raw`"((?:[^"\\]|\\.)+)"`;

/** The value of a list's key in server-side apply, as in `[port="http"]`. Only the values of `name` and `protocol` are kept. */
const listKey = /(?<=[[,](?!name=|protocol=)\w{0,63}=)(?:"(?:[^"\\]|\\.)*"|\d+(?=[,\]]))/g;

/** A quota rejects an amount, and prints it in one word with its field: `limits.cpu=4`. */
const amount = /(?<=\b(?:limits|requests)\.[-a-z]{3,20}=)\d[\w.]*/g;

/** The messages that reject a value. A namespace is rejected if it is missing, is being deleted, or may not be used. */
const rejection = new RegExp(
  [
    raw`(?:(?:Invalid|Unsupported|Duplicate) value:|invalid resource name|(?:invalid|the|get|update) namespace|namespaces|provided object) ${quoted}`,
    raw`[Nn]amespace ${quoted} (?:not found|does not|is )`,
    raw`namespace ([-a-z0-9.:]{1,253}) (?:because|not found|does not|is )`,
  ].join("|"),
  "g",
);

/** The number of rejected values that are replaced, since each takes a pass over the text. A rejected name is listed first. */
const rejectedNamesMax = 20;

/**
 * Redacts each value that was rejected as a name, a namespace or a key. The error repeats such a value at positions where
 * `redactError` would keep it as an ordinary name.
 */
export function redactRejectedNames(error: string): string {
  let text = error.replaceAll(listKey, withheldPlaceholder).replaceAll(amount, withheldPlaceholder);
  const names = new Set(Array.from(error.matchAll(rejection), (it) => it[1] ?? it[2] ?? it[3] ?? ""));
  for (const rejected of [...names].slice(0, rejectedNamesMax)) {
    text = text
      .replaceAll(`"${rejected}"`, `"${withheldPlaceholder}"`)
      .replaceAll(`[${rejected}]`, withheldPlaceholder)
      .replaceAll(`/${rejected} `, `/${withheldPlaceholder} `)
      .replaceAll(`.${rejected}: `, `${withheldPlaceholder}: `)
      .replaceAll(`namespace ${rejected} `, `namespace ${withheldPlaceholder} `);
    for (const before of " (/") text = text.replaceAll(`${before}${rejected}/`, `${before}${withheldPlaceholder}/`);
  }
  return text;
}
