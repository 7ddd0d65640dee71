import { appOfGitRepo } from "../../app/name.ts";
import type { NamedApp, NamedApps, NamedPlaces } from "../../verdict/bundles/named-apps.ts";
import { cut } from "../../text/cut.ts";
import {
  type AppsInStage,
  appsInStage,
  clustersText,
  enumerated,
  namedClusters,
  placeNames,
  shortText,
  withShortVersion,
  withoutFormerVersion,
  withoutVersion,
} from "./app-words.ts";
import { errorLine } from "../errors/error-text.ts";
import { degradedSentence, failureSentence } from "./failure-sentence.ts";
import type { Message, MessageRollout } from "../message.ts";
import { listNames, shortSha } from "./names.ts";
import { offlineText, progress } from "./progress.ts";
import { type Sentence, causeIn, sentenceAbout } from "./sentence.ts";
import { failedCommit, withoutBlame } from "./standing-failure.ts";
import { type ShownVerdict, type VerdictKind, verdictWords } from "./verdict-words.ts";
import { termsOf } from "../../fleet/helm-op.ts";
import { wholeGitRepo } from "../../verdict/blanks.ts";
import { limits } from "../../limits.ts";
import { writeCauseFirst } from "./cause-first.ts";
import { statementText } from "./statement.ts";
import { belowCrash } from "./cause-text.ts";

/** What a first line says of its apps. */
export interface AppVerdict extends ShownVerdict {
  /** The number of clusters that the verdict applies to. */
  readonly count: number;
  /** See `Statement.prefix`. */
  readonly prefix?: string;
  readonly cause?: Sentence | undefined;
}

/** The verdict for a message's first line; undefined for an event that is about neither apps nor a rollout. */
export function verdictIn(message: Message): AppVerdict | undefined {
  const verdict = verdictOfEvent(message);
  if (verdict?.cause === undefined) return verdict;
  const sentence = sentenceAbout(verdict.cause, message.apps);
  const cause = verdict.kind === "crash" && sentence.cause ? belowCrash(sentence.cause) : sentence.cause;
  return { ...verdict, cause: { ...sentence, cause } };
}

function verdictOfEvent(message: Message): AppVerdict | undefined {
  const { event, rollout } = message;
  const { ready, total } = countsOf(message);
  const remark = remarkIn(message);
  const success = { count: ready, rest: `${offlineText(rollout)}${failureEndText(message)}`, cause: remark };
  switch (event) {
    case "GitRepoDeploying":
    case "AppDeploying":
      return { kind: "underWay", count: total };
    case "GitRepoWaiting":
    case "AppWaiting":
      return { kind: "waiting", count: total - ready, cause: progress(rollout, termsOf(message.gitRepo.name)) };
    case "GitRepoFailed":
    case "GitRepoDegraded":
    case "AppFailed":
      return troubleIn(message);
    case "GitRepoRolledBack":
    case "AppRolledBack":
      return {
        ...success,
        kind: "rolledBack",
        rest: ` to ${shortSha(message.rolledBackTo || message.commit)}${success.rest}`,
      };
    case "GitRepoReady":
      return { ...success, kind: successIn(message) };
    case "AppDeployed":
      return withReverts(message.appNews?.restores ? recoveryIn(message) : { ...success, kind: "deployed" }, message);
    case "AppRecovered":
      return withReverts(recoveryIn(message), message);
    case "AppWarning":
      return { kind: warningIn(message), count: total - ready, cause: podCauseIn(rollout) };
    case "AppRemoved":
      return { ...removalIn(message), cause: remark };
    default:
      return undefined;
  }
}

/** The words that say that a failure has ended; "" if the message ends none. */
function failureEndText({ endsFailure, appNews }: Message): string {
  if (endsFailure !== true) return "";
  // An app that is only no longer reported may still fail.
  return appNews?.removal === "unreported" ? "; its alert is resolved" : "; the failure is resolved";
}

/** Appends `: #2 was reverted`. */
function withReverts(verdict: AppVerdict, { appNews }: Message): AppVerdict {
  const reverted = appNews?.reverted ?? [];
  if (reverted.length === 0) return verdict;
  return {
    ...verdict,
    rest: `${verdict.rest ?? ""}: ${enumerated(reverted)} ${reverted.length === 1 ? "was" : "were"} reverted`,
  };
}

function remarkIn({ appNews }: Message): Sentence | undefined {
  return appNews?.remark === undefined ? undefined : { opening: appNews.remark };
}

function removalIn(message: Message): AppVerdict {
  return { kind: message.appNews?.removal ?? "unreported", count: 0, rest: failureEndText(message) };
}

function recoveryIn(message: Message): AppVerdict {
  const { ready, total } = countsOf(message);
  return { count: ready === total ? total : 0, cause: remarkIn(message), ...kindOfRecovery(message) };
}

