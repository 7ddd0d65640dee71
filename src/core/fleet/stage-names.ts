/** The common names of stages, in promotion order. The empty row is for all other names. */
const commonNames: readonly (readonly string[])[] = [
  ["dev", "devel", "develop", "development", "sandbox"],
  ["test", "testing", "tst", "qa", "int", "integration", "sit", "nonprod"],
  ["stage", "staging", "stg", "uat", "acc", "acceptance"],
  ["preprod", "preprd", "preproduction"],
  ["canary"],
  [],
  ["prod", "production", "prd", "live"],
];
const rankByName = new Map(commonNames.flatMap((names, rank) => names.map((it) => [it, rank] as const)));

/** Further spellings, each with its common name. They count in the name of a stage, but are never split off an app's name. */
const rareSpellings = new Map([
  ...["nonproduction", "nonprd", "nprod", "nprd"].map((it) => [it, "nonprod"] as const),
  ...["pprod", "pprd"].map((it) => [it, "preprod"] as const),
  ["stag", "staging"],
]);

export const unknownStageRank = commonNames.length - 2;

/** Names of stages that also occur in the names of apps, as in `dev-portal` and `live-chat`. */
const alsoInAppNames = new Set(
  "dev devel develop development sandbox test testing qa int integration sit acc stage live".split(" "),
);
/** Those that clearly mean a stage as a suffix, as in `shop-dev`. The others do not: `sap-integration`, `ab-testing`. */
const stageSuffixes = new Set("dev devel develop development test qa".split(" "));
/** These are short for other things too, such as "internal" and "accounting". */
const ambiguous = new Set(["int", "sit", "acc"]);
/** Words that only mean "cluster". */
const clusterWord = /^(clusters?|k8s|k3s|rke2?|eks|aks|gke|env)$/;
const region = /^(\d+|eu|us|uk|ap|na|emea|apac|asia|europe|(north|south)?(east|west)?|central)\d*$/;
/** Folders whose subfolders are stages, whatever those are called. */
const stageParents = new Set(["env", "envs", "environment", "environments", "stages", "overlays", "clusters"]);
/** Folders that name no app. */
const genericFolders = new Set([
  ...stageParents,
  ..."app apps applications base bundles charts deploy deployments fleet helm k8s kubernetes kustomize manifests".split(" "),
]);

/** True for a folder such as `envs`, whose subfolders are stages. */
export function isStageParentFolder(folder: string): boolean {
  return stageParents.has(folder.toLowerCase());
}

export function isGenericFolder(folder: string): boolean {
  return genericFolders.has(folder);
}

