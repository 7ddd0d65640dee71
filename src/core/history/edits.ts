import type { Edit } from "../message/history/bundles-report.ts";
import type { Message } from "../message/message.ts";
import { idOf } from "../pull-requests/ledger.ts";
import { movesIn } from "./moves.ts";
import type { PastRollout } from "./rollout-history.ts";

/** Notes on the newest rollout, which has just succeeded, the landings whose lines it has changed or restored. */
export function withEdits(rollouts: readonly PastRollout[], { forHistory }: Message): readonly PastRollout[] {
  const [newest, ...older] = rollouts;
  const news = (forHistory?.bundles?.edits ?? []).filter(({ id, by }) => (by !== "") === (editOf(id, older) === undefined));
  if (newest === undefined || news.length === 0) return rollouts;
  const brought = new Set(rollouts.flatMap((it) => movesIn(it).brought).map((it) => idOf({ ...it, commit: it.mergeCommit })));
  const edits = news.filter((it) => brought.has(it.id));
  return edits.length === 0 ? rollouts : [{ ...newest, edits }, ...older];
}

/** The first edit of a landing's lines since they were last whole; undefined if none is known. */
export function editOf(id: string, rollouts: readonly PastRollout[]): Edit | undefined {
  const last = rollouts.flatMap((it) => it.edits ?? []).find((it) => it.id === id);
  return last?.by === "" ? undefined : last;
}
