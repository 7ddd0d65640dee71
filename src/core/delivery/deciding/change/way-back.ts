import type { SeenCommit } from "../../stream/journal.ts";
import type { Knowledge } from "../knowledge.ts";
import type { Range } from "./spans.ts";

// A commit's change is the difference to the commit that Fleet had before it. After a rollback, that need not be the one before it in git.

/**
 * The commits by which Fleet once came from `base` to `head`, oldest first, each with what it changed then. Where the way is lost or
 * leaves the range, the rest counts as a change. null: git history is missing.
 */
export function wayBack({ base, head }: Range, turns: readonly SeenCommit[], knowledge: Knowledge): readonly SeenCommit[] | null {
  const way: SeenCommit[] = [];
  let index = turns.findIndex((it) => it.commit === head);
  for (let turn = turns[index]; turn !== undefined; turn = turns[index]) {
    const { after, change } = turn.came ?? { after: turns[index - 1]?.commit ?? "", change: turn.change };
    if (after === base) return [{ ...turn, change }, ...way];
    index = turns.findIndex((it) => it.commit === after);
    const relations = index === -1 ? ["diverged"] : [knowledge.relation(base, after), knowledge.relation(after, turn.commit)];
    if (relations.includes("unknownYet")) return null;
    if (relations.some((it) => it !== "ahead")) return [{ ...turn, change: "some" }, ...way];
    way.unshift({ ...turn, change });
  }
  return way;
}
