import { isReturn } from "../../git/visits.ts";
import { type Journal, type SeenCommit, hasRun, showsSuccess } from "../../delivery/stream/journal.ts";
import type { Knowledge } from "../../state/knowledge.ts";

// Only a rollback changes the mark of a commit that has its outcome. The journal's tip is a commit from which no earlier turn
// descends. While Fleet's commits contain the tip, none of those turns can be rolled back, so one comparison covers them all.

/** Moves the tip to the running commit, once no earlier turn can descend from it. Returns `journal` itself if the tip stays. */
export function withTip(journal: Journal, knowledge: Pick<Knowledge, "relation">): Journal {
  const { turns, runs } = journal;
  const running = turns.findLastIndex((it) => it.commit === runs);
  const tip = turns.findLastIndex((it) => it.isTip === true);
  if (running <= tip) return journal;
  const toRuns = (turn: SeenCommit) => knowledge.relation(turn.commit, runs);
  const fromTip = turns[tip] && toRuns(turns[tip]);
  if (fromTip === "unknownYet") return journal;
  // Newest first and one at a time, because each answer may settle the older ones.
  const unchecked = turns.slice(fromTip === "ahead" ? tip + 1 : 0, running).reverse();
  if (!unchecked.every((it) => ["ahead", "diverged"].includes(toRuns(it)))) return journal;
  const moved = turns.map((it, index): SeenCommit => {
    if (index === running) return { ...it, isTip: true };
    if (it.isTip !== true) return it;
    const { isTip: _isTip, ...former } = it;
    return former;
  });
  return { ...journal, turns: moved };
}

/**
 * The replaced commits whose marks may have to change. Finished commits before the tip are left out, also while the tip's
 * relation to Fleet's commit is not known yet.
 */
export function unsettledTurns({ turns, runs, visits }: Journal, relation: Knowledge["relation"]): readonly SeenCommit[] {
  const others = turns.slice(0, -1);
  const [tip, now] = [turns.findLast((it) => it.isTip === true), turns.at(-1)];
  if (tip === undefined || now === undefined || runs === "") return others;
  const isLeft = (commit: string) => !["same", "ahead", "unknownYet"].includes(relation(tip.commit, commit));
  if ([now.commit, runs].some(isLeft)) return others;
  // The commits that came in with the running commit share its failure.
  const ranBefore = now.commit === runs && now.outcome !== "ran" ? others.findLastIndex(hasRun) + 1 : Infinity;
  const end = Math.min(turns.indexOf(tip), ranBefore);
  return others.filter((it, index) => index >= end || !isAtRest(it) || isReturn(visits, it.commit, runs));
}

/** True if a later success leaves the commit's mark as it is. */
function isAtRest(turn: SeenCommit): boolean {
  return turn.shows === "" || showsSuccess(turn) || (turn.shows === "ended" && turn.outcome === "failed");
}
