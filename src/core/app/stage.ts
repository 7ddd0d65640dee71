import {
  compareStageNames,
  isStageParentFolder,
  isProductionName,
  getStageNameRank,
  findStageWord,
  splitNameWords,
} from "../fleet/stage-names.ts";
import type { Stage } from "../verdict/stage.ts";
import { unnamedStage } from "../verdict/empty-values.ts";

/** A name split in two: `shop-prod-eu` has the base name `shop` and the stage `prod-eu`. */
export interface StagedName {
  readonly baseName: string;
  readonly stage: string;
  /** True if the stage is the suffix of the name. */
  readonly isLast: boolean;
  /** False for a word such as `test` or `canary`, which also occurs in the names of apps. */
  readonly isUnambiguous: boolean;
}

/** Splits a name into its base name and its stage; undefined if the name contains no well-known stage word. */
export function splitStageName(name: string): StagedName | undefined {
  const words = splitNameWords(name);
  const word = findStageWord(words);
  if (word === undefined) return undefined;
  const { before, after, isCertain, rank } = word;
  return {
    baseName: [...before, ...after].join("-"),
    stage: words.slice(before.length, words.length - after.length).join("-"),
    isLast: after.length === 0,
    isUnambiguous: isCertain && rank !== getStageNameRank("canary"),
  };
}

/** Splits a name only if the name alone proves its stage: `shop-prod`, but neither `load-test` nor `prod-tools`. */
export function splitCertainStageName(name: string): StagedName | undefined {
  const parts = splitStageName(name);
  return parts !== undefined && parts.isLast && parts.isUnambiguous && parts.baseName !== "" ? parts : undefined;
}

/** The stage that all these folders name, if they name any. `hasSiblings` is true if the app is known to have other stages. */
export function findStageInPaths(
  paths: readonly string[],
  { hasSiblings }: { readonly hasSiblings: boolean },
): string | undefined {
  const listStagesInPath = (path: string) =>
    path.split("/").flatMap((folder, index, folders) => {
      const parts = splitStageName(folder);
      const isInStagesFolder = parts?.baseName === "" && isStageParentFolder(folders[index - 1] ?? "");
      return parts?.isLast === true && (hasSiblings || parts.isUnambiguous || isInStagesFolder) ? parts.stage : [];
    });
  const named = paths.map((it) => listStagesInPath(it).at(-1));
  // If the app has other stages, a folder that names no stage is shared by them. Otherwise it may hold the apps of any stage.
  const [stage, ...others] = new Set(hasSiblings ? named.filter((it) => it !== undefined) : named);
  return others.length === 0 ? stage : undefined;
}

/** The stage that a cluster's labels, its name and its matching targets imply (cluster-stage.ts). */
export interface ClusterStage {
  /** May be `unnamedStage`. */
  readonly name: string;
  /** undefined if no trusted source has a well-known stage name. */
  readonly isProduction: boolean | undefined;
  /** Set if neither a stage label nor a Notification classifies the cluster. */
  readonly isGuess?: true;
}

export const unnamedClusterStage: ClusterStage = { name: unnamedStage, isProduction: undefined };

interface StageInputs {
  /** The name of the caller's own target. */
  readonly target: string;
  /** The stage in the GitRepo's label, or in a name or a folder. */
  readonly named?: string | undefined;
  readonly cluster?: ClusterStage;
}

/**
 * The stage of a bundle on a cluster. A target such as `eu` only subdivides a named stage, and one such as `prod` is a stage
 * itself. The cluster supplies the name only if neither does. If the sources disagree about production, production wins, so that
 * a mistake causes an extra alert and not a missing one. But a dev folder stays dev on a cluster that it shares with production,
 * because `named` is verified there (stage-guesses.ts).
 */
export function resolveStage({ target, named = "", cluster = unnamedClusterStage }: StageInputs): Stage {
  const isTargetProduction = isProductionName(target);
  const isOtherwiseProduction = isProductionName(named) ?? cluster.isProduction;
  const isUnclassified = isTargetProduction === undefined && isOtherwiseProduction === undefined;
  const isProduction = isTargetProduction === true || isOtherwiseProduction === true || isUnclassified;
  const isTargetAStage = isTargetProduction !== undefined;
  const name = named === "" || isTargetAStage ? target : named;
  return name === "" && cluster.name !== "" ? { name: cluster.name, isProduction, isOfCluster: true } : { name, isProduction };
}

/** True for a stage that is production although its name does not indicate that. Its cluster may still indicate it. */
export function isProductionWithoutName({ name, isProduction }: Stage): boolean {
  return isProduction && isProductionName(name) === undefined;
}

/** The stage for display. If `named` differs from the target, the text has both: `prod (eu)`. */
export function formatStage(target: string, named = ""): string {
  const stage = resolveStage({ target, named }).name;
  const other = stage === target ? named : target;
  return other === "" || other === stage ? stage : `${stage} (${other})`;
}

/** Lists each stage once, from development to production. A stage is production if it is so on any of its clusters. */
export function listDistinctStages(stages: Iterable<Stage>): readonly Stage[] {
  const byName = new Map<string, Stage>();
  for (const it of stages) if (byName.get(it.name)?.isProduction !== true) byName.set(it.name, it);
  return [...byName.values()].sort((one, other) => compareStageNames(one.name, other.name));
}
