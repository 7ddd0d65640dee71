import { isSameValue } from "../../fleet/same-record.ts";
import { type Change, changeStream } from "./change.ts";
import type { Queue } from "./queue.ts";
import type { Message } from "../../message/message.ts";

// Streams whose news has one cause are **siblings**. This file has what they show each other, and the names by which they find
// each other in `DeliveryState.siblings`. sending/joining.ts decides what is joined.

/** News of one app that has happened and is not queued yet, or that may come soon. */
export interface Prospect {
  /** See `AppNews.cause`. */
  readonly cause: string;
  readonly bundle: string;
  readonly sinceMs: number;
  /** False for a failure of which there is no sign yet. */
  readonly isLikely: boolean;
  /** Set for a success: the commit of its newest change. */
  readonly commit?: string | undefined;
}

/** What a GitRepo's own stream expects. */
export interface Outlook {
  /** By cause and `recordKeyOf`. */
  readonly prospects: Readonly<Record<string, Prospect>>;
  /** Equal for the GitRepos of one branch that have one receiver. */
  readonly branch: string;
  /** The last commit whose effect `prospects` has shown; "" if there was none. */
  readonly shownCommit: string;
  /** False if Fleet will not deploy a further commit within a message's wait. */
  readonly isFollowing: boolean;
  /** True while Fleet's Job runs. A changed Secret starts it without a commit. */
  readonly isApplying: boolean;
  readonly paths?: readonly string[] | undefined;
}

/** Whom the last message of an app's stream may wait for. */
export interface SiblingWait extends Pick<Prospect, "cause" | "sinceMs" | "commit">, Pick<Outlook, "branch"> {
  readonly untilMs: number;
  readonly gitRepoUid: string;
  readonly bundles: readonly string[];
  /** The commits before the message's change. Empty if no commit has caused the message. */
  readonly earlierCommits: readonly string[];
  /** The folders that the change has touched, with their parents; "all" if every GitRepo of the branch will meet the cause. */
  readonly folders: ReadonlySet<string> | "all";
  /** True for a success that something had held up. Earlier changes may have been freed with it. */
  readonly isFreed: boolean;
}

/** An alert whose key several streams have. It is stored with the message that opens it, and goes with the one that ends it. */
export interface SharedAlert {
  /** No later alert has this key, so an end that is late or repeated closes no other alert. */
  readonly key: string;
  /** The `AppNews.cause` of all its messages. */
  readonly id: string;
  /** The cause and the route of the first failure. */
  readonly origin: string;
  /** When that failure was first expected, and when it was queued. */
  readonly sinceMs: number;
  readonly openedMs: number;
  /** How many further keys this stream has opened, because its outage became worse. Absent if none. */
  readonly escalations?: number | undefined;
}

/** The first key of an alert and its further keys, each with the cause of its messages. A pager calls nobody for an open key. */
export function keysOf({
  key,
  id,
  escalations = 0,
}: SharedAlert): readonly { readonly cause: string; readonly alertKey: string }[] {
  const suffixes = Array.from({ length: escalations }, (_, index) => `+worse${index + 1}`);
  return ["", ...suffixes].map((it) => ({ cause: id + it, alertKey: key + it }));
}

/** Equal for the messages that one request may carry; undefined if the message goes alone. */
export function causeOf(message: Message | undefined): string | undefined {
  return (message?.appNews ?? message?.sharedNews)?.cause;
}

export interface Siblings {
  /** Never stored, like `siblingWait`. After a restart, a stored message waits for nobody. */
  readonly outlook?: Outlook | undefined;
  readonly siblingWait?: SiblingWait | undefined;
  readonly sharedAlert?: SharedAlert | undefined;
}

const change: Change<Siblings> = changeStream;

export function noteOutlook(stream: Siblings, outlook: Outlook | undefined): void {
  if (!isSameValue(stream.outlook, outlook)) change(stream, { outlook });
}

export function noteSiblingWait(stream: Siblings, siblingWait: SiblingWait | undefined): void {
  if (stream.siblingWait !== siblingWait) change(stream, { siblingWait });
}

export function noteSharedAlert(stream: Siblings, sharedAlert: SharedAlert | undefined): void {
  if (stream.sharedAlert !== sharedAlert) change(stream, { sharedAlert });
}

export const siblingNames = {
  /** The streams with a queued message of the cause, or with its open alert. */
  holding: (cause: string) => `holding ${cause}`,
  expecting: (cause: string) => `expecting ${cause}`,
  alerting: (origin: string) => `alerting ${origin}`,
  /** The GitRepos that have shown nothing of any commit after this one. */
  standingAt: (branch: string, commit: string) => `at ${branch} ${commit}`,
  applying: (branch: string) => `applying ${branch}`,
  /** The streams that expect a success of this commit, or have queued one. */
  succeeding: (branch: string, commit: string) => `succeeding ${branch} ${commit}`,
};

export function siblingNamesOf({ queue, outlook, siblingWait, sharedAlert }: Siblings & Queue): readonly string[] {
  const held = [...queue.flatMap((it) => causeOf(it) ?? []), ...(sharedAlert ? keysOf(sharedAlert).map((it) => it.cause) : [])];
  const names = held.map(siblingNames.holding);
  if (sharedAlert !== undefined) names.push(siblingNames.alerting(sharedAlert.origin));
  if (queue.length > 0 && siblingWait?.commit) names.push(siblingNames.succeeding(siblingWait.branch, siblingWait.commit));
  if (outlook === undefined) return names;
  if (outlook.isFollowing) names.push(siblingNames.standingAt(outlook.branch, outlook.shownCommit));
  if (outlook.isApplying) names.push(siblingNames.applying(outlook.branch));
  for (const { cause, commit } of Object.values(outlook.prospects)) {
    names.push(siblingNames.expecting(cause));
    if (commit) names.push(siblingNames.succeeding(outlook.branch, commit));
  }
  return names;
}
