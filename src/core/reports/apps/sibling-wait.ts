import { selectSharedAlert, newUnsharedAlert } from "../../delivery/sending/joining.ts";
import {
  type SharedAlert,
  type SiblingWait,
  listSharedAlertKeys,
  setSharedAlert,
  setSiblingWait,
} from "../../delivery/stream/siblings.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import type { Landing } from "../../git/landing.ts";
import type { AppUpdate } from "../../message/app-update.ts";
import type { Message } from "../../message/message.ts";
import { getPresetJoinMode } from "../../notification/presets/joins.ts";
import { listPathPrefixes } from "../../pull-requests/folders.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import type { AppRecords } from "./app-records.ts";
import type { ChangeBatch, BatchWindow } from "./batches.ts";
import { getDeployedCommit, getExpectedUpdateKey, computeSharedCause } from "./expected-updates.ts";
import { incrementEscalations } from "../../app/extent.ts";
import { isPager } from "../../destination/receiver.ts";
import { type AlertOpening, avoidTakenKey, mayHaveMoved, takeOverAlert } from "./moved-alerts.ts";

// Siblings are streams whose updates have the same cause and the same receiver. If one commit breaks the apps of ten GitRepos,
// their messages wait briefly for each other, so that the receiver gets one message or one alert.

/** The longest wait for siblings. Including storing and sending, it delays a message by at most a minute, and a page by 15 s. */
const waitMaxMs = { message: 58_000, alert: 11_000 };
/** A change that has taken longer than this is assumed to have been blocked. */
const blockedAfterMs = 120_000;
/** How long a page waits for the verdicts on other GitRepos. */
const verdictsMs = 2_000;

interface QueuedMessage {
  readonly stream: StreamState;
  readonly message: Message;
  readonly batch: ChangeBatch;
  readonly context?: AppReportContext | undefined;
  /** When the change began to wait for the other apps of its own GitRepo. */
  readonly beganMs?: number | undefined;
  /** True if the stream had no open alert before this message. */
  readonly opensAlert: boolean;
  /** True if the message adds to an outage whose alert is open. */
  readonly isWorse: boolean;
}

/**
 * Records which siblings a message may wait for, and which alert it shares. Returns the fields that identify each copy of the
 * message to its siblings.
 */
export function coordinateWithSiblings(appRecords: AppRecords, queued: QueuedMessage): readonly Partial<AppUpdate>[] {
  const { state, rule } = appRecords;
  const { stream, message, opensAlert, beganMs = message.createdMs } = queued;
  const joinMode = getPresetJoinMode(rule.config);
  const wait = joinMode && { ...buildSiblingWait(appRecords, queued), untilMs: beganMs + waitMaxMs[joinMode] };
  const isNewAlert = isPager(rule.config) && opensAlert && message.event === "AppFailed";
  if (isNewAlert) setSharedAlert(stream, chooseAlert(state, { stream, rule, message, changes: queued.batch.changes }, wait));
  // `joinMode` is what siblings share: one "message", or one "alert". A pager's message waits only if it opens an alert.
  setSiblingWait(stream, joinMode === "message" || isNewAlert ? wait : undefined);
  // A pager does not page again for an open key, so a worse outage adds a key to the alert: `<key>+worse1`.
  if (joinMode === "alert" && queued.isWorse)
    setSharedAlert(stream, {
      ...toSharedAlert(appRecords, queued),
      escalations: incrementEscalations(stream.sharedAlert?.escalations),
    });
  return listAlertCopies(appRecords, queued) ?? [joinMode === "message" ? { cause: wait?.cause } : {}];
}

/** The fields of each copy of a message whose alert is shared or may be taken over; undefined for any other message. */
function listAlertCopies(appRecords: AppRecords, queued: QueuedMessage): readonly Partial<AppUpdate>[] | undefined {
  const { stream, message, batch } = queued;
  const isResolve = message.endsFailure === true;
  // The app may now fail in another stream. `takeOverAlert` finds the queued resolve by this flag, and reuses its key.
  if (isPager(appRecords.rule.config) && isResolve && batch.changes.some(mayHaveMoved))
    return listSharedAlertKeys(toSharedAlert(appRecords, queued)).map((it) => ({ ...it, mayHaveMoved: true }));
  if (stream.sharedAlert === undefined) return undefined;
  // A resolve is sent for each key of the alert. Any other message is sent only for the newest key.
  const keys = listSharedAlertKeys(stream.sharedAlert);
  return isResolve ? keys : keys.slice(-1);
}

/** The stream's shared alert, or else its own alert in that form, so that it can get another key or be taken over. */
function toSharedAlert({ rule }: AppRecords, { stream, message }: QueuedMessage): SharedAlert {
  return stream.sharedAlert ?? newUnsharedAlert({ stream, rule, message }, message.appUpdate?.alertKey);
}

