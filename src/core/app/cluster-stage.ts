import type { ClusterRecord } from "../fleet/record.ts";
import type { StageTarget } from "../fleet/bundle-record.ts";
import { isProductionName, detectStage } from "../fleet/stage-names.ts";
import { unnamedStage } from "../verdict/empty-values.ts";
import { readStageLabels } from "./labels.ts";
import type { ClusterStage } from "./stage.ts";

/** A Notification's target that matches the cluster. */
export interface MatchingTarget {
  readonly name: string;
  /** True if the Notification is in a tenant's namespace. */
  readonly isOfTenant: boolean;
}

type NamedCluster = Pick<ClusterRecord, "labels" | "displayName">;

/** Evidence of a cluster's stage: a label's value, a target's name, or the cluster's own name. Untrusted. */
export type StageHint = { readonly text: string } & (
  | { readonly kind: "label"; readonly key: string }
  | { readonly kind: "target" | "name" }
);

/** The labels that teams use for a cluster's stage, in order of precedence. A prefix such as `example.com/` is allowed. */
const stageKeys = [/(?:^|\/)env$/i, /(?:^|\/)environment$/i, /(?:^|\/)stage$/i];
/** Labels that describe a cluster's purpose. Others are ignored: a cluster with `team: qa` may be that team's production. */
const purposeKey = /(?:^|\/)(?:cluster[-_.]?)?(?:role|tier|site|type|purpose|env|environment|stage)$/i;

/**
 * The stage of a cluster. Its name is the first of these:
 * 1. the label `signalman.dev/stage`
 * 2. a well-known stage name: from the platform's targets, then from a label such as `env`, then from a tenant's targets.
 * Production takes precedence.
 * 3. any other target
 * 4. if it has no label such as `env`: an unambiguous stage name in a label such as `role`, or in its display name.
 * The result is shared by all consumers. So a tenant's target can mark a cluster as production, but never as non-production.
 */
export function resolveClusterStage(cluster: NamedCluster, targets: readonly MatchingTarget[]): ClusterStage {
  const ownLabel = readStageLabels(cluster)?.stage ?? "";
  const labelled = findStageLabels(cluster).map((it) => it.text);
  if (ownLabel === "" && targets.length === 0 && !labelled.some(Boolean))
    return chooseGuess(findWeakHints(cluster).map((it) => detectStage(it.text) ?? unnamedStage));
  const listTargetNames = (isOfTenant: boolean) => targets.filter((it) => it.isOfTenant === isOfTenant).map((it) => it.name);
  const trusted = [ownLabel, ...listTargetNames(false), ...labelled].filter(isWellKnownStage);
  const wellKnown = [...trusted, ...listTargetNames(true).filter(isWellKnownStage)];
  const production = wellKnown.find((it) => isProductionName(it) === true);
  const name = ownLabel || (production ?? wellKnown[0] ?? targets[0]?.name ?? "");
  if (production !== undefined) return { name, isProduction: true };
  return { name, isProduction: trusted.length > 0 ? false : undefined };
}

/** The hint that decided whether the cluster is production; null if there is no hint about its stage. */
export function findDecidingHint(cluster: NamedCluster, targets: readonly MatchingTarget[]): StageHint | null {
  const { name, isProduction, isGuess } = resolveClusterStage(cluster, targets);
  if (isGuess === true) return findWeakHints(cluster).find((it) => detectStage(it.text) === name) ?? null;
  const targetHints = (isOfTenant: boolean) =>
    targets.flatMap((it): StageHint | [] => (it.isOfTenant === isOfTenant ? { kind: "target", text: it.name } : []));
  const ownLabel: StageHint = { kind: "label", key: "signalman.dev/stage", text: readStageLabels(cluster)?.stage ?? "" };
  const hints = [ownLabel, ...targetHints(false), ...findStageLabels(cluster), ...targetHints(true)].filter(
    (it) => it.text !== "",
  );
  return hints.find((it) => isProductionName(it.text) === isProduction) ?? hints[0] ?? null;
}

function findStageLabels({ labels }: NamedCluster): readonly StageHint[] {
  return stageKeys.flatMap((pattern) => findMatchingLabels(pattern, labels));
}

function findWeakHints({ labels, displayName }: NamedCluster): readonly StageHint[] {
  return [...findMatchingLabels(purposeKey, labels), { kind: "name", text: displayName }];
}

function findMatchingLabels(pattern: RegExp, labels: ClusterRecord["labels"]): readonly StageHint[] {
  const keys = Object.keys(labels).filter((it) => pattern.test(it));
  return keys.sort().map((key) => ({ kind: "label", key, text: labels[key] ?? "" }));
}

/**
 * Refines a cluster's guessed stage with the bundle's Fleet targets that match the cluster. A fleet.yaml has the lowest
 * precedence, because it only selects a cluster's values, and a test cluster may use production's values.
 */
export function applyFleetTargets(guess: ClusterStage, matching: readonly StageTarget[]): ClusterStage {
  const found = chooseGuess([guess.name, ...matching.filter((it) => !it.isCustomization).map((it) => it.stage)]);
  return found.name === unnamedStage ? chooseGuess(matching.map((it) => it.stage)) : found;
}

/** If guesses disagree, production wins. */
function chooseGuess(stages: readonly string[]): ClusterStage {
  const name = stages.find((it) => isProductionName(it)) ?? stages.find(Boolean) ?? unnamedStage;
  return { name, isProduction: isProductionName(name), isGuess: true };
}

function isWellKnownStage(name: string): boolean {
  return isProductionName(name) !== undefined;
}
