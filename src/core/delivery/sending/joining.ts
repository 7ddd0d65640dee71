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

/*
 * Decides what is joined, so that people hear of a cause once. Each app's message is still filtered, queued and stored in its own
 * stream, which keeps its order and its delivery. Only two things are shared:
 *
 * - One request carries the first messages of several streams (`collectJoinedMessages`).
 * - Several streams give their alert one key (`selectSharedAlert`), and only the last end is sent (alert-resolves.ts).
 */

/** A stream's first message. */
export interface HeadMessage {
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly message: Message;
}

/** What becomes of a stored message now. "leave": a sibling's message says it, so it counts as delivered. */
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

/** Equal for messages that go the same way. A template can choose a channel by any field of the message. */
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
    // The message goes alone, and is parked with this error.
    if (error instanceof TemplateError) return stream.key;
    throw error;
  }
}

/** The messages for one request, with `due` among them. `getStoredHead` gives a stream's first message if that may be sent. */
export function collectJoinedMessages(
  state: DeliveryState,
  due: HeadMessage,
  getStoredHead: (stream: StreamState) => HeadMessage | undefined,
): readonly HeadMessage[] {
  const [cause, isLater] = [getMessageCause(due.message), due.message.appUpdate?.isLater];
  if (cause === undefined || !mayJoin(due)) return [due];
  const [joinKey, route] = [computeJoinKey(due), computeRouteKey(due)];
  const siblings = [...state.siblings.lookUp(siblingNames.holding(cause))].flatMap((it) => getStoredHead(it) ?? []);
  const parts = siblings.filter((it) => mayJoin(it) && computeJoinKey(it) === joinKey && computeRouteKey(it) === route);
  // A few apps can go down together by chance, and a message shows only one error.
  const needsSameError = isLater === true && !isManyApps(parts.reduce((sum, it) => sum + (it.message.appUpdate?.count ?? 0), 0));
  const matching = needsSameError
    ? parts.filter((it) => getErrorFingerprint(it.message) === getErrorFingerprint(due.message))
    : parts;
  return matching.sort((one, other) => (one.stream.key < other.stream.key ? -1 : 1));
}

/** What the message may share with its siblings, by the present rule; undefined if nothing. */
export function getJoinMode({ rule, message }: Pick<HeadMessage, "rule" | "message">): Preset["joins"] {
  if (message.sharedUpdate !== undefined) return getEventJoinMode(rule);
  return message.appUpdate && getPresetJoinMode(rule.config);
}

/** A refusal may be the fault of one part, which must not keep the others from their receiver. */
function mayJoin(pending: HeadMessage): boolean {
  const { head } = pending.stream;
  return getJoinMode(pending) !== undefined && head.parkedFor !== "Refused" && head.parkedFor !== "TemplateFailed";
}

/** Equal for messages of which one sentence is true. A request that has failed is repeated with the same parts. */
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
    // Messages that were made for a chat have one cause and different keys. A request resolves only one key.
    isPager(rule.config) && appUpdate?.alertKey,
    head.failures > 0 && head.sentMs,
  ]);
}

/** The alert that a new failure joins, or opens for its siblings too; undefined if the failure gets its app's own alert. */
export function selectSharedAlert(state: DeliveryState, pending: HeadMessage, wait: SiblingWait): SharedAlert | undefined {
  const { appUpdate } = pending.message;
  if (appUpdate === undefined || appUpdate.harm === "edited") return undefined;
  const origin = hashFacts([wait.cause, computeRouteKey(pending), pending.rule.installation]);
  const open = state.siblings.find(
    siblingNames.alerting(origin),
    (it) => it.sharedAlert !== undefined && coversFailure(it.sharedAlert, wait, appUpdate),
  );
  if (open !== undefined) return open.sharedAlert && { ...open.sharedAlert, escalations: undefined };
  const likely = new Set([...listExpectedSiblings(state, wait)].flatMap((it) => (it.isLikely ? [it.app] : []))).size;
  // A Job fails without an earlier sign, so nothing tells how many will follow.
  const isShared =
    appUpdate.harm === "blocked"
      ? appUpdate.server !== undefined || likely > 0 || hasSiblingBehind(state, wait)
      : likely > 0 && isManyApps(appUpdate.count + likely);
  return isShared ? { ...newUnsharedAlert(pending), origin, sinceMs: wait.sinceMs } : undefined;
}

/** An alert that no other stream can join. By default it has a key that no other alert has. */
export function newUnsharedAlert(
  { stream: { identity }, rule, message: { createdMs } }: HeadMessage,
  givenKey?: string,
): SharedAlert {
  const key =
    givenKey ?? buildAlertKey(identity, `${identity.subject.slice(appSubjectPrefix.length)}+${Math.floor(createdMs / 1_000)}`);
  const id = computeReceiverKey(rule, identity.gitRepoNamespace, givenKey === undefined ? [key] : [key, createdMs]);
  return { key, id, origin: id, sinceMs: createdMs, openedMs: createdMs };
}

/** Each repository meets a broken server only with its next commit. After this time, that calls somebody again. */
const sameServerMs = 3_600_000;

/** True if a failure of the alert's cause belongs to it. An app that was well when the alert opened has a new outage. */
function coversFailure(alert: SharedAlert, wait: SiblingWait, { server, isLater }: AppUpdate): boolean {
  if (server !== undefined) return wait.sinceMs <= alert.openedMs + sameServerMs;
  return areInSameCauseWindow(alert, wait) && (isLater !== true || wait.sinceMs <= alert.openedMs);
}
