import { Wakes } from "../delivery/stream/wakes.ts";
import type { FleetRecord, RecordChange } from "../fleet/record.ts";
import { isSameRecord } from "../fleet/same-record.ts";
import type { CoreState } from "../state/core-state.ts";

// Fleet labels every Bundle and BundleDeployment anew for each commit, one by one. A verdict reads them all, so a verdict for each
// change would make a commit's cost grow with the square of the apps.

/** A GitRepo with fewer bundles is judged at each change. */
const bundlesMin = 10;
const pauseForBundleMs = 20;
/** No outcome is later than this for it. Deadlines, and changes of any other kind, are judged at once. */
const pauseMaxMs = 1_000;

/**
 * The labels that Fleet is working through: those of the Bundles (""), or those on one cluster. undefined unless the change only
 * gives a healthy object another commit's label. Such a change can be news only if it is the last of its row.
 */
export function relabelledRow(before: FleetRecord | undefined, change: RecordChange): string | undefined {
  const after = change.kind === "put" ? change.record : undefined;
  if (after?.kind === "Bundle" && before?.kind === "Bundle")
    return after.ready?.reason !== "Error" && isSameRecord({ ...before, commit: after.commit }, after) ? "" : undefined;
  if (after?.kind !== "BundleDeployment" || before?.kind !== "BundleDeployment") return undefined;
  const isHealthy = after.isReady && after.nonModified && after.appliedDeploymentId === after.stagedDeploymentId;
  return isHealthy && isSameRecord({ ...before, commit: after.commit }, after) ? after.namespace : undefined;
}

/** Has a GitRepo judged after a change of one of its Bundles or BundleDeployments, together with those that follow soon. */
export function judgeWithMore(state: CoreState, { uid, row }: { uid: string; row: string | undefined }, now: number): void {
  const { inventory, decided, wakes, toJudge, relabelled } = state;
  const bundles = inventory.view(uid)?.bundles.size ?? 0;
  const pauseMs = bundles < bundlesMin ? 0 : Math.min(bundles * pauseForBundleMs, pauseMaxMs);
  const dueMs = (decided.get(uid) ?? -Infinity) + pauseMs;
  if (row !== undefined && pauseMs > 0) {
    // Each further label of the row shows that the one before was not the last.
    const rows = relabelled.get(uid) ?? new Wakes();
    rows.replace(row, now + pauseMs);
    relabelled.set(uid, rows);
  } else if (dueMs <= now) toJudge.add(uid);
  else wakes.setSooner(uid, dueMs);
}

/** The time at which the first row of labels will have been quiet for long enough; Infinity if there is none. */
export function relabelledDueMs({ relabelled }: CoreState): number {
  let dueMs = Infinity;
  for (const rows of relabelled.values()) dueMs = Math.min(dueMs, rows.soonestMs);
  return dueMs;
}

export function takeRelabelled({ relabelled, toJudge }: CoreState, now: number): void {
  for (const [uid, rows] of relabelled) {
    if (rows.soonestMs > now) continue;
    relabelled.delete(uid);
    toJudge.add(uid);
  }
}
