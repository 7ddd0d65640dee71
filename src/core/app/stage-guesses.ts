import { computeBundleName } from "../fleet/bundle-name.ts";
import { getObjectName } from "../fleet/helm-op.ts";
import type { AppName } from "../fleet/record.ts";
import { getBaseStage, isProductionName, detectStage, splitNameWords } from "../fleet/stage-names.ts";
import { parseAppFolder } from "./folder.ts";
import { type AppSource, type NamedSource, getSourceKey } from "./same-app.ts";
import type { BundleSource } from "./same-bundle.ts";
import { splitCertainStageName, splitStageName } from "./stage.ts";

// A word such as `integration` in `sap-integration` is only a guess at a stage. A sibling in another stage verifies the guess,
// and so does a folder of that name. Without either, the stage is **unverified**. On production clusters, such a word is treated
// as part of the name.

/** Whether a bundle runs in production, by the Bundle's name. undefined if the bundle's clusters do not determine it. */
export type ProductionByBundle = ReadonlyMap<string, boolean | undefined>;

interface ProductionSource {
  /** Called only for an unverified stage. If absent, every guess is kept. */
  readonly production?: (() => ProductionByBundle) | undefined;
}

interface Guesses<GitRepo, Bundle> {
  /** Both lists have a group for each app. */
  readonly gitRepos: readonly (readonly NamedSource<GitRepo>[])[];
  readonly bundles: readonly (readonly NamedSource<Bundle>[])[];
}

/** True if any value is true, false if all are false, and otherwise undefined. */
export function isAnyProduction(values: readonly (boolean | undefined)[]): boolean | undefined {
  if (values.includes(true)) return true;
  return values.length === 0 || values.includes(undefined) ? undefined : false;
}

/** Removes the unverified stages that would wrongly classify the guessed apps as non-production. */
export function dropUnverifiedStages<
  GitRepo extends AppSource & ProductionSource,
  Bundle extends BundleSource & ProductionSource,
>({ gitRepos, bundles }: Guesses<GitRepo, Bundle>): Guesses<GitRepo, Bundle> {
  const verified = new Set(bundles.flatMap(findVerifiedBundles));
  const bundlesByGitRepo = Map.groupBy(bundles.flat(), (it) => getSourceKey(it.source));
  // The keys of the GitRepos that lose their guessed stage. A GitRepo keeps it if the stages of all its bundles are verified.
  const unstaged = new Set(
    gitRepos
      .flatMap(findUnverifiedGitRepos)
      .filter(({ source }) => bundlesByGitRepo.get(getSourceKey(source))?.every((it) => verified.has(it)) !== true)
      .filter(
        ({ source: { production }, app }) => production && shouldDropStage(app, isAnyProduction([...production().values()])),
      )
      .map((it) => getSourceKey(it.source)),
  );
  const resolveGitRepoApp = ({ source, app }: NamedSource<GitRepo>): AppName => {
    if (!unstaged.has(getSourceKey(source))) return app;
    return { name: source.labels?.app ?? restoreFullName(app, [getObjectName(source.gitRepo)]) };
  };
  const resolveBundleApp = (named: NamedSource<Bundle>): AppName => {
    const { source, app } = named;
    const { bundle, gitRepoApp, production } = source;
    // A verified bundle may have inherited its stage. If its GitRepo loses that stage, the bundle keeps it as its own.
    if (verified.has(named)) return unstaged.has(getSourceKey(source)) ? { stage: gitRepoApp.stage, ...app } : app;
    const isUnstaged =
      isBeforeProduction(app.stage) && production !== undefined && shouldDropStage(app, production().get(bundle.name));
    return isUnstaged ? { name: restoreFullName(app, [bundle.releaseName ?? "", bundle.shortName]) } : app;
  };
  return {
    gitRepos: gitRepos.map((same) => same.map((it) => ({ ...it, app: resolveGitRepoApp(it) }))),
    bundles: bundles.map((same) => same.map((it) => ({ ...it, app: resolveBundleApp(it) }))),
  };
}

/** True for a well-known non-production stage, such as `dev`. False for production, and for an unknown name. */
function isBeforeProduction(stage = ""): boolean {
  return isProductionName(stage) === false;
}

/** True if the word means a stage at the end of any name. `staging` does, and `integration` does not. */
function isUnambiguousStage(stage = ""): boolean {
  return detectStage(`app-${stage}`) !== undefined;
}

/** An unverified stage is dropped on production clusters. If the clusters are unclassified, only an ambiguous one is dropped. */
function shouldDropStage({ stage }: AppName, isProduction: boolean | undefined): boolean {
  return isProduction ?? !isUnambiguousStage(stage);
}

/** Puts the stage word back into the name. Otherwise a change of `shop-staging` would read "shop is deployed to prod". */
function restoreFullName({ name }: AppName, candidates: readonly string[]): string {
  return candidates.find((it) => splitCertainStageName(it)?.baseName === name) ?? name;
}

/** The GitRepos of one app whose stage is unverified, based on their names and `paths`. */
function findUnverifiedGitRepos<GitRepo extends AppSource>(
  same: readonly NamedSource<GitRepo>[],
): readonly NamedSource<GitRepo>[] {
  const hasStages = areSeveralStages(same.map((it) => it.app.stage));
  return same.filter(({ source: { labels, paths = [] }, app: { name, stage = "" } }) => {
    if (!isBeforeProduction(stage) || labels?.stage !== undefined) return false;
    // A word that the siblings share does not distinguish them, as in `sap-integration` and `sap-integration-dev`.
    const hasSibling = hasStages && !splitNameWords(name).includes(getBaseStage(stage));
    return !hasSibling && !(paths.length > 0 && paths.every(hasStageFolder));
  });
}

/** The bundles of one app whose stage is verified by a sibling or a folder. That stage may be their GitRepo's. */
function findVerifiedBundles<Bundle extends BundleSource>(same: readonly NamedSource<Bundle>[]): readonly NamedSource<Bundle>[] {
  const getStage = ({ source, app }: NamedSource<Bundle>) => app.stage ?? source.gitRepoApp.stage;
  const hasStages = areSeveralStages(same.map(getStage));
  return same.filter((it) => {
    if (!isBeforeProduction(getStage(it))) return false;
    // Unrelated GitRepos often have a release of the same name, such as `redis`. So a sibling bundle does not verify an ambiguous
    // stage that comes from the GitRepo's name, such as that of `sap-integration`.
    const hasOwnStage = it.app.stage !== undefined;
    const isVerifiedBySibling = hasStages && (hasOwnStage || isUnambiguousStage(getStage(it)));
    return isVerifiedBySibling || isInStageFolder(it.source);
  });
}

/** Stages that differ only in a region or a number count as one. */
function areSeveralStages(stages: readonly (string | undefined)[]): boolean {
  return stages.length > 1 && new Set(stages.map((it) => getBaseStage(it ?? ""))).size > 1;
}

function hasStageFolder(path: string): boolean {
  return path.split("/").some((it) => splitStageName(it)?.baseName === "" && isBeforeProduction(it));
}

/**
 * A Bundle's name does not distinguish `shop/staging` from `shop-staging`. Only `paths` do, or a parent folder such as `envs`.
 */
function isInStageFolder({ gitRepo, bundle, paths = [] }: BundleSource): boolean {
  const { stage = "", overlay = stage } = parseAppFolder(bundle, paths);
  const isBelow = (path: string) => `${bundle.name}-`.startsWith(`${computeBundleName(gitRepo, path)}-`);
  return hasStageFolder(overlay) || paths.some((it) => hasStageFolder(it) && isBelow(it));
}
