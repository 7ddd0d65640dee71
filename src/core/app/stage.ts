import { holdsStages, stagePlaceOf, stageWordIn, unknownPlace, wordsOf } from "../fleet/stage-words.ts";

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

/**
 * The value of `stage` in an event; "" if there is none. `named` is the stage in a label or a name. A target such as `eu` only divides
 * that stage, and one such as `prod` is a stage itself.
 */
export function stageOn(target: string, named = ""): string {
  return named === "" || stagePlaceOf(target) !== unknownPlace ? target : named;
}

/** The stage as people read it. If `named` differs from the target, the text has both: `prod (eu)`. */
export function stageText(target: string, named = ""): string {
  const stage = stageOn(target, named);
  const other = stage === target ? named : target;
  return other === "" || other === stage ? stage : `${stage} (${other})`;
}
