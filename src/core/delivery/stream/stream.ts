import { emptyLedger } from "../../pull-requests/ledger.ts";
import type { NotificationIdentity } from "../../notification/rule.ts";
import { newQueueHead, type SendState } from "./queue-head.ts";
import { emptyJournal } from "./journal.ts";
import type { ReceivedState } from "./received.ts";
import type { StreamAttachment } from "./attachment.ts";
import type { OrphanState } from "./orphan-state.ts";
import type { ObservedState } from "./observed.ts";
import type { ReportBlockers } from "./blockers.ts";
import type { StreamQueue } from "./queue.ts";
import type { SaveState } from "./saves.ts";
import type { StreamRows } from "./rows.ts";
import type { ThreadState } from "./thread.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import type { AppReportState } from "./reported-apps.ts";
import type { AlertedReceivers } from "./alerted-receivers.ts";
import type { SiblingState } from "./siblings.ts";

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
   * (core/reports), a preview or a source (followed-subjects.ts), or the location where a cleanup stream closes marks or an
   * alert.
   */
  readonly subject: string;
}

/** A stream's state, all read-only. Each group of fields has a file in this folder, and only that file changes the group. */
export interface StreamState
  extends
    StreamAttachment,
    OrphanState,
    ObservedState,
    ReportBlockers,
    StreamQueue,
    SendState,
    SaveState,
    ReceivedState,
    StreamRows,
    ThreadState,
    AppReportState,
    AlertedReceivers,
    SiblingState {
  readonly key: string;
  readonly identity: StreamIdentity;
}

/** True if the stream has messages to send. The messages of a moved stream are sent by another shard. */
export function hasPendingMessages({ queue, orphanedFor }: StreamState): boolean {
  return queue.length > 0 && orphanedFor !== "moved";
}

/**
 * True if the stream's changes may stay unsaved for a long time: it writes a history, has no error, and is not the stream that
 * stores the GitRepo's rollout memory.
 */
export function canFlushLazily({ destinationType, rolloutMemory, lastError, stuck, orphanedFor }: StreamState): boolean {
  const isHealthy = lastError === "" && stuck === undefined && orphanedFor === "";
  return getDestinationTraits(destinationType).keepsRollouts === true && rolloutMemory === "" && isHealthy;
}

/**
 * True if the queued messages must not be sent, because the stream is an orphan: its rule or GitRepo is suspended, or its target
 * is gone (see `OrphanReason`). A target that only has no clusters ("vacant") still gets its whole queue under `order: every`.
 */
export function isStreamMuted({ orphanedFor, rule, queue }: Pick<StreamState, "orphanedFor" | "rule" | "queue">): boolean {
  if (orphanedFor === "muted" || orphanedFor === "suspended") return true;
  const isTargetGone = orphanedFor === "unreported" || (orphanedFor === "vacant" && rule?.order !== "every");
  // A target that is gone still gets the message that ends an open failure or rollout (core/reports/events/failure-gone.ts).
  const { event, endsFailure, endsRollout } = queue.at(-1) ?? {};
  const endsOpenState =
    event === "AppRemoved" || (event === "GitRepoRemoved" && (endsFailure === true || endsRollout !== undefined));
  return isTargetGone && !endsOpenState;
}

/** True if the stream must send nothing at all, not even a message that closes its marks or rows. */
export function isSendingDisabled(stream: StreamState): boolean {
  const { marksCommits, keepsRow } = getDestinationTraits(stream.destinationType);
  // Another shard sends the stream's messages.
  if (stream.orphanedFor === "moved") return true;
  // Even a muted or suspended stream closes its pending marks (reports/commits/orphan.ts).
  if (marksCommits) return false;
  if (stream.rule?.suspended === true) return true;
  // A stream whose target has no clusters left ("vacant") still sends the message that closes its comment rows.
  const isClosingRows = keepsRow && stream.orphanedFor === "vacant" && stream.queue[0]?.event === "GitRepoRemoved";
  return isStreamMuted(stream) && !isClosingRows;
}

export type ReportingRule = Pick<StreamIdentity, "notification" | "destination" | "target">;

export function buildStreamIdentity(
  { notification, destination, target }: ReportingRule,
  gitRepo: { readonly namespace: string; readonly name: string },
  subject: string,
): StreamIdentity {
  return { notification, destination, gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, target, subject };
}

export function toStreamKey(identity: StreamIdentity): string {
  const { notification } = identity;
  const prefix = `${notification.kind}/${notification.namespace}/${notification.name}/${identity.destination}`;
  const subject = identity.subject === "" ? "" : `:${identity.subject}`;
  return `${prefix}:${identity.gitRepoNamespace}/${identity.gitRepoName}:${identity.target}${subject}`;
}

export function newStream(identity: StreamIdentity): StreamState {
  return {
    key: toStreamKey(identity),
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
    stored: { possible: [], openCommits: [], unreported: [], markName: "", messageId: "", sequence: 0 },
    deployedCommit: "",
    reportedVersion: 0,
    runningUnreported: "",
    hasOpenFailure: false,
    journal: emptyJournal,
    ledger: emptyLedger,
    sequence: 0,
    installation: "",
    queue: [],
    triedSinceMs: 0,
    unanswered: null,
    toRequeue: [],
    head: newQueueHead(),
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

/**
 * Compares two copies of a stream. `sequence` takes precedence: a recreated stream is newer, although it was saved less often.
 */
export function isNewerStreamCopy(one: StreamState, other: StreamState): boolean {
  return one.sequence === other.sequence ? one.revision > other.revision : one.sequence > other.sequence;
}

/** `namespace/name` of the GitRepo that the stream is about. */
export function getStreamGitRepoName({ identity }: Pick<StreamState, "identity">): string {
  return `${identity.gitRepoNamespace}/${identity.gitRepoName}`;
}
