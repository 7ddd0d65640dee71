import { type ProductionByBundle, anyProduction } from "../app/lone-words.ts";
import { type GitRepoNames, type Past, type ToName, hasSeveralApps, namesOf } from "../app/name.ts";
import { streamsNamed } from "../delivery/stream/state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoView, Inventory } from "../fleet/inventory.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import type { BundleDeploymentRecord, BundleRecord, GitRepoRecord } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import { isSelectedAlike } from "../notification/resolving/match.ts";
import { type RepositoryPolicy, isGrantedTenant } from "../notification/resolving/repository-policy.ts";
import type { Untargeted } from "../verdict/tracking/absences.ts";
import type { ClusterStages } from "./cluster-stages.ts";
import type { CoreState, KeptNames } from "./core-state.ts";

// The names of apps are made once for all GitRepos of a repository, and kept until something that they depend on changes.

/**
 * Adds the names of the apps to a GitRepo's view. Costs O(the GitRepo's bundles and streams), and O(the repository's bundles) if
 * a name may have changed. With a lone word (app/lone-words.ts), it also reads its BundleDeployments.
 */
export function withAppNames(state: CoreState, view: GitRepoView): GitRepoView {
  const { gitRepo } = view;
  const kept = state.appNames.get(gitRepo.uid);
  const hasMoved = kept?.production !== undefined && !isSameValue([...kept.production], [...productionOf(state, gitRepo)]);
  if (kept === undefined || hasMoved || !isCurrent(kept, view, pastOf(state, gitRepo))) nameRepository(state, gitRepo);
  return { ...view, gitRepo: { ...gitRepo, ...state.appNames.get(gitRepo.uid)?.names } };
}

/** The GitRepos whose names may depend on this one: those of the same repository, and those whose names differ only in a stage. */
export function siblingsOf({ gitRepos }: CoreState, gitRepo: GitRepoRecord): readonly GitRepoRecord[] {
  return [...new Set([...gitRepos.of(repositoryKeyOf(gitRepo.repo)), ...gitRepos.namedLike(gitRepo)])];
}

/** Forgets the app names that may depend on a GitRepo which was created, changed or deleted. */
export function forgetAppNames(state: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): void {
  if (before !== null && after !== null && isNamedAlike(before, after)) return;
  for (const gitRepo of [before, after].filter((it) => it !== null))
    for (const { uid } of [gitRepo, ...siblingsOf(state, gitRepo)]) state.appNames.delete(uid);
}

/** Names depend on whether a GitRepo is pinned, but not on its revision. So a promotion by a pin names nothing anew. */
function isNamedAlike(one: GitRepoRecord, other: GitRepoRecord): boolean {
  const areBothPinned = one.revision !== "" && other.revision !== "";
  return (
    isSelectedAlike(areBothPinned ? { ...one, revision: other.revision } : one, other) && isSameValue(one.paths, other.paths)
  );
}

function isCurrent({ toName, deploymentCount }: KeptNames, view: GitRepoView, past: Past): boolean {
  const { gitRepo, bundles } = toName;
  const isAlike = ({ uid, releaseName, releaseNamespace }: BundleRecord) => {
    const now = view.bundles.get(uid);
    return now !== undefined && !now.deleting && now.releaseName === releaseName && now.releaseNamespace === releaseNamespace;
  };
  return (
    isNamedAlike(gitRepo, view.gitRepo) &&
    hasSeveralApps(toName) === hasSeveralApps({ ...past, bundles }) &&
    isSameValue(toName.cutFolders, past.cutFolders) &&
    (deploymentCount ?? view.bundleDeployments.size) === view.bundleDeployments.size &&
    bundles.length === presentBundles(view).length &&
    bundles.every(isAlike)
  );
}

function presentBundles({ bundles }: GitRepoView): readonly BundleRecord[] {
  return [...bundles.values()].filter((it) => !it.deleting);
}

function pastOf({ delivery }: CoreState, { namespace, name }: GitRepoRecord): Past {
  return pastIn(streamsNamed(delivery, `${namespace}/${name}`));
}

/** What the ledgers remember for naming a GitRepo's apps. All are read, because only the oldest stream may know a fact. */
export function pastIn(streams: readonly StreamState[]): Past {
  const ledgers = streams.filter((it) => it.identity.subject === "" && it.orphanedFor !== "removed").map((it) => it.ledger);
  return {
    isDivided: ledgers.some((it) => it.isDivided),
    cutFolders: [...new Set(ledgers.flatMap((it) => it.cutFolders ?? []))].sort(),
  };
}

