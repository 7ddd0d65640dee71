import { getGitRepoApp } from "../../app/name.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import { truncate } from "../../text/truncate.ts";
import { type AppsInStage, resolveAppsInStage, joinWithAnd, shortNameMax } from "./app-text.ts";
import { summarizeError } from "../errors/error-text.ts";
import { buildDegradedSentence, buildFailureSentence } from "./failure-sentence.ts";
import type { Message, MessageRollout } from "../message.ts";
import { shortenSha } from "./names.ts";
import { formatOfflineSuffix, buildProgressSentence } from "./progress.ts";
import { type Sentence, parseOptionalCause, applyAppNamesToSentence } from "./sentence.ts";
import { findBlamedCommit, removeBlame } from "./preexisting-failure.ts";
import { type ShownVerdict, type VerdictKind, verdictTexts } from "./verdict-labels.ts";
import { getSourceTerms } from "../../fleet/helm-op.ts";
import { wholeGitRepo } from "../../verdict/empty-values.ts";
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
  const { ready, total } = getMessageClusterCounts(message);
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
  const { ready, total } = getMessageClusterCounts(message);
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

/** Counts the clusters of the message's apps, or else those of the whole rollout. */
export function getMessageClusterCounts({ apps, rollout }: Message): NonNullable<NamedApps["counts"]> {
  return apps?.counts ?? rollout.clusters;
}

/**
 * True for a problem that began after a successful rollout. The text then names only the running version, and not `1.0 → 1.1`.
 */
export function isProblemAfterSuccess({ event, rollout, appUpdate }: Message): boolean {
  return event === "GitRepoDegraded" || rollout.failure?.isDrift === true || appUpdate?.isLater === true;
}

function getSuccessKind({ rollout, apps, endsFailure }: Message): VerdictKind {
  const isAppRemoval = apps?.listed[0]?.isRemoved === true;
  if (rollout.clusters.total === 0 && !isAppRemoval) return "withoutClusters";
  // Fleet's ids can change although no file that the clusters read has changed. Only a new version then counts as a change.
  const hasOnlyNewIds = apps?.isUnchanged === true && apps.listed.every((it) => it.before === undefined);
  const isChanged = rollout.changed && !hasOnlyNewIds;
  return isChanged || endsFailure === true ? "deployed" : "unchanged";
}

function getProblemVerdict(message: Message): AppVerdict {
  const rollout = narrowToShownBundle(message);
  const count = Math.min(rollout.clusters.failed, getMessageClusterCounts(message).total);
  const naming = { terms: getSourceTerms(message.gitRepo.name), apps: message.apps };
  const cause = (message.event === "GitRepoDegraded" ? buildDegradedSentence : buildFailureSentence)(rollout, naming);
  // An edit outside git that took the app down is reported as a failure, and not as an edit.
  const isEdit = rollout.failure?.isDrift === true && message.appUpdate?.harm !== "down";
  if (isEdit) return { kind: "edited", count, cause };
  // After a failed Job the apps may all be running, so the verdict is only "blocked", unless the Job has uninstalled some.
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

/** The message's apps, and their stage. */
export function getMessageApps({ gitRepo, target, apps }: Message): AppsInStage {
  return resolveAppsInStage({ gitRepo: gitRepo.name, whole: getGitRepoApp(gitRepo), target, apps });
}
