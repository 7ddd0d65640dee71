import { getGitRepoApp } from "../../app/name.ts";
import type { NamedApp, NamedApps, NamedLocation } from "../../verdict/bundles/named-apps.ts";
import { truncate } from "../../text/truncate.ts";
import {
  type AppsInStage,
  resolveAppsInStage,
  formatClusterCount,
  joinWithAnd,
  listNamedClusters,
  listLocationNames,
  shortenName,
  shortenAppVersion,
  stripPreviousVersion,
  stripAppVersion,
} from "./app-text.ts";
import { summarizeError } from "../errors/error-text.ts";
import { buildDegradedSentence, buildFailureSentence } from "./failure-sentence.ts";
import type { Message, MessageRollout } from "../message.ts";
import { formatNameList, shortenSha } from "./names.ts";
import { formatOfflineSuffix, buildProgressSentence } from "./progress.ts";
import { type Sentence, parseOptionalCause, applyAppNamesToSentence } from "./sentence.ts";
import { findBlamedCommit, removeBlame } from "./preexisting-failure.ts";
import { type ShownVerdict, type VerdictKind, verdictTexts } from "./verdict-labels.ts";
import { getSourceTerms } from "../../fleet/helm-op.ts";
import { wholeGitRepo } from "../../verdict/empty-values.ts";
import { limits } from "../../limits.ts";
import { formatCauseFirst } from "./cause-first.ts";
import { formatStatement } from "./statement.ts";
import { stripCrashVerb } from "./cause-text.ts";

/** The verdict that a first line gives for its apps. */
export interface AppVerdict extends ShownVerdict {
  /** The number of clusters that the verdict applies to. */
  readonly count: number;
  /** See `Statement.prefix`. */
  readonly prefix?: string;
  readonly cause?: Sentence | undefined;
}

/** The verdict for a message's first line; undefined for an event that is about neither apps nor a rollout. */
export function getMessageVerdict(message: Message): AppVerdict | undefined {
  const verdict = getEventVerdict(message);
  if (verdict?.cause === undefined) return verdict;
  const sentence = applyAppNamesToSentence(verdict.cause, message.apps);
  const cause = verdict.kind === "crash" && sentence.cause ? stripCrashVerb(sentence.cause) : sentence.cause;
  return { ...verdict, cause: { ...sentence, cause } };
}

function getEventVerdict(message: Message): AppVerdict | undefined {
  const { event, rollout } = message;
  const { ready, total } = getClusterCounts(message);
  const note = getNoteSentence(message);
  const success = { count: ready, rest: `${formatOfflineSuffix(rollout)}${formatResolvedSuffix(message)}`, cause: note };
  switch (event) {
    case "GitRepoDeploying":
    case "AppDeploying":
      return { kind: "underWay", count: total };
    case "GitRepoWaiting":
    case "AppWaiting":
      return {
        kind: "waiting",
        count: total - ready,
        cause: buildProgressSentence(rollout, getSourceTerms(message.gitRepo.name)),
      };
    case "GitRepoFailed":
    case "GitRepoDegraded":
    case "AppFailed":
      return getProblemVerdict(message);
    case "GitRepoRolledBack":
    case "AppRolledBack":
      return {
        ...success,
        kind: "rolledBack",
        rest: ` to ${shortenSha(message.rolledBackTo || message.commit)}${success.rest}`,
      };
    case "GitRepoReady":
      return { ...success, kind: getSuccessKind(message) };
    case "AppDeployed":
      return appendReverts(message.appUpdate?.restores ? getRecoveryVerdict(message) : { ...success, kind: "deployed" }, message);
    case "AppRecovered":
      return appendReverts(getRecoveryVerdict(message), message);
    case "AppWarning":
      return { kind: getWarningKind(message), count: total - ready, cause: getPodCause(rollout) };
    case "AppRemoved":
      return { ...getRemovalVerdict(message), cause: note };
    default:
      return undefined;
  }
}

/** The suffix that reports a resolved failure; "" if the message resolves none. */
function formatResolvedSuffix({ endsFailure, appUpdate }: Message): string {
  if (endsFailure !== true) return "";
  // An app that is merely no longer reported may still be failing.
  return appUpdate?.removal === "unreported" ? "; its alert is resolved" : "; the failure is resolved";
}

/** Appends `: #2 was reverted`. */
function appendReverts(verdict: AppVerdict, { appUpdate }: Message): AppVerdict {
  const reverted = appUpdate?.reverted ?? [];
  if (reverted.length === 0) return verdict;
  return {
    ...verdict,
    rest: `${verdict.rest ?? ""}: ${joinWithAnd(reverted)} ${reverted.length === 1 ? "was" : "were"} reverted`,
  };
}

function getNoteSentence({ appUpdate }: Message): Sentence | undefined {
  return appUpdate?.remark === undefined ? undefined : { prefix: appUpdate.remark };
}

function getRemovalVerdict(message: Message): AppVerdict {
  return { kind: message.appUpdate?.removal ?? "unreported", count: 0, rest: formatResolvedSuffix(message) };
}

function getRecoveryVerdict(message: Message): AppVerdict {
  const { ready, total } = getClusterCounts(message);
  return { count: ready === total ? total : 0, cause: getNoteSentence(message), ...classifyRecovery(message) };
}

