import { appOfGitRepo } from "../../app/name.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import { cut } from "../../text/cut.ts";
import { sentenceAbout } from "./app-cause.ts";
import {
  type AppsInStage,
  appText,
  appsInStage,
  clustersText,
  enumerated,
  namedClusters,
  placeNames,
  podFaultVerb,
  statementText,
  withoutFormerVersion,
  withoutVersion,
} from "./app-words.ts";
import { errorLine } from "../errors/error-text.ts";
import { degradedSentence, failureSentence } from "./failure-sentence.ts";
import type { Message, MessageRollout } from "../message.ts";
import { shortSha } from "./names.ts";
import { offlineText, progress } from "./progress.ts";
import type { Sentence } from "./sentence.ts";
import { failedCommit, withoutBlame } from "./standing-failure.ts";

/** What a first line says of its apps. */
export interface AppVerdict {
  readonly icon: string;
  /** See `Statement.verb`. */
  readonly verb: string;
  /** The number of clusters that the verdict applies to. */
  readonly count: number;
  /** See `Statement.prefix`. */
  readonly prefix?: string;
  readonly rest?: string;
  readonly cause?: Sentence | undefined;
}

const removalVerbs = {
  uninstalled: "is uninstalled from",
  unmanaged: "is no longer managed in",
  unreported: "is no longer reported in",
} as const;

/** The verdict for a message's first line; undefined for an event that is about neither apps nor a rollout. */
export function verdictIn(message: Message): AppVerdict | undefined {
  const verdict = verdictOfEvent(message);
  return verdict?.cause === undefined ? verdict : { ...verdict, cause: sentenceAbout(verdict.cause, message.apps) };
}

