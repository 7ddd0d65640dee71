import { limits } from "../../limits.ts";
import { cut, lengthOf } from "../../text/cut.ts";
import { cutToCause } from "../errors/cut-to-cause.ts";
import { listNames } from "./names.ts";
import { type Cause, readCause, storeCause } from "../../released/cause.ts";
import { type SaidApps, causeAbout, causeText, unseen } from "./cause-text.ts";
import type { OwnWait } from "../../pull-requests/entry-state.ts";

/** The code points that a description reserves for an error. Names are dropped before the error gets less. */
const errorInDescriptionMin = 80;

/** A sentence of three parts: `opening: names: cause`. Names and cause are shortened before the opening. */
export interface Sentence {
  readonly opening: string;
  /**
   * Replaces `opening` below a line that has named the app and its place, where a count of one cluster, or of all, says nothing.
   * It is "" if the names and the cause say all.
   */
  readonly plainOpening?: string | undefined;
  /** What `opening` says beyond `plainOpening`, and must not be lost: since when an older failure lasts. */
  readonly remark?: string | undefined;
  /** Set if the opening is itself the start of the cause, as for a Job that has failed. */
  readonly isOpeningCause?: true;
  readonly names?: readonly string[];
  /** The total number, if `names` is incomplete. */
  readonly count?: number;
  readonly cause?: Cause | undefined;
}

/**
 * Writes a sentence of at most `max` code points. To fit, it first drops all names but one, then the middle of the cause, then
 * the last name. A name is shown only if the cause keeps `errorInDescriptionMin` code points. A Pod's cause is never cut for
 * the sake of a name, and says where it was seen only if there are other clusters.
 */
export function writeSentence({ opening, names = [], count = names.length, cause }: Sentence, max: number): string {
  const reason = cause === undefined ? "" : causeText(count === 1 && cause.seenOn === names[0] ? unseen(cause) : cause);
  const isOfPods = cause?.seenOn !== undefined;
  if (opening === "") return cutToCause(reason, max, isOfPods);
  let start = opening;
  for (let shown = Math.min(names.length, limits.namesInDescriptionMax); shown > 0; shown -= 1) {
    const withNames = `${opening}: ${listNames(names, count, shown)}`;
    const reserved = reason === "" ? 0 : Math.min(lengthOf(reason), shown > 1 || isOfPods ? max : errorInDescriptionMin) + 2;
    if (lengthOf(withNames) + reserved > max) continue;
    start = withNames;
    break;
  }
  return cut(reason === "" ? start : `${start}: ${cutToCause(reason, Math.max(1, max - lengthOf(start) - 2), isOfPods)}`, max);
}

/** The sentence for a place below a line that has named the app and its place. */
export function plainSentence({ plainOpening, ...sentence }: Sentence): Sentence {
  return plainOpening === undefined ? sentence : { ...sentence, opening: plainOpening };
}

/** The sentence with the names of apps in its cause: see `causeAbout`. */
export function sentenceAbout(sentence: Sentence, said: SaidApps): Sentence {
  return said === undefined ? sentence : { ...sentence, cause: sentence.cause && causeAbout(sentence.cause, said) };
}

/** The cause in one of Fleet's errors, or in a text that an entry has stored; undefined if there is none. */
export function causeIn(line: string | undefined): Cause | undefined {
  return line === undefined || line === "" ? undefined : readCause(line);
}

/** The sentence of a wait that an entry or a row has stored. */
export function waitSentenceOf({ opening, names, count, reason }: Omit<OwnWait, "ms">): Sentence {
  return { opening, names, count, cause: causeIn(reason) };
}

/** A wait as an entry or a row stores it. */
export function storedWaitOf(sentence: Sentence): Omit<OwnWait, "ms"> {
  const { opening, names = [], count = names.length, cause } = plainSentence(sentence);
  return { opening, names, count, reason: cause === undefined ? "" : storeCause(cause) };
}
