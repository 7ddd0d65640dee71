import { type ClusterStage, parted } from "../app/stage.ts";
import type { ClusterStages } from "../state/cluster-stages.ts";
import { rulesOf } from "../active-rules/notifications.ts";
import { helmOpNameOf } from "../fleet/helm-op.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import type { DeploymentPlace } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import { viewsBeside } from "../state/app-clusters.ts";
import { withAppNames } from "../state/app-names.ts";
import { targetOf } from "../state/cluster-claims.ts";
import type { CoreState } from "../state/core-state.ts";
import type { FormerCluster, LostDeployment } from "../state/losses.ts";
import { Alarm } from "../verdict/alarm.ts";
import { type Untargeted, untargetedKeptMs } from "../verdict/tracking/absences.ts";
import { type RolloutMemory, noteAbsences } from "../verdict/tracking/memory.ts";

// A BundleDeployment is untargeted if it goes after its cluster's labels or groups have changed, while its Bundle has not.

/** A loss is judged again for this long, because the watch of Bundles can be behind. */
const inDoubtMs = 5_000;
/** Fleet follows a changed label within seconds, unless its controller is down. */
const followsLabelMs = 3_600_000;
/** Losses within this time are reported together. */
const togetherMs = 20_000;
/** By then a cluster that has only moved to another stage has the app again. */
const confirmedMs = 30_000;
/** A loss beyond this number is not reported. */
const untargetedMax = 5_000;

interface Followed {
  /** Its GitRepo has the names of its apps. */
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  readonly lost: readonly LostDeployment[];
}

/** Brings `Absences.untargeted` up to date. Call it after `track`. Returns when the list changes by time alone. */
export function followUntargeted(state: CoreState, followed: Followed, now: number): number {
  const { view, memory } = followed;
  const before = memory.absences.untargeted;
  const recent = followed.lost.filter((it) => now - it.ms <= inDoubtMs);
  if (before.length + recent.length === 0 || helmOpNameOf(view.gitRepo.name) !== null) return Infinity;
  const all = new Map(before.map((it) => [placeKeyOf(it), it]));
  const sinceMs = before.findLast((it) => now - it.sinceMs <= togetherMs)?.sinceMs ?? now;
  for (const loss of recent) {
    const { clusterNamespace, clusterName, bundleName } = loss.deployment;
    const key = placeKeyOf(loss.deployment);
    if (hasBundleChanged(loss, memory)) all.delete(key);
    else if (!all.has(key) && all.size < untargetedMax)
      all.set(key, { clusterNamespace, clusterName, bundleName, sinceMs, commit: view.gitRepo.commit });
  }
  for (const it of view.bundleDeployments.values()) if (!it.deleting) all.delete(placeKeyOf(it));
  const alarm = new Alarm(now);
  const hasAppOtherwise = findingApps(state, view);
  const untargeted = [...all.values()].map(describing(state, view)).flatMap((it): Untargeted | [] => {
    if (!alarm.passed(it.sinceMs + confirmedMs)) return it;
    const cluster = view.clusterOf(it);
    const isOver = cluster === null || cluster.deleting === true || !memory.bundlesByName.has(it.bundleName);
    if (isOver || it.former === undefined || alarm.passed(it.sinceMs + untargetedKeptMs)) return [];
    if (it.isConfirmed === true) return it;
    return hasAppOtherwise(it) ? [] : { ...it, isConfirmed: true };
  });
  if (untargeted.length !== before.length || untargeted.some((it, index) => it !== before[index]))
    noteAbsences(memory, { ...memory.absences, untargeted });
  return alarm.nextMs;
}

function placeKeyOf(place: DeploymentPlace): string {
  return `${clusterKeyOf(place)}/${place.bundleName}`;
}

/** Fleet removes the BundleDeployments that a commit no longer wants in the same step in which it observes the changed Bundle. */
function hasBundleChanged({ deployment, ms }: LostDeployment, memory: RolloutMemory): boolean {
  const bundle = memory.bundlesByName.get(deployment.bundleName);
  if (bundle === undefined || bundle.isStandIn === true) return true;
  return (memory.bundles.get(bundle.uid)?.health.okMs ?? Infinity) >= ms - limits.watchLagMs;
}

/** Returns a function that sets `former`, if the cluster's labels or groups have changed. That may be seen after the loss. */
function describing(state: CoreState, view: GitRepoView): (loss: Untargeted) => Untargeted {
  const { gitRepo } = view;
  const known = new Map<FormerCluster, { stage: ClusterStage; targets: readonly string[] }>();
  let clusters: ClusterStages | undefined;
  return (loss) => {
    const cluster = loss.former === undefined ? view.clusterOf(loss) : null;
    const former = cluster === null ? undefined : state.losses.formerOf(cluster);
    if (former === undefined || loss.sinceMs - former.ms > followsLabelMs) return loss;
    clusters ??= state.stagings.clustersBy(state.notifications.resolution.stageSourcesOf(gitRepo));
    const found = known.get(former) ?? {
      stage: clusters.ofGrouped(former),
      targets: [...new Set(rulesOf(state, gitRepo).map((it) => targetOf(it.targets, former)))].filter(Boolean),
    };
    known.set(former, found);
    const bundle = state.memories.get(gitRepo.uid)?.bundlesByName.get(loss.bundleName);
    const { name, isProduction } = clusters.forBundle(found.stage, former, bundle?.stageTargets);
    return { ...loss, former: { ...found, stage: { name, isProduction } } };
  };
}

/**
 * Returns a test for whether a cluster has a bundle's app from any GitRepo. Many apps have the same name, so it must also come from
 * the same repository or from another stage of the GitRepo, and have the same namespace apart from a stage's word. The first call
 * costs O(the BundleDeployments of those GitRepos).
 */
function findingApps(state: CoreState, view: GitRepoView): (place: DeploymentPlace) => boolean {
  const keysOf = (named: GitRepoView) =>
    [...named.bundleDeployments.values()].filter((it) => !it.deleting).map(keyingApps(named));
  const keyOf = keyingApps(view);
  let present: ReadonlySet<string> | undefined;
  return (place) => {
    present ??= new Set([...viewsBeside(state, view), ...otherStagesOf(state, view)].flatMap(keysOf));
    return present.has(keyOf(place));
  };
}

/** The GitRepos `shop-dev` and `shop-prod` of one bundle each are one app, whichever repositories they read. */
function otherStagesOf(state: CoreState, { gitRepo }: GitRepoView): readonly GitRepoView[] {
  const isStageOfApp = gitRepo.app?.stage !== undefined && gitRepo.bundleApps?.isDivided !== true;
  const alike = isStageOfApp ? state.gitRepos.namedLike(gitRepo) : [];
  return alike.flatMap((it) => state.inventory.view(it.uid) ?? []).map((it) => withAppNames(state, it));
}

function keyingApps({ gitRepo, bundles }: GitRepoView): (place: DeploymentPlace) => string {
  const namespaces = new Map([...bundles.values()].map((it) => [it.name, it.releaseNamespace]));
  return (place) => {
    const { name } = gitRepo.bundleApps?.byName.get(place.bundleName) ?? gitRepo.app ?? gitRepo;
    const namespace = namespaces.get(place.bundleName) ?? "";
    return `${clusterKeyOf(place)} ${name} ${parted(namespace)?.stem ?? namespace}`;
  };
}
