import type { ClusterRecord, StageTarget } from "../fleet/record.ts";
import { namesProduction, plainStageIn } from "../fleet/stage-words.ts";
import { unnamedStage } from "../verdict/blanks.ts";
import { stageLabelsOf } from "./labels.ts";
import type { ClusterStage } from "./stage.ts";

/** A Notification's target that has the cluster. */
export interface MatchingTarget {
  readonly name: string;
  /** True if the Notification is in a tenant's namespace. */
  readonly isOfTenant: boolean;
}

type NamedCluster = Pick<ClusterRecord, "labels" | "displayName">;

/** Something that speaks of a cluster's stage: a label's value, a target's name, or the cluster's own name. Untrusted. */
export type StageClue = { readonly text: string } & (
  | { readonly kind: "label"; readonly key: string }
  | { readonly kind: "target" | "name" }
);

/** The labels in which teams name a cluster's stage, also after a prefix such as `example.com/`. The first comes first. */
const stageKeys = [/(?:^|\/)env$/i, /(?:^|\/)environment$/i, /(?:^|\/)stage$/i];
/** Labels that say what a cluster is for. Others do not count: a cluster with `team: qa` may be that team's production. */
const purposeKey = /(?:^|\/)(?:cluster[-_.]?)?(?:role|tier|site|type|purpose|env|environment|stage)$/i;

/**
 * The stage of a cluster. Its name is the first of these:
 *
 * 1. the label `signalman.dev/stage`
 * 2. a usual name: of the platform's targets, then in a label such as `env`, then of a tenant's targets. Production comes first.
 * 3. any other target
 * 4. if it has no label such as `env`: a stage that a label such as `role`, or its display name, plainly names.
 *
 * Every reader gets this answer. So a tenant's target can say that a cluster is production, but never that it is not.
 */
export function clusterStageOf(cluster: NamedCluster, targets: readonly MatchingTarget[]): ClusterStage {
  const ours = stageLabelsOf(cluster)?.stage ?? "";
  const labelled = stageLabelsIn(cluster).map((it) => it.text);
  if (ours === "" && targets.length === 0 && !labelled.some(Boolean))
    return guessAmong(hintsIn(cluster).map((it) => plainStageIn(it.text) ?? unnamedStage));
  const namesOf = (isOfTenant: boolean) => targets.filter((it) => it.isOfTenant === isOfTenant).map((it) => it.name);
  const believed = [ours, ...namesOf(false), ...labelled].filter(isUsual);
  const usual = [...believed, ...namesOf(true).filter(isUsual)];
  const production = usual.find((it) => namesProduction(it) === true);
  const name = ours || (production ?? usual[0] ?? targets[0]?.name ?? "");
  if (production !== undefined) return { name, isProduction: true };
  return { name, isProduction: believed.length > 0 ? false : undefined };
}

/** What has decided whether the cluster is production; null if nothing speaks of its stage. */
export function decidingClueOf(cluster: NamedCluster, targets: readonly MatchingTarget[]): StageClue | null {
  const { name, isProduction, isGuess } = clusterStageOf(cluster, targets);
  if (isGuess === true) return hintsIn(cluster).find((it) => plainStageIn(it.text) === name) ?? null;
  const ofTargets = (isOfTenant: boolean) =>
    targets.flatMap((it): StageClue | [] => (it.isOfTenant === isOfTenant ? { kind: "target", text: it.name } : []));
  const ours: StageClue = { kind: "label", key: "signalman.dev/stage", text: stageLabelsOf(cluster)?.stage ?? "" };
  const clues = [ours, ...ofTargets(false), ...stageLabelsIn(cluster), ...ofTargets(true)].filter((it) => it.text !== "");
  return clues.find((it) => namesProduction(it.text) === isProduction) ?? clues[0] ?? null;
}

function stageLabelsIn({ labels }: NamedCluster): readonly StageClue[] {
  return stageKeys.flatMap((pattern) => labelsLike(pattern, labels));
}

function hintsIn({ labels, displayName }: NamedCluster): readonly StageClue[] {
  return [...labelsLike(purposeKey, labels), { kind: "name", text: displayName }];
}

function labelsLike(pattern: RegExp, labels: ClusterRecord["labels"]): readonly StageClue[] {
  const keys = Object.keys(labels).filter((it) => pattern.test(it));
  return keys.sort().map((key) => ({ kind: "label", key, text: labels[key] ?? "" }));
}

/**
 * A cluster's guessed stage for a bundle whose `matching` targets take it. A fleet.yaml comes last, because it only says which
 * values a cluster gets, and a cluster for tests may get those of production.
 */
export function withFleetTargets(guess: ClusterStage, matching: readonly StageTarget[]): ClusterStage {
  const found = guessAmong([guess.name, ...matching.filter((it) => !it.isCustomization).map((it) => it.stage)]);
  return found.name === unnamedStage ? guessAmong(matching.map((it) => it.stage)) : found;
}

/** If guesses disagree, production wins. */
function guessAmong(stages: readonly string[]): ClusterStage {
  const name = stages.find((it) => namesProduction(it)) ?? stages.find(Boolean) ?? unnamedStage;
  return { name, isProduction: namesProduction(name), isGuess: true };
}

function isUsual(name: string): boolean {
  return namesProduction(name) !== undefined;
}