function kindOfRecovery({ appNews }: Message): Omit<AppVerdict, "count"> & { readonly count?: 0 } {
  // The end of a failure of the whole GitRepo says nothing about the health of any app.
  if (appNews?.listed[0]?.bundle === wholeGitRepo)
    return { kind: "unblocked", prefix: `${verdictWords.unblocked.label} of `, count: 0 };
  // The edit may have scaled the app to 0, so the text does not say that it runs.
  if (appNews?.isStillEdited === true) return { kind: "recoveredButEdited", rest: ", but still differs from git" };
  if (appNews?.isReduced === true) return { kind: "restored" };
  if (appNews?.restores === "version") return { kind: "backOnVersion" };
  return { kind: appNews?.podFault === undefined ? "recovered" : "crashEnded" };
}

function warningIn({ appNews }: Message): VerdictKind {
  return appNews?.isReduced === true ? "reduced" : (appNews?.podFault ?? "crash");
}

function podCauseIn({ waitingFor: [first], clusters }: MessageRollout): Sentence | undefined {
  const cause = first && causeIn(errorLine(first.message));
  const isOnlyCluster = cause?.seenOn !== undefined && clusters.total === 1;
  return cause && { opening: "", cause, ...(isOnlyCluster && { names: [cause.seenOn] }) };
}

function countsOf({ apps, rollout }: Message): NonNullable<NamedApps["counts"]> {
  return apps?.counts ?? rollout.clusters;
}

/** True for trouble that began after a successful rollout. The text then names only the running version, and not `1.0 → 1.1`. */
function isLaterTrouble({ event, rollout, appNews }: Message): boolean {
  return event === "GitRepoDegraded" || rollout.failure?.isDrift === true || appNews?.isLater === true;
}

function successIn({ rollout, apps, endsFailure }: Message): VerdictKind {
  if (rollout.clusters.total === 0 && apps?.listed[0]?.isRemoved !== true) return "withoutClusters";
  const isChanged = rollout.changed && (apps?.isUnchanged !== true || apps.listed.some((it) => it.before !== undefined));
  return isChanged || endsFailure === true ? "deployed" : "unchanged";
}

function troubleIn(message: Message): AppVerdict {
  const rollout = ofNamedApps(message);
  const count = Math.min(rollout.clusters.failed, countsOf(message).total);
  const naming = { terms: termsOf(message.gitRepo.name), apps: message.apps };
  const cause = (message.event === "GitRepoDegraded" ? degradedSentence : failureSentence)(rollout, naming);
  const isEdit = rollout.failure?.isDrift === true && message.appNews?.harm !== "down";
  if (isEdit) return { kind: "edited", count, cause };
  // The apps may all be running, unless the Job has uninstalled some.
  if (message.appNews?.harm === "blocked" && rollout.failure?.uninstalled === undefined)
    return { kind: "blocked", prefix: `${verdictWords.blocked.label} of `, count, cause, rest: blockedText(message) };
  if (message.appNews?.isStillFailing === true) return { kind: "stillFailing", count, cause };
  if (isLaterTrouble(message)) return { kind: "degraded", count, cause };
  if (failedCommit(message) !== undefined) return { kind: "failed", count, cause };
  return { kind: "failing", count, cause: withoutBlame(message, cause, naming.terms) };
}

/** `, and also in prod` if Fleet cannot apply a commit to stages that the statement does not name; else "". */
function blockedText(message: Message): string {
  if (message.target !== "" || message.joined !== undefined) return "";
  const { stage, on } = appsOf(message);
  const named = new Set(["", stage, ...(on?.stages ?? [])]);
  const others = (message.stages ?? []).map((it) => it.name).filter((it) => !named.has(it));
  return others.length === 0 ? "" : `, and also in ${enumerated(others.map((it) => cut(it, shortNameMax)))}`;
}

/**
 * The rollout with only the failed clusters of the bundle whose cause is shown. Other clusters would seem to share that cause.
 */
function ofNamedApps({ rollout, apps }: Message): MessageRollout {
  const { failure } = rollout;
  if (failure === null || apps?.counts?.failed === undefined) return rollout;
  const clusters = failure.clusters.filter((it) => it.bundle === failure.clusters[0]?.bundle);
  const { failed, total } = apps.counts;
  return { ...rollout, failure: { ...failure, clusters }, clusters: { ...rollout.clusters, failed, total } };
}

/** This leaves room for an installation's name in an issue's title, and for the start of the cause in a summary. */
const statementMax = 200;
const shortNameMax = 30;

/**
 * `shop 2.4.0 → 2.4.1 is deployed to prod`. A long statement loses its former versions, then the ends of the new ones, then the
 * new ones, and at last the ends of the apps' names. It is not cut at its end, because that says what has happened, and where.
 */
