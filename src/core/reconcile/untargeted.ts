import { type ClusterStage, splitStageName } from "../app/stage.ts";
import type { ClusterStages } from "../state/cluster-stages.ts";
import { resolveGitRepoRules } from "../active-rules/notifications.ts";
import { getHelmOpName } from "../fleet/helm-op.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { getClusterKey } from "../fleet/record-key.ts";
import type { DeploymentLocation } from "../fleet/bundle-record.ts";
import { limits } from "../limits.ts";
import { listRepositoryViews } from "../state/app-clusters.ts";
import { addAppNames } from "../state/app-names.ts";
import { findClusterTarget } from "../state/target-matcher.ts";
import type { CoreState } from "../state/core-state.ts";
import type { PreviousCluster, LostDeployment } from "../state/losses.ts";
import { WakeTimer } from "../verdict/wake-timer.ts";
import { type UntargetedBundle, untargetedKeptMs } from "../verdict/tracking/absences.ts";
import { type RolloutMemory, recordAbsences } from "../verdict/tracking/memory.ts";

// A BundleDeployment is untargeted if it is deleted after its cluster's labels or groups have changed, while its Bundle is
// unchanged. For example, a cluster loses the label `env: prod`, and Fleet uninstalls the apps that select it. In this file, a
// **loss** is the deletion of a BundleDeployment.

/** A loss is re-evaluated for this long, because the watch of Bundles can lag. */
const recheckMs = 5_000;
/** Fleet reacts to a changed label within seconds, unless its controller is down. */
const labelReactionMaxMs = 3_600_000;
/** Losses within this time are reported together. */
const batchWindowMs = 20_000;
/** By then a cluster that has only moved to another stage has the app again. */
const confirmedMs = 30_000;
/** A loss beyond this number is not reported. */
const untargetedMax = 5_000;

interface TrackedGitRepo {
  /** Its GitRepo includes the app names. */
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  readonly lost: readonly LostDeployment[];
}

/** Updates `Absences.untargeted`. Call it after `updateMemory`. Returns the time at which the list changes without a new input. */
export function updateUntargeted(state: CoreState, tracked: TrackedGitRepo, now: number): number {
  const { view, memory } = tracked;
  const before = memory.absences.untargeted;
  const recent = tracked.lost.filter((it) => now - it.ms <= recheckMs);
  if (before.length + recent.length === 0 || getHelmOpName(view.gitRepo.name) !== null) return Infinity;
  const all = new Map(before.map((it) => [getDeploymentKey(it), it]));
  // A new loss takes the time of a recent one, so that both are reported together.
  const sinceMs = before.findLast((it) => now - it.sinceMs <= batchWindowMs)?.sinceMs ?? now;
  for (const loss of recent) {
    const { clusterNamespace, clusterName, bundleName } = loss.deployment;
    const key = getDeploymentKey(loss.deployment);
    if (hasBundleChanged(loss, memory)) all.delete(key);
    else if (!all.has(key) && all.size < untargetedMax)
      all.set(key, { clusterNamespace, clusterName, bundleName, sinceMs, commit: view.gitRepo.commit });
  }
  for (const it of view.bundleDeployments.values()) if (!it.deleting) all.delete(getDeploymentKey(it));
  const timer = new WakeTimer(now);
  const hasAppFromElsewhere = createAppPresenceCheck(state, view);
  const annotated = [...all.values()].map(createLossAnnotator(state, view));
  const untargeted = annotated.flatMap((it) => confirmLoss(it, tracked, { timer, hasAppFromElsewhere }) ?? []);
  if (untargeted.length !== before.length || untargeted.some((it, index) => it !== before[index]))
    recordAbsences(memory, { ...memory.absences, untargeted });
  return timer.nextMs;
}

/** The loss as it stays in the list, confirmed once it is old enough; null if it has another cause, or has expired. */
function confirmLoss(
  loss: UntargetedBundle,
  { view, memory }: TrackedGitRepo,
  { timer, hasAppFromElsewhere }: { timer: WakeTimer; hasAppFromElsewhere: (location: DeploymentLocation) => boolean },
): UntargetedBundle | null {
  if (!timer.hasPassed(loss.sinceMs + confirmedMs)) return loss;
  const cluster = view.getCluster(loss);
  const isClusterOrBundleGone = cluster === null || cluster.deleting === true || !memory.bundlesByName.has(loss.bundleName);
  const wasRelabelled = loss.former !== undefined;
  if (isClusterOrBundleGone || !wasRelabelled) return null;
  if (timer.hasPassed(loss.sinceMs + untargetedKeptMs)) return null;
  if (loss.isConfirmed === true) return loss;
  // For example, a cluster has moved from dev to prod, and now gets the app from `shop-prod` instead of `shop-dev`.
  return hasAppFromElsewhere(loss) ? null : { ...loss, isConfirmed: true };
}

