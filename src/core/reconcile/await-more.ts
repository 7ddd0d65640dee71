import type { GitRepoView } from "../fleet/inventory.ts";
import type { FleetRecord, RecordChange } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { CoreState } from "../state/core-state.ts";

// Fleet labels every Bundle and BundleDeployment anew for each commit, one by one. A verdict reads them all, so a verdict for each
// change would make a commit's cost grow with the square of the apps.

/** A GitRepo with fewer bundles is judged at each change. */
const bundlesMin = 10;
const pauseForBundleMs = 20;
/** No outcome is later than this for it. Deadlines, and changes of any other kind, are judged at once. */
const pauseMaxMs = 1_000;

/** A change of a Bundle or a BundleDeployment of the GitRepo `uid`. */
interface BundleEvent {
  readonly uid: string;
  readonly before: FleetRecord | undefined;
  readonly change: RecordChange;
}

/** Has a GitRepo judged after a change of one of its Bundles or BundleDeployments, together with the changes that follow soon. */
export function judgeWithMore({ inventory, decided, wakes, toJudge }: CoreState, event: BundleEvent, now: number): void {
  const { uid } = event;
  const bundles = inventory.view(uid)?.bundles.size ?? 0;
  const pauseMs = bundles < bundlesMin ? 0 : Math.min(bundles * pauseForBundleMs, pauseMaxMs);
  const dueMs = (decided.get(uid) ?? -Infinity) + pauseMs;
  const namespace = pauseMs === 0 ? undefined : relabelledNamespace(event);
  // Only the last new label in a namespace can end a rollout, so each further one postpones the verdict.
  if (namespace !== undefined) wakes.replace(relabellingKey(uid, namespace), now + pauseMs);
  else if (dueMs <= now) toJudge.add(uid);
  else wakes.setSooner(uid, dueMs);
}

/** The namespace of a healthy object, if the change only gives it the label of another commit. Each cluster has a namespace. */
function relabelledNamespace({ before, change }: BundleEvent): string | undefined {
  const after = change.kind === "put" ? change.record : undefined;
  if (before === undefined || (after?.kind !== "Bundle" && after?.kind !== "BundleDeployment")) return undefined;
  const isHealthy =
    after.kind === "Bundle"
      ? after.ready?.reason !== "Error"
      : after.isReady && after.nonModified && after.appliedDeploymentId === after.stagedDeploymentId;
  return isHealthy && isSameValue({ ...before, commit: after.commit }, after) ? after.namespace : undefined;
}

/** A key of `CoreState.wakes`. No uid has a line break. */
function relabellingKey(uid: string, namespace: string): string {
  return `${uid}\n${namespace}`;
}

/** Has each GitRepo and group judged whose time has come. The verdict sets the next time under the uid itself. */
export function takeDueWakes({ wakes, toJudge }: CoreState, now: number): void {
  for (const key of wakes.due(now)) {
    const [uid = key] = key.split("\n", 1);
    toJudge.add(uid);
    if (key !== uid) wakes.delete(key);
  }
}

/** A verdict sees all labels that have come, so they need no further verdict. */
export function cancelRelabellingWakes({ wakes }: CoreState, { gitRepo, bundles, bundleDeployments }: GitRepoView): void {
  if (bundles.size < bundlesMin) return;
  const namespaces = new Set([gitRepo.namespace]);
  for (const it of bundleDeployments.values()) namespaces.add(it.namespace);
  for (const it of namespaces) wakes.delete(relabellingKey(gitRepo.uid, it));
}
