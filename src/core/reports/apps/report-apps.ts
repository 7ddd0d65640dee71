import { createAppResolver } from "../../app/app-resolver.ts";
import { createChangeFinder } from "../../app/changes.ts";
import { computeAppHealth } from "../../app/health.ts";
import { isNewGitRepo } from "../commits/decide.ts";
import { addGitDeadline } from "../git-deadline.ts";
import type { ReportContext } from "../context.ts";
import { createCommitOrder } from "../commits/rollback.ts";
import { attachGitRepo } from "../../delivery/stream/attachment.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { assumeReported } from "../../delivery/stream/received.ts";
import { type DeliveryState, markUnsaved } from "../../delivery/stream/state.ts";
import { buildStreamIdentity } from "../../delivery/stream/stream.ts";
import { needsToPage } from "../../delivery/stream/alerted-receivers.ts";
import {
  type ReportedAppRecord,
  hasAppEvents,
  hasOnlyAppEvents,
  emptyReportedApps,
  setAppWaits,
  putAppRecords,
  setReportedApps,
  getAppRecordKey,
} from "../../delivery/stream/reported-apps.ts";
import { admitCommit } from "../../git/admit.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { Message } from "../../message/message.ts";
import { getEntryId } from "../../pull-requests/ledger.ts";
import { WakeTimer } from "../../verdict/wake-timer.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { applyStreamRule } from "../events/report-event.ts";
import { detectAppChange, listExpectedChanges, isSideEffect, refreshAppRecord } from "./app-change.ts";
import { areLandingsPending } from "./app-message.ts";
import {
  type AppChange,
  type AppReportContext,
  type AppInstance,
  buildNextRecord,
  getIdentityFields,
  findAppRecord,
} from "./app-report-context.ts";
import { detectAppRemoval } from "./app-removal.ts";
import { BatchWindow, groupIntoBatches } from "./batches.ts";
import { detectGitRepoChange } from "./git-repo-failure.ts";
import {
  collectAppRecords,
  toAppStreamRule,
  storeAppRecords,
  closeFinishedAppStreams,
  listUnsettledRecords,
} from "./app-records.ts";
import { mayReportChange, queueBatch, buildUnreportedRecord } from "./queue-batch.ts";
import { collectAppInstances } from "./stage-contexts.ts";
import { moveRecords, reserveRecords } from "./moved-records.ts";
import { addSimilarFailures } from "./similar-failures.ts";
import type { ReconciledStream } from "../commits/reconcile-stream.ts";
import { unknownCommit } from "../../verdict/empty-values.ts";
import { dropExpectedIfMoved } from "./moved-alerts.ts";
import { publishExpectedUpdates } from "./expected-updates.ts";
import { awaitsVerdicts } from "./sibling-wait.ts";

/**
 * Reports the events about apps. Each evaluation compares the verdict on every bundle with the record of what was reported:
 * 1. stage-contexts.ts splits each bundle by the stages of its clusters, and moved-records.ts handles renamed stages.
 * 2. app-change.ts, app-removal.ts and git-repo-failure.ts detect what has happened to each app. alert-change.ts has the table
 *    for alerts.
 * 3. batches.ts groups the changes of one cause, and lets them wait briefly for each other.
 * 4. queue-batch.ts applies the rule's filter, selects the stream, and queues the message together with the new records.
 * 5. expected-updates.ts and sibling-wait.ts let that message wait for messages of other streams that have the same cause.
 * The order and the ledger come from the GitRepo's own stream, so they need no additional request to the host.
 */

interface EvaluatedStream {
  /** The GitRepo's own stream. */
  readonly reconciled: ReconciledStream;
  readonly rollout: Rollout;
}