function getDeploymentKey(location: DeploymentLocation): string {
  return `${getClusterKey(location)}/${location.bundleName}`;
}

/** Fleet removes the BundleDeployments that a commit no longer wants in the same step in which it observes the changed Bundle. */
function hasBundleChanged({ deployment, ms }: LostDeployment, memory: RolloutMemory): boolean {
  const bundle = memory.bundlesByName.get(deployment.bundleName);
  if (bundle === undefined || bundle.isTombstone === true) return true;
  // The Bundle counts as changed unless it has been healthy since before the loss. `okMs` is Infinity while it is not healthy.
  return (memory.bundles.get(bundle.uid)?.health.okMs ?? Infinity) >= ms - limits.watchLagMs;
}

/**
 * Returns a function that sets `former` (the cluster's previous stage and targets) if its labels or groups have changed. That
 * change may be observed after the loss.
 */
function createLossAnnotator(state: CoreState, view: GitRepoView): (loss: UntargetedBundle) => UntargetedBundle {
  const { gitRepo } = view;
  const cache = new Map<PreviousCluster, { stage: ClusterStage; targets: readonly string[] }>();
  let clusters: ClusterStages | undefined;
  const listTargets = (previous: PreviousCluster) =>
    [...new Set(resolveGitRepoRules(state, gitRepo).map((it) => findClusterTarget(it.targets, previous)))].filter(Boolean);
  return (loss) => {
    if (loss.former !== undefined) return loss;
    const cluster = view.getCluster(loss);
    const previous = cluster === null ? undefined : state.losses.getPrevious(cluster);
    if (previous === undefined || loss.sinceMs - previous.ms > labelReactionMaxMs) return loss;
    clusters ??= state.stageResolvers.getClusterStages(state.notifications.resolution.getStageSources(gitRepo));
    const found = cache.get(previous) ?? { stage: clusters.compute(previous), targets: listTargets(previous) };
    cache.set(previous, found);
    const bundle = state.memories.get(gitRepo.uid)?.bundlesByName.get(loss.bundleName);
    const { name, isProduction } = clusters.getForBundle(found.stage, previous, bundle?.stageTargets);
    return { ...loss, former: { ...found, stage: { name, isProduction } } };
  };
}

/**
 * Returns a predicate for whether a cluster has a bundle's app from any GitRepo. Many apps have the same name, so the app must
 * also come from the same repository or from another stage of the GitRepo, and have the same namespace except for a stage word.
 * The first call costs O(the BundleDeployments of those GitRepos).
 */
function createAppPresenceCheck(state: CoreState, view: GitRepoView): (location: DeploymentLocation) => boolean {
  const listAppKeys = (named: GitRepoView) =>
    [...named.bundleDeployments.values()].filter((it) => !it.deleting).map(createAppKeyBuilder(named));
  const getAppKey = createAppKeyBuilder(view);
  let present: ReadonlySet<string> | undefined;
  return (location) => {
    present ??= new Set([...listRepositoryViews(state, view), ...findOtherStages(state, view)].flatMap(listAppKeys));
    return present.has(getAppKey(location));
  };
}

/** The GitRepos `shop-dev` and `shop-prod` of one bundle each are one app, whichever repositories they read. */
function findOtherStages(state: CoreState, { gitRepo }: GitRepoView): readonly GitRepoView[] {
  const isStageOfApp = gitRepo.app?.stage !== undefined && gitRepo.bundleApps?.hasSeveralBundles !== true;
  const similar = isStageOfApp ? state.gitRepos.findByBaseName(gitRepo) : [];
  return similar.flatMap((it) => state.inventory.view(it.uid) ?? []).map((it) => addAppNames(state, it));
}

function createAppKeyBuilder({ gitRepo, bundles }: GitRepoView): (location: DeploymentLocation) => string {
  const namespaces = new Map([...bundles.values()].map((it) => [it.name, it.releaseNamespace]));
  return (location) => {
    const { name } = gitRepo.bundleApps?.byName.get(location.bundleName) ?? gitRepo.app ?? gitRepo;
    const namespace = namespaces.get(location.bundleName) ?? "";
    return `${getClusterKey(location)} ${name} ${splitStageName(namespace)?.baseName ?? namespace}`;
  };
}
