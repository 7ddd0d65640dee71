import { isBlocked } from "../../app/alert.ts";
import type { AppIdentity } from "../../app/app-resolver.ts";
import { getBlockingFailure } from "../../app/health.ts";
import { getGitRepoApp } from "../../app/name.ts";
import type { ReportedAppRecord } from "../../delivery/stream/reported-apps.ts";
import { shortenSha } from "../../message/sentences/names.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { isEntryAbsent, getEntryId, mayHaveChanged } from "../../pull-requests/ledger.ts";
import { findUnreadableBundles } from "../../pull-requests/unwritten-bundles.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import { type AppChange, type AppReportContext, mayAcceptApp, buildNextRecord } from "./app-report-context.ts";
import type { RecordInStream } from "./app-records.ts";
import { isNoChangeToBlame, isBlamedForJob } from "../../pull-requests/job-culprits.ts";
import { noCauseCommit, wholeGitRepo } from "../../verdict/empty-values.ts";
import { findFailedServer } from "../../fleet/errors/job-error.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import { fingerprintError } from "../../message/errors/error-fingerprint.ts";

// Reports a failure that blocks all apps of a GitRepo, as one alert. For example, #12 breaks a `fleet.yaml`, so Fleet's Job fails
// and no Bundle is updated. The alert is sent once with #12 as its culprit, and again only if another commit breaks the Job too.

/** The prefix of `AppChange.cause` in every change that is about the whole GitRepo. */
const causePrefix = "GitRepo";

/** Stalled Fleet controllers block GitRepos of any repository, so they are treated as a server with an empty name. */
export const stallCause = { cause: `${causePrefix} stall`, server: "" } as const;

/**
 * Finds the start or the end of a failure that no bundle is blamed for, such as a failure of Fleet's Job. Such a failure is
 * recorded under `wholeGitRepo`. The apps that run meanwhile keep their own records.
 */
export function detectGitRepoChange(context: AppReportContext): AppChange | undefined {
  const before = context.appRecords.byKey.get(wholeGitRepo);
  const failure = getBlockingFailure(context.rollout);
  if (!context.isAdmitted) return undefined;
  return failure === null ? detectGitRepoRecovery(before, context) : detectGitRepoFailure(failure, before, context);
}

/** Resolves the recorded failure, once Fleet has written the Bundles of a commit. */
function detectGitRepoRecovery(
  before: RecordInStream | undefined,
  { rollout, targetBundles }: AppReportContext,
): AppChange | undefined {
  if (before?.record.failure === undefined || isBlocked(rollout, true)) return undefined;
  return {
    before,
    cause: causePrefix,
    entries: [],
    changedBy: "",
    event: "AppRecovered",
    after: buildNextRecord(before, { identity: before.record.identity, failure: undefined, isGone: true }),
    timing: targetBundles.isSettled ? "due" : "early",
    details: { remark: `Fleet has applied ${shortenSha(rollout.key.commit)}` },
  };
}

/** The AppFailed for the failure; undefined if this failure, or every landing that is blamed for it, was already reported. */
function detectGitRepoFailure(
  failure: Failure,
  before: RecordInStream | undefined,
  context: AppReportContext,
): AppChange | undefined {
  const { rollout } = context;
  const reported = getOpenAlertRecord(before);
  const breakingCommit = getBreakingCommit(failure, context);
  const isBrokenByOtherCommit = breakingCommit !== noCauseCommit && breakingCommit !== reported?.failure?.stamp;
  if (reported !== undefined && !isBrokenByOtherCommit) return undefined;
  const blamed = context.stream.ledger.entries.filter(isBlamedForJob);
  const culprits = findCulpritsToReport({ blamed, reported, breakingCommit }, context);
  if (culprits === "alreadyReported") return undefined;
  const { entries, changedBy } = culprits;
  const apps = listUnreadableApps(entries, context);
  const identity = reported === undefined ? selectBlamedApp(apps, context) : reported.identity;
  const { cause, server } = computeFailureCause(failure, { entries, identity });
  return {
    before,
    cause,
    ...(server !== undefined && { details: { server } }),
    entries,
    changedBy,
    event: "AppFailed",
    after: buildNextRecord(before, {
      identity,
      stages: getBlockedStages(context),
      landings: blamed.map(getEntryId),
      failure: { harm: "blocked", stamp: breakingCommit, cause },
    }),
    timing: "due",
    verdict: rollout,
    names: apps.length > 0 ? apps.map((it) => it.name) : undefined,
  };
}

interface JobBlame {
  /** The ledger's entries that are blamed for the failed Job. */
  readonly blamed: readonly Entry[];
  /** The record of the open alert. Its `landings` are those that were blamed when it was sent. */
  readonly reported: ReportedAppRecord | undefined;
  readonly breakingCommit: string;
}

