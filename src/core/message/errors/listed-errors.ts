import { beforeNextField } from "../../fleet/errors/safe-patterns.ts";
import { toOneLine } from "../../text/one-line.ts";
import { errorSeparator } from "../../fleet/errors/joined-errors.ts";

const { raw } = String;

/**
 * How the error of one object begins. `&&` alone is not a safe separator, because the rule of an admission policy may contain it.
 */
const objectStart = raw`server-side apply failed |cannot (?:patch|create|update|delete|replace) |failed to (?:create|replace) |admission webhook "|[\w.-]{1,253} "[^"]{0,253}" is (?:invalid|forbidden): `;
/** How the errors begin that kubectl's libraries list in brackets. */
const manifestStart = raw`resource mapping not found |unable to recognize "|error validating "|ValidationError\(`;

/** Matches a quoted text, which may contain anything, or else captures the separator. */
const outsideQuotes = (separator: string) => new RegExp(raw`"(?:[^"\\\n]|\\.){0,2000}"|(${separator})`, "g");

// An error that was shortened for storage is parsed again, so Signalman's own separator counts too.
const betweenObjects = outsideQuotes(raw`${errorSeparator}|\n\t\* |(?: && |\n)(?=${objectStart})`);
const betweenItems = outsideQuotes(`${beforeNextField.source}|, (?=${manifestStart})`);
const listStart = new RegExp(raw`(?<= is invalid: )\[(?!withheld\])|\[(?=${manifestStart})`);

/** Splits the error of one release into a line for each object that Helm lists, and each field that Kubernetes lists. */
export function splitListedErrors(error: string): readonly string[] {
  // The first item of a list stays with the text that introduces it.
  return split(error.replace(":\n\t* ", ": "), betweenObjects).flatMap((it) => splitListItems(toOneLine(it)));
}

function splitListItems(line: string): readonly string[] {
  const start = line.search(listStart);
  if (start < 0) return [line];
  // The list's closing bracket may have been withheld or cut off. A final "]" then belongs to an item, and must stay.
  const list = line.slice(start + 1).replace(/(?<!\[[^[\]]{0,253})\]$/, "");
  const [first = "", ...others] = split(list, betweenItems);
  return [line.slice(0, start) + first, ...others];
}

function split(text: string, pattern: RegExp): readonly string[] {
  const parts: string[] = [];
  let start = 0;
  for (const { 1: separator, index } of text.matchAll(pattern)) {
    if (separator === undefined) continue;
    parts.push(text.slice(start, index));
    start = index + separator.length;
  }
  return [...parts, text.slice(start)];
}
