import { hash } from "node:crypto";
import { isWebhook } from "../../destination/kinds.ts";
import { isPager } from "../../destination/receiver.ts";
import { getErrorFingerprint, isManyApps } from "../../message/chat/joined-message.ts";
import { buildTemplateContext } from "../../message/event-document.ts";
import type { Message } from "../../message/message.ts";
import { getPresetJoinMode, getEventJoinMode } from "../../notification/presets/joins.ts";
import type { Preset } from "../../notification/presets/preset.ts";
import type { Rule } from "../../notification/rule.ts";
import { isTemplate } from "../../template/is-template.ts";
import { renderField } from "../../template/render-field.ts";
import { TemplateError } from "../../template/template-problem.ts";
import { type SharedAlert, type SiblingWait, getMessageCause, siblingNames } from "../stream/siblings.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { appSubjectPrefix } from "../stream/reported-apps.ts";
import { areInSameCauseWindow, listExpectedSiblings, hasSiblingBehind } from "./expected-siblings.ts";
import { type AppUpdate, buildAlertKey } from "../../message/app-update.ts";

/**
 * Decides which messages are joined, so that each cause is reported once. Each app's message is still filtered, queued and stored
 * in its own stream, which guarantees its order and delivery. Only two things are shared:
 * - One request carries the first messages of several streams (`collectJoinedMessages`).
 * - Several streams use the same alert key (`selectSharedAlert`), and only the last resolve is sent (alert-resolves.ts).
 *
 * For example, one commit breaks ten apps. Each app's stream queues an AppFailed, and Slack gets one message with ten **parts**.
 * Streams whose messages have the same cause are **siblings**.
 */

/** A stream's first message, with the stream and its rule. */
export interface HeadMessage {
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly message: Message;
}

/** What to do with a stored message now. "leave": a sibling's message reports the same, so this one counts as delivered. */
export type SendAction = "send" | "leave" | "wait";

/** A cache, because a webhook's settings are long. */
const receiverDigests = new WeakMap<Rule, string>();

/** A key for `facts` that is equal only within one namespace, and for one receiver with the same settings. */
export function computeReceiverKey(rule: Rule, namespace: string, facts: readonly unknown[]): string {
  const { notification, destination, target, owner, boardUrl, config } = rule;
  const receiver = receiverDigests.get(rule) ?? hashFacts([notification, destination, target, owner, boardUrl, config]);
  receiverDigests.set(rule, receiver);
  return hashFacts([receiver, namespace, facts]);
}

function hashFacts(facts: readonly unknown[]): string {
  return hash("sha256", JSON.stringify(facts), "base64url").slice(0, 22);
}

/**
 * Equal for messages that go to the same URL and channel, with the same headers. A template can select these by any field of the
 * message.
 */
export function computeRouteKey({ stream, rule, message }: HeadMessage): string {
  const { config } = rule;
  const templates = isWebhook(config)
    ? [config.url, config.channel ?? "", ...Object.values(config.headers)].filter(isTemplate)
    : [];
  const render = (source: string) =>
    renderField(config, { source, contentType: "text/plain", context: buildTemplateContext(message, stream.key) });
  try {
    return computeReceiverKey(rule, stream.identity.gitRepoNamespace, templates.map(render));
  } catch (error) {
    // The message is not joined, and is later parked with this error.
    if (error instanceof TemplateError) return stream.key;
    throw error;
  }
}

/** Returns the messages for one request, including `due`. `getStoredHead` returns a stream's first message if it may be sent. */
export function collectJoinedMessages(
  state: DeliveryState,
  due: HeadMessage,
  getStoredHead: (stream: StreamState) => HeadMessage | undefined,
): readonly HeadMessage[] {
  const cause = getMessageCause(due.message);
  if (cause === undefined || !mayJoin(due)) return [due];
  const joinKey = computeJoinKey(due);
  const route = computeRouteKey(due);
  const siblings = [...state.siblings.lookUp(siblingNames.holding(cause))].flatMap((it) => getStoredHead(it) ?? []);
  const parts = siblings.filter((it) => mayJoin(it) && computeJoinKey(it) === joinKey && computeRouteKey(it) === route);
  // A few apps that had been running (`isLater`) can fail together by chance. A message shows only one error, so such apps are
  // joined only if their errors are equal.
  const appCount = parts.reduce((sum, it) => sum + (it.message.appUpdate?.count ?? 0), 0);
  const needsSameError = due.message.appUpdate?.isLater === true && !isManyApps(appCount);
  const matching = needsSameError
    ? parts.filter((it) => getErrorFingerprint(it.message) === getErrorFingerprint(due.message))
    : parts;
  return matching.sort((one, other) => (one.stream.key < other.stream.key ? -1 : 1));
}