function productionOf({ inventory, stagings, notifications, memories }: CoreState, gitRepo: GitRepoRecord): ProductionByBundle {
  const view = inventory.view(gitRepo.uid);
  if (view === null) return new Map();
  const clusters = stagings.clustersBy(notifications.resolution.stageSourcesOf(gitRepo));
  return productionIn(view, clusters, memories.get(gitRepo.uid)?.absences.untargeted);
}

/** A cluster that has lost a bundle together with its label still counts, because that loss is production's. */
export function productionIn(view: GitRepoView, clusters: ClusterStages, lost: readonly Untargeted[] = []): ProductionByBundle {
  const targets = clusters.fleetTargets.of(view);
  const places = [
    ...[...view.bundleDeployments.values()].map((it) => ({ bundle: it.bundleName, stage: clusters.on(it, targets) })),
    ...lost.flatMap(({ bundleName: bundle, former }) => (former === undefined ? [] : { bundle, stage: former.stage })),
  ];
  const byBundle = [...Map.groupBy(places, (it) => it.bundle)];
  return new Map(byBundle.map(([bundle, own]) => [bundle, anyProduction(own.map((it) => it.stage.isProduction))]));
}

/** Names the apps of all GitRepos of a repository. The other GitRepos are judged again if their app names have changed. */
function nameRepository(state: CoreState, gitRepo: GitRepoRecord): void {
  const indexes = [state.gitRepos, state.gitReposElsewhere];
  const repository = repositoryKeyOf(gitRepo.repo);
  // All addresses that cannot be parsed have the key "", but their GitRepos do not share a repository.
  const own = [gitRepo, ...(repository === "" ? [] : indexes.flatMap((it) => it.of(repository)))];
  const ownUids = new Set(own.map((it) => it.uid));
  const related = new Map(
    [...own.flatMap((one) => indexes.flatMap((it) => it.namedLike(one))), ...own].map((it) => [it.uid, it]),
  );
  const deploymentCounts = new Map<string, number>();
  const { inventory, repositoryPolicy: policy } = state;
  const productions = new Map<string, ProductionByBundle>();
  const all = [...related.values()].map((it) => ({
    ...toNameOf(it, { inventory, policy, past: pastOf(state, it), deploymentCounts }),
    production: () => {
      const found = productions.get(it.uid) ?? productionOf(state, it);
      productions.set(it.uid, found);
      return found;
    },
  }));
  for (const [toName, names] of namesOf(all)) {
    const { uid } = toName.gitRepo;
    if (!ownUids.has(uid) || state.inventory.view(uid) === null) continue;
    const before = state.appNames.get(uid)?.names;
    if (before !== undefined && uid !== gitRepo.uid && !areSameNames(before, names)) state.toJudge.add(uid);
    state.appNames.set(uid, { toName, names, deploymentCount: deploymentCounts.get(uid), production: productions.get(uid) });
  }
}

interface NameSources {
  readonly inventory: Inventory;
  readonly policy: RepositoryPolicy;
  readonly past: Past;
  /** An output: gets the number of BundleDeployments of each GitRepo whose clusters were read for a name, by uid. */
  readonly deploymentCounts?: Map<string, number>;
}

/** All that the names of a GitRepo's apps depend on. The bundles of another shard's GitRepo are not known here. */
export function toNameOf(gitRepo: GitRepoRecord, { inventory, policy, past, deploymentCounts }: NameSources): ToName {
  const view = inventory.view(gitRepo.uid);
  let byBundle: ReadonlyMap<string, readonly BundleDeploymentRecord[]> | undefined;
  return {
    gitRepo,
    ...past,
    isGranted: isGrantedTenant(gitRepo, policy) || undefined,
    bundles: view === null ? [] : presentBundles(view),
    clusterKeysOf: (bundle) => {
      deploymentCounts?.set(gitRepo.uid, view?.bundleDeployments.size ?? 0);
      byBundle ??= Map.groupBy(view?.bundleDeployments.values() ?? [], (it) => it.bundleName);
      return (byBundle.get(bundle) ?? []).map(clusterKeyOf);
    },
  };
}

function areSameNames(one: GitRepoNames, other: GitRepoNames): boolean {
  return isSameValue([one.app, [...one.bundleApps.byName]], [other.app, [...other.bundleApps.byName]]);
}
