import { getBundleApp } from "../app/app-resolver.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { getNamespaceOwnerKey } from "../fleet/platform-namespace.ts";
import { getClusterKey } from "../fleet/record-key.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import type { TargetSet } from "../notification/rule.ts";
import { type AppClusters, anyApp } from "../verdict/stage.ts";
import { addAppNames } from "./app-names.ts";
import { type CoreState, getStageResolver } from "./core-state.ts";
import type { StageResolver } from "./stage-resolver.ts";

// An app can have a GitRepo for each cluster. So only all GitRepos of its repository together show where it runs.

/** The GitRepos in which one name means one app, with their app names. Other tenants' GitRepos are excluded. */
export function listRepositoryViews(state: CoreState, view: GitRepoView): readonly GitRepoView[] {
  const { gitRepo } = view;
  const repository = parseRepositoryKey(gitRepo.repo);
  const all = repository === "" ? [] : state.gitRepos.findByRepository(repository);
  const others = all.filter(
    (it) => it.uid !== gitRepo.uid && getNamespaceOwnerKey(it.namespace) === getNamespaceOwnerKey(gitRepo.namespace),
  );
  return [view, ...others.flatMap((it) => state.inventory.view(it.uid) ?? []).map((it) => addAppNames(state, it))];
}

interface AppClusterScope {
  /** Its GitRepo includes the app names. */
  readonly view: GitRepoView;
  readonly targets: TargetSet;
  readonly target: string;
}

/**
 * Returns the value of `TargetStages.clustersOfApp`. The GitRepos of a repository share each result until a `StageResolver`
 * changes.
 */
export function createAppClusterLookup(
  state: CoreState,
  { view, targets: set, target: requested }: AppClusterScope,
): AppClusters {
  return (app, stage) => {
    const { gitRepo } = view;
    const targets = set.configured ?? set;
    const location = getLocationKey(app, targets.targets.some((it) => it.name === requested) ? requested : "", stage);
    const key = [
      parseRepositoryKey(gitRepo.repo) || gitRepo.uid,
      getNamespaceOwnerKey(gitRepo.namespace),
      targets.key,
      location,
    ].join("\n");
    const listClusterKeys = (it: GitRepoView) =>
      groupClustersByLocation(it, getStageResolver(state, it, targets)).get(location) ?? [];
    const clusters =
      state.stageResolvers.appClusters.get(key) ?? new Set(listRepositoryViews(state, view).flatMap(listClusterKeys));
    state.stageResolvers.appClusters.set(key, clusters);
    return clusters;
  };
}

function getLocationKey(app: string, target: string, stage: string): string {
  return `${app}\n${target}\n${stage}`;
}

/** The keys of clusters, by `getLocationKey`. */
type ClustersByLocation = ReadonlyMap<string, readonly string[]>;

/** A GitRepo gets a new `StageResolver` whenever its names or its clusters change, which invalidates this cache. */
const locationsCache = new WeakMap<StageResolver, ClustersByLocation>();

function groupClustersByLocation({ gitRepo, bundleDeployments }: GitRepoView, resolver: StageResolver): ClustersByLocation {
  const cached = locationsCache.get(resolver);
  if (cached !== undefined) return cached;
  const byLocation = new Map<string, string[]>();
  for (const it of bundleDeployments.values()) {
    const target = resolver.findTarget(it);
    // The BundleDeployments of a removed Bundle stay for a moment.
    if (target === undefined || it.deleting || gitRepo.bundleApps?.byName.has(it.bundleName) === false) continue;
    const cluster = getClusterKey(it);
    const stage = resolver.getStage(it, target).name;
    for (const app of [getBundleApp(gitRepo, it.bundleName).name, anyApp]) {
      const location = getLocationKey(app, target, stage);
      const clusters = byLocation.get(location) ?? [];
      clusters.push(cluster);
      byLocation.set(location, clusters);
    }
  }
  locationsCache.set(resolver, byLocation);
  return byLocation;
}
