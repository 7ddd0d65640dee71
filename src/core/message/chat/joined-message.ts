import { isSameValue } from "../../fleet/same-record.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import { type AppUpdate, mergeAppDetails, listedAppsMax } from "../app-update.ts";
import { fingerprintError } from "../errors/error-fingerprint.ts";
import { summarizeError } from "../errors/error-text.ts";
import { buildMessageId } from "../message-id.ts";
import type { Message } from "../message.ts";
import { getFailureCause } from "../sentences/failure-sentence.ts";
import { joinMessageApps, listStagesPerApp } from "./joined-apps.ts";
import { listDistinctStages } from "../../app/stage.ts";

/** True if there are enough apps that they share one alert, and the headline counts some of them instead of naming them. */
export function isManyApps(appCount: number): boolean {
  return appCount > limits.namesInDescriptionMax;
}

/** Equal for messages whose errors differ only in names. */
export function getErrorFingerprint({ rollout: { failure, waitingFor }, appUpdate }: Message): string {
  const error = failure === null ? summarizeError(waitingFor[0]?.message ?? "") : (getFailureCause(failure)?.text ?? "");
  return fingerprintError(error, appUpdate?.listed.map((it) => it.name) ?? []);
}

/** Merges messages of the same kind, the `parts`, into one. There must be at least one, and the first provides the error. */
export function joinMessages(parts: readonly Message[]): Message {
  const [first] = parts as [Message];
  if (first.appUpdate === undefined) return parts.length === 1 ? first : joinFleetUpdates(first, parts);
  const updates = parts.flatMap((it) => it.appUpdate ?? []);
  const { named, all, count } = joinMessageApps(parts);
  const gitRepoCount = new Set(parts.map((it) => it.gitRepo.name)).size;
  const joined = { apps: all, gitRepoCount, isOutage: isManyApps(count) && parts.every((it) => isDownOnSameClusters(it, first)) };
  const isMassFailure = first.event === "AppFailed" && first.appUpdate.harm !== "blocked" && isManyApps(count);
  // A single message needs `joined` too if many of its apps fail, so that the names of the apps can be listed.
  if (parts.length === 1) return isMassFailure ? { ...first, appUpdate: { ...first.appUpdate, count }, joined } : first;
  // The link to a push is made from the first part's repository.
  const sameRepository = parts.filter((it) => parseRepositoryKey(it.gitRepo.repo) === parseRepositoryKey(first.gitRepo.repo));
  const appUpdate: AppUpdate = {
    ...first.appUpdate,
    listed: updates.flatMap((it) => it.listed).slice(0, listedAppsMax),
    listedStages: parts.flatMap(listStagesPerApp).slice(0, listedAppsMax),
    count,
    pushes: distinctByKey(
      sameRepository.flatMap((it) => it.appUpdate?.pushes ?? []),
      (it) => it.commit,
    ),
    ...mergeAppDetails(updates),
    remark: new Set(updates.map((it) => it.remark)).size === 1 ? first.appUpdate.remark : undefined,
  };
  return {
    ...first,
    id: buildMessageId(parts.map((it) => it.id).join()),
    apps: named,
    rollout: mergeFailedClusters(first, parts),
    appUpdate,
    joined,
    pullRequests: distinctByKey(
      parts.flatMap((it) => it.pullRequests),
      (it) => `${it.number} ${it.url}`,
    ),
    pushers: [...new Set(parts.flatMap((it) => it.pushers ?? []))],
    ...(parts.some((it) => it.endsFailure) && { endsFailure: true }),
  };
}

/** Merges messages about clusters, or about the GitRepos of one repository. */
function joinFleetUpdates(first: Message, parts: readonly Message[]): Message {
  const subjects = parts.map((it) => it.cluster?.name ?? it.gitRepo.name).sort();
  const apps = [...new Set(parts.flatMap((it) => it.cluster?.apps ?? []))].sort();
  const appCount = parts.reduce((count, it) => Math.max(count, it.cluster?.appCount ?? 0), apps.length);
  return {
    ...first,
    id: buildMessageId(parts.map((it) => it.id).join()),
    stages: listDistinctStages(parts.flatMap((it) => it.stages ?? [])),
    ...(first.cluster && { cluster: { ...first.cluster, apps, appCount } }),
    rollout: { ...first.rollout, startedMs: parts.reduce((ms, it) => Math.max(ms, it.rollout.startedMs), 0) },
    joined: { apps: [], gitRepoCount: first.cluster ? 0 : parts.length, isOutage: false, subjects },
  };
}

/**
 * The first message's rollout, plus the clusters on which the same app has the same error in other messages. Such messages exist
 * if each cluster has its own GitRepo.
 */
function mergeFailedClusters(first: Message, parts: readonly Message[]): Message["rollout"] {
  const { rollout, appUpdate } = first;
  if (rollout.failure?.kind !== "cluster") return rollout;
  const similar = parts.filter(
    (it) =>
      it.appUpdate?.listed[0]?.name === appUpdate?.listed[0]?.name && getErrorFingerprint(it) === getErrorFingerprint(first),
  );
  const all = distinctByKey(
    similar.map((it) => it.rollout),
    (it) => it.clusters.failedNames.join(),
  );
  const sum = (name: "failed" | "total") => all.reduce((count, it) => count + it.clusters[name], 0);
  return {
    ...rollout,
    failure: { ...rollout.failure, clusters: [rollout, ...all].flatMap((it) => it.failure?.clusters ?? []) },
    clusters: {
      ...rollout.clusters,
      failed: sum("failed"),
      total: sum("total"),
      failedNames: all.flatMap((it) => it.clusters.failedNames),
    },
  };
}

/** True if the message's apps were healthy, and then went down on the same clusters as the apps of `other`. */
function isDownOnSameClusters({ event, appUpdate, rollout: { clusters } }: Message, other: Message): boolean {
  const { failed, failedNames } = other.rollout.clusters;
  const isDown = event === "AppFailed" && appUpdate?.isLater === true && appUpdate.harm === "down";
  return isDown && failedNames.length > 0 && clusters.failed === failed && isSameValue(clusters.failedNames, failedNames);
}

function distinctByKey<Item>(items: readonly Item[], getKey: (item: Item) => string): readonly Item[] {
  return [...new Map(items.map((it) => [getKey(it), it])).values()];
}