export function statementOf(message: Message, said: AppVerdict & AppsInStage): string {
  const ofCause = statementOfCause(message, said);
  if (ofCause !== undefined) return ofCause;
  const fits = (statement: string) => statement.length + (said.rest ?? "").length <= statementMax;
  for (const shorten of [(it: NamedApp) => it, withoutFormerVersion, withShortVersion]) {
    const statement = wholeStatementOf(message, { ...said, apps: said.apps.map(shorten) });
    if (fits(statement)) return statement;
  }
  const apps = said.apps.map(withoutVersion);
  const bare = wholeStatementOf(message, { ...said, apps });
  if (fits(bare) || apps.length === 1) return bare;
  return wholeStatementOf(message, { ...said, apps: apps.map((it) => ({ ...it, name: cut(it.name, shortNameMax) })) });
}

/** `prod1: 6 apps are degraded in prod`, or `Deployments of 8 GitRepos are blocked by errors from HOST`. Otherwise undefined. */
function statementOfCause({ joined, appNews, rollout, stages = [] }: Message, { kind }: AppVerdict): string | undefined {
  if (joined === undefined || appNews === undefined) return undefined;
  if (appNews.server)
    return `Deployments of ${joined.gitRepoCount} GitRepos are blocked by errors from ${shortText(appNews.server)}`;
  if (!joined.isOutage) return undefined;
  const clusters = listNames(rollout.clusters.failedNames, rollout.clusters.failed);
  const names = [...new Set(appNews.listedStages?.flat() ?? stages.flatMap((it) => it.name || []))];
  const where = names.length === 0 ? "" : ` in ${enumerated(names.map(shortText))}`;
  return `${clusters}: ${appNews.count} apps ${verdictWords[kind].verb?.many}${where}`;
}

/** Where the statement of a message without stages is true. */
export function clustersOf(message: Message): NamedPlaces {
  const verdict = verdictIn(message);
  const { total } = countsOf(message);
  if (verdict?.count === total && total > 0)
    return { stages: [], count: total, clusters: namedClusters(message.apps, total, total) };
  return { stages: verdict ? placesOf(message, { ...verdict, ...appsOf(message) }) : [], count: 0, clusters: [] };
}

/** The line below the statement: why the apps fail or wait, without the clusters and the count that the statement has. */
export function causeBelow(message: Message, said: AppVerdict & AppsInStage): string {
  if (said.cause === undefined) return "";
  // Without a stage or places of their own, the statement counts the failed clusters itself.
  const isCounted = said.on === undefined && said.stage === "" && message.rollout.failure?.kind === "cluster";
  const sentence = isCounted ? { ...said.cause, plainOpening: "" } : said.cause;
  if (message.joined?.isOutage === true)
    return writeCauseFirst(sentence, limits.summaryMax, message.rollout.clusters.failedNames);
  return writeCauseFirst(sentence, limits.summaryMax, said.stage === "" ? placesOf(message, said) : []);
}

function placesOf(message: Message, { kind, count, stage, on }: AppVerdict & AppsInStage): readonly string[] {
  if (on !== undefined) return placeNames(on);
  // Nothing shows any more which clusters a removed app had, unless its GitRepo has only one.
  const isRemoval = kind === "uninstalled" || kind === "unmanaged";
  if (isRemoval && stage === "") return [message.apps?.cluster ?? `the clusters of ${message.gitRepo.name}`];
  const hasOwnPlaces = message.apps?.on !== undefined;
  return stage === "" ? clustersIn(message, hasOwnPlaces ? 0 : count) : [stage];
}

function wholeStatementOf(message: Message, said: AppVerdict & AppsInStage): string {
  const { prefix = "", kind, apps, more, moreRemoved, stage, on } = said;
  const places = placesOf(message, said);
  // The version that runs again after a rollback must not read as the one that was rolled back.
  const isBack = (it: NamedApp) => message.event.endsWith("RolledBack") && it.before === undefined;
  const shown = apps.map((it) => {
    if (isBack(it)) return withoutVersion({ ...it, isRemoved: undefined });
    // If a commit has ended the failure, the version that runs now is not what failed.
    if (kind === "recovered" && message.appNews?.reverted !== undefined && it.before === undefined) return withoutVersion(it);
    return isLaterTrouble(message) ? withoutFormerVersion(it) : it;
  });
  return statementText({
    prefix,
    apps: shown,
    more,
    moreRemoved,
    kind,
    places,
    isOnClusters: stage === "" && !on?.stages.length,
  });
}

/** The clusters by their names if they are few, and else by their number. */
function clustersIn(message: Message, count: number): readonly string[] {
  const { apps, gitRepo } = message;
  const { total } = countsOf(message);
  const names = namedClusters(apps, count, total);
  if (count === 0 || names.length > 0) return names;
  // Several GitRepos may have this bundle, and without a stage only their names tell them apart.
  return [clustersText(count, total) + (apps?.counts === undefined ? "" : ` (${gitRepo.name})`)];
}

/** The message's apps, and their stage. */
export function appsOf({ gitRepo, target, apps }: Message): AppsInStage {
  return appsInStage({ gitRepo: gitRepo.name, whole: appOfGitRepo(gitRepo), target, apps });
}
