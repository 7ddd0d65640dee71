import {
  beforeUnquotedValue,
  beforeNextField,
  beforeFreeText,
  safeAfterUnknownWord,
  safeInFreeText,
  safePattern,
  resumePoint,
  withheldPlaceholder,
} from "./safe-patterns.ts";
import { isKnownWord } from "./known-words.ts";
import { dumpPlaceholder } from "./strip-dumps.ts";
import { redactRejectedNames } from "./redact-rejected-names.ts";

/** A quoted text, or a number with its unit. Go escapes only within double quotes. */
const value = /(?:"(?:[^"\\]|\\.)*"|'[^'\n]*'|`[^`\n]*`|-?\d[\w.]*(?<!\.))(?=$|[\s:,;.)\]])/y;
/** A word up to the end of a quoted text that begins in it, as in `Value:"a b"`. */
const quotedInWord = /[^\s"'`]{0,200}(?:"(?:[^"\\]|\\.)*"|(?<!\w)'[^'\n]*'|`[^`\n]*`)/y;
const word = /[A-Za-z][-\w'/]*(?=[:,;.!)\]]*(?:$|\s))/y;
const clauseEnd = /[:,;.!](?=$|[\s:,;.)\]]) *|\n\s*(?:[-*] )?| && /y;
const filler = /[ \t]+|(?<=^|\s)[[(](?!withheld)|[)\]](?=$|[\s:,;.)\]])/y;

/** The start of a Kubernetes validation rule. It is kept even if the rule continues with an unknown word. */
const rule = /^(?:must|may|should|cannot) /;
/** Kubernetes' examples and regular expression, which are longer than the rule that they explain. */
const examples = / \(e\.g\. .{0,200}?regex used for validation is '[^']*'\)/g;
/** The words that can follow the subject of a sentence. If the subject is redacted, the scan can resume at such a word. */
const predicate =
  /(?:is|are|was|were|has|have|does|did|must|may|should|cannot|could|not|already|exceeds|exists|requires|because|failed) /y;