/**
 * The landings and the commit that the message cites. A different error alone is no reason for a message: the Job's error also
 * changes when one of several broken folders is fixed, or a server returns a different response.
 */
function findCulpritsToReport(
  { blamed, reported, breakingCommit }: JobBlame,
  context: AppReportContext,
): Pick<AppChange, "entries" | "changedBy"> | "alreadyReported" {
  const { rollout } = context;
  const { ledger } = context.stream;
  const unreported = blamed.filter((it) => reported?.landings.includes(getEntryId(it)) !== true);
  // The cause is not a change, as when a server is down. An open alert that blames no landing already reports that.
  if (isNoChangeToBlame(ledger, rollout))
    return reported?.landings.length === 0 ? "alreadyReported" : { entries: unreported, changedBy: "" };
  // The ledger has reached Fleet's commit and has found the culprits.
  if (blamed.length > 0 && ledger.commit === rollout.key.commit)
    return unreported.length === 0 ? "alreadyReported" : { entries: unreported, changedBy: "" };
  // The blame is not known yet. Unless the ledger has a new culprit, the landings of the commit that broke the Job are cited.
  const entries = unreported.length > 0 ? unreported : findEntriesIntroducedBy(breakingCommit || rollout.key.commit, context);
  return { entries, changedBy: breakingCommit };
}

/** GitRepos are blocked for one reason if the same changes are blamed, or if none is and their errors differ only in names. */
function computeFailureCause(
  { kind, message, isStall }: Failure,
  { entries, identity }: { entries: readonly Entry[]; identity: AppIdentity },
): { cause: string; server?: string | undefined } {
  if (isStall === true) return stallCause;
  if (entries.length > 0) return { cause: `${causePrefix} ${toShortHash(entries.map((it) => it.commit).join())}` };
  const server = kind === "job" ? findFailedServer(message) : undefined;
  // The parts of the message before the server's response contain the name of the repository or the chart.
  const error = server === undefined ? message : `${server} ${message.split(": ").at(-1)}`;
  return { cause: `${causePrefix} ${toShortHash(fingerprintError(error, [identity.name]))}`, server };
}

/** Fleet applies a commit to all its stages or to none. undefined if the GitRepo has no cluster yet. */
function getBlockedStages({ rollout }: AppReportContext): ReportedAppRecord["stages"] {
  return rollout.stages?.all.length === 0 ? undefined : rollout.stages?.all;
}

/** The record, if it has a failure that was reported to the receiver. */
function getOpenAlertRecord(before: RecordInStream | undefined): ReportedAppRecord | undefined {
  if (before?.record.failure === undefined) return undefined;
  return before.record.failure.isUnreported === true ? undefined : before.record;
}

/**
 * The commit that broke Fleet's Job; `noCauseCommit` for other failures. A later commit that fails in the same way has the same
 * `causeCommit`.
 */
function getBreakingCommit(failure: Failure, { rollout }: AppReportContext): string {
  return failure.kind === "job" ? (failure.causeCommit ?? rollout.key.commit) : noCauseCommit;
}

function findEntriesIntroducedBy(commit: string, { stream }: AppReportContext): readonly Entry[] {
  return stream.ledger.entries.filter((it) => it.introducedBy === commit && mayHaveChanged(it) && !isEntryAbsent(it));
}

function listUnreadableApps(
  entries: readonly Entry[],
  { rollout, targetBundles, getIdentity }: AppReportContext,
): readonly AppIdentity[] {
  return findUnreadableBundles(entries, rollout).map((name) => getIdentity(targetBundles.byName.get(name)?.record ?? { name }));
}

/**
 * The app that the alert is about: the only changed app, so that its team gets the alert, or else the whole GitRepo. The failure
 * blocks every app, so the GitRepo is also named if the rule filters the changed app out.
 */
function selectBlamedApp(changed: readonly AppIdentity[], context: AppReportContext): AppIdentity {
  const { appRecords, rollout, targetBundles, getIdentity } = context;
  const [only, ...others] =
    targetBundles.byName.size === 1 ? [...targetBundles.byName.values()].map((it) => getIdentity(it.record)) : changed;
  const namesOneApp =
    only !== undefined &&
    others.length === 0 &&
    mayAcceptApp(appRecords.rule, { identity: only, stages: getBlockedStages(context) }, { type: "AppFailed" });
  return namesOneApp
    ? { ...only, bundle: wholeGitRepo }
    : { bundle: wholeGitRepo, ...getGitRepoApp(rollout.gitRepo), namespace: "" };
}
