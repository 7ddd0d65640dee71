import { commonWords, gitRepoOf, without } from "../../app/same-app.ts";
import { stageText } from "../../app/stage.ts";
import { objectNameOf } from "../../fleet/helm-op.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { ownerKeyOf } from "../../fleet/platform-namespace.ts";
import { wordsOf } from "../../fleet/stage-words.ts";
import { limits } from "../../limits.ts";
import { clustersText } from "../../message/sentences/app-words.ts";
import type { PastRollout, RolloutHistory } from "../rollout-history.ts";

/** One of an app's histories, with the stage that a label, a name or a folder gives it. */
export interface Staged {
  readonly history: RolloutHistory;
  readonly stage: string | undefined;
}

export interface StageName {
  /** Unique in its app. It is "" if the app has only one place, and no stage is known. */
  readonly name: string;
  /** Set if clusters stand in for a stage that is not known. */
  readonly isCluster?: true | undefined;
}

/** Names each stage of one app as its messages do. Stages with equal names, or without a name, also get their place. */
export function stageNamesOf(all: readonly Staged[]): ReadonlyMap<RolloutHistory, StageName> {
  const isOnePlace =
    new Set(all.map(({ history }) => `${gitRepoOf(history)} ${history.whole && history.bundle?.name}`)).size === 1;
  const alike = Map.groupBy(all, (it) => stageText(it.history.target, it.stage));
  const named = [...alike].flatMap(([stage, same]) => {
    const histories = same.map((it) => it.history);
    if (same.length === 1 && (stage !== "" || isOnePlace))
      return histories.map(
        (it) => [it, { name: stage || (all.length === 1 ? "" : it.isFormer === true ? "(all)" : "(others)") }] as const,
      );
    const placeOf = placeNaming(histories);
    const isCluster = (stage === "" && (placeOf === fewClustersOf || placeOf === clustersOf)) || undefined;
    return histories.map((it) => [it, { name: stage === "" ? placeOf(it) : `${stage} (${placeOf(it)})`, isCluster }] as const);
  });
  return new Map<RolloutHistory, StageName>(named);
}

/** A stage's name with the clusters that a rollout has changed, unless those are all: `prod (oslo)`, `prod (all but oslo)`. */
export function changedPartOf(stage: string, rollout: PastRollout | undefined): string {
  const { changed = [], changedCount = 0, addedCount = 0 } = rollout?.changes ?? {};
  const choices = changed.map(({ places }) => places?.partly?.[0] ?? places);
  const [first] = choices;
  const isPartial = changed.length === changedCount + addedCount && choices.every((it) => it?.clusters.length);
  if (first === undefined || !isPartial) return stage;
  if (choices.some((it) => !isSameValue(it, first))) return `${stage} (some clusters)`;
  const { clusters, isExcept } = first;
  const names = clusters.length > limits.namesInDescriptionMax ? clustersText(clusters.length) : clusters.join(", ");
  return `${stage} (${isExcept ? "all but " : ""}${names})`;
}

/** The clusters' names, such as `berlin, oslo`; "" if they are too many to name, or not known. */
export function fewClustersOf({ clusters = [] }: RolloutHistory): string {
  return clusters.length > limits.namesInDescriptionMax ? "" : clusters.map((it) => it.name).join(", ");
}

function clustersOf(history: RolloutHistory): string {
  return fewClustersOf(history) || clustersText(history.current.clusters.total);
}

/** The first naming that tells these histories apart. Fleet's own workspaces mean nothing to an app's owner, so they come last. */
function placeNaming(histories: readonly RolloutHistory[]): (history: RolloutHistory) => string {
  const common = commonWords(histories.map(wordsOfBundle));
  const namings: ((history: RolloutHistory) => string)[] = [
    fewClustersOf,
    (it) => objectNameOf(it.gitRepo),
    (it) => ownerKeyOf(it.namespace),
    (it) => without(wordsOfBundle(it), common).join("-") || it.gitRepo,
    clustersOf,
    gitRepoOf,
  ];
  const tellsApart = (naming: (history: RolloutHistory) => string) =>
    new Set(histories.map(naming).filter(Boolean)).size === histories.length;
  return namings.find(tellsApart) ?? ((it) => `${it.namespace}/${it.bundle?.name ?? it.gitRepo} ${it.target}`.trim());
}

export function wordsOfBundle({ bundle }: Pick<RolloutHistory, "bundle">): readonly string[] {
  return wordsOf(bundle?.shortName ?? "");
}
