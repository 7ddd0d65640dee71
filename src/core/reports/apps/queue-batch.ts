import { attachGitRepo, attachRule } from "../../delivery/stream/attachment.ts";
import { type DeliveryEffect, createUnsentNote } from "../../delivery/stream/effect.ts";
import { addToQueue } from "../../delivery/stream/enqueue.ts";
import { withdrawLastMessage } from "../../delivery/stream/queue.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { endFailureThread } from "../../delivery/stream/thread.ts";
import { type ReportedAppRecord, isAppStream, isAppUnsettled, getAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import { evaluateRuleFilter, mayAcceptEvent } from "../../message/rule-filter.ts";
import { setHostPages } from "../../message/links/commit-urls.ts";
import { buildFilterData } from "../../message/event-document.ts";
import type { Message } from "../../message/message.ts";
import { formatNameList } from "../../message/sentences/names.ts";
import type { Rule } from "../../notification/rule.ts";
import { isInProgressEvent } from "../../event-schema/event-types.ts";
import { recordFilterError } from "../events/report-event.ts";
import { listAlertKeys, isEscalated, worsensAlert } from "./alert-keys.ts";
import { type AppMessageSources, buildAppMessage } from "./app-message.ts";
import { type AppChange, endsOwnFailure, getChangeSeverity, mayAcceptApp } from "./app-report-context.ts";
import { type ChangeBatch, isMassFailure } from "./batches.ts";
import { type AppRecords, toAppStreamRule, storeAppRecords, listUnsettledRecords } from "./app-records.ts";
import { findExpectingAlert, selectAppStream } from "./app-stream.ts";
import { groupByRoute } from "./routes.ts";
import { getClusterStageName } from "../../verdict/stage.ts";
import { setSharedAlert, setSiblingWait } from "../../delivery/stream/siblings.ts";
import { coordinateWithSiblings } from "./sibling-wait.ts";

interface BatchOptions extends Omit<AppMessageSources, "rule"> {
  readonly batch: ChangeBatch;
  /** When the batch began to wait. */
  readonly beganMs?: number;
}

/** Queues the messages of a batch that the rule accepts, and records all its changes. */
export function queueBatch(appRecords: AppRecords, options: BatchOptions, now: number): DeliveryEffect[] {
  const { rule } = appRecords;
  const { batch } = options;
  const effects: DeliveryEffect[] = [];
  const { accepted = [], rejected = [] } = Object.groupBy(batch.changes, (change) => {
    if (!mayReportChange(rule, change)) return "rejected";
    if (!needsFilter(rule, change)) return "accepted";
    const message = buildAppMessage([change], { ...options, rule });
    const result = evaluateRuleFilter(rule, { ...message, ...(endsOwnFailure(change) && { endsFailure: true }) });
    if (result.kind === "error")
      effects.push(...recordFilterError(appRecords.state, { ...appRecords, message, error: result.error }));
    return result.kind === "yes" ? "accepted" : "rejected";
  });
  storeAppRecords(appRecords, { records: rejected.flatMap(buildUnreportedRecord) }, now);
  for (const routed of groupByRoute(accepted, { ...options, rule })) {
    const opensAlerts = batch.event === "AppFailed" && routed.every((it) => it.isUpdate !== true);
    // Each newly failing app gets its own alert, unless many apps fail together, or an open alert already expects these apps.
    const isShared =
      !opensAlerts || isMassFailure({ changes: routed, expected: batch.expected }) || findExpectingAlert(appRecords, routed);
    const groups = isShared ? [routed] : Map.groupBy(routed, (it) => it.after.identity.bundle).values();
    for (const changes of groups) effects.push(...queueChanges(appRecords, { ...options, batch: { ...batch, changes } }, now));
  }
  return effects;
}

/** False if the rule rejects the change regardless of its message, so the change need not wait for other apps or the git host. */
export function mayReportChange(rule: Rule, change: AppChange): boolean {
  const { event, before, after, details } = change;
  // The receiver has an open alert or a progress message about the app, which this change may have to close.
  if (before !== undefined && isAppUnsettled(before.record)) return true;
  // An app that never ran here, or that is only reported elsewhere now, gets no AppRemoved.
  if (event === "AppRemoved" && (before?.record.ran === undefined || details?.removal === "unreported")) return false;
  const harm = getChangeSeverity(change);
  return mayAcceptApp(rule, after, { type: event, endsFailure: endsOwnFailure(change), ...(harm && { harm }) });
}

/**
 * True if `when` must be evaluated for the change. Once `when` has accepted the start of an alert or a rollout, only a new
 * failure is checked again. Otherwise a changed filter would leave an alert open.
 */
function needsFilter({ when }: Rule, { event, before }: AppChange): boolean {
  if (when === null) return false;
  const isNewFailure = event === "AppFailed" && before?.record.failure === undefined;
  return isNewFailure || before === undefined || !isAppUnsettled(before.record);
}

/** The record of a change that the rule rejects, if it needs one. */
export function buildUnreportedRecord({ event, before, after }: AppChange): readonly ReportedAppRecord[] {
  // `warning` and `underWay` mean that a message was sent, so a rejected change must not set them.
  if (event === "AppWarning") return [];
  if (after.underWay !== undefined && after.underWay !== before?.record.underWay) return [];
  if (after.failure === undefined) return [after];
  // A new failure is marked as unreported. If the app already has a failure, that record stays as it is.
  return before?.record.failure === undefined ? [{ ...after, failure: { ...after.failure, isUnreported: true } }] : [];
}

function queueChanges(appRecords: AppRecords, options: BatchOptions, now: number): DeliveryEffect[] {
  const { rule } = appRecords;
  const { batch, base } = options;
  const stream = selectAppStream(appRecords, batch);
  attachGitRepo(stream, base.gitRepo);
  attachRule(stream, toAppStreamRule(rule));
  // An app's messages keep their order. While its previous stream has a queued message, nothing is queued or recorded here, and
  // a later evaluation finds the change again. The queued message stops waiting for its siblings.
  const others = batch.changes.flatMap(({ before }) => (before && before.stream !== stream ? before.stream : []));
  const unsent = others.filter((it) => isAppStream(it.identity) && it.queue.length > 0);
  for (const other of unsent) setSiblingWait(other, undefined);
  if (unsent.length > 0) return [];
  const hasAlert = () => listUnsettledRecords(appRecords, stream).some((it) => it.failure !== undefined);
  // These three values describe the alert before this batch, so they must be computed before `storeAppRecords`.
  const opensAlert = !hasAlert();
  const escalated = isEscalated(appRecords, stream, batch.changes);
  const isWorse = !escalated && worsensAlert(appRecords, stream, batch.changes);
  storeAppRecords(appRecords, { records: buildBatchRecords(batch, escalated), into: stream }, now);
  const message = buildBatchMessage(appRecords, { ...options, stream });
  const keys = listAlertKeys(stream, { isEscalated: escalated, endsFailure: message?.endsFailure === true });
  const effects = keys.flatMap((alertKey) => {
    if (message?.appUpdate === undefined) return [];
    const keyed = { ...message, appUpdate: { ...message.appUpdate, alertKey } };
    const copies = coordinateWithSiblings(appRecords, { ...options, stream, message: keyed, opensAlert, isWorse });
    return copies.flatMap((it) => enqueueMessage(appRecords, stream, { ...keyed, appUpdate: { ...keyed.appUpdate, ...it } }));
  });
  if (!hasAlert()) setSharedAlert(stream, undefined);
  return effects;
}

function enqueueMessage({ state, rule }: AppRecords, stream: StreamState, message: Message): DeliveryEffect[] {
  // A message that has only waited for its siblings would otherwise have arrived by now, so nothing replaces it.
  const hasOnlyWaited = stream.queue.length === 1 && stream.head.deferredUntilMs >= message.createdMs && stream.lastError === "";
  const mayReplaceWaiting = rule.order === "latest" && !hasOnlyWaited;
  const { superseded, merged } = mayReplaceWaiting ? supersedeQueued(stream, message) : { superseded: 0, merged: message };
  const { overflowed } = addToQueue(stream, toAppStreamRule(rule), merged);
  state.active.add(stream);
  return [...createUnsentNote("superseded", stream.key, superseded), ...createUnsentNote("fellOff", stream.key, overflowed)];
}

/** The records of the batch's apps, with the fields that describe their whole alert: `isEscalated` and `expected`. */
function buildBatchRecords(batch: ChangeBatch, escalated: boolean): readonly ReportedAppRecord[] {
  const expected =
    batch.event === "AppFailed" && isMassFailure(batch) ? batch.expected.map((it) => getAppRecordKey(it.after)) : [];
  return batch.changes.map(({ after }, index) => {
    const ofAlert = { ...(escalated && { isEscalated: true as const }), ...(index === 0 && expected.length > 0 && { expected }) };
    return after.failure === undefined ? after : { ...after, failure: { ...after.failure, ...ofAlert } };
  });
}

/** The message for a batch whose records are already in the stream. null if the rule rejects the message. */
function buildBatchMessage(
  appRecords: AppRecords,
  { batch, stream, ...sources }: BatchOptions & { readonly stream: StreamState },
): Message | null {
  const { rule } = appRecords;
  const failing = listUnsettledRecords(appRecords, stream).flatMap((it) =>
    it.failure === undefined ? [] : formatFailingName(it),
  );
  const hasEnded = batch.changes.some(endsOwnFailure);
  const endsFailure = hasEnded && failing.length === 0;
  const note = hasEnded && !endsFailure ? { remark: `Still failing: ${formatNameList(failing, failing.length)}` } : {};
  const changes = batch.changes.map((it) => ({ ...it, details: { ...note, ...it.details } }));
  const message = { ...setHostPages(rule, buildAppMessage(changes, { ...sources, rule })), ...(endsFailure && { endsFailure }) };
  // If a new version fixes the failure, a receiver that subscribes only to recoveries gets AppRecovered.
  const isFix = hasEnded && (batch.event === "AppDeployed" || batch.event === "AppRolledBack");
  const { rollout } = buildFilterData(message);
  const event = [batch.event, ...(isFix ? (["AppRecovered"] as const) : [])].find((type) =>
    endsFailure && rule.alwaysResolvesAlerts === true
      ? rule.events.has(type)
      : mayAcceptEvent(rule, { type, endsFailure, rollout }),
  );
  if (event === undefined && endsFailure) endFailureThread(stream);
  return event === undefined ? null : { ...message, event };
}

function formatFailingName({ identity: { name }, clusterStage }: ReportedAppRecord): string {
  return clusterStage === undefined ? name : `${name} in ${clusterStage}`;
}

/**
 * Under `order: latest`, a message replaces the queued ones about the same apps, and inherits their resolve and their pull
 * requests.
 */
function supersedeQueued(stream: StreamState, message: Message): { readonly superseded: number; readonly merged: Message } {
  const last = stream.queue.at(-1);
  // A pager does not page for a key that is still open, so a new outage must follow the resolve of the last one.
  const isNextAlert = last?.endsFailure === true && message.event === "AppFailed" && stream.rule?.pager !== undefined;
  if (last === undefined || isNextAlert || !mayReplace(last, message) || !withdrawLastMessage(stream))
    return { superseded: 0, merged: message };
  const endsFailure = last.endsFailure === true && message.event !== "AppFailed";
  const missed = isSuccess(last)
    ? last.pullRequests.filter((it) => message.pullRequests.every(({ number }) => number !== it.number))
    : [];
  const pullRequests = [...missed, ...message.pullRequests].slice(-limits.pullRequestsMax);
  const { superseded, merged } = supersedeQueued(stream, { ...message, pullRequests, ...(endsFailure && { endsFailure }) });
  return { superseded: superseded + 1, merged };
}

function mayReplace(waiting: Message, next: Message): boolean {
  if (!isAboutSameApps(waiting, next)) return false;
  // A success is not replaced by another kind of event: it was true, and nothing else would name its pull requests.
  if (isSuccess(waiting) && waiting.event !== next.event) return false;
  // A failure stays until a message repeats it or resolves it.
  if (waiting.event === "AppFailed" && next.event !== "AppFailed" && next.endsFailure !== true) return false;
  return waiting.endsFailure !== true || mayReplaceResolve(waiting, next);
}

function mayReplaceResolve(waiting: Message, next: Message): boolean {
  // A pager must resolve the alert of a manual edit before an outage can page under the same key, and the other way round.
  if (next.event === "AppFailed") return waiting.appUpdate?.harm === next.appUpdate?.harm;
  // Only an outcome can resolve the alert in place of the queued message.
  return !isInProgressEvent(next.event);
}

function isAboutSameApps(one: Message, other: Message): boolean {
  const getApps = ({ appUpdate }: Message) => [appUpdate?.alertKey, appUpdate?.count, appUpdate?.listed.map((it) => it.bundle)];
  const getStages = ({ stages = [] }: Message) => stages.map(getClusterStageName).filter(Boolean);
  return isSameValue([getApps(one), getStages(one)], [getApps(other), getStages(other)]);
}

function isSuccess({ event }: Message): boolean {
  return event === "AppDeployed" || event === "AppRolledBack";
}