/** The word in a name that gives the stage, such as `prod` in `shop-prod`. `rank` is its row in `commonNames`. */
export interface StageWord {
  readonly rank: number;
  /** False if the word may also be a part of the app's name. */
  readonly isCertain: boolean;
  /** The words before and after the stage. A region next to the stage, as in `prod-eu-1`, is in neither list. */
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** Splits a name into words in lower case: `Shop_preProd` becomes `shop` and `preprod`. */
export function splitNameWords(name: string): readonly string[] {
  const spaced = name.replaceAll(/([a-z])([A-Z])/g, "$1-$2").toLowerCase();
  return spaced.replaceAll(/(?<![a-z])(pre|non)[-_.](?=pr)/g, "$1").match(/[^-_./ ]+/g) ?? [];
}

/** Finds the word that names a stage. It prefers a word that can only be a stage, then one at the end, then the first. */
export function findStageWord(words: readonly string[]): StageWord | undefined {
  const found = words.flatMap((word, index) => {
    const bare = stripNumber(word);
    const rank = rankByName.get(bare);
    if (rank === undefined) return [];
    const before = stripTrailingRegion(words.slice(0, index));
    const after = stripLeadingRegions(words.slice(index + 1));
    return [{ rank, isCertain: !alsoInAppNames.has(bare), before, after }];
  });
  const weight = (it: StageWord) => 2 * Number(it.isCertain) + Number(it.after.length === 0);
  return found.sort((one, other) => weight(other) - weight(one))[0];
}

/** The rank of a name's stage in the usual order, from development to production. */
export function getStageNameRank(name: string): number {
  const words = splitNameWords(name);
  return (findStageWord(words) ?? findStageWord(words.map(toCommonSpelling)))?.rank ?? unknownStageRank;
}

/**
 * The stage that is clear from a text that has another purpose: `dev` for `dev-01` and `shop-dev`, but none for `dev-tools`.
 * Among several words, one for production wins, so that a wrong guess causes an extra alert and not a missed one.
 */
export function detectStage(text: string): string | undefined {
  const words = splitNameWords(text).filter((it) => !clusterWord.test(it));
  const stageWords = words.map(stripNumber).filter((it) => rankByName.has(toCommonSpelling(it)));
  const bare = stageWords.find((it) => isProductionName(it)) ?? stageWords.at(-1);
  if (bare === undefined || ambiguous.has(bare)) return undefined;
  if (!alsoInAppNames.has(bare)) return bare;
  // A word that also occurs in the names of apps counts only alone, or as a clear suffix. Regions around it are ignored.
  const index = words.findLastIndex((it) => stripNumber(it) === bare);
  const isFirst = words.slice(0, index).every((it) => region.test(it));
  const isLast = words.slice(index + 1).every((it) => region.test(it));
  return isLast && (isFirst || stageSuffixes.has(bare)) ? bare : undefined;
}

/** Drops a trailing number, as in `prod2`. No stage has 20 letters, and truncating keeps the regular expression fast. */
function stripNumber(word: string): string {
  return word.slice(0, 20).replace(/\d+$/, "");
}

function toCommonSpelling(word: string): string {
  return rareSpellings.get(stripNumber(word)) ?? word;
}

/** undefined if the name is not a common stage name. A canary counts as production, because it serves real users. */
export function isProductionName(name: string): boolean | undefined {
  const rank = name === "" ? unknownStageRank : getStageNameRank(name);
  return rank === unknownStageRank ? undefined : rank >= unknownStageRank - 1;
}

/** Sorts names of stages from development to production. */
export function compareStageNames(one: string, other: string): number {
  return getStageNameRank(one) - getStageNameRank(other) || (one < other ? -1 : Number(one > other));
}

/** A row of `commonNames` can hold several stages, such as test and qa. Each of these lists holds the spellings of one stage. */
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
export function normalizeNameWords(name: string): readonly string[] {
  const words = splitNameWords(name).flatMap((it) => it.split(/(?<=[a-z])(?=\d)/));
  return words.map((word) => spellings.find((it) => it.includes(word))?.[0] ?? word);
}

/** The stage word in a name, without a region or a number: `prod` for `prod-eu-17`. It is "" if the name has none. */
export function getBaseStage(name: string): string {
  const bare = splitNameWords(name).map(stripNumber);
  return bare.find((it) => rankByName.get(toCommonSpelling(it)) === getStageNameRank(name)) ?? "";
}

function stripLeadingRegions(words: readonly string[]): readonly string[] {
  const first = words.findIndex((it) => !region.test(it));
  return first === -1 ? [] : words.slice(first);
}

/** Removes a region at the end. A number belongs to the word before it: to the region in `shop-eu-1`, to the app in `shop-1`. */
function stripTrailingRegion(words: readonly string[]): readonly string[] {
  const nameEnd = words.findLastIndex((it) => !region.test(it));
  const regionStart = words.findIndex((it, index) => index > nameEnd && !/^\d+$/.test(it));
  return regionStart === -1 ? words : words.slice(0, regionStart);
}

/** The name with a `*` for its stage. */
export function toStagePattern({ before, after }: StageWord): string {
  return [...before, "*", ...after].join("-");
}

/** A folder that holds one stage of an app, or of several apps. */
export interface StageFolder {
  readonly rank: number;
  /** The path with a `*` for its stage, and without regions. It is equal for the folders of all stages. */
  readonly pattern: string;
}

/**
 * Finds the stage in a path such as `envs/prod/shop`, `shop/overlays/blue`, `apps/shop-prod` and `clusters/prod/eu/apps`. If
 * several folders can name the stage, the highest weight wins, and among equal weights the last folder.
 */
export function findStageFolder(path: string): StageFolder | undefined {
  const folders = path.split("/").map(splitNameWords);
  const names = folders.map((it) => it.join("-"));
  const candidates = folders.flatMap((words, index) => {
    const word = findStageWord(words);
    // The whole name is a stage, as in `prod` or `prod-eu`.
    if (word !== undefined && toStagePattern(word) === "*")
      return [{ index, rank: word.rank, pattern: "*", weight: word.isCertain ? 4 : 3 }];
    // A part of the name is certainly a stage, as in `shop-prod`.
    if (word?.isCertain === true) return [{ index, rank: word.rank, pattern: toStagePattern(word), weight: 2 }];
    // The parent holds stages, as in `shop/overlays/blue`. But in `overlays/shop`, only `shop` can name the app.
    const isInStageParent = stageParents.has(names[index - 1] ?? "");
    if (isInStageParent && names.some((it, other) => other !== index && !genericFolders.has(it)))
      return [{ index, rank: word?.rank ?? unknownStageRank, pattern: "*", weight: 1 }];
    // A part of the name may be a stage, as in `dev-portal`.
    return word === undefined ? [] : [{ index, rank: word.rank, pattern: toStagePattern(word), weight: 0 }];
  });
  const best = candidates.sort((one, other) => one.weight - other.weight).at(-1);
  if (best === undefined) return undefined;
  const isOnlyRegion = (index: number) => stripTrailingRegion(folders[index] ?? []).length === 0;
  const kept = names.with(best.index, best.pattern).filter((_, index) => index === best.index || !isOnlyRegion(index));
  return { rank: best.rank, pattern: kept.join("/") };
}

/** The last folder of a path that can name an app, without a stage; "" if there is none. */
export function findAppFolder(path: string): string {
  const names = (findStageFolder(path)?.pattern ?? path).split("/").map((it) => it.replace(/^\*-?|-\*/, ""));
  return names.findLast((it) => it !== "" && !genericFolders.has(it)) ?? "";
}
