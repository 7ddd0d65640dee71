import { getBlockingFailure, isReduced } from "../../app/health.ts";
import { computeReceiverKey } from "../../delivery/sending/joining.ts";
import { type UpdateForecast, type ExpectedUpdate, setForecast } from "../../delivery/stream/siblings.ts";
import { isAppUnsettled, getAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import { getTrackedRef } from "../../fleet/tracked-ref.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import type { MessageGitRepo } from "../../message/message.ts";
import { getPresetJoinMode } from "../../notification/presets/joins.ts";
import type { Rule } from "../../notification/rule.ts";
import { getEntryId } from "../../pull-requests/ledger.ts";
import { wholeGitRepo } from "../../verdict/empty-values.ts";
import { getDeployedEvent } from "./app-change.ts";
import type { AppChange, AppReportContext, AppInstance } from "./app-report-context.ts";
import { newAppChange, compareApp } from "./compared-app.ts";
import { mayWarn } from "./warning-change.ts";
import { isWaitingForHost } from "../../delivery/stream/blockers.ts";
import { getGitRepoApp } from "../../app/name.ts";
import { hasSpread } from "../../app/extent.ts";
import { stallCause } from "./git-repo-failure.ts";

// Stores a forecast in the GitRepo's stream: the app events that it may soon report, and how far it is on its branch. A queued
// message of another GitRepo waits only if a forecast shows that a message with the same cause may follow (sibling-wait.ts).

/** A GitRepo that polls less often is unlikely to get a commit while a sibling's message waits. */
const pollingMaxMs = 60_000;

/** `AppChange.cause`, made comparable across GitRepos. A cluster or a server can break the apps of any repository. */
export function computeSharedCause(
  change: AppChange,
  rule: Rule,
  { namespace, repo }: Pick<MessageGitRepo, "namespace" | "repo">,
): string {
  const { event, cause, before, entries, details, context } = change;
  // Recoveries belong together if their failures had one cause, and the same landings, or none, have fixed them.
  if (event === "AppRecovered") {
    const fix = entries.length === 0 ? [] : [parseRepositoryKey(repo), entries.map(getEntryId)];
    return computeReceiverKey(rule, namespace, [event, before?.record.failure?.cause, fix]);
  }
  // No commit is the cause, so the key omits the repository.
  if (details?.isLater === true || details?.server !== undefined) return computeReceiverKey(rule, namespace, [event, cause]);
  return computeReceiverKey(rule, namespace, [event, parseRepositoryKey(repo), cause || context?.rollout.key.commit]);
}

export function getExpectedUpdateKey(cause: string, { after }: AppChange): string {
  return `${cause} ${getAppRecordKey(after)}`;
}

/** The commit of a success's newest change; undefined for other events. */
export function getDeployedCommit({ event, entries, changedBy }: AppChange): string | undefined {
  return event === "AppDeployed" ? (entries.at(-1)?.commit ?? changedBy) : undefined;
}

interface DetectedUpdates {
  readonly instances: readonly AppInstance[];
  /** The changes that have happened, and are not queued yet. */
  readonly updates: readonly AppChange[];
  readonly isReportable: (change: AppChange) => boolean;
}

export function publishExpectedUpdates(context: AppReportContext, { instances, updates, isReportable }: DetectedUpdates): void {
  const { stream, rollout, appRecords, timer } = context;
  const { rule } = appRecords;
  if (getPresetJoinMode(rule.config) === undefined) return setForecast(stream, undefined);
  const possible = [...instances.flatMap(listPossibleUpdates), ...listPossibleGitRepoUpdates(context)].filter((it) =>
    isReportable(it.change),
  );
  const entries = [...possible, ...updates.map((change) => ({ change, isLikely: true }))].map(({ change, isLikely }) => {
    const cause = computeSharedCause(change, rule, rollout.gitRepo);
    const key = getExpectedUpdateKey(cause, change);
    const sinceMs = stream.forecast?.expected[key]?.sinceMs ?? timer.now;
    const update: ExpectedUpdate = {
      cause,
      bundle: change.after.identity.bundle,
      sinceMs,
      isLikely,
      commit: getDeployedCommit(change),
    };
    return [key, update] as const;
  });
  setForecast(stream, { ...getBranchPosition(context), expected: Object.fromEntries(entries) });
}

/** How far the GitRepo has got on its branch, and whether it will soon get further. */
function getBranchPosition({ stream, rollout, targetBundles, appRecords }: AppReportContext): Omit<UpdateForecast, "expected"> {
  const { gitRepo, key } = rollout;
  const { isWritten, isComplete, isSettled } = targetBundles;
  const isApplied = isSettled || (isWritten && isComplete) || getBlockingFailure(rollout) !== null;
  // Once Fleet has applied the commit and the git host has responded, the forecast contains all updates of that commit.
  const isShown = isApplied && !isWaitingForHost(stream);
  const polls = !gitRepo.pollingDisabled && gitRepo.revision === "" && gitRepo.pollingIntervalMs <= pollingMaxMs;
  return {
    branch: computeReceiverKey(appRecords.rule, gitRepo.namespace, [parseRepositoryKey(gitRepo.repo), getTrackedRef(gitRepo)]),
    shownCommit: isShown ? key.commit : (stream.forecast?.shownCommit ?? ""),
    isFollowing: !gitRepo.paused && gitRepo.gitPolling?.status !== "False" && (polls || !isShown),
    isApplying: !isShown || gitRepo.gitJobStatus === "InProgress",
    paths: gitRepo.folders,
  };
}

interface PossibleUpdate {
  readonly change: AppChange;
  readonly isLikely: boolean;
}

/** The events that an unready app may have next. They are likely if one of its clusters already shows a symptom. */
function listPossibleUpdates({ bundle, context }: AppInstance): readonly PossibleUpdate[] {
  if (bundle.phase === "ready") return [];
  const compared = compareApp(bundle, context);
  const { reported, isNew, health } = compared;
  const clusters = bundle.clusters();
  const unhealthyCount = clusters.filter((it) => it.symptom !== undefined).length;
  const hasSymptom = unhealthyCount > 0;
  const isBlocked = clusters.some((it) => it.status === "paused" || it.status === "offline");
  const isUnderWay = isNew && health.kind === "deploying" && !isBlocked;
  const isHealthyEverywhere = clusters.every((it) => it.okMs !== Infinity);
  const mayFail = hasSymptom || (isUnderWay && !isHealthyEverywhere);
  const hasNewProblem = bundle.problem?.isPreexisting === false;
  // For an app that has already failed, another AppFailed is expected only for new content, or if the failure has spread.
  const isNewFailure = () => reported?.failure === undefined || isUnderWay || hasSpread(reported.failure, bundle, unhealthyCount);
  const table: readonly (readonly [AppEvent, boolean])[] = [
    [getDeployedEvent(context), isUnderWay && !hasNewProblem],
    ["AppFailed", mayFail && isNewFailure()],
    ["AppWarning", (mayFail || isReduced(bundle)) && mayWarn(compared, context)],
    ["AppRecovered", reported?.failure !== undefined && isAppUnsettled(reported)],
  ];
  const details = isNew ? {} : { isLater: true as const };
  return table.flatMap(([event, isPossible]) =>
    isPossible ? { change: { ...newAppChange(event, compared, context), details }, isLikely: hasSymptom } : [],
  );
}

/** The recovery of a blocked GitRepo, or the start of a stall, in which Fleet's controller does not process the Bundles. */
function listPossibleGitRepoUpdates({ appRecords, targetBundles, rollout }: AppReportContext): readonly PossibleUpdate[] {
  const before = appRecords.byKey.get(wholeGitRepo);
  const expected = { before, timing: "expected", entries: [], changedBy: "" } as const;
  if (before !== undefined && isAppUnsettled(before.record))
    return [{ change: { ...expected, event: "AppRecovered", after: before.record, cause: "" }, isLikely: true }];
  if (!targetBundles.isWritten || !targetBundles.awaitsController) return [];
  const { cause, server } = stallCause;
  const identity = { bundle: wholeGitRepo, ...getGitRepoApp(rollout.gitRepo), namespace: "" };
  const after = { identity, stages: rollout.stages?.all, serial: 0, landings: [] };
  return [{ change: { ...expected, event: "AppFailed", after, cause, details: { server } }, isLikely: true }];
}
