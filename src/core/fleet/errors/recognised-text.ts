import { beforeBareValue, beforeOwnWords, formInOwnWords, knownForm, knownStart, withheldMark } from "./known-forms.ts";
import { knownWords } from "./known-words.ts";
import { dumpMark } from "./without-dumps.ts";

/** A quoted text, or a number with its unit. Go escapes only within double quotes. */
const value = /(?:"(?:[^"\\]|\\.)*"|'[^'\n]*'|`[^`\n]*`|-?\d[\w.]*(?<!\.))(?=$|[\s:,;.)\]])/y;
const word = /[A-Za-z][-\w'/]*(?=[:,;.!)\]]*(?:$|\s))/y;
const clauseEnd = /[:,;.!](?=$|[\s:,;.)\]]) *|\n\s*(?:[-*] )?| && /y;
const filler = /[ \t]+|(?<=^|\s)[[(](?!withheld)|[)\]](?=$|[\s:,;.)\]])/y;

/** A rule of Kubernetes' validation. Its start is worth keeping even if it goes on with an unknown word. */
const rule = /^(?:must|may|should|cannot) /;
/** Kubernetes' examples and regular expression, which are longer than the rule that they explain. */
const examples = / \(e\.g\. .{0,200}?regex used for validation is '[^']*'\)/g;
/** Server-side apply finds an entry of a list by the values of its keys: `[port="http"]`. Only a name is a name. */
const listKey = /(?<=[[,](?!name=|protocol=)\w{0,63}=)(?:"(?:[^"\\]|\\.)*"|\d+(?=[,\]]))/g;
const refusedValue = /(?:Invalid|Unsupported|Duplicate) value: "((?:[^"\\]|\\.)+)"/g;
const sentenceWordsMin = 3;
const readingsMax = 5;
/** An object is refused for its name first. Each value takes one pass over the text. */
const refusedNamesMax = 20;
/** Rules put a field between backticks, and a constant between single quotes. */
const ruleTerm = /`[A-Za-z.]{1,63}`|'(?:Always|Never|OnFailure|None|ClusterIP|NodePort|LoadBalancer|Exists|In|NotIn|Recreate)'/y;

/**
 * Reads an error from left to right, and keeps only what it knows: the forms that name a resource, a field or a cause, and clauses
 * that consist of known words. All else becomes `[withheld]`. Reading the result again changes nothing, so a recording can hold it.
 */
export function recognisedText(error: string): string {
  let text = withoutRefusedNames(error.replaceAll(examples, "").replaceAll(dumpMark, withheldMark));
  // What stays around a value with quotes or line ends of its own may read differently without it.
  for (let readings = 0; readings < readingsMax; readings += 1) {
    const kept = readOnce(text);
    if (kept === text) return kept;
    text = kept;
  }
  return withheldMark;
}

function readOnce(text: string): string {
  const ownWordsStart = beforeOwnWords.exec(text)?.index ?? text.length;
  let kept = "";
  for (let start = 0; start < text.length;) {
    const { known, end } = readKnown(text, start, ownWordsStart);
    kept += known;
    if (end === text.length) break;
    knownStart.lastIndex = end + 1;
    start = knownStart.exec(text)?.index ?? text.length;
    const separator = start === text.length ? "" : (/(?:[:,;] |\n- |\n)$/.exec(text.slice(start - 3, start))?.[0] ?? " ");
    kept += withheldMark + separator;
  }
  return kept;
}

/** A value that was refused as a name or a key also stands where names and keys pass. */
function withoutRefusedNames(error: string): string {
  let text = error.replaceAll(listKey, withheldMark);
  for (const [, refused = ""] of [...error.matchAll(refusedValue)].slice(0, refusedNamesMax)) {
    text = text
      .replaceAll(`"${refused}"`, `"${withheldMark}"`)
      .replaceAll(`[${refused}]`, withheldMark)
      .replaceAll(`/${refused} `, `/${withheldMark} `)
      .replaceAll(` ${refused}/`, ` ${withheldMark}/`)
      .replaceAll(`.${refused}: `, `${withheldMark}: `);
  }
  return text;
}

/** Reads up to the first unknown part, which begins at `end`. */
function readKnown(text: string, start: number, ownWordsStart: number): { readonly known: string; readonly end: number } {
  let known = "";
  let clause = "";
  let end = start;
  const take = (pattern: RegExp) => {
    pattern.lastIndex = end;
    const found = pattern.exec(text)?.[0];
    if (found === undefined || (pattern === word && !knownWords.has(found.toLowerCase()))) return undefined;
    end += found.length;
    return found;
  };
  while (end < text.length) {
    const certain = take(clauseEnd) ?? take(end < ownWordsStart ? knownForm : formInOwnWords);
    if (certain !== undefined) {
      known += clause + certain;
      clause = "";
      continue;
    }
    const opening = take(beforeBareValue);
    if (opening !== undefined) return { known: known + clause + opening, end };
    const next = take(filler) ?? take(word) ?? (rule.test(clause) ? take(ruleTerm) : undefined) ?? masked(take(value));
    if (next === undefined) return { known: known + (isSentence(clause) ? clause : leadingSpace(clause)), end };
    clause += next;
  }
  return { known: known + clause, end };
}

/** One or two known words may be the start of a value. More are the start of the cause. */
function isSentence(clause: string): boolean {
  return rule.test(clause) || clause.trim().split(" ").length >= sentenceWordsMin;
}

function leadingSpace(clause: string): string {
  return clause.startsWith(" ") ? " " : "";
}

/** The quotes stay, because the texts that shorten an error find a refused value by them. */
function masked(found: string | undefined): string | undefined {
  if (found === undefined || found === '""') return found;
  return found.startsWith('"') ? `"${withheldMark}"` : withheldMark;
}
