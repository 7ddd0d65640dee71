/** The usual names of stages, in the order in which a change passes them. The empty row is for all other names. */
const usualNames: readonly (readonly string[])[] = [
  ["dev", "devel", "develop", "development", "sandbox"],
  ["test", "testing", "tst", "qa", "int", "integration", "sit", "nonprod"],
  ["stage", "staging", "stg", "uat", "acc", "acceptance"],
  ["preprod", "preprd", "preproduction"],
  ["canary"],
  [],
  ["prod", "production", "prd", "live"],
];
const places = new Map(usualNames.flatMap((names, place) => names.map((it) => [it, place] as const)));

/** Further spellings, each with its usual name. They count in the name of a stage, but are never split off an app's name. */
const rareSpellings = new Map([
  ...["nonproduction", "nonprd", "nprod", "nprd"].map((it) => [it, "nonprod"] as const),
  ...["pprod", "pprd"].map((it) => [it, "preprod"] as const),
  ["stag", "staging"],
]);

export const unknownPlace = usualNames.length - 2;

/** Names of stages that also occur in the names of apps, as in `dev-portal` and `live-chat`. */
const ordinary = new Set("dev devel develop development sandbox test testing qa int integration sit acc stage live".split(" "));
/** Those of them that are plain at the end of a name, as in `shop-dev`. The others end `sap-integration` and `ab-testing`. */
const plainAtEnd = new Set("dev devel develop development test qa".split(" "));
/** These are short for other things too, such as "internal" and "accounting". */
const ambiguous = new Set(["int", "sit", "acc"]);
/** Words that say only that something is a cluster. */
const clusterWord = /^(clusters?|k8s|k3s|rke2?|eks|aks|gke|env)$/;
const region = /^(\d+|eu|us|uk|ap|na|emea|apac|asia|europe|(north|south)?(east|west)?|central)\d*$/;
/** Folders whose subfolders are stages, whatever those are called. */
const stageParents = new Set(["env", "envs", "environment", "environments", "stages", "overlays", "clusters"]);
/** Folders that name no app. */
const general = new Set([
  ...stageParents,
  ..."app apps applications base bundles charts deploy deployments fleet helm k8s kubernetes kustomize manifests".split(" "),
]);

/** True for a folder such as `envs`, whose subfolders are stages. */
export function holdsStages(folder: string): boolean {
  return stageParents.has(folder.toLowerCase());
}

export function isGeneralFolder(folder: string): boolean {
  return general.has(folder);
}

