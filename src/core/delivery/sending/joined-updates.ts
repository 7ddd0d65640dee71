import { buildAlertKey } from "../../message/app-update.ts";
import type { Message, SharedUpdate } from "../../message/message.ts";
import { setSharedAlert, siblingNames } from "../stream/siblings.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { type HeadMessage, type SendAction, computeReceiverKey, computeRouteKey } from "./joining.ts";

// Updates about clusters and repositories are joined like updates about apps (joining.ts). Each cluster and each GitRepo keeps
// its own stream. Streams whose problems began at about the same time share an alert, even in a chat.

/** What problems must have in common to share an alert. */
export interface JoinCriteria {
  readonly facts: readonly string[];
  readonly sinceMs: number;
  /** A problem that began further apart than this is a separate one, and is reported even if the first is not resolved. */
  readonly windowMs: number;
}

/**
 * Adds the stream to the shared alert of a problem, or opens that alert. Call it for the message that first reports the problem.
 */
export function joinSharedAlert(
  state: DeliveryState,
  pending: HeadMessage,
  { facts, sinceMs, windowMs }: JoinCriteria,
): SharedUpdate {
  const { stream, rule, message } = pending;
  const { identity } = stream;
  const origin = computeReceiverKey(rule, identity.gitRepoNamespace, [
    message.event,
    facts,
    computeRouteKey(pending),
    rule.installation,
  ]);
  const isInWindow = ({ sharedAlert }: StreamState) => Math.abs((sharedAlert?.sinceMs ?? Infinity) - sinceMs) <= windowMs;
  const key = buildAlertKey(identity, `${identity.subject}+${Math.floor(message.createdMs / 1_000)}`);
  const opened = {
    key,
    id: computeReceiverKey(rule, identity.gitRepoNamespace, [key]),
    origin,
    sinceMs,
    openedMs: message.createdMs,
  };
  const alert = stream.sharedAlert ?? state.siblings.find(siblingNames.alerting(origin), isInWindow)?.sharedAlert ?? opened;
  setSharedAlert(stream, alert);
  return { cause: alert.id, alertKey: alert.key };
}

/** Removes the stream from its shared alert. Call it for a message that reports no new problem. */
export function leaveSharedAlert({ stream, rule, message }: HeadMessage): SharedUpdate {
  const { sharedAlert, identity } = stream;
  setSharedAlert(stream, undefined);
  if (sharedAlert !== undefined) return { cause: sharedAlert.id, alertKey: sharedAlert.key };
  return { cause: computeReceiverKey(rule, identity.gitRepoNamespace, [message.event, message.gitRepo.repo]) };
}

/** The longest wait for siblings that are being stored. */
const storingWaitMaxMs = 11_000;
/**
 * Within this time, all GitRepos of a repository have polled and detected its problem, and a script has deleted several clusters.
 */
const gatherMs = 20_000;
/** Agents that reconnect together check in within this time. */
const reconnectWindowMs = 58_000;

/**
 * Decides whether a stored message waits for its siblings. `isAlmostReady` is true for a stream whose message can soon be sent.
 */
export function decideSharedUpdateAction(
  state: DeliveryState,
  { stream, message, isAlmostReady }: HeadMessage & { readonly isAlmostReady: (sibling: StreamState) => boolean },
  now: number,
): SendAction {
  const { event, cluster, sharedUpdate, createdMs } = message;
  const hasSibling = (test: (sibling: StreamState) => boolean) =>
    state.siblings.has(siblingNames.holding(sharedUpdate?.cause ?? ""), (it) => it !== stream && test(it));
  // A problem of a whole repository is reported once, by the first of its GitRepos' streams.
  if (cluster === undefined && message.rollout.failure !== null) {
    const hasReported = (it: StreamState) => it.acknowledged?.event === event && it.sharedAlert?.id === sharedUpdate?.cause;
    if (hasSibling(hasReported)) return "leave";
    if (hasSibling((it) => state.inFlight.has(it.key))) return "wait";
  }
  const isRetry = stream.head.sentMs > 0;
  const blocksLaterMessages = stream.queue.length > 1;
  if (isRetry || blocksLaterMessages) return "send";
  const waitMs = getSiblingWaitMs(message, { hasOpenSibling: () => hasSibling((it) => it.sharedAlert !== undefined) });
  if (now < createdMs + waitMs) return "wait";
  return now < createdMs + waitMs + storingWaitMaxMs && hasSibling(isAlmostReady) ? "wait" : "send";
}

/**
 * How long a message waits for siblings to appear. A reconnected cluster waits while other clusters of its alert are still
 * offline. Clusters that go offline together are detected in the same step, so their messages need no wait.
 */
function getSiblingWaitMs(
  { event, rollout, endsFailure }: Message,
  { hasOpenSibling }: { hasOpenSibling: () => boolean },
): number {
  if (event === "ClusterOnline") return endsFailure === true && hasOpenSibling() ? reconnectWindowMs : 0;
  return rollout.failure !== null || event === "ClusterRemoved" ? gatherMs : 0;
}
