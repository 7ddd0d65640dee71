import type { Rule } from "../../notification/rule.ts";
import { type SeenCommit, isDealtWith, isLeftOutSuccess } from "../stream/rollout-history.ts";
import { positionOf } from "../stream/receiver-position.ts";
import type { Pass } from "./pass.ts";

// Fleet gives every GitRepo of a repository every commit. These functions find the commits that a message really concerns.

/** The replaced commits whose outcome the receiver has not got, and will get only with the current commit's outcome. */
export function untoldTurns({ stream, rule }: Omit<Pass, "rollout">, turns: readonly SeenCommit[]): readonly SeenCommit[] {
  const queued = rule.order === "every" ? stream.queue.filter((it) => it.rollout.phase !== "deploying") : [];
  const isTold = (turn: SeenCommit) => isDealtWith(turn) || queued.some((it) => positionOf(it).commit === turn.commit);
  const replaced = turns.slice(0, -1);
  return replaced.slice(replaced.findLastIndex(isTold) + 1);
}

/** The commits in `base`..`head`. */
export interface Span {
  readonly base: string;
  readonly head: string;
}

/** The parts of a range whose pull requests are reported, oldest first. It is the whole range unless the rule left commits out. */
export function reportedSpans(range: Span, { rule, turns }: { rule: Rule; turns: readonly SeenCommit[] }): readonly Span[] {
  const end = turns.findIndex((it) => it.commit === range.head);
  const spans: Span[] = [];
  let { base } = range;
  let head = base;
  for (const turn of turns.slice(turns.findIndex((it) => it.commit === range.base) + 1, end + 1)) {
    // The filter is asked again about the last commit, and must see the same pull requests each time.
    const seen = turn.commit === range.head ? { ...turn, isLeftOut: undefined } : turn;
    if (isPassedOver(seen, rule)) {
      if (head !== base) spans.push({ base, head });
      if (isLeftOutSuccess(seen)) spans.length = 0;
      base = head = turn.commit;
    } else if (turn.change !== undefined || turn.shows !== "") head = turn.commit;
  }
  return base === range.head && base !== range.base ? spans : [...spans, { base, head: range.head }];
}

/** True if no message of the rule names the pull requests that came in with this commit. */
export function isPassedOver(turn: SeenCommit, rule: Rule): boolean {
  return isLeftOutSuccess(turn) || (turn.change === "none" && (turn.isLeftOut === true || rule.unchanged === "skip"));
}