/** The word in a name that gives the stage, such as `prod` in `shop-prod`. `place` is its row in `usualNames`. */
export interface StageWord {
  readonly place: number;
  /** False if the word may also be a part of the app's name. */
  readonly isCertain: boolean;
  /** The words before and after the stage. A region next to the stage, as in `prod-eu-1`, is in neither list. */
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** Splits a name into words in lower case: `Shop_preProd` becomes `shop` and `preprod`. */
export function wordsOf(name: string): readonly string[] {
  const spaced = name.replaceAll(/([a-z])([A-Z])/g, "$1-$2").toLowerCase();
  return spaced.replaceAll(/(?<![a-z])(pre|non)[-_.](?=pr)/g, "$1").match(/[^-_./ ]+/g) ?? [];
}

/** Finds the word that names a stage. It prefers a word that can only be a stage, then one at the end, then the first. */
export function stageWordIn(words: readonly string[]): StageWord | undefined {
  const found = words.flatMap((word, index) => {
    const bare = withoutNumber(word);
    const place = places.get(bare);
    if (place === undefined) return [];
    const [before, after] = [words.slice(0, index), words.slice(index + 1)];
    const own = { before: withoutLastRegion(before), after: withoutRegions(after) };
    return [{ place, isCertain: !ordinary.has(bare), ...own }];
  });
  const weight = (it: StageWord) => 2 * Number(it.isCertain) + Number(it.after.length === 0);
  return found.sort((one, other) => weight(other) - weight(one))[0];
}

/** The rank of a name's stage in the usual order, from development to production. */
export function stagePlaceOf(name: string): number {
  const words = wordsOf(name);
  return (stageWordIn(words) ?? stageWordIn(words.map(usualSpellingOf)))?.place ?? unknownPlace;
}

/**
 * The stage that a text plainly names, although the text is meant for something else: `dev` for `dev-01` and `shop-dev`, but none
 * for `dev-tools`. Among several words, one for production decides, so that a mistake makes noise.
 */
export function plainStageIn(text: string): string | undefined {
  const words = wordsOf(text).filter((it) => !clusterWord.test(it));
  const usual = words.map(withoutNumber).filter((it) => places.has(usualSpellingOf(it)));
  const bare = usual.find((it) => namesProduction(it)) ?? usual.at(-1);
  if (bare === undefined || ambiguous.has(bare)) return undefined;
  if (!ordinary.has(bare)) return bare;
  const index = words.findLastIndex((it) => withoutNumber(it) === bare);
  const [isFirst, isLast] = [words.slice(0, index), words.slice(index + 1)].map((it) => withoutRegions(it).length === 0);
  return isLast && (isFirst || plainAtEnd.has(bare)) ? bare : undefined;
}

/** Drops a number at the end, as in `prod2`. No stage has 20 letters, and the cut keeps the regular expression fast. */
function withoutNumber(word: string): string {
  return word.slice(0, 20).replace(/\d+$/, "");
}

function usualSpellingOf(word: string): string {
  return rareSpellings.get(withoutNumber(word)) ?? word;
}

/** Whether a name says that its stage is production; undefined if the name is not a usual one. A canary serves real users. */
export function namesProduction(name: string): boolean | undefined {
  const place = name === "" ? unknownPlace : stagePlaceOf(name);
  return place === unknownPlace ? undefined : place >= unknownPlace - 1;
}

/** Sorts names of stages from development to production. */
export function byStageOrder(one: string, other: string): number {
  return stagePlaceOf(one) - stagePlaceOf(other) || (one < other ? -1 : Number(one > other));
}

/** A row of `usualNames` can hold several stages, such as test and qa. Each of these lists holds the spellings of one stage. */
const spellings = [
  ["dev", "devel", "develop", "development"],
  ["test", "testing", "tst"],
  ["int", "integration"],
  ["staging", "stage", "stg"],
  ["acc", "acceptance"],
  ["preprod", "preprd", "preproduction"],
  ["prod", "production", "prd", "live"],
];

/** The words of a name in one spelling: `Production-EU` and `prd-eu` both give `prod` and `eu`. */
export function respeltWords(name: string): readonly string[] {
  const words = wordsOf(name).flatMap((it) => it.split(/(?<=[a-z])(?=\d)/));
  return words.map((word) => spellings.find((it) => it.includes(word))?.[0] ?? word);
}

/** The usual word in a name, without a region or a number: `prod` for `prod-eu-17`. It is "" if the name has none. */
export function bareStageOf(name: string): string {
  const bare = wordsOf(name).map(withoutNumber);
  return bare.find((it) => places.get(usualSpellingOf(it)) === stagePlaceOf(name)) ?? "";
}

function withoutRegions(words: readonly string[]): readonly string[] {
  const first = words.findIndex((it) => !region.test(it));
  return first === -1 ? [] : words.slice(first);
}

/** Removes a region at the end. A number belongs to the word before it: to the region in `shop-eu-1`, to the app in `shop-1`. */
function withoutLastRegion(words: readonly string[]): readonly string[] {
  const nameEnd = words.findLastIndex((it) => !region.test(it));
  const regionStart = words.findIndex((it, index) => index > nameEnd && !/^\d+$/.test(it));
  return regionStart === -1 ? words : words.slice(0, regionStart);
}

/** The name with a `*` for its stage. */
export function patternOf({ before, after }: StageWord): string {
  return [...before, "*", ...after].join("-");
}

/** A folder that holds one stage of an app, or of several apps. */
export interface StageFolder {
  readonly place: number;
  /** The path with a `*` for its stage, and without regions. It is equal for the folders of all stages. */
  readonly pattern: string;
}

/** Finds the stage in a path such as `envs/prod/shop`, `shop/overlays/blue`, `apps/shop-prod` and `clusters/prod/eu/apps`. */
export function stageFolderOf(path: string): StageFolder | undefined {
  const folders = path.split("/").map(wordsOf);
  const names = folders.map((it) => it.join("-"));
  const found = folders.flatMap((words, index) => {
    const word = stageWordIn(words);
    const isWhole = word !== undefined && patternOf(word) === "*";
    // In `overlays/shop`, only `shop` can name the app, so it is not taken for a stage.
    const isInParent = stageParents.has(names[index - 1] ?? "") && names.some((it, other) => other !== index && !general.has(it));
    if (isWhole) return [{ index, place: word.place, pattern: "*", weight: 3 + Number(word.isCertain) }];
    if (isInParent && word?.isCertain !== true) return [{ index, place: word?.place ?? unknownPlace, pattern: "*", weight: 1 }];
    return word ? [{ index, place: word.place, pattern: patternOf(word), weight: 2 * Number(word.isCertain) }] : [];
  });
  const best = found.sort((one, other) => one.weight - other.weight).at(-1);
  if (best === undefined) return undefined;
  const isKept = (index: number) => index === best.index || withoutLastRegion(folders[index] ?? []).length > 0;
  const kept = names.with(best.index, best.pattern).filter((_, index) => isKept(index));
  return { place: best.place, pattern: kept.join("/") };
}

/** The last folder of a path that can name an app, without a stage; "" if there is none. */
export function appFolderOf(path: string): string {
  const names = (stageFolderOf(path)?.pattern ?? path).split("/").map((it) => it.replace(/^\*-?|-\*/, ""));
  return names.findLast((it) => it !== "" && !general.has(it)) ?? "";
}