function classifyRecovery({ appUpdate }: Message): Omit<AppVerdict, "count"> & { readonly count?: 0 } {
  // The recovery of the whole GitRepo implies nothing about the health of any app.
  if (appUpdate?.listed[0]?.bundle === wholeGitRepo)
    return { kind: "unblocked", prefix: `${verdictTexts.unblocked.label} of `, count: 0 };
  // The edit may have scaled the app to 0, so the text does not claim that it is running.
  if (appUpdate?.isStillEdited === true) return { kind: "recoveredButEdited", rest: ", but still differs from git" };
  if (appUpdate?.isReduced === true) return { kind: "restored" };
  if (appUpdate?.restores === "version") return { kind: "backOnVersion" };
  return { kind: appUpdate?.podFault === undefined ? "recovered" : "crashEnded" };
}

function getWarningKind({ appUpdate }: Message): VerdictKind {
  return appUpdate?.isReduced === true ? "reduced" : (appUpdate?.podFault ?? "crash");
}

function getPodCause({ waitingFor: [first], clusters }: MessageRollout): Sentence | undefined {
  const cause = first && parseOptionalCause(summarizeError(first.message));
  const isOnlyCluster = cause?.seenOn !== undefined && clusters.total === 1;
  return cause && { prefix: "", cause, ...(isOnlyCluster && { names: [cause.seenOn] }) };
}

function getClusterCounts({ apps, rollout }: Message): NonNullable<NamedApps["counts"]> {
  return apps?.counts ?? rollout.clusters;
}

/**
 * True for a problem that began after a successful rollout. The text then names only the running version, and not `1.0 → 1.1`.
 */
function isProblemAfterSuccess({ event, rollout, appUpdate }: Message): boolean {
  return event === "GitRepoDegraded" || rollout.failure?.isDrift === true || appUpdate?.isLater === true;
}

function getSuccessKind({ rollout, apps, endsFailure }: Message): VerdictKind {
  if (rollout.clusters.total === 0 && apps?.listed[0]?.isRemoved !== true) return "withoutClusters";
  const isChanged = rollout.changed && (apps?.isUnchanged !== true || apps.listed.some((it) => it.before !== undefined));
  return isChanged || endsFailure === true ? "deployed" : "unchanged";
}

function getProblemVerdict(message: Message): AppVerdict {
  const rollout = narrowToShownBundle(message);
  const count = Math.min(rollout.clusters.failed, getClusterCounts(message).total);
  const naming = { terms: getSourceTerms(message.gitRepo.name), apps: message.apps };
  const cause = (message.event === "GitRepoDegraded" ? buildDegradedSentence : buildFailureSentence)(rollout, naming);
  const isEdit = rollout.failure?.isDrift === true && message.appUpdate?.harm !== "down";
  if (isEdit) return { kind: "edited", count, cause };
  // The apps may all be running, unless the Job has uninstalled some.
  if (message.appUpdate?.harm === "blocked" && rollout.failure?.uninstalled === undefined)
    return {
      kind: "blocked",
      prefix: `${verdictTexts.blocked.label} of `,
      count,
      cause,
      rest: formatOtherBlockedStages(message),
    };
  if (message.appUpdate?.isStillFailing === true) return { kind: "stillFailing", count, cause };
  if (isProblemAfterSuccess(message)) return { kind: "degraded", count, cause };
  if (findBlamedCommit(message) !== undefined) return { kind: "failed", count, cause };
  return { kind: "failing", count, cause: removeBlame(message, cause, naming.terms) };
}

/** `, and also in prod` if Fleet cannot apply a commit to stages that the statement does not name; else "". */
function formatOtherBlockedStages(message: Message): string {
  if (message.target !== "" || message.joined !== undefined) return "";
  const { stage, on } = getMessageApps(message);
  const named = new Set(["", stage, ...(on?.stages ?? [])]);
  const others = (message.stages ?? []).map((it) => it.name).filter((it) => !named.has(it));
  return others.length === 0 ? "" : `, and also in ${joinWithAnd(others.map((it) => truncate(it, shortNameMax)))}`;
}

/**
 * The rollout with only the failed clusters of the bundle whose cause is shown. Other clusters would seem to share that cause.
 */
function narrowToShownBundle({ rollout, apps }: Message): MessageRollout {
  const { failure } = rollout;
  if (failure === null || apps?.counts?.failed === undefined) return rollout;
  const clusters = failure.clusters.filter((it) => it.bundle === failure.clusters[0]?.bundle);
  const { failed, total } = apps.counts;
  return { ...rollout, failure: { ...failure, clusters }, clusters: { ...rollout.clusters, failed, total } };
}

/** This leaves space for an installation's name in an issue's title, and for the start of the cause in a summary. */
const statementMax = 200;
const shortNameMax = 30;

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
  const { total } = getClusterCounts(message);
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
  const hasOwnLocations = message.apps?.on !== undefined;
  return stage === "" ? describeClusters(message, hasOwnLocations ? 0 : count) : [stage];
}

function formatFullStatement(message: Message, verdict: AppVerdict & AppsInStage): string {
  const { prefix = "", kind, apps, more, moreRemoved, stage, on } = verdict;
  const places = listLocations(message, verdict);
  // The version that runs again after a rollback must not read as the one that was rolled back.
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
  const { total } = getClusterCounts(message);
  const names = listNamedClusters(apps, count, total);
  if (count === 0 || names.length > 0) return names;
  // Several GitRepos may have this bundle, and without a stage only their names distinguish them.
  return [formatClusterCount(count, total) + (apps?.counts === undefined ? "" : ` (${gitRepo.name})`)];
}

/** The message's apps, and their stage. */
export function getMessageApps({ gitRepo, target, apps }: Message): AppsInStage {
  return resolveAppsInStage({ gitRepo: gitRepo.name, whole: getGitRepoApp(gitRepo), target, apps });
}
