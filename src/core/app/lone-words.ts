import { bundleNameOf } from "../fleet/bundle-name.ts";
import { objectNameOf } from "../fleet/helm-op.ts";
import type { AppName } from "../fleet/record.ts";
import { bareStageOf, namesProduction, plainStageIn, wordsOf } from "../fleet/stage-words.ts";
import { appFolderIn } from "./folder.ts";
import { type AppSource, type Named, gitRepoOf } from "./same-app.ts";
import type { BundleSource } from "./same-bundle.ts";
import { certainlyParted, parted } from "./stage.ts";

// A word such as `integration` in `sap-integration` is only a guess at a stage. A sibling in another stage bears it out, and so
// does a folder of its own. Without either it is a **lone word**. In production that is a part of the name, and no stage.

/** Whether a bundle runs in production, by the Bundle's name. It is undefined where the bundle's clusters do not say. */
export type ProductionByBundle = ReadonlyMap<string, boolean | undefined>;

interface OnClusters {
  /** Called only for a lone word. Without it, every guess stands. */
  readonly production?: (() => ProductionByBundle) | undefined;
}

interface Guesses<Whole, Part> {
  /** Both lists have a group for each app. */
  readonly gitRepos: readonly (readonly Named<Whole>[])[];
  readonly bundles: readonly (readonly Named<Part>[])[];
}

/** True if any answer is, and false only if all are. */
export function anyProduction(answers: readonly (boolean | undefined)[]): boolean | undefined {
  if (answers.includes(true)) return true;
  return answers.length === 0 || answers.includes(undefined) ? undefined : false;
}

/** The guessed apps, without the stages by which lone words would take them out of production. */
export function withoutLoneWords<Whole extends AppSource & OnClusters, Part extends BundleSource & OnClusters>({
  gitRepos,
  bundles,
}: Guesses<Whole, Part>): Guesses<Whole, Part> {
  const borneOut = new Set(bundles.flatMap(borneOutBundles));
  const bundlesOf = Map.groupBy(bundles.flat(), (it) => gitRepoOf(it.source));
  const unstaged = new Set(
    gitRepos
      .flatMap(withLoneWord)
      .filter(({ source }) => bundlesOf.get(gitRepoOf(source))?.every((it) => borneOut.has(it)) !== true)
      .filter(({ source: { production }, app }) => production && givesWay(app, anyProduction([...production().values()])))
      .map((it) => gitRepoOf(it.source)),
  );
  const ofGitRepo = ({ source, app }: Named<Whole>): AppName => {
    if (!unstaged.has(gitRepoOf(source))) return app;
    return { name: source.labels?.app ?? wholeName(app, [objectNameOf(source.gitRepo)]) };
  };
  const ofBundle = (named: Named<Part>): AppName => {
    const { source, app } = named;
    const { bundle, gitRepoApp, production } = source;
    if (borneOut.has(named)) return unstaged.has(gitRepoOf(source)) ? { stage: gitRepoApp.stage, ...app } : app;
    const isUnstaged = isBeforeProduction(app.stage) && production !== undefined && givesWay(app, production().get(bundle.name));
    return isUnstaged ? { name: wholeName(app, [bundle.releaseName ?? "", bundle.shortName]) } : app;
  };
  return {
    gitRepos: gitRepos.map((same) => same.map((it) => ({ ...it, app: ofGitRepo(it) }))),
    bundles: bundles.map((same) => same.map((it) => ({ ...it, app: ofBundle(it) }))),
  };
}

function isBeforeProduction(stage = ""): boolean {
  return namesProduction(stage) === false;
}

/** True if the stage is plain at the end of any name, as `staging` is and `integration` is not. */
function isPlain(stage = ""): boolean {
  return plainStageIn(`app-${stage}`) !== undefined;
}

/** A lone word gives way to production. Where the clusters say nothing, only a doubtful one does. */
function givesWay({ stage }: AppName, isProduction: boolean | undefined): boolean {
  return isProduction ?? !isPlain(stage);
}

/** The name gets its word back, or a change of `shop-staging` would read "shop is deployed to prod". */
function wholeName({ name }: AppName, written: readonly string[]): string {
  return written.find((it) => certainlyParted(it)?.stem === name) ?? name;
}

/** The GitRepos of one app whose stage is a lone word, as far as their names and `paths` show. */
function withLoneWord<Whole extends AppSource>(same: readonly Named<Whole>[]): readonly Named<Whole>[] {
  const hasStages = areSeveral(same.map((it) => it.app.stage));
  return same.filter(({ source: { labels, paths = [] }, app: { name, stage = "" } }) => {
    if (!isBeforeProduction(stage) || labels?.stage !== undefined) return false;
    // A word that the siblings share does not tell them apart, as in `sap-integration` beside `sap-integration-dev`.
    const hasSibling = hasStages && !wordsOf(name).includes(bareStageOf(stage));
    return !hasSibling && !(paths.length > 0 && paths.every(hasStageFolder));
  });
}

/** The bundles of one app whose stage a sibling or a folder bears out. That stage may be their GitRepo's. */
function borneOutBundles<Part extends BundleSource>(same: readonly Named<Part>[]): readonly Named<Part>[] {
  const stageOf = ({ source, app }: Named<Part>) => app.stage ?? source.gitRepoApp.stage;
  const hasStages = areSeveral(same.map(stageOf));
  return same.filter((it) => {
    if (!isBeforeProduction(stageOf(it))) return false;
    // Unrelated GitRepos often have a release of one name, such as `redis`. That bears out no doubtful word in their names.
    return (hasStages && (it.app.stage !== undefined || isPlain(stageOf(it)))) || isInStageFolder(it.source);
  });
}

/** Regions and numbers make no other stage. */
function areSeveral(stages: readonly (string | undefined)[]): boolean {
  return stages.length > 1 && new Set(stages.map((it) => bareStageOf(it ?? ""))).size > 1;
}

function hasStageFolder(path: string): boolean {
  return path.split("/").some((it) => parted(it)?.stem === "" && isBeforeProduction(it));
}

/** A Bundle's name does not tell `shop/staging` from `shop-staging`. Only `paths` do, or a parent such as `envs`. */
function isInStageFolder({ gitRepo, bundle, paths = [] }: BundleSource): boolean {
  const { stage = "", overlay = stage } = appFolderIn(bundle, paths);
  const isBelow = (path: string) => `${bundle.name}-`.startsWith(`${bundleNameOf(gitRepo, path)}-`);
  return hasStageFolder(overlay) || paths.some((it) => hasStageFolder(it) && isBelow(it));
}
