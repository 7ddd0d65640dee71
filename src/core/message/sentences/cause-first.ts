import { limits } from "../../limits.ts";
import { type Sentence, plainSentence, writeSentence } from "./sentence.ts";
import { cutToCause } from "../errors/cut-to-cause.ts";
import { cut, lengthOf } from "../../text/cut.ts";
import { causeText, unseen } from "./cause-text.ts";
import { listNames } from "./names.ts";
import { lowered } from "../../text/letter-case.ts";

/** The most code points for the clusters and counts after a cause. */
const placesMax = 160;

/**
 * Writes a sentence for the place below a line that has named the app: `exit code 1 (2 of 40 clusters: c1, c7)`. The cause comes
 * first, because that is what the reader does not know yet. `saidClusters` are those that the line above has named.
 */
export function writeCauseFirst(whole: Sentence, max: number, saidClusters: readonly string[] = []): string {
  return causeFirstWithFields(whole, max, saidClusters).cause;
}

/** The fields with which a line of `writeCauseFirst` ends. */
export interface CauseFields {
  /** The words of Fleet or of the Pods, which other apps and stages may have too. */
  readonly error: string;
  /** The clusters, which follow in brackets; "" if the line names none. */
  readonly places: string;
}

/** The line of `writeCauseFirst`, and its fields for a reader who compares causes. */
export function causeFirstWithFields(
  whole: Sentence,
  max: number,
  saidClusters: readonly string[] = [],
): { readonly cause: string; readonly causeFields: CauseFields } {
  const { text, places } = textAndPlaces(plainSentence(whole), max, saidClusters);
  const own = whole.cause === undefined ? "" : causeText({ text: whole.cause.text, restarts: whole.cause.restarts });
  // A line that was cut has lost a part of those words.
  const error = own !== "" && text.endsWith(own) ? own : text;
  return { cause: text + inBrackets(places), causeFields: { error, places } };
}

export function inBrackets(places: string): string {
  return places && ` (${places})`;
}

function textAndPlaces(sentence: Sentence, max: number, saidClusters: readonly string[]): { text: string; places: string } {
  const { opening, cause, isOpeningCause, remark = "" } = sentence;
  if (isOpeningCause === true || (cause === undefined && opening !== ""))
    return { text: writeSentence(sentence, max), places: "" };
  const places = cut([placesText(sentence, saidClusters), lowered(remark)].filter(Boolean).join("; "), placesMax);
  if (cause === undefined) return { text: places && `Not ready ${places}`, places: "" };
  const room = Math.min(max - lengthOf(inBrackets(places)), causeMax);
  return { text: cutToCause(causeText(unseen(cause)), room, cause.seenOn !== undefined), places };
}

/** About three lines of a comment. */
export const causeMax = 240;

/** `on c1`, `2 of 40 clusters: c1, c7`, `seen on c1, also on c7`. */
function placesText({ opening, names = [], count = names.length, cause }: Sentence, said: readonly string[]): string {
  const { seenOn } = cause ?? {};
  const isSaid = names.slice(0, limits.namesInDescriptionMax).every((it) => said.includes(it));
  const counts = lowered(opening);
  if (seenOn === undefined || (count === 1 && names[0] === seenOn)) {
    const listed = isSaid ? "" : listNames(names, count);
    return counts === "" ? listed && `on ${listed}` : [counts, listed].filter(Boolean).join(": ");
  }
  const others = isSaid ? [] : names.filter((it) => it !== seenOn);
  const also = others.length === 0 ? "" : `, also on ${listNames(others, count - 1, limits.namesInDescriptionMax - 1)}`;
  return `${counts && `${counts}: `}seen on ${seenOn}${also}`;
}
