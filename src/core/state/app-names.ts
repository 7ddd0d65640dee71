import { type ProductionByBundle, isAnyProduction } from "../app/stage-guesses.ts";
import { type GitRepoNames, type NamingHistory, type NamingInput, hasSeveralApps, computeAppNames } from "../app/name.ts";
import { listStreamsByName } from "../delivery/stream/state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { Inventory } from "../fleet/inventory.ts";
import { getClusterKey } from "../fleet/record-key.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../fleet/bundle-record.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { hasSameRuleInputs } from "../notification/resolving/match.ts";
import { type RepositoryPolicy, isGrantedTenant } from "../notification/resolving/repository-policy.ts";
import type { UntargetedBundle } from "../verdict/tracking/absences.ts";
import type { ClusterStages } from "./cluster-stages.ts";
import type { CoreState, CachedAppNames } from "./core-state.ts";

// App names are computed once for all GitRepos of a repository, and cached until something that they depend on changes.

/**
 * Adds the app names to a GitRepo's view. Costs O(the GitRepo's bundles and streams), and O(the repository's bundles) if a name
 * may have changed. With an unverified stage (app/stage-guesses.ts), it also reads its BundleDeployments.
 */
export function addAppNames(state: CoreState, view: GitRepoView): GitRepoView {
  const { gitRepo } = view;
  const cached = state.appNames.get(gitRepo.uid);
  const hasProductionChanged =
    cached?.production !== undefined && !isSameValue([...cached.production], [...getProductionByBundle(state, gitRepo)]);
  if (cached === undefined || hasProductionChanged || !isCurrent(cached, view, getNamingHistory(state, gitRepo)))
    refreshRepositoryNames(state, gitRepo);
  return { ...view, gitRepo: { ...gitRepo, ...state.appNames.get(gitRepo.uid)?.names } };
}

/** The GitRepos whose names may depend on this one: those of the same repository, and those whose names differ only in a stage. */
export function findSiblingGitRepos({ gitRepos }: CoreState, gitRepo: GitRepoRecord): readonly GitRepoRecord[] {
  return [...new Set([...gitRepos.findByRepository(parseRepositoryKey(gitRepo.repo)), ...gitRepos.findByBaseName(gitRepo)])];
}

/** Invalidates the app names that may depend on a GitRepo which was created, changed or deleted. */
export function invalidateAppNames(state: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): void {
  if (before !== null && after !== null && hasSameNameInputs(before, after)) return;
  for (const gitRepo of [before, after].filter((it) => it !== null))
    for (const { uid } of [gitRepo, ...findSiblingGitRepos(state, gitRepo)]) state.appNames.delete(uid);
}

/** Names depend on whether a GitRepo is pinned, but not on its revision. So a promotion by a pin does not recompute them. */
function hasSameNameInputs(one: GitRepoRecord, other: GitRepoRecord): boolean {
  const areBothPinned = one.revision !== "" && other.revision !== "";
  return (
    hasSameRuleInputs(areBothPinned ? { ...one, revision: other.revision } : one, other) &&
    isSameValue(one.folders, other.folders)
  );
}

function isCurrent({ input, deploymentCount }: CachedAppNames, view: GitRepoView, history: NamingHistory): boolean {
  const { gitRepo, bundles } = input;
  const isUnchanged = ({ uid, releaseName, releaseNamespace }: BundleRecord) => {
    const now = view.bundles.get(uid);
    return now !== undefined && !now.deleting && now.releaseName === releaseName && now.releaseNamespace === releaseNamespace;
  };
  return (
    hasSameNameInputs(gitRepo, view.gitRepo) &&
    hasSeveralApps(input) === hasSeveralApps({ ...history, bundles }) &&
    isSameValue(input.cutFolders, history.cutFolders) &&
    // The count is undefined if no name depends on the clusters.
    (deploymentCount ?? view.bundleDeployments.size) === view.bundleDeployments.size &&
    bundles.length === listLiveBundles(view).length &&
    bundles.every(isUnchanged)
  );
}

function listLiveBundles({ bundles }: GitRepoView): readonly BundleRecord[] {
  return [...bundles.values()].filter((it) => !it.deleting);
}

function getNamingHistory({ delivery }: CoreState, { namespace, name }: GitRepoRecord): NamingHistory {
  return collectNamingHistory(listStreamsByName(delivery, `${namespace}/${name}`));
}

/** What the ledgers have recorded for naming a GitRepo's apps. All are read, because a fact may be only in the oldest stream. */
export function collectNamingHistory(streams: readonly StreamState[]): NamingHistory {
  const ledgers = streams.filter((it) => it.identity.subject === "" && it.orphanedFor !== "removed").map((it) => it.ledger);
  return {
    isDivided: ledgers.some((it) => it.hasHadSeveralBundles),
    cutFolders: [...new Set(ledgers.flatMap((it) => it.truncatedFolders ?? []))].sort(),
  };
}

