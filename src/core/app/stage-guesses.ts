import { computeBundleName } from "../fleet/bundle-name.ts";
import { getObjectName } from "../fleet/helm-op.ts";
import type { AppName } from "../fleet/record.ts";
import { getBaseStage, isProductionName, detectStage, splitNameWords } from "../fleet/stage-names.ts";
import { parseAppFolder } from "./folder.ts";
import { type AppSource, type NamedSource, getSourceKey } from "./same-app.ts";
import type { BundleSource } from "./same-bundle.ts";
import { splitCertainStageName, splitStageName } from "./stage.ts";

// A word such as `integration` in `sap-integration` is only a guess at a stage. A sibling in another stage bears it out, and so
// does a folder of its own. Without either it is a **lone word**. In production that is a part of the name, and no stage.

/** Whether a bundle runs in production, by the Bundle's name. It is undefined where the bundle's clusters do not say. */
export type ProductionByBundle = ReadonlyMap<string, boolean | undefined>;

interface ProductionSource {
  /** Called only for a lone word. Without it, every guess stands. */
  readonly production?: (() => ProductionByBundle) | undefined;
}

interface Guesses<Whole, Part> {
  /** Both lists have a group for each app. */
  readonly gitRepos: readonly (readonly NamedSource<Whole>[])[];
  readonly bundles: readonly (readonly NamedSource<Part>[])[];
}

/** True if any answer is, and false only if all are. */
export function isAnyProduction(values: readonly (boolean | undefined)[]): boolean | undefined {
  if (values.includes(true)) return true;
  return values.length === 0 || values.includes(undefined) ? undefined : false;
}

/** The guessed apps, without the stages by which lone words would take them out of production. */
export function dropUnverifiedStages<Whole extends AppSource & ProductionSource, Part extends BundleSource & ProductionSource>({
  gitRepos,
  bundles,
}: Guesses<Whole, Part>): Guesses<Whole, Part> {
  const verified = new Set(bundles.flatMap(findVerifiedBundles));
  const bundlesByGitRepo = Map.groupBy(bundles.flat(), (it) => getSourceKey(it.source));
  const unstaged = new Set(
    gitRepos
      .flatMap(findUnverifiedGitRepos)
      .filter(({ source }) => bundlesByGitRepo.get(getSourceKey(source))?.every((it) => verified.has(it)) !== true)
      .filter(
        ({ source: { production }, app }) => production && shouldDropStage(app, isAnyProduction([...production().values()])),
      )
      .map((it) => getSourceKey(it.source)),
  );
  const resolveGitRepoApp = ({ source, app }: NamedSource<Whole>): AppName => {
    if (!unstaged.has(getSourceKey(source))) return app;
    return { name: source.labels?.app ?? restoreFullName(app, [getObjectName(source.gitRepo)]) };
  };
  const resolveBundleApp = (named: NamedSource<Part>): AppName => {
    const { source, app } = named;
    const { bundle, gitRepoApp, production } = source;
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

function isBeforeProduction(stage = ""): boolean {
  return isProductionName(stage) === false;
}

/** True if the stage is plain at the end of any name, as `staging` is and `integration` is not. */
function isUnambiguousStage(stage = ""): boolean {
  return detectStage(`app-${stage}`) !== undefined;
}

/** A lone word gives way to production. Where the clusters say nothing, only a doubtful one does. */
function shouldDropStage({ stage }: AppName, isProduction: boolean | undefined): boolean {
  return isProduction ?? !isUnambiguousStage(stage);
}

/** The name gets its word back, or a change of `shop-staging` would read "shop is deployed to prod". */
function restoreFullName({ name }: AppName, candidates: readonly string[]): string {
  return candidates.find((it) => splitCertainStageName(it)?.baseName === name) ?? name;
}

/** The GitRepos of one app whose stage is a lone word, as far as their names and `paths` show. */
function findUnverifiedGitRepos<Whole extends AppSource>(same: readonly NamedSource<Whole>[]): readonly NamedSource<Whole>[] {
  const hasStages = areSeveralStages(same.map((it) => it.app.stage));
  return same.filter(({ source: { labels, paths = [] }, app: { name, stage = "" } }) => {
    if (!isBeforeProduction(stage) || labels?.stage !== undefined) return false;
    // A word that the siblings share does not tell them apart, as in `sap-integration` beside `sap-integration-dev`.
    const hasSibling = hasStages && !splitNameWords(name).includes(getBaseStage(stage));
    return !hasSibling && !(paths.length > 0 && paths.every(hasStageFolder));
  });
}

/** The bundles of one app whose stage a sibling or a folder bears out. That stage may be their GitRepo's. */
function findVerifiedBundles<Part extends BundleSource>(same: readonly NamedSource<Part>[]): readonly NamedSource<Part>[] {
  const stageOf = ({ source, app }: NamedSource<Part>) => app.stage ?? source.gitRepoApp.stage;
  const hasStages = areSeveralStages(same.map(stageOf));
  return same.filter((it) => {
    if (!isBeforeProduction(stageOf(it))) return false;
    // Unrelated GitRepos often have a release of one name, such as `redis`. That bears out no doubtful word in their names.
    return (hasStages && (it.app.stage !== undefined || isUnambiguousStage(stageOf(it)))) || isInStageFolder(it.source);
  });
}

/** Regions and numbers make no other stage. */
function areSeveralStages(stages: readonly (string | undefined)[]): boolean {
  return stages.length > 1 && new Set(stages.map((it) => getBaseStage(it ?? ""))).size > 1;
}

function hasStageFolder(path: string): boolean {
  return path.split("/").some((it) => splitStageName(it)?.baseName === "" && isBeforeProduction(it));
}

/** A Bundle's name does not tell `shop/staging` from `shop-staging`. Only `paths` do, or a parent such as `envs`. */
function isInStageFolder({ gitRepo, bundle, paths = [] }: BundleSource): boolean {
  const { stage = "", overlay = stage } = parseAppFolder(bundle, paths);
  const isBelow = (path: string) => `${bundle.name}-`.startsWith(`${computeBundleName(gitRepo, path)}-`);
  return hasStageFolder(overlay) || paths.some((it) => hasStageFolder(it) && isBelow(it));
}
