import { findCommonWords, getSourceKey, subtractWords } from "../../app/same-app.ts";
import { formatStage } from "../../app/stage.ts";
import { getObjectName } from "../../fleet/helm-op.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { getNamespaceOwnerKey } from "../../fleet/platform-namespace.ts";
import { splitNameWords } from "../../fleet/stage-names.ts";
import { limits } from "../../limits.ts";
import { formatClusterCount } from "../../message/sentences/app-text.ts";
import type { PastRollout, RolloutHistory } from "../rollout-history.ts";

/** One of an app's histories, with the stage that a label, a name or a folder gives it. */
export interface StagedHistory {
  readonly history: RolloutHistory;
  readonly stage: string | undefined;
}

export interface StageName {
  /** Unique in its app. It is "" if the app has only one history, and no stage is known. */
  readonly name: string;
  /** Set if cluster names are used because the stage is not known. */
  readonly isCluster?: true | undefined;
}

/**
 * Names each stage of one app as its messages do. Stages with equal names, or without a name, also get a qualifier, such as their
 * clusters.
 */
export function assignStageNames(all: readonly StagedHistory[]): ReadonlyMap<RolloutHistory, StageName> {
  const hasOneSource =
    new Set(all.map(({ history }) => `${getSourceKey(history)} ${history.parent && history.bundle?.name}`)).size === 1;
  const byStageName = Map.groupBy(all, (it) => formatStage(it.history.target, it.stage));
  const named = [...byStageName].flatMap(([stage, same]) => {
    const histories = same.map((it) => it.history);
    const getFallbackName = ({ isRetired }: RolloutHistory) => {
      if (all.length === 1) return "";
      return isRetired === true ? "(all)" : "(others)";
    };
    if (same.length === 1 && (stage !== "" || hasOneSource))
      return histories.map((it) => [it, { name: stage || getFallbackName(it) }] as const);
    const getQualifier = selectQualifier(histories);
    const isCluster = (stage === "" && (getQualifier === formatFewClusters || getQualifier === formatClusters)) || undefined;
    return histories.map(
      (it) => [it, { name: stage === "" ? getQualifier(it) : `${stage} (${getQualifier(it)})`, isCluster }] as const,
    );
  });
  return new Map<RolloutHistory, StageName>(named);
}

/** A stage's name with the clusters that a rollout has changed, unless those are all: `prod (oslo)`, `prod (all but oslo)`. */
export function formatChangedClusters(stage: string, rollout: PastRollout | undefined): string {
  const { changed = [], changedCount = 0, addedCount = 0 } = rollout?.changes ?? {};
  const choices = changed.map(({ places }) => places?.partly?.[0] ?? places);
  const [first] = choices;
  // `places` is set only for a bundle that was changed on some of its clusters. An added or unlisted bundle may be on all.
  const isPartial = changed.length === changedCount + addedCount && choices.every((it) => it?.clusters.length);
  if (first === undefined || !isPartial) return stage;
  if (choices.some((it) => !isSameValue(it, first))) return `${stage} (some clusters)`;
  const { clusters, isExcept } = first;
  const names = clusters.length > limits.namesInDescriptionMax ? formatClusterCount(clusters.length) : clusters.join(", ");
  return `${stage} (${isExcept ? "all but " : ""}${names})`;
}

/** The clusters' names, such as `berlin, oslo`; "" if they are too many to name, or not known. */
export function formatFewClusters({ clusters = [] }: RolloutHistory): string {
  return clusters.length > limits.namesInDescriptionMax ? "" : clusters.map((it) => it.name).join(", ");
}

function formatClusters(history: RolloutHistory): string {
  return formatFewClusters(history) || formatClusterCount(history.current.clusters.total);
}

/**
 * The first naming that distinguishes these histories. Fleet's own workspaces mean nothing to an app's owner, so they come last.
 */
function selectQualifier(histories: readonly RolloutHistory[]): (history: RolloutHistory) => string {
  const common = findCommonWords(histories.map(splitBundleName));
  const namings: ((history: RolloutHistory) => string)[] = [
    formatFewClusters,
    (it) => getObjectName(it.gitRepo),
    (it) => getNamespaceOwnerKey(it.namespace),
    (it) => subtractWords(splitBundleName(it), common).join("-") || it.gitRepo,
    formatClusters,
    getSourceKey,
  ];
  const isDistinct = (naming: (history: RolloutHistory) => string) =>
    new Set(histories.map(naming).filter(Boolean)).size === histories.length;
  return namings.find(isDistinct) ?? ((it) => `${it.namespace}/${it.bundle?.name ?? it.gitRepo} ${it.target}`.trim());
}

export function splitBundleName({ bundle }: Pick<RolloutHistory, "bundle">): readonly string[] {
  return splitNameWords(bundle?.shortName ?? "");
}
