import { followGitRepo, followRule } from "../../delivery/stream/attachment.ts";
import { type DeliveryEffect, noteUnsent } from "../../delivery/stream/effect.ts";
import { enqueue, withdrawLast } from "../../delivery/stream/queue.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { endThreadOfFailure } from "../../delivery/stream/thread.ts";
import { type ToldApp, isAppStream, isUnsettled, recordKeyOf } from "../../delivery/stream/told-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import { asksFor, mayAskFor } from "../../message/asks-for.ts";
import { withPagesOf } from "../../message/links/commit-urls.ts";
import { eventDocument } from "../../message/event-document.ts";
import type { Message } from "../../message/message.ts";
import { listNames } from "../../message/sentences/names.ts";
import type { Rule } from "../../notification/rule.ts";
import { isUnderWayEvent } from "../../event-schema/event-types.ts";
import { noteUndecided } from "../events/news.ts";
import { alertKeysOf, isEscalated, worsensAlert } from "./alert-keys.ts";
import { type Sources, appMessage } from "./app-message.ts";
import { type AppChange, endsOwnFailure, harmIn, mayAskForApp } from "./app-pass.ts";
import { type Batch, isMass } from "./batches.ts";
import { type AppRecords, appStreamRule, keepRecords, unsettledIn } from "./app-records.ts";
import { awaitingAlert, streamFor } from "./app-stream.ts";
import { byRoute } from "./routes.ts";
import { clusterStageIn } from "../../verdict/stage.ts";
import { noteSharedAlert, noteSiblingWait } from "../../delivery/stream/siblings.ts";
import { meetSiblings } from "./sibling-wait.ts";

interface Telling extends Omit<Sources, "rule"> {
  readonly batch: Batch;
  /** Since when the batch has waited. */
  readonly beganMs?: number;
}

/** Queues the messages of a batch that the rule asks for, and records all its changes. */
export function tell(appRecords: AppRecords, telling: Telling, now: number): DeliveryEffect[] {
  const { batch } = telling;
  const effects: DeliveryEffect[] = [];
  const { asked = [], unasked = [] } = Object.groupBy(batch.changes, (change) => {
    const message =
      isNewsTo(appRecords.rule, change) && needsAsking(appRecords.rule, change)
        ? appMessage([change], { ...telling, rule: appRecords.rule })
        : undefined;
    const answer = message && asksFor(appRecords.rule, { ...message, ...(endsOwnFailure(change) && { endsFailure: true }) });
    if (message && answer?.kind === "error")
      effects.push(...noteUndecided(appRecords.state, { ...appRecords, message, error: answer.error }));
    return isNewsTo(appRecords.rule, change) && (answer?.kind ?? "yes") === "yes" ? "asked" : "unasked";
  });
  keepRecords(appRecords, { records: unasked.flatMap(unreportedRecord) }, now);
  for (const alike of byRoute(asked, { ...telling, rule: appRecords.rule })) {
    const opensAlerts = batch.event === "AppFailed" && alike.every((it) => it.isUpdate !== true);
    const isShared = !opensAlerts || isMass({ changes: alike, expected: batch.expected }) || awaitingAlert(appRecords, alike);
    for (const changes of isShared ? [alike] : Map.groupBy(alike, (it) => it.after.identity.bundle).values())
      effects.push(...send(appRecords, { ...telling, batch: { ...batch, changes } }, now));
  }
  return effects;
}

/** False if the rule refuses the change whatever its message says, so the change need not wait for other apps or the git host. */
export function isNewsTo(rule: Rule, change: AppChange): boolean {
  const { event, before, after, details } = change;
  if (before !== undefined && isUnsettled(before.record)) return true;
  // An app that never ran here, or that is only reported elsewhere now, gets no AppRemoved.
  if (event === "AppRemoved" && (before?.record.ran === undefined || details?.removal === "unreported")) return false;
  const harm = harmIn(change);
  return mayAskForApp(rule, after, { type: event, endsFailure: endsOwnFailure(change), ...(harm && { harm }) });
}