/** What the message may share with its siblings under the current rule; undefined if nothing. */
export function getJoinMode({ rule, message }: Pick<HeadMessage, "rule" | "message">): Preset["joins"] {
  if (message.sharedUpdate !== undefined) return getEventJoinMode(rule);
  return message.appUpdate && getPresetJoinMode(rule.config);
}

/** A rejected message is retried alone: it may have caused the rejection of a joined message, and must not block the others. */
function mayJoin(pending: HeadMessage): boolean {
  const { head } = pending.stream;
  return getJoinMode(pending) !== undefined && head.parkedFor !== "Refused" && head.parkedFor !== "TemplateFailed";
}

/** Equal for messages that one sentence can describe. Each `a && b` adds the fact `b` to the key only in the case `a`. */
function computeJoinKey({ message, rule, stream: { head } }: HeadMessage): string {
  const { event, installation, commit, appUpdate } = message;
  const { harm, isLater, podFault, isReduced, removal, isStillEdited, remark } = appUpdate ?? {};
  const details = [
    isLater,
    podFault,
    isReduced,
    removal,
    isStillEdited,
    harm !== "blocked" && remark,
    event === "AppFailed" && harm,
  ];
  return JSON.stringify([
    getMessageCause(message),
    event,
    installation,
    event === "AppRolledBack" && commit,
    details,
    // Messages that were created for a chat have the same cause but different keys. A request resolves only one key.
    isPager(rule.config) && appUpdate?.alertKey,
    // The parts of a failed request have the same `sentMs`, so they are retried together, and without new parts.
    head.failures > 0 && head.sentMs,
  ]);
}

/** The alert that a new failure joins, or opens for its siblings too; undefined if the failure gets its app's own alert. */
export function selectSharedAlert(state: DeliveryState, pending: HeadMessage, wait: SiblingWait): SharedAlert | undefined {
  const { appUpdate } = pending.message;
  // "edited": the app's resources are ready, and only differ from git.
  if (appUpdate === undefined || appUpdate.harm === "edited") return undefined;
  const origin = hashFacts([wait.cause, computeRouteKey(pending), pending.rule.installation]);
  const open = state.siblings.find(
    siblingNames.alerting(origin),
    (it) => it.sharedAlert !== undefined && coversFailure(it.sharedAlert, wait, appUpdate),
  );
  // `escalations` counts the further keys that one stream has opened, so a new member starts without them.
  if (open !== undefined) return open.sharedAlert && { ...open.sharedAlert, escalations: undefined };
  if (!expectsMoreFailures(state, appUpdate, wait)) return undefined;
  return { ...newUnsharedAlert(pending), origin, sinceMs: wait.sinceMs };
}

/** True if enough other apps are expected to fail for the same cause that the first failure opens an alert for them all. */
function expectsMoreFailures(state: DeliveryState, { harm, server, count }: AppUpdate, wait: SiblingWait): boolean {
  const likelyCount = new Set([...listExpectedSiblings(state, wait)].flatMap((it) => (it.isLikely ? [it.app] : []))).size;
  // "blocked" is a failure of Fleet's Job. A Job fails without warning, so the number of failures that will follow cannot be
  // predicted. Any sign of another failure is then enough: a broken server, an expected failure, or a GitRepo that is behind.
  if (harm === "blocked") return server !== undefined || likelyCount > 0 || hasSiblingBehind(state, wait);
  return likelyCount > 0 && isManyApps(count + likelyCount);
}

/**
 * An alert that no other failure can join, because its `origin`, by which `selectSharedAlert` finds alerts, is its own id. By
 * default its key has the app's name and the time, so that no other alert has it.
 */
export function newUnsharedAlert(
  { stream: { identity }, rule, message: { createdMs } }: HeadMessage,
  givenKey?: string,
): SharedAlert {
  const key =
    givenKey ?? buildAlertKey(identity, `${identity.subject.slice(appSubjectPrefix.length)}+${Math.floor(createdMs / 1_000)}`);
  const id = computeReceiverKey(rule, identity.gitRepoNamespace, givenKey === undefined ? [key] : [key, createdMs]);
  return { key, id, origin: id, sinceMs: createdMs, openedMs: createdMs };
}

/** A broken server affects each repository only at its next commit. After this time, such a failure opens a new alert. */
const sameServerMs = 3_600_000;

/**
 * True if a failure with the alert's cause belongs to the alert. An app that was healthy when the alert opened has a new outage.
 */
function coversFailure(alert: SharedAlert, wait: SiblingWait, { server, isLater }: AppUpdate): boolean {
  // `server` is set if Fleet's Job could not use a host, and no change caused that.
  if (server !== undefined) return wait.sinceMs <= alert.openedMs + sameServerMs;
  return areInSameCauseWindow(alert, wait) && (isLater !== true || wait.sinceMs <= alert.openedMs);
}
