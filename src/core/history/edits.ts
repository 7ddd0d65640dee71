import type { LandingEdit } from "../message/history/bundles-report.ts";
import type { Message } from "../message/message.ts";
import { getEntryId } from "../pull-requests/ledger.ts";
import { getRolloutLandings } from "./landing-changes.ts";
import type { PastRollout } from "./rollout-history.ts";

/** Records on the newest rollout, which has just succeeded, the landings whose lines it has changed or restored. */
export function recordLandingEdits(rollouts: readonly PastRollout[], { forHistory }: Message): readonly PastRollout[] {
  const [newest, ...older] = rollouts;
  // An empty `by` means that the lines are restored. Only a switch between edited and intact is recorded.
  const updates = (forHistory?.bundles?.edits ?? []).filter(({ id, by }) => {
    const wasEdited = findLandingEdit(id, older) !== undefined;
    return wasEdited ? by === "" : by !== "";
  });
  if (newest === undefined || updates.length === 0) return rollouts;
  const addedIds = new Set(
    rollouts.flatMap((it) => getRolloutLandings(it).added).map((it) => getEntryId({ ...it, commit: it.mergeCommit })),
  );
  const edits = updates.filter((it) => addedIds.has(it.id));
  return edits.length === 0 ? rollouts : [{ ...newest, edits }, ...older];
}

/** The first edit of a landing's lines since they were last intact; undefined if none is known. */
export function findLandingEdit(id: string, rollouts: readonly PastRollout[]): LandingEdit | undefined {
  const newest = rollouts.flatMap((it) => it.edits ?? []).find((it) => it.id === id);
  const isRestored = newest?.by === "";
  return isRestored ? undefined : newest;
}
