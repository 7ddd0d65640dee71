import { hash } from "node:crypto";
import type { FollowUp, WebhookConfig } from "../../destination/kinds/webhook-config.ts";
import type { DestinationConfig } from "../../notification/rule.ts";
import { isInProgressEvent } from "../../event-schema/event-types.ts";
import type { Message } from "../message.ts";

/** The values of `webhook.remember`, by name. They come from a receiver, and are untrusted. */
export type RememberedValues = Readonly<Record<string, string>>;

/** What a webhook's first request created at its receiver, such as a chat message or an issue. Later messages continue it. */
export interface WebhookThread {
  /** A hash of the configuration that `remembered` belongs to, so that the values are never sent to another URL. */
  readonly place: string;
  readonly per: FollowUp["per"];
  /** The commit whose outcome the thread shows; "" if the next message continues the thread, whatever its commit. */
  readonly commit: string;
  readonly remembered: RememberedValues;
}

type FollowUpConfig = WebhookConfig & { readonly followUp: FollowUp };

export function hasFollowUp(config: WebhookConfig): config is FollowUpConfig {
  return config.followUp !== null;
}

/** True for a webhook that posts one message for each commit, and then keeps that message up to date. */
export function editsMessageInPlace(config: DestinationConfig): boolean {
  return "followUp" in config && config.followUp?.per === "commit";
}

/** The values of the thread if the message continues it; otherwise null. */
export function getThreadValues(
  config: FollowUpConfig,
  message: Message,
  thread: WebhookThread | undefined,
): RememberedValues | null {
  if (thread?.place !== hashThreadConfig(config)) return null;
  const acceptsAnyCommit = thread.commit === "";
  return acceptsAnyCommit || thread.commit === getThreadCommit(message) ? thread.remembered : null;
}

/** With `per: failure`, only a failure starts a thread. A recovery must not open an issue. */
export function mayStartThread({ per }: FollowUp, message: Message): boolean {
  return per === "commit" || isFailureMessage(message);
}

/**
 * The thread after a message is delivered; null if the thread tracked a failure that is now resolved. A commit without an outcome
 * passes its thread on to the commit that replaces it, or the thread would show "deploying" forever.
 */
export function advanceThread(config: FollowUpConfig, message: Message, remembered: RememberedValues): WebhookThread | null {
  const { per } = config.followUp;
  const isInProgress = isInProgressEvent(message.event);
  // A failure of several apps continues after some of them have recovered.
  const isResolved = message.appUpdate === undefined ? !isInProgress && !isFailureMessage(message) : message.endsFailure === true;
  if (per === "failure" && isResolved) return null;
  const commit = per === "failure" || isInProgress ? "" : getThreadCommit(message);
  return { place: hashThreadConfig(config), per, commit, remembered };
}

export function isFailureMessage({ event, rollout }: Message): boolean {
  return rollout.failure !== null || event === "ClusterOffline";
}

/**
 * The commit whose thread a message belongs to. A rollback belongs to the older commit, as the messages before and after it do.
 */
function getThreadCommit({ commit, rolledBackTo }: Message): string {
  return rolledBackTo || commit;
}

function hashThreadConfig({ url, urlSecret, followUp: { per, remember } }: FollowUpConfig): string {
  const names = Object.keys(remember).toSorted();
  return hash("sha256", JSON.stringify([urlSecret ?? url, per, names.map((it) => [it, remember[it]])]), "base64url").slice(0, 16);
}