/** Costs O(the target's bundles). */
export function reportApps(
  state: DeliveryState,
  { reconciled, rollout }: EvaluatedStream,
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const { stream, rule, graph } = reconciled;
  const { targetBundles, gitRepo } = rollout;
  if (stream.apps !== undefined && !hasAppEvents(rule)) setReportedApps(stream, undefined);
  if (stream.repo !== gitRepo.repo || targetBundles === undefined || !hasAppEvents(rule))
    return { wakeAtMs: Infinity, effects: [] };
  const appRecords = collectAppRecords(state, { rule, identity: buildStreamIdentity(rule, gitRepo, "") });
  for (const appStream of appRecords.appStreams) {
    if (appStream.gitRepoUid !== gitRepo.uid) attachGitRepo(appStream, gitRepo);
    applyStreamRule(state, { stream: appStream, rule: toAppStreamRule(rule) }, now);
    // If the destination has become a pager, its open failures have paged nobody, and are reported again.
    if (needsToPage(appStream, rule))
      storeAppRecords(appRecords, { records: listUnsettledRecords(appRecords, appStream).map(markUnreported) }, now);
  }
  const timer = new WakeTimer(now);
  const batchWindow = new BatchWindow(stream, timer);
  const isFirstEvaluation = stream.apps === undefined;
  const isAdmitted = advanceAppsCommit({ ...reconciled, rollout }, { batchWindow, timer });
  const lookups = {
    getIdentity: createAppResolver(rollout, stream.ledger).getIdentity,
    getEntries: createChangeFinder(stream.ledger, targetBundles),
    clusterStage: "",
    ledger: () => stream.ledger,
    getBundle: (key: string) => targetBundles.byName.get(key),
  };
  const isForced = isAdmitted && stream.apps?.forceSyncGeneration !== rollout.key.forceSyncGeneration;
  const context: AppReportContext = {
    appRecords,
    stream,
    rollout,
    targetBundles,
    graph,
    timer,
    isAdmitted,
    isForced,
    ...lookups,
  };

  const instances = collectAppInstances(context);
  moveRecords(instances, context);
  if (isFirstEvaluation) initializeRecords(instances, context);
  reserveRecords(instances, context);
  const effects = reportChanges({ instances, context }, batchWindow);
  closeFinishedAppStreams(collectAppRecords(state, appRecords), timer);
  setAppWaits(stream, batchWindow.waits);
  // The ledger may drop its landings only once no pending update needs them.
  const version = batchWindow.waits.size === 0 ? stream.ledger.version : stream.reportedVersion;
  const isBehind = stream.acknowledged?.commit !== rollout.key.commit || stream.reportedVersion !== version;
  if (isAdmitted && isBehind && hasOnlyAppEvents(rule)) assumeReported(stream, { commit: rollout.key.commit, version });
  return { wakeAtMs: timer.nextMs, effects };
}

function markUnreported(record: ReportedAppRecord): ReportedAppRecord {
  return { ...record, failure: record.failure && { ...record.failure, isUnreported: true } };
}

/**
 * Sets `stream.apps.commit` to Fleet's commit, unless that commit may be out of order (core/git/admit.ts). Returns true if the
 * two are equal afterwards.
 */
function advanceAppsCommit(
  { stream, rule, rollout, graph }: ReconciledStream & ReportContext,
  { batchWindow, timer }: { batchWindow: BatchWindow; timer: WakeTimer },
): boolean {
  const { apps = emptyReportedApps, guessed, journal } = stream;
  const { commit, forceSyncGeneration } = rollout.key;
  if (commit === unknownCommit) return false;
  if (commit === apps.commit) return true;
  const awaitsGitSinceMs = Math.min(stream.awaitsGitSinceMs, stream.appWaits?.get("order") ?? Infinity);
  const timedGraph = addGitDeadline(graph, { stream: { guessed, awaitsGitSinceMs }, rule }, timer.now);
  const relation = createCommitOrder({ rule, rollout, journal }, timedGraph);
  // `apps.commit` is "" until the first commit is admitted.
  const seen = apps.commit === "" ? [] : [{ epoch: 0, commit: apps.commit }];
  const admission = admitCommit({ seen, candidate: { commit, wanted: rollout.wanted } }, (base) => relation(base, commit));
  if (admission.kind === "awaitGit") {
    batchWindow.markWaiting("order");
    timer.hasPassed(timedGraph.deadlineMs);
  }
  if (admission.kind !== "admit") return false;
  setReportedApps(stream, {
    ...apps,
    commit,
    forceSyncGeneration,
    rolledBackFrom: admission.relation === "behind" ? apps.commit : "",
  });
  return true;
}

/**
 * Records the apps that are already running when first observed, so that they are not reported as deployed, unless the GitRepo is
 * new. A failure is still reported, and so is a change that is rolling out.
 */