/**
 * True if `when` must be evaluated for the change. Once `when` has accepted the start of an alert or a rollout, only a new
 * failure is checked again. Otherwise a changed filter would leave an alert open.
 */
function needsAsking({ when }: Rule, { event, before }: AppChange): boolean {
  return (
    when !== null && ((event === "AppFailed" && before?.record.failure === undefined) || !(before && isUnsettled(before.record)))
  );
}

/** The record of a change that the rule does not ask for, if it needs one. */
export function unreportedRecord({ event, before, after }: AppChange): readonly ToldApp[] {
  if (event === "AppWarning") return [];
  if (after.underWay !== undefined && after.underWay !== before?.record.underWay) return [];
  if (after.failure === undefined) return [after];
  return before?.record.failure === undefined ? [{ ...after, failure: { ...after.failure, isUnreported: true } }] : [];
}

function send(appRecords: AppRecords, telling: Telling, now: number): DeliveryEffect[] {
  const { rule } = appRecords;
  const { batch, base } = telling;
  const stream = streamFor(appRecords, batch);
  followGitRepo(stream, base.gitRepo);
  followRule(stream, appStreamRule(rule));
  // An app's messages keep their order, so another stream must have sent its last one first.
  const others = batch.changes.flatMap(({ before }) => (before && before.stream !== stream ? before.stream : []));
  const unsent = others.filter((it) => isAppStream(it.identity) && it.queue.length > 0);
  for (const other of unsent) noteSiblingWait(other, undefined);
  if (unsent.length > 0) return [];
  const hasAlert = () => unsettledIn(appRecords, stream).some((it) => it.failure !== undefined);
  const opensAlert = !hasAlert();
  const escalated = isEscalated(appRecords, stream, batch.changes);
  const isWorse = !escalated && worsensAlert(appRecords, stream, batch.changes);
  keepRecords(appRecords, { records: recordsOf(batch, escalated), into: stream }, now);
  const message = messageIn(appRecords, { ...telling, stream });
  const keys = alertKeysOf(stream, { isEscalated: escalated, endsFailure: message?.endsFailure === true });
  const effects = keys.flatMap((alertKey) => {
    if (message?.appNews === undefined) return [];
    const keyed = { ...message, appNews: { ...message.appNews, alertKey } };
    const copies = meetSiblings(appRecords, { ...telling, stream, message: keyed, opensAlert, isWorse });
    return copies.flatMap((it) => queueIn(appRecords, stream, { ...keyed, appNews: { ...keyed.appNews, ...it } }));
  });
  if (!hasAlert()) noteSharedAlert(stream, undefined);
  return effects;
}

function queueIn({ state, rule }: AppRecords, stream: StreamState, message: Message): DeliveryEffect[] {
  // A message that has only waited for its siblings would otherwise have arrived by now, so nothing replaces it.
  const hasOnlyWaited = stream.queue.length === 1 && stream.front.deferredUntilMs >= message.createdMs && stream.lastError === "";
  const mayReplaceWaiting = rule.order === "latest" && !hasOnlyWaited;
  const { superseded, news } = mayReplaceWaiting ? superseding(stream, message) : { superseded: 0, news: message };
  const { overflowed } = enqueue(stream, appStreamRule(rule), news);
  state.active.add(stream);
  return [...noteUnsent("superseded", stream.key, superseded), ...noteUnsent("fellOff", stream.key, overflowed)];
}

/** The records of the batch's apps, with the fields that describe their whole alert: `isEscalated` and `expected`. */
function recordsOf(batch: Batch, escalated: boolean): readonly ToldApp[] {
  const expected = batch.event === "AppFailed" && isMass(batch) ? batch.expected.map((it) => recordKeyOf(it.after)) : [];
  return batch.changes.map(({ after }, index) => {
    const ofAlert = { ...(escalated && { isEscalated: true as const }), ...(index === 0 && expected.length > 0 && { expected }) };
    return after.failure === undefined ? after : { ...after, failure: { ...after.failure, ...ofAlert } };
  });
}

