import { hash } from "node:crypto";
import { isWebhook } from "../../destination/kinds.ts";
import { isPager } from "../../destination/receiver.ts";
import { errorFormOf, isMany } from "../../message/chat/joined-message.ts";
import { templateContext } from "../../message/event-document.ts";
import type { Message } from "../../message/message.ts";
import { joinsOf, joinsOfNews } from "../../notification/presets/joins.ts";
import type { Preset } from "../../notification/presets/preset.ts";
import type { Rule } from "../../notification/rule.ts";
import { isTemplate } from "../../template/is-template.ts";
import { renderField } from "../../template/render-field.ts";
import { TemplateError } from "../../template/template-problem.ts";
import { type SharedAlert, type SiblingWait, causeOf, siblingNames } from "../stream/siblings.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { appPrefix } from "../stream/told-apps.ts";
import { areTogether, expectedSiblings, hasSiblingBehind } from "./expected-siblings.ts";
import { type AppNews, alertKeyOf } from "../../message/app-news.ts";

/*
 * Decides what is joined, so that people hear of a cause once. Each app's message is still filtered, queued and stored in its own
 * stream, which keeps its order and its delivery. Only two things are shared:
 *
 * - One request carries the first messages of several streams (`partsWith`).
 * - Several streams give their alert one key (`alertToShare`), and only the last end is sent (alert-ends.ts).
 */

/** A stream's first message. */
export interface Part {
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly message: Message;
}

/** What becomes of a stored message now. "leave": a sibling's message says it, so it counts as delivered. */
export type Turn = "send" | "leave" | "wait";

/** A cache, because a webhook's settings are long. */
const receivers = new WeakMap<Rule, string>();

/** A key for `facts` that is equal only within one namespace, and for one receiver with the same settings. */
export function keyAt(rule: Rule, namespace: string, facts: readonly unknown[]): string {
  const { notification, destination, target, owner, boardUrl, config } = rule;
  const receiver = receivers.get(rule) ?? digest([notification, destination, target, owner, boardUrl, config]);
  receivers.set(rule, receiver);
  return digest([receiver, namespace, facts]);
}

function digest(facts: readonly unknown[]): string {
  return hash("sha256", JSON.stringify(facts), "base64url").slice(0, 22);
}

/** Equal for messages that go the same way. A template can choose a channel by any field of the message. */
export function routeOf({ stream, rule, message }: Part): string {
  const { config } = rule;
  const templates = isWebhook(config)
    ? [config.url, config.channel ?? "", ...Object.values(config.headers)].filter(isTemplate)
    : [];
  const render = (source: string) =>
    renderField(config, { source, contentType: "text/plain", context: templateContext(message, stream.key) });
  try {
    return keyAt(rule, stream.identity.gitRepoNamespace, templates.map(render));
  } catch (error) {
    // The message goes alone, and is parked with this error.
    if (error instanceof TemplateError) return stream.key;
    throw error;
  }
}

/** The messages for one request, with `due` among them. `storedIn` gives a stream's first message if that may be sent. */
export function partsWith(state: DeliveryState, due: Part, storedIn: (stream: StreamState) => Part | undefined): readonly Part[] {
  const [cause, isLater] = [causeOf(due.message), due.message.appNews?.isLater];
  if (cause === undefined || !mayJoin(due)) return [due];
  const [kind, route] = [kindOf(due), routeOf(due)];
  const siblings = [...state.siblings.of(siblingNames.holding(cause))].flatMap((it) => storedIn(it) ?? []);
  const parts = siblings.filter((it) => mayJoin(it) && kindOf(it) === kind && routeOf(it) === route);
  // A few apps can go down together by chance, and a message shows only one error.
  const needsSameError = isLater === true && !isMany(parts.reduce((sum, it) => sum + (it.message.appNews?.count ?? 0), 0));
  const alike = needsSameError ? parts.filter((it) => errorFormOf(it.message) === errorFormOf(due.message)) : parts;
  return alike.sort((one, other) => (one.stream.key < other.stream.key ? -1 : 1));
}

/** What the message may share with its siblings, by the present rule; undefined if nothing. */
export function joinsFor({ rule, message }: Pick<Part, "rule" | "message">): Preset["joins"] {
  if (message.sharedNews !== undefined) return joinsOfNews(rule);
  return message.appNews && joinsOf(rule.config);
}

/** A refusal may be the fault of one part, which must not keep the others from their receiver. */
function mayJoin(part: Part): boolean {
  const { front } = part.stream;
  return joinsFor(part) !== undefined && front.parkedFor !== "Refused" && front.parkedFor !== "TemplateFailed";
}

/** Equal for messages of which one sentence is true. A request that has failed is repeated with the same parts. */
function kindOf({ message, rule, stream: { front } }: Part): string {
  const { event, installation, commit, appNews } = message;
  const { harm, isLater, podFault, isReduced, removal, isStillEdited, remark } = appNews ?? {};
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
    causeOf(message),
    event,
    installation,
    event === "AppRolledBack" && commit,
    details,
    // Messages that were made for a chat have one cause and different keys. A request resolves only one key.
    isPager(rule.config) && appNews?.alertKey,
    front.failures > 0 && front.leftMs,
  ]);
}

/** The alert that a new failure joins, or opens for its siblings too; undefined if the failure gets its app's own alert. */
export function alertToShare(state: DeliveryState, part: Part, wait: SiblingWait): SharedAlert | undefined {
  const { appNews } = part.message;
  if (appNews === undefined || appNews.harm === "edited") return undefined;
  const origin = digest([wait.cause, routeOf(part), part.rule.installation]);
  const open = state.siblings.find(
    siblingNames.alerting(origin),
    (it) => it.sharedAlert !== undefined && covers(it.sharedAlert, wait, appNews),
  );
  if (open !== undefined) return open.sharedAlert && { ...open.sharedAlert, escalations: undefined };
  const likely = new Set([...expectedSiblings(state, wait)].flatMap((it) => (it.isLikely ? [it.app] : []))).size;
  // A Job fails without an earlier sign, so nothing tells how many will follow.
  const isShared =
    appNews.harm === "blocked"
      ? appNews.server !== undefined || likely > 0 || hasSiblingBehind(state, wait)
      : likely > 0 && isMany(appNews.count + likely);
  return isShared ? { ...newAlert(part), origin, sinceMs: wait.sinceMs } : undefined;
}

/** An alert that no other stream can join. By default it has a key that no other alert has. */
export function newAlert({ stream: { identity }, rule, message: { createdMs } }: Part, givenKey?: string): SharedAlert {
  const key = givenKey ?? alertKeyOf(identity, `${identity.subject.slice(appPrefix.length)}+${Math.floor(createdMs / 1_000)}`);
  const id = keyAt(rule, identity.gitRepoNamespace, givenKey === undefined ? [key] : [key, createdMs]);
  return { key, id, origin: id, sinceMs: createdMs, openedMs: createdMs };
}

/** Each repository meets a broken server only with its next commit. After this time, that calls somebody again. */
const sameServerMs = 3_600_000;

/** True if a failure of the alert's cause belongs to it. An app that was well when the alert opened has a new outage. */
function covers(alert: SharedAlert, wait: SiblingWait, { server, isLater }: AppNews): boolean {
  if (server !== undefined) return wait.sinceMs <= alert.openedMs + sameServerMs;
  return areTogether(alert, wait) && (isLater !== true || wait.sinceMs <= alert.openedMs);
}
