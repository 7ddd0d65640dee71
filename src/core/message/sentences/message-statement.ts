import type { NamedApp, NamedLocation } from "../../verdict/bundles/named-apps.ts";
import { truncate } from "../../text/truncate.ts";
import {
  type AppsInStage,
  formatClusterCount,
  joinWithAnd,
  listNamedClusters,
  listLocationNames,
  shortenName,
  shortNameMax,
  shortenAppVersion,
  stripPreviousVersion,
  stripAppVersion,
} from "./app-text.ts";
import type { Message } from "../message.ts";
import { formatNameList } from "./names.ts";
import { verdictTexts } from "./verdict-labels.ts";
import { limits } from "../../limits.ts";
import { formatCauseFirst } from "./cause-first.ts";
import { formatStatement } from "./statement.ts";
import {
  type AppVerdict,
  getMessageApps,
  getMessageClusterCounts,
  getMessageVerdict,
  isProblemAfterSuccess,
} from "./message-verdict.ts";

// Formats the first line of a chat message, and the cause below it, from the verdict that message-verdict.ts has chosen.

/** This leaves space for an installation's name in an issue's title, and for the start of the cause in a summary. */
const statementMax = 200;

/**
 * `shop 2.4.0 → 2.4.1 is deployed to prod`. To fit, it drops the previous versions, then shortens the new ones, then drops them,
 * and finally shortens the apps' names. The end is never truncated, because it states what happened and where.
 */
export function formatMessageStatement(message: Message, verdict: AppVerdict & AppsInStage): string {
  const sharedCauseText = formatSharedCause(message, verdict);
  if (sharedCauseText !== undefined) return sharedCauseText;
  const fits = (statement: string) => statement.length + (verdict.rest ?? "").length <= statementMax;
  for (const shorten of [(it: NamedApp) => it, stripPreviousVersion, shortenAppVersion]) {
    const statement = formatFullStatement(message, { ...verdict, apps: verdict.apps.map(shorten) });
    if (fits(statement)) return statement;
  }
  const apps = verdict.apps.map(stripAppVersion);
  const bare = formatFullStatement(message, { ...verdict, apps });
  if (fits(bare) || apps.length === 1) return bare;
  return formatFullStatement(message, { ...verdict, apps: apps.map((it) => ({ ...it, name: truncate(it.name, shortNameMax) })) });
}

/** `prod1: 6 apps are degraded in prod`, or `Deployments of 8 GitRepos are blocked by errors from HOST`. Otherwise undefined. */
function formatSharedCause({ joined, appUpdate, rollout, stages = [] }: Message, { kind }: AppVerdict): string | undefined {
  if (joined === undefined || appUpdate === undefined) return undefined;
  if (appUpdate.server)
    return `Deployments of ${joined.gitRepoCount} GitRepos are blocked by errors from ${shortenName(appUpdate.server)}`;
  if (!joined.isOutage) return undefined;
  const clusters = formatNameList(rollout.clusters.failedNames, rollout.clusters.failed);
  const names = [...new Set(appUpdate.listedStages?.flat() ?? stages.flatMap((it) => it.name || []))];
  const where = names.length === 0 ? "" : ` in ${joinWithAnd(names.map(shortenName))}`;
  return `${clusters}: ${appUpdate.count} apps ${verdictTexts[kind].verb?.many}${where}`;
}

/** The clusters that the statement of a message without stages applies to. */
export function getMessageLocation(message: Message): NamedLocation {
  const verdict = getMessageVerdict(message);
  const { total } = getMessageClusterCounts(message);
  if (verdict?.count === total && total > 0)
    return { stages: [], count: total, clusters: listNamedClusters(message.apps, total, total) };
  return { stages: verdict ? listLocations(message, { ...verdict, ...getMessageApps(message) }) : [], count: 0, clusters: [] };
}

/** The line below the statement: why the apps fail or wait, without the clusters and the count that the statement has. */
export function formatCauseLine(message: Message, verdict: AppVerdict & AppsInStage): string {
  if (verdict.cause === undefined) return "";
  // Without a stage or the apps' own locations, the statement counts the failed clusters itself.
  const isCounted = verdict.on === undefined && verdict.stage === "" && message.rollout.failure?.kind === "cluster";
  const sentence = isCounted ? { ...verdict.cause, plainPrefix: "" } : verdict.cause;
  if (message.joined?.isOutage === true)
    return formatCauseFirst(sentence, limits.summaryMax, message.rollout.clusters.failedNames);
  return formatCauseFirst(sentence, limits.summaryMax, verdict.stage === "" ? listLocations(message, verdict) : []);
}

function listLocations(message: Message, { kind, count, stage, on }: AppVerdict & AppsInStage): readonly string[] {
  if (on !== undefined) return listLocationNames(on);
  // The clusters of a removed app are no longer known, unless its GitRepo has only one.
  const isRemoval = kind === "uninstalled" || kind === "unmanaged";
  if (isRemoval && stage === "") return [message.apps?.cluster ?? `the clusters of ${message.gitRepo.name}`];
  // `on` is absent here, so if the message has one, each app names its own location. A count of 0 then adds no location.
  const hasOwnLocations = message.apps?.on !== undefined;
  return stage === "" ? describeClusters(message, hasOwnLocations ? 0 : count) : [stage];
}

function formatFullStatement(message: Message, verdict: AppVerdict & AppsInStage): string {
  const { prefix = "", kind, apps, more, moreRemoved, stage, on } = verdict;
  const places = listLocations(message, verdict);
  // Without `before`, "shop 1.0 was rolled back" would name the version that runs again, so the version is dropped.
  const isRestoredVersion = (it: NamedApp) => message.event.endsWith("RolledBack") && it.before === undefined;
  const shown = apps.map((it) => {
    if (isRestoredVersion(it)) return stripAppVersion({ ...it, isRemoved: undefined });
    // If a commit resolved the failure, the version that runs now is not the one that failed.
    if (kind === "recovered" && message.appUpdate?.reverted !== undefined && it.before === undefined) return stripAppVersion(it);
    return isProblemAfterSuccess(message) ? stripPreviousVersion(it) : it;
  });
  return formatStatement({
    prefix,
    apps: shown,
    more,
    moreRemoved,
    kind,
    places,
    isOnClusters: stage === "" && !on?.stages.length,
  });
}

/** The names of the clusters if there are few, otherwise their number. */
function describeClusters(message: Message, count: number): readonly string[] {
  const { apps, gitRepo } = message;
  const { total } = getMessageClusterCounts(message);
  const names = listNamedClusters(apps, count, total);
  if (count === 0 || names.length > 0) return names;
  // Several GitRepos may have this bundle, and without a stage only their names distinguish them.
  return [formatClusterCount(count, total) + (apps?.counts === undefined ? "" : ` (${gitRepo.name})`)];
}
