import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { FleetRecord } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { CoreState } from "../state/core-state.ts";

// Fleet relabels every Bundle and BundleDeployment for each commit, one by one. A verdict reads them all, so a verdict for each
// change would make a commit's cost grow with the square of the apps.

/** A GitRepo with fewer bundles is evaluated at each change. */
const bundlesMin = 10;
/** The pause between two verdicts grows by this for each bundle of the GitRepo. */
const pauseForBundleMs = 20;
/**
 * The longest pause, and so the longest delay of an outcome. Deadlines and changes of other objects are evaluated immediately.
 */
const pauseMaxMs = 1_000;

/** A change of a Bundle or a BundleDeployment of the GitRepo `uid`. */
interface BundleEvent {
  readonly uid: string;
  readonly before: FleetRecord | undefined;
  readonly after: FleetRecord | undefined;
}

/** Schedules a verdict after a change of a Bundle or BundleDeployment. A short pause lets one verdict cover many changes. */
export function debounceEvaluation(
  { inventory, evaluatedMs, wakes, toEvaluate }: CoreState,
  event: BundleEvent,
  now: number,
): void {
  const { uid } = event;
  const bundles = inventory.view(uid)?.bundles.size ?? 0;
  const pauseMs = bundles < bundlesMin ? 0 : Math.min(bundles * pauseForBundleMs, pauseMaxMs);
  const dueMs = (evaluatedMs.get(uid) ?? -Infinity) + pauseMs;
  const namespace = pauseMs === 0 ? undefined : getRelabelledNamespace(event);
  // Only the last relabelled object in a namespace can end a rollout, so each relabelling there postpones the verdict.
  if (namespace !== undefined) wakes.replace(getRelabellingKey(uid, namespace), now + pauseMs);
  else if (dueMs <= now) toEvaluate.add(uid);
  else wakes.setSooner(uid, dueMs);
}

/** The namespace of a healthy object, if the change only gives it the label of another commit. Each cluster has a namespace. */
function getRelabelledNamespace({ before, after }: BundleEvent): string | undefined {
  if (before === undefined || (after?.kind !== "Bundle" && after?.kind !== "BundleDeployment")) return undefined;
  const isHealthy =
    after.kind === "Bundle"
      ? after.ready?.reason !== "Error"
      : after.isReady && after.nonModified && after.appliedDeploymentId === after.stagedDeploymentId;
  return isHealthy && isSameValue({ ...before, commit: after.commit }, after) ? after.namespace : undefined;
}

/** The key in `CoreState.wakes` for a GitRepo's relabelling in one namespace. No uid has a line break, so keys cannot collide. */
function getRelabellingKey(uid: string, namespace: string): string {
  return `${uid}\n${namespace}`;
}

/**
 * Adds each GitRepo and group whose timer is due to `toEvaluate`. Relabelling timers are deleted; the evaluation resets the
 * others.
 */
export function processDueWakes({ wakes, toEvaluate }: CoreState, now: number): void {
  for (const key of wakes.listDue(now)) {
    const [uid = key] = key.split("\n", 1);
    toEvaluate.add(uid);
    if (key !== uid) wakes.delete(key);
  }
}

/** Cancels the GitRepo's relabelling timers. Call it with each verdict, which covers all labels that have changed so far. */
export function cancelRelabellingWakes({ wakes }: CoreState, { gitRepo, bundles, bundleDeployments }: GitRepoView): void {
  if (bundles.size < bundlesMin) return;
  const namespaces = new Set([gitRepo.namespace]);
  for (const it of bundleDeployments.values()) namespaces.add(it.namespace);
  for (const it of namespaces) wakes.delete(getRelabellingKey(gitRepo.uid, it));
}
