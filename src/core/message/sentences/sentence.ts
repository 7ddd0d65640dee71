import { limits } from "../../limits.ts";
import { truncate, countCodePoints } from "../../text/truncate.ts";
import { truncateError } from "../errors/truncate-error.ts";
import { formatNameList } from "./names.ts";
import { type Cause, parseCause, serializeCause } from "../../released/cause.ts";
import { type MentionedApps, applyAppNamesToCause, formatCause, stripSeenOn } from "./cause-text.ts";
import type { EntryWait } from "../../pull-requests/entry-state.ts";

/** The code points that a description reserves for an error. Names are dropped before the error gets less. */
const errorInDescriptionMin = 80;

/** A sentence of three parts: `prefix: names: cause`. The names and the cause are shortened before the prefix. */
export interface Sentence {
  readonly prefix: string;
  /**
   * Replaces the prefix below a line that already names the app and its location, where a count of one cluster, or of all, adds
   * nothing. It is "" if the names and the cause are enough.
   */
  readonly plainPrefix?: string | undefined;
  /** Information that only the full prefix has, and that must not be lost: the start time of a pre-existing failure. */
  readonly remark?: string | undefined;
  /** Set if the prefix is itself the start of the cause, as for a failed Job. */
  readonly isPrefixCause?: true;
  readonly names?: readonly string[];
  /** The total number, if `names` is incomplete. */
  readonly count?: number;
  readonly cause?: Cause | undefined;
}

/**
 * Formats a sentence of at most `max` code points. To fit, it first drops all names but one, then the middle of the cause, then
 * the last name. A name is shown only if the cause keeps `errorInDescriptionMin` code points. A Pod's cause is never truncated to
 * fit a name, and includes where it was seen only if there are other clusters.
 */
export function formatSentence({ prefix, names = [], count = names.length, cause }: Sentence, max: number): string {
  const reason = cause === undefined ? "" : formatCause(count === 1 && cause.seenOn === names[0] ? stripSeenOn(cause) : cause);
  const isFromPods = cause?.seenOn !== undefined;
  if (prefix === "") return truncateError(reason, max, isFromPods);
  let start = prefix;
  for (let shown = Math.min(names.length, limits.namesInDescriptionMax); shown > 0; shown -= 1) {
    const withNames = `${prefix}: ${formatNameList(names, count, shown)}`;
    // Several names are shown only with the whole cause, and so is any name before a Pod's cause.
    const causeLengthMin = shown > 1 || isFromPods ? max : errorInDescriptionMin;
    const reserved = reason === "" ? 0 : Math.min(countCodePoints(reason), causeLengthMin) + ": ".length;
    if (countCodePoints(withNames) + reserved > max) continue;
    start = withNames;
    break;
  }
  if (reason === "") return truncate(start, max);
  const available = Math.max(1, max - countCodePoints(start) - ": ".length);
  return truncate(`${start}: ${truncateError(reason, available, isFromPods)}`, max);
}

/** The sentence to show below a line that already names the app and its location. */
export function toPlainSentence({ plainPrefix, ...sentence }: Sentence): Sentence {
  return plainPrefix === undefined ? sentence : { ...sentence, prefix: plainPrefix };
}

/** Replaces the Bundle names in the sentence's cause with app names. See `applyAppNamesToCause`. */
export function applyAppNamesToSentence(sentence: Sentence, mentioned: MentionedApps): Sentence {
  return mentioned === undefined
    ? sentence
    : { ...sentence, cause: sentence.cause && applyAppNamesToCause(sentence.cause, mentioned) };
}

/** The cause in one of Fleet's errors, or in a text that an entry has stored; undefined if there is none. */
export function parseOptionalCause(line: string | undefined): Cause | undefined {
  return line === undefined || line === "" ? undefined : parseCause(line);
}

/** The sentence of a wait that an entry or a row has stored. */
export function toWaitSentence({ opening: prefix, names, count, reason }: Omit<EntryWait, "ms">): Sentence {
  return { prefix, names, count, cause: parseOptionalCause(reason) };
}

/** A wait as an entry or a row stores it. */
export function toStoredWait(sentence: Sentence): Omit<EntryWait, "ms"> {
  const { prefix, names = [], count = names.length, cause } = toPlainSentence(sentence);
  return { opening: prefix, names, count, reason: cause === undefined ? "" : serializeCause(cause) };
}