const clauseStart = /(?<=[:,;.] |\n\s{0,9}(?:[-*] )?| [[(])/y;
const wordStart = /(?<=[\s[(])\S/g;
const sentenceWordsMin = 3;
const passesMax = 5;
/** Rules put a field between backticks, and a constant between single quotes. */
const ruleTerm = /`[A-Za-z.]{1,63}`|'(?:Always|Never|OnFailure|None|ClusterIP|NodePort|LoadBalancer|Exists|In|NotIn|Recreate)'/y;

/**
 * Scans an error from left to right, and keeps only the patterns that name a resource, a field or a cause, and clauses that
 * consist of known words. Everything else becomes `[withheld]`. The function is idempotent, so a recording can hold its result.
 * Fewer patterns are kept after the first match of `freeTextMark`.
 */
export function redactError(error: string, freeTextMark = beforeFreeText): string {
  let text = redactRejectedNames(error.replaceAll(examples, "").replaceAll(dumpPlaceholder, withheldPlaceholder));
  // Once a value with quotes or newlines is removed, the text around it may be parsed differently. So repeat until it is stable.
  for (let passes = 0; passes < passesMax; passes += 1) {
    const kept = redactOnce(text, freeTextMark);
    if (kept === text) return kept;
    text = kept;
  }
  return withheldPlaceholder;
}

/** An error, and the index at which free text of a chart or an admission webhook begins (`beforeFreeText`). */
interface RedactionInput {
  readonly text: string;
  readonly freeTextStart: number;
}

/** Where a scan starts, and the patterns that are kept from there on. */
interface ScanStart {
  readonly index: number;
  readonly safe: RegExp;
}

interface KnownPart {
  readonly known: string;
  /** Where the next unknown part begins. */
  readonly end: number;
  /** Set if the unknown part is a value without quotes, so that its end cannot be seen. */
  readonly isBeforeValue?: true;
}

function redactOnce(text: string, freeTextMark: RegExp): string {
  const input = { text, freeTextStart: freeTextMark.exec(text)?.index ?? text.length };
  let kept = "";
  for (let start: ScanStart | null = { index: 0, safe: safePattern }; start !== null;) {
    const part = scanKnownPart(input, start);
    kept += part.known;
    if (part.end === text.length) break;
    start = findNextStart(input, part);
    kept += withheldPlaceholder + (start === null ? "" : getSeparator(text.slice(part.end), start.index - part.end));
  }
  return kept;
}

/**
 * The separator to write after the `[withheld]` that replaces the first `length` characters. If another field begins within them,
 * it gets a second `[withheld]`, because the next cause belongs to that field.
 */
function getSeparator(text: string, length: number): string {
  const separator = /(?:[:,;] |\n- |\n| \()$/.exec(text.slice(0, length))?.[0] ?? " ";
  const hasField = (beforeNextField.exec(text)?.index ?? length) < length;
  return hasField && separator !== ", " ? `, ${withheldPlaceholder}: ` : separator;
}

/** Finds the end of an unknown part. Within quotes and after an unquoted value, known words may still belong to the value. */
function findNextStart({ text, freeTextStart }: RedactionInput, { end, isBeforeValue }: KnownPart): ScanStart | null {
  let valueEnd = isBeforeValue ? text.length : end + (matchAt(quotedInWord, text, end)?.length ?? 0);
  for (const { index: offset } of text.slice(end).matchAll(wordStart)) {
    const index = end + offset;
    if (matchAt(resumePoint, text, index) !== undefined) return { index, safe: safePattern };
    if (index < valueEnd) continue;
    const safe = matchAt(index < freeTextStart ? safeAfterUnknownWord : safeInFreeText, text, index);
    // The scan resumes at a safe pattern other than the placeholder, or at a sentence of known words.
    const canResume = safe === undefined ? beginsSentence(text, index) : !/^"?\[withheld/.test(safe);
    if (canResume) return { index, safe: safeAfterUnknownWord };
    const isUnquoted = matchAt(beforeUnquotedValue, text, index) !== undefined;
    valueEnd = isUnquoted ? text.length : index + (matchAt(quotedInWord, text, index)?.length ?? 0);
  }
  return null;
}

/**
 * True if a sentence of known words begins at `start`. In the middle of a clause it must begin with a `predicate`, because other
 * known words there may be the end of a value.
 */
function beginsSentence(text: string, start: number): boolean {
  const isPredicate = matchAt(predicate, text, start) !== undefined;
  if (!isPredicate && matchAt(clauseStart, text, start) === undefined) return false;
  for (let index = start, count = 1; count <= sentenceWordsMin; count += 1) {
    const found = matchKnownWord(text, index);
    // Two known words are enough before a parenthesis or a safe pattern, and at the end of a clause.
    if (found === undefined)
      return count > 2 && (text[index] === "(" || matchAt(safeAfterUnknownWord, text, index) !== undefined);
    index += found.length + 1;
    if (text[index - 1] !== " ") return count > 1;
  }
  return true;
}

function matchAt(pattern: RegExp, text: string, index: number): string | undefined {
  pattern.lastIndex = index;
  return pattern.exec(text)?.[0];
}

function matchKnownWord(text: string, index: number): string | undefined {
  const found = matchAt(word, text, index);
  return found !== undefined && isKnownWord(found) ? found : undefined;
}

/** Scans up to the first unknown part. */
function scanKnownPart({ text, freeTextStart }: RedactionInput, start: ScanStart): KnownPart {
  // The words of the current clause are held back in `clause`, because they may be dropped if an unknown word follows.
  let known = "";
  let clause = "";
  let { index: end, safe } = start;
  const take = (pattern: RegExp) => {
    const found = pattern === word ? matchKnownWord(text, end) : matchAt(pattern, text, end);
    end += found?.length ?? 0;
    return found;
  };
  while (end < text.length) {
    if (safe !== safePattern && matchAt(resumePoint, text, end) !== undefined) safe = safePattern;
    const safeMatch = take(clauseEnd) ?? take(end < freeTextStart ? safe : safeInFreeText);
    if (safeMatch !== undefined) {
      known += clause + safeMatch;
      clause = "";
      continue;
    }
    const prefix = take(beforeUnquotedValue);
    if (prefix !== undefined) return { known: known + clause + prefix, end, isBeforeValue: true };
    const next = take(filler) ?? take(word) ?? (rule.test(clause) ? take(ruleTerm) : undefined) ?? maskValue(take(value));
    if (next === undefined) return { known: known + (isSentence(clause) ? clause : getLeadingSpace(clause)), end };
    clause += next;
  }
  return { known: known + clause, end };
}

/** True if the known words before an unknown part can be kept. One or two may be the start of a value; more begin the cause. */
function isSentence(clause: string): boolean {
  return rule.test(clause) || clause.trim().split(" ").length >= sentenceWordsMin;
}

function getLeadingSpace(clause: string): string {
  return clause.startsWith(" ") ? " " : "";
}

/** Replaces a value by `[withheld]`. Double quotes stay, because the code that shortens errors finds a rejected value by them. */
function maskValue(found: string | undefined): string | undefined {
  if (found === undefined || found === '""') return found;
  return found.startsWith('"') ? `"${withheldPlaceholder}"` : withheldPlaceholder;
}
