import { helmOpNameOf } from "../fleet/helm-op.ts";
import type { AppName, BundleApps, BundleRecord, GitRepoRecord } from "../fleet/record.ts";
import { shortNaming } from "./folder.ts";
import { type Labelled, stageLabelsOf } from "./labels.ts";
import { type ProductionByBundle, withoutLoneWords } from "./lone-words.ts";
import { type AppSource, type Named, groupedByApp } from "./same-app.ts";
import { type BundleSource, groupedByBundle } from "./same-bundle.ts";

// What is an app called, and in which stage is it? That is decided here, for the GitRepos of a repository together. Every output shows
// the result unchanged. Records and alert keys use the Bundle's name instead, so a new name orphans no alert.

/** What the ledgers have learnt of a GitRepo, and Fleet's objects do not show. */
export interface Past {
  /** See `Ledger.isDivided`. */
  readonly isDivided?: boolean | undefined;
  /** See `Ledger.cutFolders`. */
  readonly cutFolders?: readonly string[] | undefined;
}

/** A GitRepo or HelmOp with all that its apps' names depend on. */
export interface ToName extends Past {
  readonly gitRepo: GitRepoRecord;
  /** See `AppSource.isGranted`. */
  readonly isGranted?: true | undefined;
  readonly bundles: readonly BundleRecord[];
  readonly clusterKeysOf: (bundle: string) => readonly string[];
  /** Absent if the stages of the clusters are not known. */
  readonly production?: (() => ProductionByBundle) | undefined;
}

export interface GitRepoNames {
  readonly app: AppName;
  readonly bundleApps: BundleApps;
}

type Source = AppSource & Pick<ToName, "production"> & { readonly toName: ToName };
type OfBundle = BundleSource & Pick<Source, "toName" | "production">;

/** The app names of these GitRepos and their bundles. A name can depend on related GitRepos, so `all` must include those. */
export function namesOf(all: readonly ToName[]): ReadonlyMap<ToName, GitRepoNames> {
  const groups = groupedByApp(all.toSorted(oldestFirst).map(sourceOf));
  const bundles = groups.flatMap((group) => group.flatMap((it) => bundlesOf(it, { hasSiblings: group.length > 1 })));
  // All bundles of a GitRepo with the label `signalman.dev/app` belong to that app. They are no stages of other apps.
  const guessed = [...Map.groupBy(bundles, (it) => it.labels?.app === undefined).values()].flatMap((it) => groupedByBundle(it));
  const believed = withoutLoneWords({ gitRepos: groups, bundles: guessed });
  const named = believed.bundles.filter((same) => same.some((it) => it.source.isDivided));
  const byGitRepo = Map.groupBy(named.flat(), (it) => it.source.toName);
  return new Map(
    believed.gitRepos.flat().map(({ source: { toName, isDivided = false }, app }) => {
      const byName = new Map(toName.bundles.map((it) => [it.name, { name: app.name }]));
      for (const it of byGitRepo.get(toName) ?? []) byName.set(it.source.bundle.name, it.app);
      return [toName, { app, bundleApps: { byName, isDivided, cutFolders: toName.cutFolders ?? [] } }];
    }),
  );
}

/** The app name of a whole GitRepo. If `namesOf` has not named it, as after its deletion, its own name and labels decide. */
export function appOfGitRepo(gitRepo: Pick<GitRepoRecord, "name" | "app"> & Labelled): AppName {
  if (gitRepo.app !== undefined) return gitRepo.app;
  const source = { namespace: "", gitRepo: gitRepo.name, repo: "", branch: "", labels: stageLabelsOf(gitRepo) };
  return groupedByApp([source])[0]?.[0]?.app ?? { name: gitRepo.name };
}

/**
 * If the names of an app's GitRepos share no word, the oldest GitRepo names the app. So a short-lived preview renames nothing.
 */
function oldestFirst({ gitRepo: one }: ToName, { gitRepo: other }: ToName): number {
  return one.creationMs - other.creationMs || (`${one.namespace}/${one.name}` < `${other.namespace}/${other.name}` ? -1 : 1);
}

/** True if each bundle of the GitRepo is an app of its own. That stays so when only one is left. */
export function hasSeveralApps({ isDivided, bundles }: Pick<ToName, "isDivided" | "bundles">): boolean {
  return isDivided === true || bundles.length > 1;
}

function sourceOf(toName: ToName): Source {
  const { gitRepo, isGranted, production } = toName;
  const { namespace, name, repo, branch, revision, paths } = gitRepo;
  const isDivided = hasSeveralApps(toName);
  const place = { namespace, gitRepo: name, repo, branch, paths, isPinned: revision !== "" || undefined } as const;
  return { ...place, isGranted, labels: stageLabelsOf(gitRepo), isDivided, production, toName };
}

function bundlesOf({ source, app }: Named<Source>, { hasSiblings }: Pick<BundleSource, "hasSiblings">): readonly OfBundle[] {
  const { gitRepo, bundles, cutFolders, clusterKeysOf } = source.toName;
  if (helmOpNameOf(gitRepo.name) !== null) return [];
  const shortNameOf = shortNaming(gitRepo, cutFolders);
  return bundles
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .map(({ name, releaseName, releaseNamespace }) => ({
      ...source,
      bundle: { name, shortName: shortNameOf(name), releaseName, releaseNamespace },
      gitRepoApp: app,
      hasSiblings,
      clusterKeys: () => clusterKeysOf(name),
    }));
}
