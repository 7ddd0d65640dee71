import type { SeenCommit } from "../../stream/journal.ts";
import type { Knowledge } from "../knowledge.ts";
import type { Range } from "./spans.ts";

// A commit's change is the difference to the commit that Fleet had before it. After a rollback, that need not be the one
// before it in git.

export interface Way extends Range {
  /** What counts as the change of the part of the range that the journal does not show. "some" by default. */
  readonly unseenChange?: SeenCommit["change"];
}

/**
 * The commits by which Fleet once came from `base` to `head`, oldest first, each with what it changed then. If `head` is on
 * another branch, the way begins with the step that left the history of `base`. null: git history is missing.
 */
export function wayBack(range: Way, turns: readonly SeenCommit[], knowledge: Knowledge): readonly SeenCommit[] | null {
  const { base, head, unseenChange = "some" } = range;
  const way: SeenCommit[] = [];
  let index = turns.findIndex((it) => it.commit === head);
  for (let turn = turns[index]; turn !== undefined; turn = turns[index]) {
    const { after, change } = turn.came ?? { after: turns[index - 1]?.commit ?? "", change: turn.change };
    if (after === base) return [{ ...turn, change }, ...way];
    index = turns.findIndex((it) => it.commit === after);
    const step = index === -1 ? "lost" : stepOf({ base, after, commit: turn.commit }, knowledge);
    if (step === null) return null;
    // A part of a step that changed nothing may have changed something. But then the way back would change something too.
    const isKnown = step === "around" ? change === "none" && turns.at(-1)?.change === "none" : step !== "lost";
    way.unshift({ ...turn, change: isKnown ? change : unseenChange });
    if (step !== "inside") break;
  }
  return way;
}

/**
 * Where Fleet's step from `after` to `commit` lies in a range that begins at `base`. branchesOff: it left the history of `base`.
 * around: it went past `base`. null: git history is missing.
 */
function stepOf(
  { base, after, commit }: { readonly base: string; readonly after: string; readonly commit: string },
  knowledge: Knowledge,
): "inside" | "branchesOff" | "around" | "lost" | null {
  const [toStart, direction] = [knowledge.relation(base, after), knowledge.relation(after, commit)];
  if (toStart === "unknownYet" || direction === "unknownYet") return null;
  if (direction !== "ahead") return "lost";
  if (toStart !== "behind") return toStart === "ahead" || toStart === "diverged" ? "inside" : "lost";
  const toEnd = knowledge.relation(base, commit);
  if (toEnd === "unknownYet") return null;
  return toEnd === "diverged" ? "branchesOff" : "around";
}
