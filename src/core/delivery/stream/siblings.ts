import { isSameValue } from "../../fleet/same-record.ts";
import { type Change, changeStream } from "./change.ts";
import type { StreamQueue } from "./queue.ts";
import type { Message } from "../../message/message.ts";

// Streams whose updates have the same cause are **siblings**. This file has the state that they read from each other, and the
// names under which they are indexed in `DeliveryState.siblings`. sending/joining.ts decides what is joined.

/** An update of one app that has happened but is not queued yet, or that may happen soon. */
export interface ExpectedUpdate {
  /** See `AppUpdate.cause`. */
  readonly cause: string;
  readonly bundle: string;
  readonly sinceMs: number;
  /** False for a failure of which there is no sign yet. */
  readonly isLikely: boolean;
  /** Set for a success: the commit of its newest change. */
  readonly commit?: string | undefined;
}

/** The updates that a GitRepo's own stream expects. */
export interface UpdateForecast {
  /** By cause and `getAppRecordKey`. */
  readonly expected: Readonly<Record<string, ExpectedUpdate>>;
  /** Equal for the GitRepos of one branch that have one receiver. */
  readonly branch: string;
  /** The last commit whose effects have appeared in the expected updates; "" if there was none. */
  readonly shownCommit: string;
  /** False if Fleet will not deploy a further commit within a message's wait. */
  readonly isFollowing: boolean;
  /** True while Fleet's Job runs. A changed Secret starts it without a commit. */
  readonly isApplying: boolean;
  readonly paths?: readonly string[] | undefined;
}

/** Identifies the siblings that the last message of an app's stream may wait for. */
export interface SiblingWait extends Pick<ExpectedUpdate, "cause" | "sinceMs" | "commit">, Pick<UpdateForecast, "branch"> {
  readonly untilMs: number;
  readonly gitRepoUid: string;
  readonly bundles: readonly string[];
  /** The commits before the message's change. Empty if no commit has caused the message. */
  readonly earlierCommits: readonly string[];
  /** The folders that the change has touched, with their parents; "all" if the cause will affect every GitRepo of the branch. */
  readonly folders: ReadonlySet<string> | "all";
  /** True for a success that had been blocked. Earlier changes may have been unblocked with it. */
  readonly isUnblocked: boolean;
}

/**
 * An alert whose key several streams use. It is stored with the message that opens it, and removed with the one that resolves it.
 */
export interface SharedAlert {
  /** No later alert has this key, so a late or repeated resolve closes no other alert. */
  readonly key: string;
  /** The `AppUpdate.cause` of all its messages. */
  readonly id: string;
  /** The cause and the route of the first failure. */
  readonly origin: string;
  /** When that failure was first expected, and when it was queued. */
  readonly sinceMs: number;
  readonly openedMs: number;
  /** How many further keys this stream has opened, because its outage became worse. Absent if none. */
  readonly escalations?: number | undefined;
}

/**
 * The first key of an alert and its escalation keys, each with the cause of its messages. A pager does not page again for an open
 * key.
 */
export function listSharedAlertKeys({
  key,
  id,
  escalations = 0,
}: SharedAlert): readonly { readonly cause: string; readonly alertKey: string }[] {
  const suffixes = Array.from({ length: escalations }, (_, index) => `+worse${index + 1}`);
  return ["", ...suffixes].map((it) => ({ cause: id + it, alertKey: key + it }));
}

/** Equal for the messages that one request may carry; undefined if the message is sent alone. */
export function getMessageCause(message: Message | undefined): string | undefined {
  return (message?.appUpdate ?? message?.sharedUpdate)?.cause;
}

export interface SiblingState {
  /** Never stored, like `siblingWait`. After a restart, a stored message does not wait for siblings. */
  readonly forecast?: UpdateForecast | undefined;
  readonly siblingWait?: SiblingWait | undefined;
  readonly sharedAlert?: SharedAlert | undefined;
}

const change: Change<SiblingState> = changeStream;

export function setForecast(stream: SiblingState, forecast: UpdateForecast | undefined): void {
  if (!isSameValue(stream.forecast, forecast)) change(stream, { forecast });
}

export function setSiblingWait(stream: SiblingState, siblingWait: SiblingWait | undefined): void {
  if (stream.siblingWait !== siblingWait) change(stream, { siblingWait });
}

export function setSharedAlert(stream: SiblingState, sharedAlert: SharedAlert | undefined): void {
  if (stream.sharedAlert !== sharedAlert) change(stream, { sharedAlert });
}

export const siblingNames = {
  /** The streams with a queued message of the cause, or with its open alert. */
  holding: (cause: string) => `holding ${cause}`,
  expecting: (cause: string) => `expecting ${cause}`,
  alerting: (origin: string) => `alerting ${origin}`,
  /** The GitRepos that show no effect yet of any commit after this one. */
  stillAt: (branch: string, commit: string) => `at ${branch} ${commit}`,
  applying: (branch: string) => `applying ${branch}`,
  /** The streams that expect a success of this commit, or have queued one. */
  succeeding: (branch: string, commit: string) => `succeeding ${branch} ${commit}`,
};

export function listSiblingNames({ queue, forecast, siblingWait, sharedAlert }: SiblingState & StreamQueue): readonly string[] {
  const held = [
    ...queue.flatMap((it) => getMessageCause(it) ?? []),
    ...(sharedAlert ? listSharedAlertKeys(sharedAlert).map((it) => it.cause) : []),
  ];
  const names = held.map(siblingNames.holding);
  if (sharedAlert !== undefined) names.push(siblingNames.alerting(sharedAlert.origin));
  if (queue.length > 0 && siblingWait?.commit) names.push(siblingNames.succeeding(siblingWait.branch, siblingWait.commit));
  if (forecast === undefined) return names;
  if (forecast.isFollowing) names.push(siblingNames.stillAt(forecast.branch, forecast.shownCommit));
  if (forecast.isApplying) names.push(siblingNames.applying(forecast.branch));
  for (const { cause, commit } of Object.values(forecast.expected)) {
    names.push(siblingNames.expecting(cause));
    if (commit) names.push(siblingNames.succeeding(forecast.branch, commit));
  }
  return names;
}
