import { getHelmOpName } from "../fleet/helm-op.ts";
import type { AppName, BundleApps, GitRepoRecord } from "../fleet/record.ts";
import type { BundleRecord } from "../fleet/bundle-record.ts";
import { createNameShortener } from "./folder.ts";
import { type Labelled, readStageLabels } from "./labels.ts";
import { type ProductionByBundle, dropUnverifiedStages } from "./stage-guesses.ts";
import { type AppSource, type NamedSource, groupGitReposByApp } from "./same-app.ts";
import { type BundleSource, groupBundlesByApp } from "./same-bundle.ts";

// Computes the name and stage of each app, for all GitRepos of a repository together. Every output shows the result unchanged.
// Records and alert keys use the Bundle's name instead, so renaming an app does not orphan an alert.

/** Facts about a GitRepo that the ledgers have recorded, and that Fleet's objects do not show. */
export interface NamingHistory {
  /** See `Ledger.hasHadSeveralBundles`. */
  readonly isDivided?: boolean | undefined;
  /** See `Ledger.truncatedFolders`. */
  readonly cutFolders?: readonly string[] | undefined;
}

/** A GitRepo or HelmOp, with everything that its apps' names depend on. */
export interface NamingInput extends NamingHistory {
  readonly gitRepo: GitRepoRecord;
  /** See `AppSource.isGranted`. */
  readonly isGranted?: true | undefined;
  readonly bundles: readonly BundleRecord[];
  readonly getClusterKeys: (bundle: string) => readonly string[];
  /** Absent if the stages of the clusters are not known. */
  readonly production?: (() => ProductionByBundle) | undefined;
}

export interface GitRepoNames {
  readonly app: AppName;
  readonly bundleApps: BundleApps;
}

type Source = AppSource & Pick<NamingInput, "production"> & { readonly input: NamingInput };
type BundleInput = BundleSource & Pick<Source, "input" | "production">;

/** The app names of these GitRepos and their bundles. A name can depend on related GitRepos, so `all` must include those. */
export function computeAppNames(all: readonly NamingInput[]): ReadonlyMap<NamingInput, GitRepoNames> {
  const groups = groupGitReposByApp(all.toSorted(compareByAge).map(toAppSource));
  const bundles = groups.flatMap((group) => group.flatMap((it) => toBundleSources(it, { hasSiblings: group.length > 1 })));
  // All bundles of a GitRepo with the label `signalman.dev/app` belong to that app. They are never stages of other apps.
  const guessed = [...Map.groupBy(bundles, (it) => it.labels?.app === undefined).values()].flatMap((it) => groupBundlesByApp(it));
  const verified = dropUnverifiedStages({ gitRepos: groups, bundles: guessed });
  const named = verified.bundles.filter((same) => same.some((it) => it.source.isDivided));
  const byGitRepo = Map.groupBy(named.flat(), (it) => it.source.input);
  return new Map(
    verified.gitRepos.flat().map(({ source: { input, isDivided: hasSeveralBundles = false }, app }) => {
      const byName = new Map(input.bundles.map((it) => [it.name, { name: app.name }]));
      for (const it of byGitRepo.get(input) ?? []) byName.set(it.source.bundle.name, it.app);
      return [input, { app, bundleApps: { byName, hasSeveralBundles, truncatedFolders: input.cutFolders ?? [] } }];
    }),
  );
}

/**
 * The app name of a whole GitRepo. If `computeAppNames` has not named it, as after its deletion, only its own name and labels are
 * used.
 */
export function getGitRepoApp(gitRepo: Pick<GitRepoRecord, "name" | "app"> & Labelled): AppName {
  if (gitRepo.app !== undefined) return gitRepo.app;
  const source = { namespace: "", gitRepo: gitRepo.name, repo: "", branch: "", labels: readStageLabels(gitRepo) };
  return groupGitReposByApp([source])[0]?.[0]?.app ?? { name: gitRepo.name };
}

/**
 * If the names of an app's GitRepos share no word, the oldest GitRepo names the app. So a short-lived preview renames nothing.
 */
function compareByAge({ gitRepo: one }: NamingInput, { gitRepo: other }: NamingInput): number {
  return one.creationMs - other.creationMs || (`${one.namespace}/${one.name}` < `${other.namespace}/${other.name}` ? -1 : 1);
}

/** True if each bundle of the GitRepo is a separate app. That stays true when only one bundle is left. */
export function hasSeveralApps({ isDivided, bundles }: Pick<NamingInput, "isDivided" | "bundles">): boolean {
  return isDivided === true || bundles.length > 1;
}

function toAppSource(input: NamingInput): Source {
  const { gitRepo, isGranted, production } = input;
  const { namespace, name, repo, branch, revision, folders } = gitRepo;
  const isDivided = hasSeveralApps(input);
  const location = { namespace, gitRepo: name, repo, branch, paths: folders, isPinned: revision !== "" || undefined } as const;
  return { ...location, isGranted, labels: readStageLabels(gitRepo), isDivided, production, input };
}

function toBundleSources(
  { source, app }: NamedSource<Source>,
  { hasSiblings }: Pick<BundleSource, "hasSiblings">,
): readonly BundleInput[] {
  const { gitRepo, bundles, cutFolders, getClusterKeys } = source.input;
  if (getHelmOpName(gitRepo.name) !== null) return [];
  const shorten = createNameShortener(gitRepo, cutFolders);
  return bundles
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .map(({ name, releaseName, releaseNamespace }) => ({
      ...source,
      bundle: { name, shortName: shorten(name), releaseName, releaseNamespace },
      gitRepoApp: app,
      hasSiblings,
      clusterKeys: () => getClusterKeys(name),
    }));
}