function initializeRecords(
  instances: ReadonlyMap<string, AppInstance>,
  { appRecords, stream, rollout, timer: { now } }: AppReportContext,
): void {
  const found = isNewGitRepo(rollout, appRecords.rule, now) ? [] : [...instances.values()];
  const records = found.flatMap((instance) => {
    const { bundle, context } = instance;
    const { facts, isOnTarget, isChanged, isApplied } = bundle;
    const before = findAppRecord(instance);
    const isUnderWay = isChanged && !isApplied && computeAppHealth(bundle, context.rollout).kind !== "failed";
    const hasRecord = before !== undefined && before.record.isGone !== true;
    if (!isOnTarget || isUnderWay || hasRecord) return [];
    return buildNextRecord(before, {
      ...getIdentityFields(instance),
      ran: facts,
      landings: context.getEntries(facts.name).map(getEntryId),
    });
  });
  // This defines `stream.apps` even if there are no records, so that the next evaluation does not count as the first.
  putAppRecords(stream, []);
  storeAppRecords(appRecords, { records, into: stream }, now);
  // After a restart without the records, the apps of a new GitRepo would look old.
  markUnsaved(appRecords.state, stream, { isUrgent: true, now });
}

function reportChanges(
  { instances, context }: { instances: ReadonlyMap<string, AppInstance>; context: AppReportContext },
  batchWindow: BatchWindow,
): DeliveryEffect[] {
  const { appRecords, timer } = context;
  const all = [...instances.values()];
  storeAppRecords(appRecords, { records: all.flatMap((it) => refreshAppRecord(it.bundle, it.context) ?? []) }, timer.now);
  const changeByInstance = new Map(all.map((it) => [it, detectAppChange(it.bundle, it.context)]));
  const removals = [...appRecords.byKey].map(([key, it]) => (instances.has(key) ? undefined : detectAppRemoval(it, context)));
  const found = [...changeByInstance.values(), ...removals, detectGitRepoChange(context)].filter((it) => it !== undefined);
  const isReportable = (it: AppChange) => mayReportChange(appRecords.rule, it) && !isSideEffect(it);
  const { due = [], others = [] } = Object.groupBy(found, (it) => (isReportable(it) ? "due" : "others"));
  storeAppRecords(appRecords, { records: others.flatMap(buildUnreportedRecord) }, timer.now);
  const updates = addSimilarFailures(due, { instances, whole: context, isReportable });
  publishExpectedUpdates(context, { instances: all, updates, isReportable });
  if (updates.length === 0) return [];

  const changed = new Set(updates.map((it) => getAppRecordKey(it.after)));
  const expected = [...instances].flatMap(([key, it]) =>
    changeByInstance.get(it) || changed.has(key) ? [] : listExpectedChanges(it.bundle, it.context),
  );
  const base = buildBaseMessage(context);
  const batches = groupIntoBatches([...updates, ...expected.filter(isReportable)]).map((it) => dropExpectedIfMoved(it, context));
  const effects = batches.flatMap((batch) => {
    const awaitsDetails = areLandingsPending(batch.changes, context);
    if (!batchWindow.isDue(batch, { awaitsDetails }) || awaitsVerdicts(batch, context, batchWindow)) return [];
    // The commit that a message names is stored with it, for the order after a restart.
    markUnsaved(appRecords.state, context.stream, { isUrgent: false, now: timer.now });
    return queueBatch(appRecords, { batch, base, context, beganMs: batchWindow.getStartMs(batch) }, timer.now);
  });
  // `queueBatch` has stored a newer record for each queued change. A change whose record has the old serial is still waiting.
  const isStillWaiting = ({ after, before }: AppChange) =>
    appRecords.byKey.get(getAppRecordKey(after))?.record.serial === before?.record.serial &&
    before?.record.failure?.isUnreported !== true;
  publishExpectedUpdates(context, { instances: all, updates: updates.filter(isStillWaiting), isReportable });
  return effects;
}

function buildBaseMessage({ stream, rollout, timer }: AppReportContext): Message {
  const { commit, rolledBackFrom } = stream.apps ?? emptyReportedApps;
  const { gitRepo, target, key, startedMs } = rollout;
  const message = composeEventMessage(
    { event: "AppDeployed", target, gitRepo, key: { ...key, commit }, startedMs, failure: "" },
    timer.now,
  );
  return rolledBackFrom === "" ? message : { ...message, rolledBackFrom, previousCommit: rolledBackFrom, relation: "behind" };
}
