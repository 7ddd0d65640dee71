import { appOfBundle } from "../app/apps-on.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import { ownerKeyOf } from "../fleet/platform-namespace.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import type { TargetSet } from "../notification/rule.ts";
import { type AppClusters, anyApp } from "../verdict/stage.ts";
import { withAppNames } from "./app-names.ts";
import { type CoreState, stagingOf } from "./core-state.ts";
import type { Staging } from "./staging.ts";

// An app can have a GitRepo for each cluster. So only all GitRepos of its repository together show where it runs.

/** The GitRepos in which one name means one app, with their apps' names. A tenant learns nothing of another namespace. */
export function viewsBeside(state: CoreState, view: GitRepoView): readonly GitRepoView[] {
  const { gitRepo } = view;
  const repository = repositoryKeyOf(gitRepo.repo);
  const all = repository === "" ? [] : state.gitRepos.of(repository);
  const others = all.filter((it) => it.uid !== gitRepo.uid && ownerKeyOf(it.namespace) === ownerKeyOf(gitRepo.namespace));
  return [view, ...others.flatMap((it) => state.inventory.view(it.uid) ?? []).map((it) => withAppNames(state, it))];
}

interface Asked {
  /** Its GitRepo has the names of its apps. */
  readonly view: GitRepoView;
  readonly targets: TargetSet;
  readonly target: string;
}

/** Returns the value of `TargetStages.clustersOfApp`. The GitRepos of a repository share each answer until a staging changes. */
export function findingAppClusters(state: CoreState, { view, targets: set, target: asked }: Asked): AppClusters {
  return (app, stage) => {
    const { gitRepo } = view;
    const targets = set.written ?? set;
    const place = placeKey(app, targets.targets.some((it) => it.name === asked) ? asked : "", stage);
    const key = [repositoryKeyOf(gitRepo.repo) || gitRepo.uid, ownerKeyOf(gitRepo.namespace), targets.key, place].join("\n");
    const keysIn = (it: GitRepoView) => clustersByPlace(it, stagingOf(state, it, targets)).get(place) ?? [];
    const clusters = state.stagings.appClusters.get(key) ?? new Set(viewsBeside(state, view).flatMap(keysIn));
    state.stagings.appClusters.set(key, clusters);
    return clusters;
  };
}

function placeKey(app: string, target: string, stage: string): string {
  return `${app}\n${target}\n${stage}`;
}

/** The keys of clusters, by `placeKey`. */
type ByPlace = ReadonlyMap<string, readonly string[]>;

/** A cache. A GitRepo gets a new staging whenever its names or its clusters change. */
const knownPlaces = new WeakMap<Staging, ByPlace>();

function clustersByPlace({ gitRepo, bundleDeployments }: GitRepoView, staging: Staging): ByPlace {
  const known = knownPlaces.get(staging);
  if (known !== undefined) return known;
  const byPlace = new Map<string, string[]>();
  for (const it of bundleDeployments.values()) {
    const target = staging.targetOn(it);
    // The BundleDeployments of a removed Bundle stay for a moment.
    if (target === undefined || it.deleting || gitRepo.bundleApps?.byName.has(it.bundleName) === false) continue;
    const [cluster, stage] = [clusterKeyOf(it), staging.stageOn(it, target).name];
    for (const app of [appOfBundle(gitRepo, it.bundleName).name, anyApp]) {
      const place = placeKey(app, target, stage);
      const clusters = byPlace.get(place) ?? [];
      clusters.push(cluster);
      byPlace.set(place, clusters);
    }
  }
  knownPlaces.set(staging, byPlace);
  return byPlace;
}
