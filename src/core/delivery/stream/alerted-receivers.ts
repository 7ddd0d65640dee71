import { isPager } from "../../destination/receiver.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import type { Message } from "../../message/message.ts";
import type { WebhookThread } from "../../message/webhook/webhook-thread.ts";
import { isPlatformNamespace } from "../../notification/resolving/repository-policy.ts";
import { type Rule, getRuleAuthor } from "../../notification/rule.ts";
import { type Change, changeStream } from "./change.ts";
import type { StreamQueue } from "./queue.ts";

/** The space that a full queue leaves for these records in a Delivery. A receiver that would exceed it is not recorded. */
const alertedBytesMax = 16_384;

/**
 * A webhook's receiver, with what is needed to rebuild its rule after the configuration has changed (core/state/previous-rule.ts).
 * All configured fields are validated again before they are used.
 */
export interface AlertedReceiver {
  /** Each override's spec for the destination, in the order in which the overrides are applied. */
  readonly overrides: readonly { readonly name: string; readonly written: { readonly webhook?: unknown } }[];
  /** Set if the first override added the destination, so there is no default above it. */
  readonly isAdded?: true | undefined;
  /** Set for a cluster, whose stream has no target of its own. */
  readonly target?: string | undefined;
  /** `Rule.pager`. It is omitted for a ClusterNotification in a tenant's namespace, because a tenant may read its Deliveries. */
  readonly pager?: object | undefined;
  /** With `pager`: the hash of the secret values that were sent to it. A cleanup stream has it only for `Rule.secretsHash`. */
  readonly secretsHash?: string | undefined;
  /** Set if the receiver is not a pager, so nobody was paged there. */
  readonly isMessageOnly?: true | undefined;
  readonly thread?: WebhookThread | undefined;
}

export interface AlertedReceivers {
  /**
   * The receivers that may have received a failure, but neither its resolve nor a copy of that. No two have the same
   * `getAlertedReceiverKey`.
   */
  readonly alerted?: readonly AlertedReceiver[] | undefined;
}

const change: Change<AlertedReceivers> = changeStream;

export function buildAlertedReceiver(
  rule: Rule,
  { gitRepoNamespace, gitRepoName }: Readonly<Record<"gitRepoNamespace" | "gitRepoName", string>>,
): AlertedReceiver {
  const isAdded = getRuleAuthor(rule).name !== rule.notification.name;
  // A level is one Notification in the chain of overrides. Unless an override added the destination, the first spec is the
  // default.
  const specs = (rule.levels ?? []).flatMap(({ notification: { name }, configured }) =>
    configured ? { name, written: configured } : [],
  );
  const mayStorePager = rule.notification.kind === "Notification" || isPlatformNamespace(gitRepoNamespace);
  return {
    ...(isAdded ? { overrides: specs, isAdded } : { overrides: specs.slice(1) }),
    ...(gitRepoName === "" && { target: rule.target }),
    ...(rule.pager === undefined ? { isMessageOnly: true } : mayStorePager && { pager: rule.pager }),
  };
}

/** Identifies the overrides and the target that produced the request. The key stays the same if one of them is edited. */
export function getReceiverLevelsKey({ overrides, target }: AlertedReceiver): string {
  const names = overrides.flatMap((it) => (it.written.webhook === undefined ? [] : it.name)).join(",");
  return target ? `${names}/${target}` : names;
}

/**
 * Identifies a receiver. An edit of the destination changes the key only for a pager. A chat or a program has no alert to
 * resolve, so nothing is sent to its previous address.
 */
export function getAlertedReceiverKey(receiver: AlertedReceiver): string {
  return getReceiverLevelsKey(receiver) + (receiver.pager === undefined ? "" : `#${toShortHash(JSON.stringify(receiver.pager))}`);
}

export function addAlertedReceiver(stream: AlertedReceivers, receiver: AlertedReceiver): void {
  const alerted = [
    ...(stream.alerted ?? []).filter((it) => getAlertedReceiverKey(it) !== getAlertedReceiverKey(receiver)),
    receiver,
  ];
  if (Buffer.byteLength(JSON.stringify(alerted)) <= alertedBytesMax) change(stream, { alerted });
}

/** Removes all receivers except those in `kept`. */
export function clearAlertedReceivers(stream: AlertedReceivers, kept: readonly AlertedReceiver[] = []): void {
  if (stream.alerted !== undefined) change(stream, { alerted: kept.length === 0 ? undefined : kept });
}

/** True if the message resolves a failure or an offline cluster. */
export function isResolveMessage(message: Message | undefined): boolean {
  return message?.endsFailure === true || message?.event === "ClusterOnline" || message?.event === "ClusterRemoved";
}

/** True if a pager may have an alert of the stream open. */
export function hasPaged({ alerted = [] }: AlertedReceivers): boolean {
  return alerted.some((it) => it.isMessageOnly !== true);
}

/** True if the destination has become a pager since the stream's failure was sent, so that the failure has paged nobody. */
export function needsToPage(stream: AlertedReceivers & StreamQueue, { config }: Rule): boolean {
  return stream.alerted !== undefined && stream.queue.length === 0 && !hasPaged(stream) && isPager(config);
}
