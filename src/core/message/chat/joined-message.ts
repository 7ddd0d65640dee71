import { isSameValue } from "../../fleet/same-record.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import { type AppNews, joinDetails, listedAppsMax } from "../app-news.ts";
import { errorForm } from "../errors/error-form.ts";
import { errorLine } from "../errors/error-text.ts";
import { messageIdOf } from "../message-id.ts";
import type { Message } from "../message.ts";
import { failureCause } from "../sentences/failure-sentence.ts";
import { joinedApps, stagesOfListed } from "./joined-apps.ts";
import { distinctStages } from "../../app/stage.ts";

/** True for so many apps that they share an alert, and that a first line only counts some of them. */
export function isMany(appCount: number): boolean {
  return appCount > limits.namesInDescriptionMax;
}

/** Equal for messages whose errors differ only in names. */
export function errorFormOf({ rollout: { failure, waitingFor }, appNews }: Message): string {
  const error = failure === null ? errorLine(waitingFor[0]?.message ?? "") : (failureCause(failure)?.text ?? "");
  return errorForm(error, appNews?.listed.map((it) => it.name) ?? []);
}

/** One message that says what all these say. They are of one kind. The first one gives the error. */
export function joinedMessage(parts: readonly Message[]): Message {
  const [first] = parts as [Message];
  if (first.appNews === undefined) return parts.length === 1 ? first : joinedNews(first, parts);
  const news = parts.flatMap((it) => it.appNews ?? []);
  const { named, all, count } = joinedApps(parts);
  const gitRepoCount = new Set(parts.map((it) => it.gitRepo.name)).size;
  const joined = { apps: all, gitRepoCount, isOutage: isMany(count) && parts.every((it) => isDownLike(it, first)) };
  const isMassFailure = first.event === "AppFailed" && first.appNews.harm !== "blocked" && isMany(count);
  if (parts.length === 1) return isMassFailure ? { ...first, appNews: { ...first.appNews, count }, joined } : first;
  // The link to a push is made from the first part's repository.
  const ofRepository = parts.filter((it) => repositoryKeyOf(it.gitRepo.repo) === repositoryKeyOf(first.gitRepo.repo));
  const appNews: AppNews = {
    ...first.appNews,
    listed: news.flatMap((it) => it.listed).slice(0, listedAppsMax),
    listedStages: parts.flatMap(stagesOfListed).slice(0, listedAppsMax),
    count,
    pushes: distinct(
      ofRepository.flatMap((it) => it.appNews?.pushes ?? []),
      (it) => it.commit,
    ),
    ...joinDetails(news),
    remark: new Set(news.map((it) => it.remark)).size === 1 ? first.appNews.remark : undefined,
  };
  return {
    ...first,
    id: messageIdOf(parts.map((it) => it.id).join()),
    apps: named,
    rollout: withAllFailedClusters(first, parts),
    appNews,
    joined,
    pullRequests: distinct(
      parts.flatMap((it) => it.pullRequests),
      (it) => `${it.number} ${it.url}`,
    ),
    pushers: [...new Set(parts.flatMap((it) => it.pushers ?? []))],
    ...(parts.some((it) => it.endsFailure) && { endsFailure: true }),
  };
}

/** The same for news about clusters, or about the GitRepos of one repository. */
function joinedNews(first: Message, parts: readonly Message[]): Message {
  const subjects = parts.map((it) => it.cluster?.name ?? it.gitRepo.name).sort();
  const apps = [...new Set(parts.flatMap((it) => it.cluster?.apps ?? []))].sort();
  const appCount = parts.reduce((count, it) => Math.max(count, it.cluster?.appCount ?? 0), apps.length);
  return {
    ...first,
    id: messageIdOf(parts.map((it) => it.id).join()),
    stages: distinctStages(parts.flatMap((it) => it.stages ?? [])),
    ...(first.cluster && { cluster: { ...first.cluster, apps, appCount } }),
    rollout: { ...first.rollout, startedMs: parts.reduce((ms, it) => Math.max(ms, it.rollout.startedMs), 0) },
    joined: { apps: [], gitRepoCount: first.cluster ? 0 : parts.length, isOutage: false, subjects },
  };
}

/** The error is the first app's. With a GitRepo for each cluster, other parts have the further clusters that show it. */
function withAllFailedClusters(first: Message, parts: readonly Message[]): Message["rollout"] {
  const { rollout, appNews } = first;
  if (rollout.failure?.kind !== "cluster") return rollout;
  const alike = parts.filter(
    (it) => it.appNews?.listed[0]?.name === appNews?.listed[0]?.name && errorFormOf(it) === errorFormOf(first),
  );
  const all = distinct(
    alike.map((it) => it.rollout),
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

/** True if the message's apps ran well, and have gone down on the same clusters as those of `other`. */
function isDownLike({ event, appNews, rollout: { clusters } }: Message, other: Message): boolean {
  const { failed, failedNames } = other.rollout.clusters;
  const isDown = event === "AppFailed" && appNews?.isLater === true && appNews.harm === "down";
  return isDown && failedNames.length > 0 && clusters.failed === failed && isSameValue(clusters.failedNames, failedNames);
}

function distinct<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] {
  return [...new Map(items.map((it) => [keyOf(it), it])).values()];
}
