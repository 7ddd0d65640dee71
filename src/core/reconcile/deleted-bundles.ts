import type { GitRepoView, Inventory } from "../fleet/inventory.ts";
import { helmOpNameOf } from "../fleet/helm-op.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import { type DeletedBundle, keptOf, standInsOf } from "../fleet/stand-ins.ts";
import { limits } from "../limits.ts";
import type { Lost } from "../state/losses.ts";
import type { Absences, Untargeted } from "../verdict/tracking/absences.ts";
import { type RolloutMemory, noteAbsences } from "../verdict/tracking/memory.ts";
import { track } from "../verdict/tracking/track.ts";
import { bundlesBeforeSync } from "../verdict/ready-rule/why-not-applied.ts";

// Fleet deletes a GitRepo's Bundle only in a Job, or together with the GitRepo. Any other deletion is somebody's own doing, and
// git still wants the Bundle. Its stand-ins (fleet/stand-ins.ts) are in the inventory until it returns, or a later Job is done.

interface Tracked {
  readonly inventory: Inventory;
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
}

type Deleted = Absences["deleted"][number];

/** Like `track`, with the stand-ins of Bundles that were deleted by hand. A command that has watched nothing has no `lost`. */
export function trackWithStandIns(tracked: Tracked, lost: Lost | undefined, now: number): void {
  const { view, memory } = tracked;
  const added = lost === undefined ? [] : deletedByHand(tracked, lost);
  if (memory.absences.deleted.length + added.length === 0) return track(memory, view, now);
  const all = [...memory.absences.deleted, ...added];
  const left = leftClusters(tracked, all);
  keepStandIns(
    tracked,
    all.flatMap((it) => whileMissing(it, view, left)),
  );
  track(memory, view, now);
  const isJobDone = memory.appliedMs !== Infinity && !awaitsForcedSync(view);
  const undecided = memory.absences.deleted.filter((it) => !isJobDone || it.attempt === attemptOf(view));
  if (undecided.length === memory.absences.deleted.length) return;
  keepStandIns(tracked, undecided);
  track(memory, view, now);
}

/** Takes all stand-ins of a GitRepo that is gone out of the inventory. */
export function dropStandIns(inventory: Inventory, memory: RolloutMemory | undefined): void {
  for (const it of memory?.absences.deleted ?? []) for (const uid of uidsOf(it)) remove(inventory, uid);
}

/** Fleet observes a forced sync before it makes the Job, so the commit can look applied for a moment. The Bundles show better. */
function awaitsForcedSync(view: GitRepoView): boolean {
  return bundlesBeforeSync(view).some((it) => it.isStandIn !== true);
}

function attemptOf({ gitRepo }: GitRepoView): string {
  return `${gitRepo.commit}/${gitRepo.generation}`;
}

/** The Bundles whose deletion began after the last Job had ended, while no further Job was due. */
function deletedByHand({ view, memory }: Tracked, lost: Lost): readonly Deleted[] {
  const { gitRepo, jobs, bundleDeployments } = view;
  if (lost.bundles.length === 0 || helmOpNameOf(gitRepo.name) !== null) return [];
  const isSameAttempt = memory.key?.commit === gitRepo.commit && memory.key.generation === gitRepo.generation;
  if (!isSameAttempt || [...jobs.values()].some((it) => it.outcome === "unfinished")) return [];
  const jobEndedMs = Math.min(memory.appliedMs, memory.waits.get("JobFailed") ?? Infinity);
  const all = [...lost.deployments.map((it) => it.deployment), ...bundleDeployments.values()];
  const byBundle = Map.groupBy(all, (it) => it.bundleName);
  return lost.bundles.flatMap(({ bundle, deletionMs }) => {
    const deployments = [...new Map(byBundle.get(bundle.name)?.map((it) => [clusterKeyOf(it), keptOf(it)])).values()];
    return deletionMs > jobEndedMs ? { bundle, deployments, deletionMs, attempt: attemptOf(view) } : [];
  });
}

/** The keys of the clusters that have lost all other bundles of the GitRepo with their labels or groups. */
function leftClusters({ view, memory: { absences } }: Tracked, deleted: readonly Deleted[]): ReadonlySet<string> {
  // If the watch of BundleDeployments is ahead, those that go with a deleted Bundle look untargeted for a moment.
  const deletionsMs = new Map(deleted.map((it) => [it.bundle.name, it.deletionMs]));
  const hasGoneWithLabel = ({ former, bundleName, sinceMs }: Untargeted) =>
    former !== undefined && sinceMs < (deletionsMs.get(bundleName) ?? Infinity) - limits.watchLagMs;
  const left = new Set(absences.untargeted.filter(hasGoneWithLabel).map(clusterKeyOf));
  if (left.size === 0) return left;
  const standIns = new Set(absences.deleted.flatMap(uidsOf));
  for (const it of view.bundleDeployments.values()) if (!it.deleting && !standIns.has(it.uid)) left.delete(clusterKeyOf(it));
  return left;
}

/** The deleted Bundle on the clusters that still want it; nothing if there are none, or if Fleet has made the Bundle again. */
function whileMissing(deleted: Deleted, view: GitRepoView, left: ReadonlySet<string>): readonly Deleted[] {
  const { name, uid } = deleted.bundle;
  const isBack = [...view.bundles.values()].some((it) => it.name === name && it.uid !== uid);
  const deployments = deleted.deployments.filter(
    (it) => view.clusterOf({ ...it, bundleName: name }) !== null && !left.has(clusterKeyOf(it)),
  );
  if (isBack || deployments.length === 0) return [];
  return [deployments.length === deleted.deployments.length ? deleted : { ...deleted, deployments }];
}

/** Makes these the GitRepo's deleted Bundles. Their stand-ins are put again, because Fleet's last changes may have replaced them. */
function keepStandIns({ inventory, view, memory }: Tracked, deleted: readonly Deleted[]): void {
  const before = memory.absences.deleted;
  const kept = new Set(deleted.flatMap(uidsOf));
  for (const uid of before.flatMap(uidsOf)) if (!kept.has(uid)) remove(inventory, uid);
  for (const record of deleted.flatMap((it) => standInsOf(it, view.gitRepo))) inventory.apply({ kind: "put", record });
  const isSame = deleted.length === before.length && deleted.every((it, index) => it === before[index]);
  if (!isSame) noteAbsences(memory, { ...memory.absences, deleted });
}

function uidsOf({ bundle, deployments }: DeletedBundle): readonly string[] {
  return [bundle.uid, ...deployments.map((it) => it.uid)];
}

function remove(inventory: Inventory, uid: string): void {
  const record = inventory.recordOf({ kind: "remove", recordKind: "Bundle", uid });
  if (record !== undefined) inventory.apply({ kind: "remove", recordKind: record.kind, uid });
}
