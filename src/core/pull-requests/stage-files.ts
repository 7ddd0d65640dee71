import { toStagePattern, findStageWord, splitNameWords } from "../fleet/stage-names.ts";
import { isFleetYaml } from "./folders.ts";

// A Bundle does not show which values file a cluster gets. Teams name such files and overlays after their stages, so the stage is
// inferred from the names.

export interface StageNames {
  /** The target, or else the GitRepo's stage; "" if there is neither. */
  readonly own: string;
  /** The Notification's other targets. */
  readonly others: readonly string[];
  /** The names of the clusters under evaluation, and of all clusters of the bundle. Files can be named after those too. */
  readonly clusters?: { readonly own: readonly string[]; readonly all: readonly string[] };
}

/** own: some files are named after this stage. other: all are named after other stages. any: the names do not show it. */
export type FilesStage = "own" | "other" | "any";

/** `paths` are files of one bundle, relative to the bundle's folder. */
export function inferStageOfFiles(paths: readonly string[], stages: StageNames): FilesStage {
  const found = paths.map((it) => inferStageOfFile(it, stages));
  if (found.includes("own")) return "own";
  return found.length > 0 && found.every((it) => it === "other") ? "other" : "any";
}

/** Every stage reads these folders, even a file such as `base/namespaces/prod.yaml`. */
const sharedFolder = /(?:^|\/)(?:base|templates)\//;

/** True for a manifest or a template that every stage reads, because it is in no overlay. */
export function isForAllStages(path: string): boolean {
  const words = splitNameWords(path);
  const mayHoldValues = words.includes("values") || isFleetYaml(path) || findStageWord(words) !== undefined;
  return sharedFolder.test(path) || (!path.includes("/") && !mayHoldValues);
}

/** For the stage prod: `values-prod.yaml` is "own", `overlays/dev/patch.yaml` is "other", and `values.yaml` is "any". */
function inferStageOfFile(path: string, { own, others, clusters }: StageNames): FilesStage {
  if (sharedFolder.test(path)) return "any";
  const labels = path
    .replace(/\.\w+$/, "")
    .split("/")
    .map(toLabel)
    .filter(Boolean);
  // A file that is named after the stage prod also applies to clusters that are not called prod.
  const nonStageLabels = new Set(labels.filter((it) => it !== toLabel(own) && getStageRank(it) === undefined));
  const matchingClusters = clusters?.all.filter((it) => nonStageLabels.has(toLabel(it))) ?? [];
  if (matchingClusters.length > 0) return matchingClusters.some((it) => clusters?.own.includes(it)) ? "own" : "other";
  if (own === "") return "any";
  const ownLabel = toLabel(own);
  if (labels.includes(ownLabel)) return "own";
  // The stage prod-eu may read the values of prod.
  if (labels.some((it) => `-${ownLabel}-`.includes(`-${it}-`))) return "any";
  if (others.some((it) => labels.includes(toLabel(it)))) return "other";
  const ranks = labels.flatMap((it) => getStageRank(it) ?? []);
  const ownRank = getStageRank(ownLabel);
  if (ranks.length === 0 || ownRank === undefined || ranks.includes(ownRank)) return "any";
  // If each stage has its own GitRepo, `others` is empty. Any common name of another stage then counts.
  const isKnownStage = others.length === 0 || others.some((it) => ranks.includes(getStageRank(toLabel(it)) ?? -1));
  return isKnownStage ? "other" : "any";
}

/** `values-Prod_EU` and `prod-eu.values` give `prod-eu`. */
function toLabel(name: string): string {
  return splitNameWords(name)
    .filter((it) => it !== "values")
    .join("-");
}

/**
 * A number that is equal for the common names of one stage, such as prod and production. undefined for any other name, and for a
 * name that covers several stages, such as nonprod.
 */
function getStageRank(label: string): number | undefined {
  const word = label.includes("nonprod") ? undefined : findStageWord(splitNameWords(label));
  return word !== undefined && toStagePattern(word) === "*" ? word.rank : undefined;
}
