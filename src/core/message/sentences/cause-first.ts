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
  const sentence = plainSentence(whole);
  const { opening, cause, isOpeningCause, remark = "" } = sentence;
  if (isOpeningCause === true || (cause === undefined && opening !== "")) return writeSentence(sentence, max);
  const places = cut([placesText(sentence, saidClusters), lowered(remark)].filter(Boolean).join("; "), placesMax);
  if (cause === undefined) return places && `Not ready ${places}`;
  const end = places && ` (${places})`;
  return cutToCause(causeText(unseen(cause)), Math.min(max - lengthOf(end), causeMax), cause.seenOn !== undefined) + end;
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
