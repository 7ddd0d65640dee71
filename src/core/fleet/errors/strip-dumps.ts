/** The placeholder for a dump, which is an object that an error has printed. */
export const dumpPlaceholder = "{…}";

/** The type of a map as Go prints it before the content: `map[string]interface {}`. */
const mapType = /(?:\[\])?map\[[\w. ]{1,63}(?:\{\})?\](?:\[\]|map\[string\])*(?:interface \{\}|[\w.*]{1,100})(?=\{)/y;

/**
 * The start of a printed object. A list of plain values (`[]string{"a"}`) is a value like any other, and a bare type is no dump.
 */
const dumpStart = new RegExp(
  [
    // JSON, also within a quoted text.
    String.raw`\[?\{\s{0,99}\\{0,15}"[^"\n]{0,253}"\s{0,9}:`,
    // Python's dictionaries, which webhooks print.
    String.raw`\[?\{'[^'\n]{0,253}':`,
    // Go's maps, with their type and without.
    String.raw`(?<![\w.\]])(?:${mapType.source}|\[?map\[(?=[^\]:\n]{1,253}:))`,
    // Go's structs, with their type and without.
    String.raw`(?<![\w.&*\]])[&*]?(?:\[\]\*?)?(?:[a-z]\w{0,30}\.|(?<=&))\w{1,63}\{(?=[A-Za-z]\w{0,63}:|[a-z]\w{0,30}\.\w{1,63}\{)|&\{`,
  ].join("|"),
  "g",
);

/** Go's wrappers of one plain value: `&value.valueUnstructured{Value:8080}`. */
const plainValue = /&?(?:value\.valueUnstructured|intstr\.IntOrString)\{[^{}[\]]{0,300}\}/y;

/**
 * A printed manifest, or Fleet's rendered values. YAML has no closing bracket, so the match ends at the parser's error or at the
 * end of the text.
 */
const yamlDump =
  /(?:(?<=as helm values: )|(?<=^|\s)(?=(?:apiVersion: [\w./-]+|kind: [A-Z]\w+|(?:stringD|d)ata:)(?:\r?\n|(?:\\r)?\\n)))[^]*?(?=, error (?:converting YAML|unmarshaling JSON)|, yaml: |$)/;

/** When Kubernetes rejects a change of a Pod or a PersistentVolumeClaim, the error ends with a diff of the live spec. */
const diff = /\n(?:[ \u00a0]{0,9}&?[a-z]{1,30}\.[A-Z]\w{1,63}\{\n|@@ -\d)[^]*/;

/** Replaces each object that an error prints. Such a dump shows more than the wrong field, and may have data from the cluster. */
export function stripDumps(error: string): string {
  let kept = "";
  let end = 0;
  for (;;) {
    dumpStart.lastIndex = end;
    const start = dumpStart.exec(error)?.index;
    if (start === undefined) break;
    // A wrapper of one plain value begins like a dump, but is kept.
    const plainEnd = findMatchEnd(plainValue, error, start);
    const isDump = plainEnd === start;
    kept += isDump ? error.slice(end, start) + dumpPlaceholder : error.slice(end, plainEnd);
    end = isDump ? findDumpEnd(error, findMatchEnd(mapType, error, start)) : plainEnd;
  }
  return (kept + error.slice(end)).replace(yamlDump, dumpPlaceholder).replace(diff, `\n${dumpPlaceholder}`);
}

/** `start` if the pattern does not match there. */
function findMatchEnd(pattern: RegExp, text: string, start: number): number {
  pattern.lastIndex = start;
  return pattern.test(text) ? pattern.lastIndex : start;
}

/**
 * The index after the bracket that closes a dump; the end of the text if there is none. A dump within a quoted text has its own
 * quotes escaped. Its first quote shows the nesting depth: each level doubles the backslashes and adds one.
 */
function findDumpEnd(text: string, start: number): number {
  const isInQuotes = text[start - 1] === '"' && text[start - 2] !== "\\";
  let depth = 0;
  let isQuoted = false;
  let backslashes = 0;
  let escapes: number | undefined;
  for (let index = start; index < text.length; index += 1) {
    const character = text.charAt(index);
    // An unescaped quote before a separator closes the quoted text around the dump, even if the dump's brackets are still open.
    if (character === '"' && isInQuotes && backslashes % 2 === 0 && /[:,\s\]]/.test(text[index + 1] ?? " ")) return index;
    if (character === '"') {
      escapes ??= backslashes;
      // With `escapes` 0, a quote after 0, 2, 4… backslashes opens or closes a string. With 1, a quote after 1, 5, 9… does.
      if (backslashes % (2 * escapes + 2) === escapes) isQuoted = !isQuoted;
    } else if (!isQuoted && "{[".includes(character)) depth += 1;
    else if (!isQuoted && "}]".includes(character)) {
      depth -= 1;
      // Go prints a map's strings without quotes, so this bracket may be a part of a string.
      if (depth <= 0 && isDumpOver(text.slice(index + 1, index + 3), isInQuotes)) return index + 1;
    }
    backslashes = character === "\\" ? backslashes + 1 : 0;
  }
  return text.length;
}

/** True if `next`, the two characters after a closing bracket, show that the error's own text continues there. */
function isDumpOver(next: string, isInQuotes: boolean): boolean {
  return isInQuotes ? next.startsWith('"') : /^(?:$|\s|[:,;.)\]"'](?:$|[\s:,;)\]])|\\")/.test(next);
}
