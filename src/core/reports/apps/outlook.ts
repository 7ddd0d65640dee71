import { blockingFailure, isReduced } from "../../app/health.ts";
import { keyAt } from "../../delivery/sending/joining.ts";
import { type Outlook, type Prospect, noteOutlook } from "../../delivery/stream/siblings.ts";
import { isUnsettled, recordKeyOf } from "../../delivery/stream/told-apps.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import { followedBranch } from "../../fleet/followed-branch.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { MessageGitRepo } from "../../message/message.ts";
import { joinsOf } from "../../notification/presets/joins.ts";
import type { Rule } from "../../notification/rule.ts";
import { idOf } from "../../pull-requests/ledger.ts";
import { wholeGitRepo } from "../../verdict/blanks.ts";
import { deployedEvent } from "./app-change.ts";
import type { AppChange, AppPass, Unit } from "./app-pass.ts";
import { changeTo, comparedAppOf } from "./compared-app.ts";
import { mayWarn } from "./warning-change.ts";
import { awaitsHost } from "../../delivery/stream/obstacles.ts";
import { appOfGitRepo } from "../../app/name.ts";
import { hasSpread } from "../../app/extent.ts";
import { causeOfStall } from "./git-repo-failure.ts";

// Shows a GitRepo's siblings which news it expects, so that their messages wait only if that can save a message.

/** A GitRepo that polls less often is unlikely to get a commit while a sibling's message waits. */
const pollingMaxMs = 60_000;

/** `AppChange.cause`, made comparable across GitRepos. A cluster or a server can harm the apps of any repository. */
export function sharedCauseOf(
  change: AppChange,
  rule: Rule,
  { namespace, repo }: Pick<MessageGitRepo, "namespace" | "repo">,
): string {
  const { event, cause, before, entries, details, pass } = change;
  if (event === "AppRecovered") {
    const fix = entries.length === 0 ? [] : [repositoryKeyOf(repo), entries.map(idOf)];
    return keyAt(rule, namespace, [event, before?.record.failure?.cause, fix]);
  }
  if (details?.isLater === true || details?.server !== undefined) return keyAt(rule, namespace, [event, cause]);
  return keyAt(rule, namespace, [event, repositoryKeyOf(repo), cause || pass?.rollout.key.commit]);
}

export function prospectKey(cause: string, { after }: AppChange): string {
  return `${cause} ${recordKeyOf(after)}`;
}

/** The commit of a success's newest change; undefined for other news. */
export function deployedCommitOf({ event, entries, changedBy }: AppChange): string | undefined {
  return event === "AppDeployed" ? (entries.at(-1)?.commit ?? changedBy) : undefined;
}

interface Seen {
  readonly units: readonly Unit[];
  /** The news that has happened, and is not queued yet. */
  readonly news: readonly AppChange[];
  readonly isNews: (change: AppChange) => boolean;
}

export function showOutlook(pass: AppPass, { units, news, isNews }: Seen): void {
  const { stream, rollout, appRecords, alarm } = pass;
  const { rule } = appRecords;
  if (joinsOf(rule.config) === undefined) return noteOutlook(stream, undefined);
  const possible = [...units.flatMap(possibleNewsOf), ...possibleNewsOfGitRepo(pass)].filter((it) => isNews(it.change));
  const prospects = [...possible, ...news.map((change) => ({ change, isLikely: true }))].map(({ change, isLikely }) => {
    const cause = sharedCauseOf(change, rule, rollout.gitRepo);
    const key = prospectKey(cause, change);
    const sinceMs = stream.outlook?.prospects[key]?.sinceMs ?? alarm.now;
    const prospect: Prospect = {
      cause,
      bundle: change.after.identity.bundle,
      sinceMs,
      isLikely,
      commit: deployedCommitOf(change),
    };
    return [key, prospect] as const;
  });
  noteOutlook(stream, { ...placeOnBranch(pass), prospects: Object.fromEntries(prospects) });
}

function placeOnBranch({ stream, rollout, targetBundles, appRecords }: AppPass): Omit<Outlook, "prospects"> {
  const { gitRepo, key } = rollout;
  const { isWritten, isComplete, isSettled } = targetBundles;
  const isApplied = isSettled || (isWritten && isComplete) || blockingFailure(rollout) !== null;
  const isShown = isApplied && !awaitsHost(stream);
  const polls = !gitRepo.pollingDisabled && gitRepo.revision === "" && gitRepo.pollingIntervalMs <= pollingMaxMs;
  return {
    branch: keyAt(appRecords.rule, gitRepo.namespace, [repositoryKeyOf(gitRepo.repo), followedBranch(gitRepo)]),
    shownCommit: isShown ? key.commit : (stream.outlook?.shownCommit ?? ""),
    isFollowing: !gitRepo.paused && gitRepo.gitPolling?.status !== "False" && (polls || !isShown),
    isApplying: !isShown || gitRepo.gitJobStatus === "InProgress",
    paths: gitRepo.paths,
  };
}

interface Possible {
  readonly change: AppChange;
  readonly isLikely: boolean;
}

function possibleNewsOf({ bundle, pass }: Unit): readonly Possible[] {
  if (bundle.phase === "ready") return [];
  const compared = comparedAppOf(bundle, pass);
  const { told, isNew, health } = compared;
  const clusters = bundle.clusters();
  const troubledCount = clusters.filter((it) => it.symptom !== undefined).length;
  const hasSymptom = troubledCount > 0;
  const isHeld = clusters.some((it) => it.status === "paused" || it.status === "offline");
  const isUnderWay = isNew && health.kind === "deploying" && !isHeld;
  const mayFail = hasSymptom || (isUnderWay && clusters.some((it) => it.okMs === Infinity));
  const table: readonly (readonly [AppEvent, boolean])[] = [
    [deployedEvent(pass), isUnderWay && bundle.trouble?.isStanding !== false],
    ["AppFailed", mayFail && (told?.failure === undefined || isUnderWay || hasSpread(told.failure, bundle, troubledCount))],
    ["AppWarning", (mayFail || isReduced(bundle)) && mayWarn(compared, pass)],
    ["AppRecovered", told?.failure !== undefined && isUnsettled(told)],
  ];
  const details = isNew ? {} : { isLater: true as const };
  return table.flatMap(([event, isPossible]) =>
    isPossible ? { change: { ...changeTo(event, compared, pass), details }, isLikely: hasSymptom } : [],
  );
}

/** The end of a block, or the start of a stall. */
function possibleNewsOfGitRepo({ appRecords, targetBundles, rollout }: AppPass): readonly Possible[] {
  const before = appRecords.byKey.get(wholeGitRepo);
  const expected = { before, timing: "expected", entries: [], changedBy: "" } as const;
  if (before !== undefined && isUnsettled(before.record))
    return [{ change: { ...expected, event: "AppRecovered", after: before.record, cause: "" }, isLikely: true }];
  if (!targetBundles.isWritten || !targetBundles.awaitsController) return [];
  const { cause, server } = causeOfStall;
  const identity = { bundle: wholeGitRepo, ...appOfGitRepo(rollout.gitRepo), namespace: "" };
  const after = { identity, stages: rollout.stages?.all, serial: 0, landings: [] };
  return [{ change: { ...expected, event: "AppFailed", after, cause, details: { server } }, isLikely: true }];
}