/** The message for a batch whose records are in the stream already. null if the rule does not ask for the message. */
function messageIn(
  appRecords: AppRecords,
  { batch, stream, ...sources }: Telling & { readonly stream: StreamState },
): Message | null {
  const { rule } = appRecords;
  const failing = unsettledIn(appRecords, stream).flatMap((it) => (it.failure === undefined ? [] : failingName(it)));
  const hasEnded = batch.changes.some(endsOwnFailure);
  const endsFailure = hasEnded && failing.length === 0;
  const remark = hasEnded && !endsFailure ? { remark: `Still failing: ${listNames(failing, failing.length)}` } : {};
  const changes = batch.changes.map((it) => ({ ...it, details: { ...remark, ...it.details } }));
  const message = { ...withPagesOf(rule, appMessage(changes, { ...sources, rule })), ...(endsFailure && { endsFailure }) };
  // If a new version ends the failure, a receiver that asks only for recoveries gets AppRecovered.
  const isFix = hasEnded && (batch.event === "AppDeployed" || batch.event === "AppRolledBack");
  const { rollout } = eventDocument(message);
  const event = [batch.event, ...(isFix ? (["AppRecovered"] as const) : [])].find((type) =>
    endsFailure && rule.alwaysEndsAlerts === true ? rule.events.has(type) : mayAskFor(rule, { type, endsFailure, rollout }),
  );
  if (event === undefined && endsFailure) endThreadOfFailure(stream);
  return event === undefined ? null : { ...message, event };
}

function failingName({ identity: { name }, clusterStage }: ToldApp): string {
  return clusterStage === undefined ? name : `${name} in ${clusterStage}`;
}

/** Under `order: latest` a message replaces the waiting ones about the same apps, and takes over what they would end or list. */
function superseding(stream: StreamState, message: Message): { readonly superseded: number; readonly news: Message } {
  const last = stream.queue.at(-1);
  // A pager pages nobody for a key that is still open, so a new outage must follow the resolve of the last one.
  const isNextAlert = last?.endsFailure === true && message.event === "AppFailed" && stream.rule?.pager !== undefined;
  if (last === undefined || isNextAlert || !mayReplace(last, message) || !withdrawLast(stream))
    return { superseded: 0, news: message };
  const endsFailure = last.endsFailure === true && message.event !== "AppFailed";
  const missed = isSuccess(last)
    ? last.pullRequests.filter((it) => message.pullRequests.every(({ number }) => number !== it.number))
    : [];
  const pullRequests = [...missed, ...message.pullRequests].slice(-limits.pullRequestsMax);
  const { superseded, news } = superseding(stream, { ...message, pullRequests, ...(endsFailure && { endsFailure }) });
  return { superseded: superseded + 1, news };
}

function mayReplace(waiting: Message, next: Message): boolean {
  if (!isAboutSameApps(waiting, next)) return false;
  // A success stays before other news: it was true, and nothing else would name its pull requests.
  if (isSuccess(waiting) && waiting.event !== next.event) return false;
  // A failure stays until a message repeats it or ends it.
  if (waiting.event === "AppFailed" && next.event !== "AppFailed" && next.endsFailure !== true) return false;
  return waiting.endsFailure !== true || mayReplaceEndOfAlert(waiting, next);
}

function mayReplaceEndOfAlert(waiting: Message, next: Message): boolean {
  // A pager must close the alert of an edit before an outage can call somebody under the same key, and the other way round.
  if (next.event === "AppFailed") return waiting.appNews?.harm === next.appNews?.harm;
  // Only an outcome can end the alert in place of the waiting message.
  return !isUnderWayEvent(next.event);
}

function isAboutSameApps(one: Message, other: Message): boolean {
  const appsOf = ({ appNews }: Message) => [appNews?.alertKey, appNews?.count, appNews?.listed.map((it) => it.bundle)];
  const stagesOf = ({ stages = [] }: Message) => stages.map(clusterStageIn).filter(Boolean);
  return isSameValue([appsOf(one), stagesOf(one)], [appsOf(other), stagesOf(other)]);
}

function isSuccess({ event }: Message): boolean {
  return event === "AppDeployed" || event === "AppRolledBack";
}
