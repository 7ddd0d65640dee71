import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { Inventory } from "../fleet/inventory.ts";
import { getHelmOpName } from "../fleet/helm-op.ts";
import { getClusterKey } from "../fleet/record-key.ts";
import { type DeletedBundle, toDeploymentTombstone, buildTombstoneRecords } from "../fleet/tombstones.ts";
import { limits } from "../limits.ts";
import type { LostObjects } from "../state/losses.ts";
import type { Absences, UntargetedBundle } from "../verdict/tracking/absences.ts";
import { type RolloutMemory, recordAbsences } from "../verdict/tracking/memory.ts";
import { updateMemory } from "../verdict/tracking/track.ts";
import { listUnsyncedBundles } from "../verdict/ready-rule/check-applied.ts";

// Fleet deletes a GitRepo's Bundle only in a Job, or together with the GitRepo. Any other deletion is manual, and git still
// defines the Bundle. Its tombstones (`fleet/tombstones.ts`) stay in the inventory until it is recreated, or a later Job
// completes.

interface TrackedGitRepo {
  readonly inventory: Inventory;
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
}

type ManualDeletion = Absences["deleted"][number];

/** Like `updateMemory`, with the tombstones of manually deleted Bundles. A CLI command that has no watch passes no `lost`. */
export function trackWithTombstones(tracked: TrackedGitRepo, lost: LostObjects | undefined, now: number): void {
  const { view, memory } = tracked;
  const added = lost === undefined ? [] : findManualDeletions(tracked, lost);
  if (memory.absences.deleted.length + added.length === 0) return updateMemory(memory, view, now);
  const all = [...memory.absences.deleted, ...added];
  const untargeted = findUntargetedClusters(tracked, all);
  syncTombstones(
    tracked,
    all.flatMap((it) => filterStillMissing(it, view, untargeted)),
  );
  updateMemory(memory, view, now);
  const isJobDone = memory.appliedMs !== Infinity && !awaitsForcedSync(view);
  // A Job that has completed since the deletion would have recreated the Bundle if git still defined it.
  const stillDefined = memory.absences.deleted.filter((it) => !isJobDone || it.attempt === getAttemptKey(view));
  if (stillDefined.length === memory.absences.deleted.length) return;
  syncTombstones(tracked, stillDefined);
  updateMemory(memory, view, now);
}

/** Removes all tombstones of a deleted GitRepo from the inventory. */
export function dropTombstones(inventory: Inventory, memory: RolloutMemory | undefined): void {
  for (const it of memory?.absences.deleted ?? []) for (const uid of listUids(it)) removeRecord(inventory, uid);
}

/**
 * Fleet observes a forced sync before it creates the Job, so the commit can briefly look applied. The Bundles are more reliable.
 */
function awaitsForcedSync(view: GitRepoView): boolean {
  return listUnsyncedBundles(view).some((it) => it.isTombstone !== true);
}

function getAttemptKey({ gitRepo }: GitRepoView): string {
  return `${gitRepo.commit}/${gitRepo.generation}`;
}

/** The Bundles whose deletion began after the last Job had ended, while no further Job was due. */
function findManualDeletions({ view, memory }: TrackedGitRepo, lost: LostObjects): readonly ManualDeletion[] {
  const { gitRepo, jobs, bundleDeployments } = view;
  if (lost.bundles.length === 0 || getHelmOpName(gitRepo.name) !== null) return [];
  const isSameAttempt = memory.key?.commit === gitRepo.commit && memory.key.generation === gitRepo.generation;
  if (!isSameAttempt || [...jobs.values()].some((it) => it.outcome === "unfinished")) return [];
  // When the Job succeeded or failed; Infinity if it has done neither, so that no deletion counts as manual.
  const jobEndedMs = Math.min(memory.appliedMs, memory.waits.get("JobFailed") ?? Infinity);
  const all = [...lost.deployments.map((it) => it.deployment), ...bundleDeployments.values()];
  const byBundle = Map.groupBy(all, (it) => it.bundleName);
  return lost.bundles.flatMap(({ bundle, deletionMs }) => {
    const deployments = [
      ...new Map(byBundle.get(bundle.name)?.map((it) => [getClusterKey(it), toDeploymentTombstone(it)])).values(),
    ];
    return deletionMs > jobEndedMs ? { bundle, deployments, deletionMs, attempt: getAttemptKey(view) } : [];
  });
}

/** The keys of the clusters that have lost all other bundles of the GitRepo because their labels or groups changed. */
function findUntargetedClusters(
  { view, memory: { absences } }: TrackedGitRepo,
  deleted: readonly ManualDeletion[],
): ReadonlySet<string> {
  // If the watch of BundleDeployments is ahead, those that are deleted with their Bundle briefly look untargeted.
  const deletionsMs = new Map(deleted.map((it) => [it.bundle.name, it.deletionMs]));
  const hasGoneWithLabel = ({ former, bundleName, sinceMs }: UntargetedBundle) =>
    former !== undefined && sinceMs < (deletionsMs.get(bundleName) ?? Infinity) - limits.watchLagMs;
  const untargeted = new Set(absences.untargeted.filter(hasGoneWithLabel).map(getClusterKey));
  if (untargeted.size === 0) return untargeted;
  const tombstones = new Set(absences.deleted.flatMap(listUids));
  for (const it of view.bundleDeployments.values())
    if (!it.deleting && !tombstones.has(it.uid)) untargeted.delete(getClusterKey(it));
  return untargeted;
}

/**
 * Restricts the deleted Bundle to the clusters that should still have it. Empty if there are none, or if Fleet has recreated the
 * Bundle.
 */
function filterStillMissing(
  deleted: ManualDeletion,
  view: GitRepoView,
  untargeted: ReadonlySet<string>,
): readonly ManualDeletion[] {
  const { name, uid } = deleted.bundle;
  const isBack = [...view.bundles.values()].some((it) => it.name === name && it.uid !== uid);
  const deployments = deleted.deployments.filter(
    (it) => view.getCluster({ ...it, bundleName: name }) !== null && !untargeted.has(getClusterKey(it)),
  );
  if (isBack || deployments.length === 0) return [];
  return [deployments.length === deleted.deployments.length ? deleted : { ...deleted, deployments }];
}

/**
 * Sets the GitRepo's deleted Bundles. Their tombstones are inserted again, because Fleet's last changes may have replaced them.
 */
function syncTombstones({ inventory, view, memory }: TrackedGitRepo, deleted: readonly ManualDeletion[]): void {
  const before = memory.absences.deleted;
  const kept = new Set(deleted.flatMap(listUids));
  for (const uid of before.flatMap(listUids)) if (!kept.has(uid)) removeRecord(inventory, uid);
  for (const record of deleted.flatMap((it) => buildTombstoneRecords(it, view.gitRepo))) inventory.apply({ kind: "put", record });
  const isSame = deleted.length === before.length && deleted.every((it, index) => it === before[index]);
  if (!isSame) recordAbsences(memory, { ...memory.absences, deleted });
}

function listUids({ bundle, deployments }: DeletedBundle): readonly string[] {
  return [bundle.uid, ...deployments.map((it) => it.uid)];
}

function removeRecord(inventory: Inventory, uid: string): void {
  const record = inventory.getRecord({ kind: "remove", recordKind: "Bundle", uid });
  if (record !== undefined) inventory.apply({ kind: "remove", recordKind: record.kind, uid });
}