function verdictOfEvent(message: Message): AppVerdict | undefined {
  const { event, rollout, appNews } = message;
  const { ready, total } = countsOf(message);
  const remark = remarkIn(message);
  const success = { count: ready, rest: `${offlineText(rollout)}${failureEndText(message)}`, cause: remark };
  switch (event) {
    case "GitRepoDeploying":
    case "AppDeploying":
      return { icon: "⏳", verb: "is on the way to", count: total };
    case "GitRepoWaiting":
    case "AppWaiting":
      return { icon: "⏳", verb: "is not yet deployed to", count: total - ready, cause: progress(rollout) };
    case "GitRepoFailed":
    case "GitRepoDegraded":
    case "AppFailed":
      return troubleIn(message);
    case "GitRepoRolledBack":
    case "AppRolledBack":
      return {
        ...success,
        icon: "↩️",
        verb: "was rolled back in",
        rest: ` to ${shortSha(message.rolledBackTo || message.commit)}${success.rest}`,
      };
    case "GitRepoReady":
      return { ...success, ...successIn(message) };
    case "AppDeployed":
      return { ...success, icon: "✅", verb: "is deployed to" };
    case "AppRecovered":
      return { count: ready === total ? total : 0, cause: remark, ...recoveryIn(message) };
    case "AppWarning":
      return { icon: "⚠️", verb: podFaultVerb(appNews?.podFault ?? "crash"), count: total - ready, cause: podCauseIn(rollout) };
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
  return appNews?.removal === "unreported" ? "; its alert is closed" : "; the failure is over";
}

function remarkIn({ appNews }: Message): Sentence | undefined {
  return appNews?.remark === undefined ? undefined : { opening: appNews.remark };
}

function removalIn(message: Message): AppVerdict {
  return { icon: "🗑️", verb: removalVerbs[message.appNews?.removal ?? "unreported"], count: 0, rest: failureEndText(message) };
}

function recoveryIn({ appNews }: Message): Omit<AppVerdict, "count"> & { readonly count?: 0 } {
  // The end of a failure of the whole GitRepo says nothing about the health of any app.
  if (appNews?.listed[0]?.bundle === "") return { icon: "▶️", prefix: "Fleet applies commits for ", verb: "again in", count: 0 };
  // The edit may have scaled the app to 0, so the text does not say that it runs.
  if (appNews?.isStillEdited === true)
    return { icon: "⚠️", verb: "has stopped failing in", rest: ", but still differs from git" };
  return { icon: "✅", verb: appNews?.podFault === undefined ? "has stopped failing in" : "has stopped crashing in" };
}

function podCauseIn({ waitingFor: [first] }: MessageRollout): Sentence | undefined {
  return first && { opening: errorLine(first.message) };
}

function countsOf({ apps, rollout }: Message): NonNullable<NamedApps["counts"]> {
  return apps?.counts ?? rollout.clusters;
}

/** True for trouble that began after a successful rollout. The text then names only the running version, and not `1.0 → 1.1`. */
function isLaterTrouble({ event, rollout, appNews }: Message): boolean {
  return event === "GitRepoDegraded" || rollout.failure?.isDrift === true || appNews?.isLater === true;
}

function successIn({ rollout, apps, endsFailure }: Message): Pick<AppVerdict, "icon" | "verb"> {
  if (rollout.clusters.total === 0 && apps?.listed[0]?.isRemoved !== true) return { icon: "🗑️", verb: "has no clusters in" };
  const isChanged = rollout.changed && (apps?.isUnchanged !== true || apps.listed.some((it) => it.before !== undefined));
  return isChanged || endsFailure === true ? { icon: "✅", verb: "is deployed to" } : { icon: "➖", verb: "has no changes in" };
}

function troubleIn(message: Message): AppVerdict {
  const rollout = ofNamedApps(message);
  const count = Math.min(rollout.clusters.failed, countsOf(message).total);
  const cause = message.event === "GitRepoDegraded" ? degradedSentence(rollout) : failureSentence(rollout);
  const isEdit = rollout.failure?.isDrift === true && message.appNews?.harm !== "down";
  if (isEdit) return { icon: "⚠️", verb: "was changed outside git in", count, cause };
  if (isLaterTrouble(message)) return { icon: "❌", verb: "is no longer healthy in", count, cause };
  if (failedCommit(message) !== undefined) return { icon: "❌", verb: "failed in", count, cause, rest: blockedText(message) };
  return { icon: "⚠️", verb: "is failing in", count, cause: withoutBlame(message, cause) };
}

/** `, which blocks prod` if Fleet cannot apply a commit to stages that the statement does not name; else "". */
function blockedText(message: Message): string {
  if (message.appNews?.harm !== "blocked" || message.target !== "") return "";
  const { stage, on } = appsOf(message);
  const named = new Set(["", stage, ...(on?.stages ?? [])]);
  const others = (message.stages ?? []).map((it) => it.name).filter((it) => !named.has(it));
  return others.length === 0 ? "" : `, which blocks ${enumerated(others.map((it) => cut(it, shortNameMax)))}`;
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
 * `shop 2.4.0 → 2.4.1 is deployed to prod`. A long statement loses its versions, and then the ends of the apps' names. The
 * statement is not cut at its end, because the end says what has happened, and where.
 */
export function statementOf(message: Message, said: AppVerdict & AppsInStage): string {
  const fits = (statement: string) => statement.length + (said.rest ?? "").length <= statementMax;
  const whole = wholeStatementOf(message, said);
  if (fits(whole)) return whole;
  const apps = said.apps.map(withoutVersion);
  const bare = wholeStatementOf(message, { ...said, apps });
  if (fits(bare) || apps.length === 1) return bare;
  return wholeStatementOf(message, { ...said, apps: apps.map((it) => ({ ...it, name: cut(it.name, shortNameMax) })) });
}

function wholeStatementOf(message: Message, said: AppVerdict & AppsInStage): string {
  const { prefix = "", verb, count, apps, more, stage, on } = said;
  const hasOwnPlaces = on === undefined && message.apps?.on !== undefined;
  const places = on ? placeNames(on) : stage === "" ? clustersIn(message, hasOwnPlaces ? 0 : count) : [stage];
  // The version that runs again after a rollback must not read as the one that was rolled back.
  const isBack = (it: NamedApp) => message.event.endsWith("RolledBack") && it.before === undefined;
  const subjects = apps.map((it) =>
    appText(
      isBack(it) ? withoutVersion({ ...it, isRemoved: undefined }) : isLaterTrouble(message) ? withoutFormerVersion(it) : it,
    ),
  );
  return statementText({ prefix, subjects, more, verb, places, isOnClusters: stage === "" && !on?.stages.length });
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
