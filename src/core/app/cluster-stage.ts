import { namesProduction } from "../fleet/stage-words.ts";
import { stageLabelsOf } from "./labels.ts";
import type { ClusterStage } from "./stage.ts";

/** A Notification's target that has the cluster. */
export interface MatchingTarget {
  readonly name: string;
  /** True if the Notification is in a tenant's namespace. */
  readonly isOfTenant: boolean;
}

/** The labels in which teams name a cluster's stage, also after a prefix such as `example.com/`. The first comes first. */
const stageKeys = [/(?:^|\/)env$/i, /(?:^|\/)environment$/i, /(?:^|\/)stage$/i];

/**
 * The stage of a cluster. Its name is the first of these:
 *
 * 1. the label `signalman.dev/stage`
 * 2. a usual name: of the platform's targets, then in a label such as `env`, then of a tenant's targets. Production comes first.
 * 3. any other target.
 *
 * Every reader gets this answer. So a tenant's target can say that a cluster is production, but never that it is not.
 */
export function clusterStageOf(labels: Readonly<Record<string, string>>, targets: readonly MatchingTarget[]): ClusterStage {
  const ours = stageLabelsOf({ labels })?.stage ?? "";
  const keys = Object.keys(labels).sort();
  const labelled = stageKeys.flatMap((pattern) => keys.filter((it) => pattern.test(it)).map((it) => labels[it] ?? ""));
  const namesOf = (isOfTenant: boolean) => targets.filter((it) => it.isOfTenant === isOfTenant).map((it) => it.name);
  const believed = [ours, ...namesOf(false), ...labelled].filter(isUsual);
  const usual = [...believed, ...namesOf(true).filter(isUsual)];
  const production = usual.find((it) => namesProduction(it) === true);
  const name = ours || (production ?? usual[0] ?? targets[0]?.name ?? "");
  if (production !== undefined) return { name, isProduction: true };
  return { name, isProduction: believed.length > 0 ? false : undefined };
}

function isUsual(name: string): boolean {
  return namesProduction(name) !== undefined;
}
