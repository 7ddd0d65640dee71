import { limits } from "../../limits.ts";
import { type Sentence, toPlainSentence, formatSentence } from "./sentence.ts";
import { truncateError } from "../errors/truncate-error.ts";
import { truncate, countCodePoints } from "../../text/truncate.ts";
import { formatCause, stripSeenOn } from "./cause-text.ts";
import { formatNameList } from "./names.ts";
import { uncapitalize } from "../../text/letter-case.ts";

/** The most code points for the clusters and counts after a cause. */
const locationsMax = 160;

/**
 * Formats a sentence to appear below a line that names the app: `exit code 1 (2 of 40 clusters: c1, c7)`. The cause comes first,
 * because it is the new information. `mentionedClusters` are those that the line above names.
 */
export function formatCauseFirst(original: Sentence, max: number, mentionedClusters: readonly string[] = []): string {
  return buildCauseLine(original, max, mentionedClusters).cause;
}

/** The fields with which a line of `formatCauseFirst` ends. */
export interface CauseFields {
  /** The text from Fleet or from the Pods, which other apps and stages may have too. */
  readonly error: string;
  /** The clusters, which follow in parentheses; "" if the line names none. */
  readonly places: string;
}

/** The line of `formatCauseFirst`, and its fields for callers that compare causes. */
export function buildCauseLine(
  original: Sentence,
  max: number,
  mentionedClusters: readonly string[] = [],
): { readonly cause: string; readonly causeFields: CauseFields } {
  const { text, places } = formatCauseParts(toPlainSentence(original), max, mentionedClusters);
  const causeText =
    original.cause === undefined ? "" : formatCause({ text: original.cause.text, restarts: original.cause.restarts });
  // If truncation has cut into `causeText`, the whole line counts as the error.
  const error = causeText !== "" && text.endsWith(causeText) ? causeText : text;
  return { cause: text + formatParenthesized(places), causeFields: { error, places } };
}

export function formatParenthesized(places: string): string {
  return places && ` (${places})`;
}

function formatCauseParts(
  sentence: Sentence,
  max: number,
  mentionedClusters: readonly string[],
): { text: string; places: string } {
  const { prefix, cause, isPrefixCause, remark: note = "" } = sentence;
  if (isPrefixCause === true || (cause === undefined && prefix !== ""))
    return { text: formatSentence(sentence, max), places: "" };
  const places = truncate(
    [formatLocations(sentence, mentionedClusters), uncapitalize(note)].filter(Boolean).join("; "),
    locationsMax,
  );
  if (cause === undefined) return { text: places && `Not ready ${places}`, places: "" };
  const available = Math.min(max - countCodePoints(formatParenthesized(places)), causeMax);
  return { text: truncateError(formatCause(stripSeenOn(cause)), available, cause.seenOn !== undefined), places };
}

/** About three lines of a comment. */
export const causeMax = 240;

/** `on c1`, `2 of 40 clusters: c1, c7`, `seen on c1, also on c7`. */
function formatLocations({ prefix, names = [], count = names.length, cause }: Sentence, mentioned: readonly string[]): string {
  const { seenOn } = cause ?? {};
  const isMentioned = names.slice(0, limits.namesInDescriptionMax).every((it) => mentioned.includes(it));
  const counts = uncapitalize(prefix);
  const isSeenOnOnlyCluster = count === 1 && names[0] === seenOn;
  if (seenOn === undefined || isSeenOnOnlyCluster) {
    const listed = isMentioned ? "" : formatNameList(names, count);
    if (listed === "") return counts;
    return counts === "" ? `on ${listed}` : `${counts}: ${listed}`;
  }
  const others = isMentioned ? [] : names.filter((it) => it !== seenOn);
  const also = others.length === 0 ? "" : `, also on ${formatNameList(others, count - 1, limits.namesInDescriptionMax - 1)}`;
  return `${counts && `${counts}: `}seen on ${seenOn}${also}`;
}
