import { limits } from "../../limits.ts";
import { cut, lengthOf } from "../../text/cut.ts";
import { isPodCause } from "../../verdict/reasons/pod-cause-text.ts";
import { cutToCause } from "../errors/cut-to-cause.ts";
import { listNames } from "./names.ts";

/** The code points that a description reserves for an error. Names are dropped before the error gets less. */
const errorInDescriptionMin = 80;

/** A sentence of three parts: `opening: names: reason`. Names and reason are shortened before the opening. */
export interface Sentence {
  readonly opening: string;
  readonly names?: readonly string[];
  /** The total number, if `names` is incomplete. */
  readonly count?: number;
  /** One line: from `errorLine` or our own text. */
  readonly reason?: string;
}

/**
 * Writes a sentence of at most `max` code points. To fit, it first drops all names but one, then the middle of the reason, then
 * the last name. A name is shown only if the reason keeps `errorInDescriptionMin` code points. A Pod's cause already names its
 * cluster, so it is never cut for the sake of a name.
 */
export function writeSentence({ opening, names = [], count = names.length, reason = "" }: Sentence, max: number): string {
  let start = opening;
  for (let shown = Math.min(names.length, limits.namesInDescriptionMax); shown > 0; shown -= 1) {
    const withNames = `${opening}: ${listNames(names, count, shown)}`;
    const reserved =
      reason === "" ? 0 : Math.min(lengthOf(reason), shown > 1 || isPodCause(reason) ? max : errorInDescriptionMin) + 2;
    if (lengthOf(withNames) + reserved > max) continue;
    start = withNames;
    break;
  }
  return cut(reason === "" ? start : `${start}: ${cutToCause(reason, Math.max(1, max - lengthOf(start) - 2))}`, max);
}
