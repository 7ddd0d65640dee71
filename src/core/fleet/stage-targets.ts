import { parseClusterSelector } from "./project-cluster-group.ts";
import { type RawObject, toArray, toName, toObject } from "./raw-value.ts";
import type { BundleRecord, StageTarget } from "./bundle-record.ts";
import { detectStage } from "./stage-names.ts";

/** Each target is compared with each cluster. A Bundle with more than this has a target for each cluster, and not for each stage. */
const stageTargetsMax = 50;

/** Reads a Bundle's spec. Fleet lists the GitRepo's targets last, and repeats them in `targetRestrictions`. */
export function readStageTargets(spec: RawObject): Pick<BundleRecord, "stageTargets"> {
  const targets = toArray(spec["targets"]).map(toObject);
  const customizationCount = targets.length - toArray(spec["targetRestrictions"]).length;
  const stageTargets = targets.flatMap((target, index) => {
    const stages = new Set([target["name"], target["clusterGroup"]].flatMap((it) => detectStage(toName(it)) ?? []));
    const criteria = stages.size === 0 ? undefined : readClusterCriteria(target);
    return criteria === undefined
      ? []
      : [...stages].map((stage) => ({ stage, isCustomization: index < customizationCount, ...criteria }));
  });
  return stageTargets.length === 0 || stageTargets.length > stageTargetsMax ? {} : { stageTargets };
}

/** undefined for a target that selects every cluster, or that selects by the labels of groups, which are not kept. */
function readClusterCriteria(target: RawObject): Omit<StageTarget, "stage" | "isCustomization"> | undefined {
  const clusterName = toName(target["clusterName"]);
  const clusterGroup = toName(target["clusterGroup"]);
  const clusterSelector = parseClusterSelector(target["clusterSelector"] ?? {});
  if (clusterSelector === null || parseClusterSelector(target["clusterGroupSelector"]) !== null) return undefined;
  const { matchLabels = {}, matchExpressions = [] } = clusterSelector;
  const criteria = {
    ...(clusterName !== "" && { clusterName }),
    ...(clusterGroup !== "" && { clusterGroup }),
    ...(Object.keys(matchLabels).length + matchExpressions.length > 0 && { clusterSelector }),
  };
  return Object.keys(criteria).length === 0 ? undefined : criteria;
}
