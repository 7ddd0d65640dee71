import type { CoreState } from "../state/core-state.ts";

// Fleet labels every Bundle and BundleDeployment anew for each commit, one by one. A verdict reads them all, so a verdict for each
// change would make a commit's cost grow with the square of the apps.

/** A GitRepo with fewer bundles is judged at each change. */
const bundlesMin = 10;
const pauseForBundleMs = 20;
/** No outcome is later than this for it. Deadlines, and changes of any other kind, are judged at once. */
const pauseMaxMs = 1_000;

/** Has a GitRepo judged after a change of one of its Bundles or BundleDeployments, together with those that follow soon. */
export function judgeWithMore({ inventory, decided, wakes, toJudge }: CoreState, uid: string, now: number): void {
  const bundles = inventory.view(uid)?.bundles.size ?? 0;
  const dueMs = (decided.get(uid) ?? -Infinity) + (bundles < bundlesMin ? 0 : Math.min(bundles * pauseForBundleMs, pauseMaxMs));
  if (dueMs <= now) toJudge.add(uid);
  else wakes.setSooner(uid, dueMs);
}