function getProductionByBundle(
  { inventory, stageResolvers, notifications, memories }: CoreState,
  gitRepo: GitRepoRecord,
): ProductionByBundle {
  const view = inventory.view(gitRepo.uid);
  if (view === null) return new Map();
  const clusters = stageResolvers.getClusterStages(notifications.resolution.getStageSources(gitRepo));
  return computeProductionByBundle(view, clusters, memories.get(gitRepo.uid)?.absences.untargeted);
}

/** A cluster that has lost a bundle together with its label still counts, because that loss affects production. */
export function computeProductionByBundle(
  view: GitRepoView,
  clusters: ClusterStages,
  lost: readonly UntargetedBundle[] = [],
): ProductionByBundle {
  const targets = clusters.fleetTargets.getEffective(view);
  const deployments = [
    ...[...view.bundleDeployments.values()].map((it) => ({
      bundle: it.bundleName,
      stage: clusters.getForDeployment(it, targets),
    })),
    ...lost.flatMap(({ bundleName: bundle, former }) => (former === undefined ? [] : { bundle, stage: former.stage })),
  ];
  const byBundle = [...Map.groupBy(deployments, (it) => it.bundle)];
  return new Map(byBundle.map(([bundle, own]) => [bundle, isAnyProduction(own.map((it) => it.stage.isProduction))]));
}

/** Names the apps of all GitRepos of a repository. The other GitRepos are evaluated again if their app names have changed. */
function refreshRepositoryNames(state: CoreState, gitRepo: GitRepoRecord): void {
  const indexes = [state.gitRepos, state.gitReposElsewhere];
  const repository = parseRepositoryKey(gitRepo.repo);
  // All addresses that cannot be parsed have the key "", but their GitRepos do not share a repository.
  const own = [gitRepo, ...(repository === "" ? [] : indexes.flatMap((it) => it.findByRepository(repository)))];
  const ownUids = new Set(own.map((it) => it.uid));
  const related = new Map(
    [...own.flatMap((one) => indexes.flatMap((it) => it.findByBaseName(one))), ...own].map((it) => [it.uid, it]),
  );
  const deploymentCounts = new Map<string, number>();
  const { inventory, repositoryPolicy: policy } = state;
  const productions = new Map<string, ProductionByBundle>();
  const all = [...related.values()].map((it) => ({
    ...buildNamingInput(it, { inventory, policy, history: getNamingHistory(state, it), deploymentCounts }),
    production: () => {
      const found = productions.get(it.uid) ?? getProductionByBundle(state, it);
      productions.set(it.uid, found);
      return found;
    },
  }));
  for (const [input, names] of computeAppNames(all)) {
    const { uid } = input.gitRepo;
    if (!ownUids.has(uid) || state.inventory.view(uid) === null) continue;
    const before = state.appNames.get(uid)?.names;
    if (before !== undefined && uid !== gitRepo.uid && !areSameNames(before, names)) state.toEvaluate.add(uid);
    state.appNames.set(uid, { input, names, deploymentCount: deploymentCounts.get(uid), production: productions.get(uid) });
  }
}

interface NameSources {
  readonly inventory: Inventory;
  readonly policy: RepositoryPolicy;
  readonly history: NamingHistory;
  /** An output: gets the number of BundleDeployments of each GitRepo whose clusters were read for a name, by uid. */
  readonly deploymentCounts?: Map<string, number>;
}

/** All that the names of a GitRepo's apps depend on. The bundles of another shard's GitRepo are not known here. */
export function buildNamingInput(
  gitRepo: GitRepoRecord,
  { inventory, policy, history, deploymentCounts }: NameSources,
): NamingInput {
  const view = inventory.view(gitRepo.uid);
  let byBundle: ReadonlyMap<string, readonly BundleDeploymentRecord[]> | undefined;
  return {
    gitRepo,
    ...history,
    isGranted: isGrantedTenant(gitRepo, policy) || undefined,
    bundles: view === null ? [] : listLiveBundles(view),
    getClusterKeys: (bundle) => {
      deploymentCounts?.set(gitRepo.uid, view?.bundleDeployments.size ?? 0);
      byBundle ??= Map.groupBy(view?.bundleDeployments.values() ?? [], (it) => it.bundleName);
      return (byBundle.get(bundle) ?? []).map(getClusterKey);
    },
  };
}

function areSameNames(one: GitRepoNames, other: GitRepoNames): boolean {
  return isSameValue([one.app, [...one.bundleApps.byName]], [other.app, [...other.bundleApps.byName]]);
}
