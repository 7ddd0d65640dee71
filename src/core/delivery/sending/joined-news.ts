import { alertKeyOf } from "../../message/app-news.ts";
import type { Message, SharedNews } from "../../message/message.ts";
import { noteSharedAlert, siblingNames } from "../stream/siblings.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { type Part, type Turn, keyAt, routeOf } from "./joining.ts";

// News about clusters and repositories is joined like that about apps (joining.ts). Each cluster and each GitRepo keeps its own
// stream, and those whose trouble began together share an alert, also in a chat.

/** What a trouble has in common with its siblings. */
export interface Likeness {
  readonly facts: readonly string[];
  readonly sinceMs: number;
  /** Trouble that began further apart is another one, and so is heard although the first has not ended. */
  readonly togetherMs: number;
}

/** Lets the stream join or open the alert of a trouble, for the message that begins it. */
export function beginShare(state: DeliveryState, part: Part, { facts, sinceMs, togetherMs }: Likeness): SharedNews {
  const { stream, rule, message } = part;
  const { identity } = stream;
  const origin = keyAt(rule, identity.gitRepoNamespace, [message.event, facts, routeOf(part), rule.installation]);
  const isTogether = ({ sharedAlert }: StreamState) => Math.abs((sharedAlert?.sinceMs ?? Infinity) - sinceMs) <= togetherMs;
  const key = alertKeyOf(identity, `${identity.subject}+${Math.floor(message.createdMs / 1_000)}`);
  const opened = { key, id: keyAt(rule, identity.gitRepoNamespace, [key]), origin, sinceMs, openedMs: message.createdMs };
  const alert = stream.sharedAlert ?? state.siblings.find(siblingNames.alerting(origin), isTogether)?.sharedAlert ?? opened;
  noteSharedAlert(stream, alert);
  return { cause: alert.id, alertKey: alert.key };
}

/** Takes the stream out of its alert, for a message that begins no trouble. */
export function endShare({ stream, rule, message }: Part): SharedNews {
  const { sharedAlert, identity } = stream;
  noteSharedAlert(stream, undefined);
  if (sharedAlert !== undefined) return { cause: sharedAlert.id, alertKey: sharedAlert.key };
  return { cause: keyAt(rule, identity.gitRepoNamespace, [message.event, message.gitRepo.repo]) };
}

/** The longest wait for siblings that are being stored. */
const storingMs = 11_000;
/** The GitRepos of a repository notice its trouble within a poll, and a script deletes several clusters within this time. */
const gatherMs = 20_000;
/** Agents that come back together check in within this time. */
const returnsMs = 58_000;

/** Whether a stored message waits for its siblings. `isOnItsWay` is true for a stream whose message can soon be sent. */
export function turnOfNews(
  state: DeliveryState,
  { stream, message, isOnItsWay }: Part & { readonly isOnItsWay: (sibling: StreamState) => boolean },
  now: number,
): Turn {
  const { event, cluster, sharedNews, createdMs } = message;
  const anySibling = (test: (sibling: StreamState) => boolean) =>
    state.siblings.has(siblingNames.holding(sharedNews?.cause ?? ""), (it) => it !== stream && test(it));
  if (cluster === undefined && message.rollout.failure !== null) {
    const hasTold = (it: StreamState) => it.acknowledged?.event === event && it.sharedAlert?.id === sharedNews?.cause;
    if (anySibling(hasTold)) return "leave";
    if (anySibling((it) => state.inFlight.has(it.key))) return "wait";
  }
  if (stream.front.leftMs > 0 || stream.queue.length > 1) return "send";
  const waitMs = waitMsOf(message, { isOthersOpen: () => anySibling((it) => it.sharedAlert !== undefined) });
  return now < createdMs + waitMs || (now < createdMs + waitMs + storingMs && anySibling(isOnItsWay)) ? "wait" : "send";
}

/** Clusters that go silent together are found in one pass, so that news needs no wait. */
function waitMsOf({ event, rollout, endsFailure }: Message, { isOthersOpen }: { isOthersOpen: () => boolean }): number {
  if (event === "ClusterOnline") return endsFailure === true && isOthersOpen() ? returnsMs : 0;
  return rollout.failure !== null || event === "ClusterRemoved" ? gatherMs : 0;
}
