import { isBlocked } from "../../app/alert.ts";
import type { AppIdentity } from "../../app/apps-on.ts";
import { blockingFailure } from "../../app/health.ts";
import { appOfGitRepo } from "../../app/name.ts";
import type { ToldApp } from "../../delivery/stream/told-apps.ts";
import { shortSha } from "../../message/sentences/names.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { hasLeft, idOf, mayHaveChanged } from "../../pull-requests/ledger.ts";
import { unreadableBundlesAmong } from "../../pull-requests/unwritten-bundles.ts";
import type { Failure } from "../../verdict/rollout.ts";
import { type AppChange, type AppPass, mayAskForApp, nextRecord } from "./app-pass.ts";
import type { RecordInStream } from "./app-records.ts";
import { blamesNobody, breaksJob } from "../../pull-requests/job-culprits.ts";
import { noCauseCommit, wholeGitRepo } from "../../verdict/blanks.ts";
import { serverIn } from "../../fleet/errors/job-error.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { errorForm } from "../../message/errors/error-form.ts";

/** The start of `AppChange.cause` in every change that is about the whole GitRepo. */
const ofGitRepo = "GitRepo";

/** Like a server that has no name, Fleet's controllers block the GitRepos of any repository. */
export const causeOfStall = { cause: `${ofGitRepo} stall`, server: "" } as const;

/**
 * Finds the start or the end of a failure that no bundle is blamed for, such as a failure of Fleet's Job. Such a failure is
 * recorded under the bundle name "". The apps that run meanwhile keep their own records.
 */
export function changeOfGitRepo(pass: AppPass): AppChange | undefined {
  const before = pass.appRecords.byKey.get("");
  const failure = blockingFailure(pass.rollout);
  if (!pass.isAdmitted) return undefined;
  return failure === null ? recoveryOfGitRepo(before, pass) : failureOfGitRepo(failure, before, pass);
}

/** Ends the recorded failure, once Fleet has written the Bundles of a commit. */
function recoveryOfGitRepo(before: RecordInStream | undefined, { rollout, targetBundles }: AppPass): AppChange | undefined {
  if (before?.record.failure === undefined || isBlocked(rollout, true)) return undefined;
  return {
    before,
    cause: ofGitRepo,
    entries: [],
    changedBy: "",
    event: "AppRecovered",
    after: nextRecord(before, { identity: before.record.identity, failure: undefined, isGone: true }),
    timing: targetBundles.isSettled ? "due" : "early",
    details: { remark: `Fleet has applied ${shortSha(rollout.key.commit)}` },
  };
}

/** The AppFailed for the failure; undefined if the receiver knows this failure, or every landing that is blamed for it. */
function failureOfGitRepo(failure: Failure, before: RecordInStream | undefined, pass: AppPass): AppChange | undefined {
  const { rollout } = pass;
  const { ledger } = pass.stream;
  const reported = recordOfOpenAlert(before);
  const stamp = stampOfFailure(failure, pass);
  if (reported !== undefined && (stamp === "" || stamp === reported.failure?.stamp)) return undefined;
  const blocking = ledger.entries.filter(breaksJob);
  const unreported = blocking.filter((it) => reported?.landings.includes(idOf(it)) !== true);
  const isNobody = blamesNobody(ledger, rollout);
  const isKnown = isNobody || (blocking.length > 0 && ledger.commit === rollout.key.commit);
  // The Job's error also changes when one of several broken folders is fixed, or a server gives another answer.
  const isSameBlame = isNobody ? reported?.landings.length === 0 : unreported.length === 0;
  if (isKnown && isSameBlame) return undefined;
  // Until the ledger has caught up, the landings of the commit that broke the Job stand in for the culprits.
  const entries = isKnown || unreported.length > 0 ? unreported : arrivedWith(stamp || rollout.key.commit, pass);
  const apps = unreadableApps(entries, pass);
  const identity = reported === undefined ? blamedApp(apps, pass) : reported.identity;
  const { cause, server } = causeOfFailure(failure, { entries, identity });
  return {
    before,
    cause,
    ...(server !== undefined && { details: { server } }),
    entries,
    changedBy: isKnown ? "" : stamp,
    event: "AppFailed",
    after: nextRecord(before, {
      identity,
      stages: blockedStages(pass),
      landings: blocking.map(idOf),
      failure: { harm: "blocked", stamp, cause },
    }),
    timing: "due",
    verdict: rollout,
    names: apps.length > 0 ? apps.map((it) => it.name) : undefined,
  };
}

/** GitRepos are blocked for one reason if the same changes are blamed, or if none is and their errors differ only in names. */
function causeOfFailure(
  { kind, message, isStall }: Failure,
  { entries, identity }: { entries: readonly Entry[]; identity: AppIdentity },
): { cause: string; server?: string | undefined } {
  if (isStall === true) return causeOfStall;
  if (entries.length > 0) return { cause: `${ofGitRepo} ${shortHash(entries.map((it) => it.commit).join())}` };
  const server = kind === "job" ? serverIn(message) : undefined;
  // The steps before a server's answer name the repository or the chart.
  const error = server === undefined ? message : `${server} ${message.split(": ").at(-1)}`;
  return { cause: `${ofGitRepo} ${shortHash(errorForm(error, [identity.name]))}`, server };
}

/** Fleet applies a commit to all its stages or to none. undefined if the GitRepo has no cluster yet. */
function blockedStages({ rollout }: AppPass): ToldApp["stages"] {
  return rollout.stages?.all.length === 0 ? undefined : rollout.stages?.all;
}

/** The record, if it has a failure that was reported to the receiver. */
function recordOfOpenAlert(before: RecordInStream | undefined): ToldApp | undefined {
  if (before?.record.failure === undefined) return undefined;
  return before.record.failure.isUnreported === true ? undefined : before.record;
}

/**
 * The commit that broke Fleet's Job; `noCauseCommit` for other failures. A later commit that fails in the same way has the same `causeCommit`.
 */
function stampOfFailure(failure: Failure, { rollout }: AppPass): string {
  return failure.kind === "job" ? (failure.causeCommit ?? rollout.key.commit) : noCauseCommit;
}

function arrivedWith(commit: string, { stream }: AppPass): readonly Entry[] {
  return stream.ledger.entries.filter((it) => it.cameWith === commit && mayHaveChanged(it) && !hasLeft(it));
}

function unreadableApps(entries: readonly Entry[], { rollout, targetBundles, identityOf }: AppPass): readonly AppIdentity[] {
  return unreadableBundlesAmong(entries, rollout).map((name) => identityOf(targetBundles.byName.get(name)?.record ?? { name }));
}

/**
 * The app that the alert is about: the only changed app, so that its team gets the alert, or else the whole GitRepo. The failure
 * blocks every app, so the GitRepo is also named if the rule filters the changed app out.
 */
function blamedApp(changed: readonly AppIdentity[], pass: AppPass): AppIdentity {
  const { appRecords, rollout, targetBundles, identityOf } = pass;
  const [only, ...others] =
    targetBundles.byName.size === 1 ? [...targetBundles.byName.values()].map((it) => identityOf(it.record)) : changed;
  const isOwn =
    only !== undefined &&
    others.length === 0 &&
    mayAskForApp(appRecords.rule, { identity: only, stages: blockedStages(pass) }, { type: "AppFailed" });
  return isOwn ? { ...only, bundle: wholeGitRepo } : { bundle: wholeGitRepo, ...appOfGitRepo(rollout.gitRepo), namespace: "" };
}
