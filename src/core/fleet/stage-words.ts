/** The usual names of stages, in the order in which a change passes them. A stage of any other name has the empty row. */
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

export const unknownPlace = usualNames.length - 2;

/** These also occur in the names of apps, as in `dev-portal` and `live-chat`. */
const ordinary = new Set("dev devel develop development sandbox test testing qa int integration sit acc stage live".split(" "));
const region = /^(\d+|eu|us|uk|ap|na|emea|apac|asia|europe|(north|south)?(east|west)?|central)\d*$/;
/** Below one of these, a folder of any name is a stage. */
const holders = new Set(["env", "envs", "environment", "environments", "stages", "overlays", "clusters"]);
/** Folders that name no app. */
const general = new Set([
  ...holders,
  ..."app apps applications base bundles charts deploy deployments fleet helm k8s kubernetes kustomize manifests".split(" "),
]);

/** True for a folder such as `envs`, whose subfolders are stages. */
export function holdsStages(folder: string): boolean {
  return holders.has(folder.toLowerCase());
}

export function isGeneralFolder(folder: string): boolean {
  return general.has(folder);
}

/** The part of a name that says which stage it is. */
export interface StageWord {
  readonly place: number;
  /** False if it may be a part of the app's name. */
  readonly isCertain: boolean;
  /** The words before and after it. A region beside it, as in `prod-eu-1`, is in neither. */
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** `Shop_preProd` is `shop` and `preprod`. */
export function wordsOf(name: string): readonly string[] {
  const spaced = name.replaceAll(/([a-z])([A-Z])/g, "$1-$2").toLowerCase();
  return spaced.replaceAll(/(?<![a-z])(pre|non)[-_.](?=pr)/g, "$1").match(/[^-_./ ]+/g) ?? [];
}

/** Of several, one that can only be a stage wins, then one at the end, then the first. */
export function stageWordIn(words: readonly string[]): StageWord | undefined {
  const found = words.flatMap((word, index) => {
    // A longer word is no stage, and the bound keeps the search for its last digits short.
    const bare = word.slice(0, 20).replace(/\d+$/, "");
    const place = places.get(bare);
    if (place === undefined) return [];
    const [before, after] = [words.slice(0, index), words.slice(index + 1)];
    const own = { before: withoutLastRegion(before), after: withoutRegions(after) };
    return [{ place, isCertain: !ordinary.has(bare), ...own }];
  });
  const weight = (it: StageWord) => 2 * Number(it.isCertain) + Number(it.after.length === 0);
  return found.sort((one, other) => weight(other) - weight(one))[0];
}

/** Where the stage in a name stands in the usual order. */
export function stagePlaceOf(name: string): number {
  return stageWordIn(wordsOf(name))?.place ?? unknownPlace;
}

function withoutRegions(words: readonly string[]): readonly string[] {
  const first = words.findIndex((it) => !region.test(it));
  return first === -1 ? [] : words.slice(first);
}

/** A number belongs to what stands before it: to the region in `shop-eu-1`, and to the app in `shop-1`. */
function withoutLastRegion(words: readonly string[]): readonly string[] {
  const nameEnd = words.findLastIndex((it) => !region.test(it));
  const regionStart = words.findIndex((it, index) => index > nameEnd && !/^\d+$/.test(it));
  return regionStart === -1 ? words : words.slice(0, regionStart);
}

/** The name with a `*` for its stage. */
export function patternOf({ before, after }: StageWord): string {
  return [...before, "*", ...after].join("-");
}

/** A folder that holds one stage of something. */
export interface StageFolder {
  readonly place: number;
  /** The path with a `*` for its stage, and without regions. It is equal for the folders of all stages. */
  readonly pattern: string;
}

/** Reads `envs/prod/shop`, `shop/overlays/blue`, `apps/shop-prod` and `clusters/prod/eu/apps`. */
export function stageFolderOf(path: string): StageFolder | undefined {
  const folders = path.split("/").map(wordsOf);
  const names = folders.map((it) => it.join("-"));
  const found = folders.flatMap((words, index) => {
    const word = stageWordIn(words);
    const isWhole = word !== undefined && patternOf(word) === "*";
    // In `overlays/shop`, the only folder that can name the app is no stage.
    const isHeld = holders.has(names[index - 1] ?? "") && names.some((it, other) => other !== index && !general.has(it));
    if (isWhole) return [{ index, place: word.place, pattern: "*", weight: 3 + Number(word.isCertain) }];
    if (isHeld && word?.isCertain !== true) return [{ index, place: word?.place ?? unknownPlace, pattern: "*", weight: 1 }];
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
