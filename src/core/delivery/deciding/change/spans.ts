import { traitsOf } from "../../../destination/traits.ts";
import type { Rule } from "../../../notification/rule.ts";
import { type SeenCommit, isLeftOutSuccess, unmarkedSeenCommitsMax } from "../../stream/journal.ts";
import type { Knowledge } from "../knowledge.ts";

/** The commits in `base`..`head`. */
export interface Range {
  readonly base: string;
  readonly head: string;
}

/** A part of a range in which Fleet's ids showed the same. `change` is undefined if they showed nothing. */
export interface Span extends Range {
  readonly change: SeenCommit["change"];
}

export interface Seen {
  readonly rule: Rule;
  readonly turns: readonly SeenCommit[];
  /** True if the range was reported before. A success that was left out then does not end it. */
  readonly isReportedAgain?: boolean;
}

/**
 * Divides a range at the commits that Fleet showed, oldest first. Spans whose pull requests the rule does not name are left out.
 * null: git history is missing.
 */
export function spansOf(range: Range, seen: Seen, knowledge: Knowledge): readonly Span[] | null {
  const turns = turnsIn(range, seen.turns);
  const spans = divide(range, { ...seen, turns }, knowledge);
  const ends = spans.flatMap(({ base, head }) => [base, head]).filter((it) => it !== range.base && it !== range.head);
  const relations = ends.map((it) => knowledge.relation(it, range.head));
  if (relations.includes("unknownYet")) return null;
  // After a rollback or a force-push, the commits that Fleet showed do not divide the range.
  return relations.every((it) => it === "ahead") ? spans : [{ ...range, change: undefined }];
}

/** True if no message of the rule names the pull requests that came in with this commit. */
export function isPassedOver(turn: SeenCommit, rule: Rule): boolean {
  return isLeftOutSuccess(turn) || (turn.change === "none" && (turn.isLeftOut === true || rule.unchanged === "skip"));
}

/** True if the pull requests of this commit may have heard of it: of its outcome, or of a long wait. */
export function isTold({ outcome, shows }: SeenCommit, rule: Rule): boolean {
  // On a commit's mark, "waiting" only says that the commit was replaced.
  return outcome !== "open" || (shows === "waiting" && !traitsOf(rule.config.type).marksCommits);
}

/** The commits that Fleet showed on the way from `base` to `head`. */
function turnsIn({ base, head }: Range, turns: readonly SeenCommit[]): readonly SeenCommit[] {
  const upToHead = turns.slice(0, turns.findIndex((it) => it.commit === head) + 1);
  const start = turns.findIndex((it) => it.commit === base) + 1;
  const [first, ...later] = upToHead.slice(start);
  if (first === undefined) return [];
  // The oldest commit of a full journal also stands for the forgotten ones, and those may have changed something.
  const mayHideChange = start === 0 && first.change === "none" && turns.length >= unmarkedSeenCommitsMax;
  return [mayHideChange ? { commit: first.commit, outcome: first.outcome, shows: first.shows } : first, ...later];
}

function divide(range: Range, { rule, turns, isReportedAgain = false }: Seen, { layout }: Knowledge): readonly Span[] {
  const spans: Span[] = [];
  let { base } = range;
  let mayGrow = false;
  for (const turn of turns) {
    const { commit: head, change } = turn;
    // The filter is asked again about the last commit, and must see the same pull requests each time.
    const seen = head === range.head ? { ...turn, isLeftOut: undefined } : turn;
    // A commit that was replaced before Fleet showed its changes counts with the next one.
    if (change === undefined && head !== range.head && (turn.shows === "" || rule.unchanged !== "skip")) continue;
    const last = spans.at(-1);
    if (!isPassedOver(seen, rule)) {
      if (mayGrow && last?.head === base && last.change === change) spans[spans.length - 1] = { ...last, head };
      else spans.push({ base, head, change });
    } else if (isLeftOutSuccess(seen) && !isReportedAgain) spans.length = 0;
    base = head;
    // A longer span saves a question. But a later pull request's files must not clear one that has been told already.
    mayGrow = layout === undefined || change === "none" || !isTold(turn, rule);
  }
  return turns.length === 0 ? [{ ...range, change: undefined }] : spans;
}
