import { byStageOrder, holdsStages, namesProduction, stagePlaceOf, stageWordIn, wordsOf } from "../fleet/stage-words.ts";
import type { Stage } from "../verdict/stage.ts";
import { unnamedStage } from "../verdict/blanks.ts";

/** A name in its two parts: `shop-prod-eu` has the stem `shop` and the stage `prod-eu`. */
export interface PartedName {
  readonly stem: string;
  readonly stage: string;
  /** True if the stage ends the name. */
  readonly isLast: boolean;
  /** False for a word such as `test` or `canary`, which also occurs in the names of apps. */
  readonly isOnlyStage: boolean;
}

/** Splits a name into its stem and its stage; undefined if the name has no usual word for a stage. */
export function parted(name: string): PartedName | undefined {
  const words = wordsOf(name);
  const word = stageWordIn(words);
  if (word === undefined) return undefined;
  const { before, after, isCertain, place } = word;
  return {
    stem: [...before, ...after].join("-"),
    stage: words.slice(before.length, words.length - after.length).join("-"),
    isLast: after.length === 0,
    isOnlyStage: isCertain && place !== stagePlaceOf("canary"),
  };
}

/** Splits a name only if the name alone proves its stage: `shop-prod`, but neither `load-test` nor `prod-tools`. */
export function certainlyParted(name: string): PartedName | undefined {
  const parts = parted(name);
  return parts !== undefined && parts.isLast && parts.isOnlyStage && parts.stem !== "" ? parts : undefined;
}

/** The stage that all these folders name, if they name any. `hasSiblings` is true if the app is known to have other stages. */
export function stageInPaths(paths: readonly string[], { hasSiblings }: { readonly hasSiblings: boolean }): string | undefined {
  const stageIn = (path: string) =>
    path.split("/").flatMap((folder, index, folders) => {
      const parts = parted(folder);
      const isHeld = parts?.stem === "" && holdsStages(folders[index - 1] ?? "");
      return parts?.isLast === true && (hasSiblings || parts.isOnlyStage || isHeld) ? parts.stage : [];
    });
  const named = paths.map((it) => stageIn(it).at(-1));
  // If the app has other stages, a folder that names no stage is shared by them. Otherwise it may hold the apps of any stage.
  const [stage, ...others] = new Set(hasSiblings ? named.filter((it) => it !== undefined) : named);
  return others.length === 0 ? stage : undefined;
}

/** What a cluster's labels and name, and the targets that match it, say of its stage (cluster-stage.ts). */
export interface ClusterStage {
  /** May be `unnamedStage`. */
  readonly name: string;
  /** undefined if no source that is believed has a usual name. */
  readonly isProduction: boolean | undefined;
  /** Set if no label for stages and no Notification says anything of the cluster. */
  readonly isGuess?: true;
}

export const unnamedCluster: ClusterStage = { name: unnamedStage, isProduction: undefined };

interface StageSources {
  /** The name of the reader's own target. */
  readonly target: string;
  /** The stage in the GitRepo's label, or in a name or a folder. */
  readonly named?: string | undefined;
  readonly cluster?: ClusterStage;
}

/**
 * The stage of a bundle on a cluster. A target such as `eu` only divides a named stage, and one such as `prod` is a stage itself.
 * The cluster gives the name only if neither does. If the sources disagree about production, production wins, so that a mistake
 * makes noise. But a folder for dev stays dev on a cluster that it shares with production. `named` is no mere guess there
 * (lone-words.ts).
 */
export function stageOf({ target, named = "", cluster = unnamedCluster }: StageSources): Stage {
  const votes = [namesProduction(target), namesProduction(named) ?? cluster.isProduction];
  const isProduction = votes.includes(true) || !votes.includes(false);
  const name = named === "" || votes[0] !== undefined ? target : named;
  return name === "" && cluster.name !== "" ? { name: cluster.name, isProduction, isOfCluster: true } : { name, isProduction };
}

/** True for a stage that is production although its name does not say so. Its cluster may still say so. */
export function isProductionWithoutName({ name, isProduction }: Stage): boolean {
  return isProduction && namesProduction(name) === undefined;
}

/** The stage as people read it. If `named` differs from the target, the text has both: `prod (eu)`. */
export function stageText(target: string, named = ""): string {
  const stage = stageOf({ target, named }).name;
  const other = stage === target ? named : target;
  return other === "" || other === stage ? stage : `${stage} (${other})`;
}

/** Lists each stage once, from development to production. A stage is production if it is so on any of its clusters. */
export function distinctStages(stages: Iterable<Stage>): readonly Stage[] {
  const byName = new Map<string, Stage>();
  for (const it of stages) if (byName.get(it.name)?.isProduction !== true) byName.set(it.name, it);
  return [...byName.values()].sort((one, other) => byStageOrder(one.name, other.name));
}
