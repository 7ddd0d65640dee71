import { selectorOf } from "./project-cluster-group.ts";
import { type RawObject, listOf, nameOf, objectOf } from "./raw-value.ts";
import type { BundleRecord, StageTarget } from "./record.ts";
import { plainStageIn } from "./stage-words.ts";

/** Each target is compared with each cluster. A Bundle with more than this has a target for each cluster, and not for each stage. */
const stageTargetsMax = 50;

/** Reads a Bundle's spec. Fleet lists the GitRepo's targets last, and repeats them in `targetRestrictions`. */
export function stageTargetsOf(spec: RawObject): Pick<BundleRecord, "stageTargets"> {
  const targets = listOf(spec["targets"]).map(objectOf);
  const customizationCount = targets.length - listOf(spec["targetRestrictions"]).length;
  const stageTargets = targets.flatMap((target, index) => {
    const stages = new Set([target["name"], target["clusterGroup"]].flatMap((it) => plainStageIn(nameOf(it)) ?? []));
    const match = stages.size === 0 ? undefined : matchOf(target);
    return match === undefined
      ? []
      : [...stages].map((stage) => ({ stage, isCustomization: index < customizationCount, ...match }));
  });
  return stageTargets.length === 0 || stageTargets.length > stageTargetsMax ? {} : { stageTargets };
}

/** undefined for a target that takes every cluster, or that chooses by the labels of groups, which are not kept. */
function matchOf(target: RawObject): Omit<StageTarget, "stage" | "isCustomization"> | undefined {
  const [clusterName, clusterGroup] = [nameOf(target["clusterName"]), nameOf(target["clusterGroup"])];
  const clusterSelector = selectorOf(target["clusterSelector"] ?? {});
  if (clusterSelector === null || selectorOf(target["clusterGroupSelector"]) !== null) return undefined;
  const { matchLabels = {}, matchExpressions = [] } = clusterSelector;
  const match = {
    ...(clusterName !== "" && { clusterName }),
    ...(clusterGroup !== "" && { clusterGroup }),
    ...(Object.keys(matchLabels).length + matchExpressions.length > 0 && { clusterSelector }),
  };
  return Object.keys(match).length === 0 ? undefined : match;
}
