import { emptyLedger } from "../../pull-requests/ledger.ts";
import type { NotificationIdentity } from "../../notification/rule.ts";
import { newFront, type Tries } from "./front.ts";
import { emptyJournal } from "./journal.ts";
import type { Received } from "./received.ts";
import type { Attachment } from "./attachment.ts";
import type { Orphanhood } from "./orphanhood.ts";
import type { Observed } from "./observed.ts";
import type { Obstacles } from "./obstacles.ts";
import type { Queue } from "./queue.ts";
import type { Saves } from "./saves.ts";
import type { Rows } from "./rows.ts";
import type { Threaded } from "./thread.ts";
import { traitsOf } from "../../destination/traits.ts";
import type { Apps } from "./told-apps.ts";
import type { Alerted } from "./alerted.ts";
import type { Siblings } from "./siblings.ts";

/** Names a stream: the ordered messages for one (Notification, destination, GitRepo, target, subject). */
export interface StreamIdentity {
  readonly notification: NotificationIdentity;
  readonly destination: string;
  readonly gitRepoNamespace: string;
  readonly gitRepoName: string;
  /** "" for the unnamed target. */
  readonly target: string;
  /**
   * What the stream is about; "" for rollouts. Other subjects are the GitRepo itself, apps, a bundle on a cluster, a cluster
   * (core/reports), a preview or a source (followed.ts), or the place where a cleanup stream closes marks or an alert.
   */
  readonly subject: string;
}

/** A stream's state, all read-only. Each group of fields has a file in this folder, and only that file changes the group. */
export interface StreamState
  extends Attachment, Orphanhood, Observed, Obstacles, Queue, Tries, Saves, Received, Rows, Threaded, Apps, Alerted, Siblings {
  readonly key: string;
  readonly identity: StreamIdentity;
}

/** True if the stream has messages to send. The messages of a moved stream are sent by another shard. */
export function isPending({ queue, orphanedFor }: StreamState): boolean {
  return queue.length > 0 && orphanedFor !== "moved";
}

/**
 * True if the stream's changes may stay unsaved for long: it writes a history, has no trouble, and is not the stream that stores
 * the GitRepo's rollout memory.
 */
export function isUnhurried({ destinationType, rolloutMemory, lastError, stuck, orphanedFor }: StreamState): boolean {
  const isCalm = lastError === "" && stuck === undefined && orphanedFor === "";
  return traitsOf(destinationType).keepsRollouts === true && rolloutMemory === "" && isCalm;
}

/** True if the queued messages must not be sent. A vacant stream with `order: every` still sends its whole queue. */
export function isMuted({ orphanedFor, rule, queue }: Pick<StreamState, "orphanedFor" | "rule" | "queue">): boolean {
  if (orphanedFor === "muted" || orphanedFor === "suspended") return true;
  const isLeft = orphanedFor === "unreported" || (orphanedFor === "vacant" && rule?.order !== "every");
  // A target that is gone still gets the message that ends an open failure or rollout (core/reports/events/failure-gone.ts).
  const { event, endsFailure, endsRollout } = queue.at(-1) ?? {};
  return isLeft && event !== "AppRemoved" && !(event === "GitRepoRemoved" && (endsFailure === true || endsRollout !== undefined));
}

/**
 * True if the stream must not send because it is moved, muted or suspended. A muted or suspended stream still closes its pending
 * marks (reports/commits/orphan.ts).
 */
export function isSilenced(stream: StreamState): boolean {
  const { marksCommits, keepsRow } = traitsOf(stream.destinationType);
  const isClosing = keepsRow && stream.orphanedFor === "vacant" && stream.queue[0]?.event === "GitRepoRemoved";
  const isMutedNow = (isMuted(stream) && !isClosing) || stream.rule?.suspended === true;
  return stream.orphanedFor === "moved" || (isMutedNow && !marksCommits);
}

export type ReportingRule = Pick<StreamIdentity, "notification" | "destination" | "target">;

export function identityOf(
  { notification, destination, target }: ReportingRule,
  gitRepo: { readonly namespace: string; readonly name: string },
  subject: string,
): StreamIdentity {
  return { notification, destination, gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, target, subject };
}

export function streamKey(identity: StreamIdentity): string {
  const { notification } = identity;
  const named = `${notification.kind}/${notification.namespace}/${notification.name}/${identity.destination}`;
  const subject = identity.subject === "" ? "" : `:${identity.subject}`;
  return `${named}:${identity.gitRepoNamespace}/${identity.gitRepoName}:${identity.target}${subject}`;
}

export function newStream(identity: StreamIdentity): StreamState {
  return {
    key: streamKey(identity),
    identity,
    gitRepoUid: "",
    app: undefined,
    memberUids: [],
    shownBy: { commit: "", uids: [] },
    repo: "",
    rule: null,
    destinationType: "",
    markName: "",
    account: null,
    owner: "",
    orphanedMs: 0,
    orphanedFor: "",
    origin: "",
    acknowledged: null,
    possible: [],
    stored: { possible: [], openCommits: [], untold: [], markName: "", messageId: "", sequence: 0 },
    deployedCommit: "",
    toldVersion: 0,
    runningUnreported: "",
    hasOpenFailure: false,
    journal: emptyJournal,
    ledger: emptyLedger,
    sequence: 0,
    installation: "",
    queue: [],
    triedSinceMs: 0,
    unanswered: null,
    unplaced: [],
    front: newFront(),
    isTextOutdated: false,
    shownText: "",
    row: null,
    deployedRow: null,
    settling: [],
    thread: null,
    conditionError: "",
    staleCommit: "",
    awaitsGitSinceMs: Infinity,
    awaitsDetailsSinceMs: Infinity,
    stuck: undefined,
    dropped: 0,
    lastSentMs: 0,
    lastError: "",
    rolloutMemory: "",
    revision: 0,
  };
}

/** Compares two copies of a stream. `sequence` goes first: a recreated stream is later, although it was saved less often. */
export function isLater(one: StreamState, other: StreamState): boolean {
  return one.sequence === other.sequence ? one.revision > other.revision : one.sequence > other.sequence;
}

/** `namespace/name` of the GitRepo that the stream is about. */
export function gitRepoNameOf({ identity }: Pick<StreamState, "identity">): string {
  return `${identity.gitRepoNamespace}/${identity.gitRepoName}`;
}