/** The alert of a new failure; undefined if it gets the stream's own key. */
function chooseAlert(state: DeliveryState, opening: AlertOpening, wait: SiblingWait | undefined): SharedAlert | undefined {
  return takeOverAlert(state, opening) ?? (wait && selectSharedAlert(state, opening, wait)) ?? avoidTakenKey(state, opening);
}

/**
 * True while a sudden failure must wait for other GitRepos to show whether they have it too. A failure is sudden if it has only
 * just entered its stream's forecast (expected-updates.ts), as after a start, when the others may not be evaluated yet.
 */
export function awaitsVerdicts(
  { event, changes }: ChangeBatch,
  { appRecords, stream, rollout, timer }: AppReportContext,
  batchWindow: BatchWindow,
): boolean {
  const { state, rule } = appRecords;
  if (event !== "AppFailed" || getPresetJoinMode(rule.config) === undefined || state.toEvaluate.size === 0) return false;
  const [first] = changes as [AppChange];
  const expected = stream.forecast?.expected[getExpectedUpdateKey(computeSharedCause(first, rule, rollout.gitRepo), first)];
  const isSudden = first.before?.record.failure === undefined && timer.now < (expected?.sinceMs ?? 0) + verdictsMs;
  return isSudden && !timer.hasPassed(batchWindow.markWaiting("verdicts") + verdictsMs);
}

function buildSiblingWait(
  { rule, own }: AppRecords,
  { message, batch: { changes }, context }: QueuedMessage,
): Omit<SiblingWait, "untilMs"> {
  const [first] = changes as [AppChange];
  const { gitRepo, createdMs } = message;
  const cause = computeSharedCause(first, rule, gitRepo);
  const commit = getDeployedCommit(first);
  const sinceMs = own?.forecast?.expected[getExpectedUpdateKey(cause, first)]?.sinceMs ?? createdMs;
  const arrivedMs = Math.min(sinceMs, message.rollout.startedMs, first.entries.at(-1)?.state.ms ?? Infinity);
  return {
    cause,
    commit,
    sinceMs,
    branch: own?.forecast?.branch ?? "",
    gitRepoUid: gitRepo.uid,
    bundles: changes.map((it) => it.after.identity.bundle),
    isUnblocked: commit !== undefined && createdMs - arrivedMs > blockedAfterMs,
    ...computeReach(first, context),
  };
}

/**
 * Which other GitRepos the change's cause will affect when they get its commit. `hasSiblingBehind` looks for those that are still
 * at one of `earlierCommits` and read one of `folders`.
 */
function computeReach(
  { entries, changedBy, details }: AppChange,
  context: AppReportContext | undefined,
): Pick<SiblingWait, "earlierCommits" | "folders"> {
  // A failing server or controller blocks a GitRepo whichever folders it reads.
  if (context !== undefined && details?.server !== undefined) {
    const { commit } = context.rollout.key;
    return { earlierCommits: listCommitsBefore({ commit, introducedBy: commit }, context.stream), folders: "all" };
  }
  const newest = entries.at(-1) ?? { commit: changedBy, introducedBy: changedBy };
  const isCausedByCommit = details?.isLater !== true && newest.commit !== "";
  if (context === undefined || !isCausedByCommit) return { earlierCommits: [], folders: new Set() };
  return {
    earlierCommits: listCommitsBefore(newest, context.stream),
    folders: getChangedFolders(context.graph.landingAt?.(newest.commit)),
  };
}

/** The order comes from the stream's journal and ledger, so the git host is not queried. "" is the commit of a new GitRepo. */
function listCommitsBefore(
  { commit, introducedBy }: { commit: string; introducedBy: string },
  { journal, ledger }: StreamState,
): readonly string[] {
  const commits = journal.commits.map((it) => it.commit);
  const landings = ledger.entries.map((it) => it.commit);
  const before = (all: readonly string[], end: string) => all.slice(0, Math.max(0, all.indexOf(end)));
  // `introducedBy` may be a later commit, if Fleet advanced before it showed the effect of this one.
  const later = new Set(landings.includes(commit) ? landings.slice(landings.indexOf(commit)) : [commit]);
  const earlier = ["", ...before(commits, commits.includes(commit) ? commit : introducedBy), ...before(landings, commit)];
  return [...new Set(earlier)].filter((it) => !later.has(it));
}

/** Hundreds of GitRepos may each look up a landing that has touched them all. */
const foldersCache = new WeakMap<Landing, ReadonlySet<string>>();

function getChangedFolders(landing: Landing | undefined): SiblingWait["folders"] {
  if (landing === undefined) return new Set();
  // The host lists no files of a very large change.
  if (landing.files === null) return "all";
  const folders =
    foldersCache.get(landing) ?? new Set(landing.files.flatMap((it) => [it.path, it.oldPath]).flatMap(listPathPrefixes));
  foldersCache.set(landing, folders);
  return folders;
}
