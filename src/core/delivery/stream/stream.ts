import type { Gate } from "../../gate/gate.ts";
import type { Revert } from "../../history/reverts.ts";
import { limits } from "../../limits.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import type { Message } from "../../message/message.ts";
import type { HostAccount } from "../../destination/account.ts";
import type { NotificationIdentity, Rule } from "../../notification/rule.ts";
import { type Head, newHead } from "./head.ts";
import { noHistory, type RolloutHistory } from "./rollout-history.ts";
import type { Standing } from "./standing.ts";
import type { ReceiverPosition } from "./receiver-position.ts";

/** Names a stream: the ordered messages for one (Notification, destination, GitRepo, target, subject). */
export interface StreamIdentity {
  readonly notification: NotificationIdentity;
  readonly destination: string;
  readonly gitRepoNamespace: string;
  readonly gitRepoName: string;
  /** "" for the unnamed target. */
  readonly target: string;
  /** "" for rollouts. Else the GitRepo itself, a bundle on a cluster or a cluster (core/news/news.ts), or a leftover's place. */
  readonly subject: string;
}

/**
 * removed: the GitRepo is gone · vacant: it has no cluster in the target · moved: another shard has it · suspended: it is
 * suspended · unreported: the Notification, destination or target is gone · muted: the rule is suspended or invalid.
 */
export type Orphaned = "removed" | "vacant" | "moved" | "unreported" | "muted" | "suspended";

export interface StreamState extends Standing {
  readonly key: string;
  readonly identity: StreamIdentity;
  /** The GitRepo's uid and repository: another uid with the same repository continues in a new epoch. */
  gitRepoUid: string;
  repo: string;
  /** The GitRepos of the group, if the stream is about a group. Known once one of them was judged. */
  memberUids: readonly string[];
  /**
   * The group's newest commit, and the GitRepos that had it (at most `limits.storedMembersMax`). If all of these are gone, the
   * commit of the other GitRepos is not a rollback.
   */
  shownBy: { readonly commit: string; readonly uids: readonly string[] };
  /** null until a Notification that has this destination is seen; afterwards the last rule that was in force. */
  rule: Rule | null;
  /** The name of the stream's marks (`markNameOf`), or "" if it has none. After a rename, the old pending marks are closed. */
  markName: string;
  /** The account that wrote the marks (`Rule.account`), kept for closing them. */
  account: HostAccount | null;
  /** The time when the stream became an orphan, and the reason. 0 and "" if it is not an orphan. */
  orphanedMs: number;
  orphanedFor: Orphaned | "";

  /**
   * The first commit seen in progress, or "". Once it is set, outcomes are news even if nothing was reported yet
   * (docs/guarantees.md#first-sight). Ranges of pull requests begin here until a commit is deployed.
   */
  origin: string;
  /** The last successful save, which must cover a message before it is sent. Numbers above `sequence` are in memory only. */
  stored: { possible: readonly ReceiverPosition[]; markName: string; messageId: string; sequence: number };
  history: RolloutHistory;

  /** The last sequence number given to a message; 0 before the first. Numbers do not start at 1 (`nextSequence`). */
  sequence: number;
  /** `latest`: the one being sent and at most one that waits. `every`: all, oldest first, bounded by count and bytes. */
  queue: Message[];
  /** The time when any process first prepared to send the head; 0 if none has yet. */
  triedSinceMs: number;
  /**
   * A withdrawn webhook message that may have arrived, or null. If the next message reports the same event, this message is sent
   * in its place, so that the receiver can recognize the repetition.
   */
  unanswered: Message | null;
  /**
   * Under `every`: the unsent, unstored messages that were queued when a former holder's late write was adopted (adopt.ts),
   * oldest first. requeue-unplaced.ts queues them again once their git relations are known. Bounded like the queue.
   */
  unplaced: Message[];
  readonly head: Head;
  /**
   * True if the last queued message has an old text (it is in flight, or see `reportsTheSame`). After its delivery the rollout is
   * judged again, or the newer text would never be sent.
   */
  isTextOutdated: boolean;
  /** The row of the last acknowledged message in a pull request's comment; null if there is none. */
  row: CommentRow | null;
  /** The row of the last acknowledged message that reported a commit as deployed. */
  deployedRow: CommentRow | null;
  /** The last few reverts, so that the row stays true when a slower stream edits the reverted pull request's comment. */
  reverts: readonly Revert[];
  /** The error from the last evaluation of the rule's `when`, or "". */
  conditionError: string;
  /** The commit that is held back because it is behind a reported commit or diverged from it, or "". */
  staleCommit: string;
  /** The time when the stream began to wait for git history; Infinity if it does not wait. A webhook waits at most `maxHold`. */
  awaitsHistorySinceMs: number;
  /** Set while a report is overdue (core/held-back.ts). It is stored, so that `explain` can show it. */
  heldBack: { readonly cause: string; readonly reason: string; readonly sinceMs: number } | undefined;
  /** Messages that fell off a full `every` queue or were given up. */
  dropped: number;
  lastSentMs: number;
  lastError: string;
  /** The rollout's memory, serialized by core/rollout and opaque here. */
  rolloutMemory: string;
  /** Absent unless the destination is a gate. */
  gate?: Gate | undefined;
  /** Grows with every save. */
  revision: number;
}

/** True if the stream has messages to send. The messages of a moved stream are sent by another shard. */
export function isPending({ queue, orphanedFor }: StreamState): boolean {
  return queue.length > 0 && orphanedFor !== "moved";
}

/** True if the queued messages must not be sent. A vacant stream with `order: every` still sends its whole queue. */
export function isMuted({ orphanedFor, rule, queue }: Pick<StreamState, "orphanedFor" | "rule" | "queue">): boolean {
  if (orphanedFor === "muted" || orphanedFor === "suspended") return true;
  const isLeft = orphanedFor === "unreported" || (orphanedFor === "vacant" && rule?.order !== "every");
  // The end of a failure is still sent for a target that is gone (core/news/failure-gone.ts).
  return isLeft && !(queue.at(-1)?.event === "GitRepoRemoved" && queue.at(-1)?.endsFailure === true);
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
    memberUids: [],
    shownBy: { commit: "", uids: [] },
    repo: "",
    rule: null,
    destinationType: "",
    markName: "",
    account: null,
    orphanedMs: 0,
    orphanedFor: "",
    origin: "",
    acknowledged: null,
    possible: [],
    stored: { possible: [], markName: "", messageId: "", sequence: 0 },
    pullRequestBase: "",
    runningUnreported: "",
    hasOpenFailure: false,
    history: noHistory,
    sequence: 0,
    queue: [],
    triedSinceMs: 0,
    unanswered: null,
    unplaced: [],
    head: newHead(),
    isTextOutdated: false,
    shownText: "",
    row: null,
    deployedRow: null,
    reverts: [],
    conditionError: "",
    staleCommit: "",
    awaitsHistorySinceMs: Infinity,
    heldBack: undefined,
    dropped: 0,
    lastSentMs: 0,
    lastError: "",
    rolloutMemory: "",
    revision: 0,
  };
}

/** After a long break (no process ran, or a suspension), the head is tried for `limits.triedAgainMs` before it is given up. */
export function postponeGivingUp(stream: StreamState, now: number): void {
  if (stream.triedSinceMs === 0) return;
  stream.triedSinceMs = Math.max(stream.triedSinceMs, now - limits.giveUpMs + limits.triedAgainMs);
}

/** Compares two copies of a stream. `sequence` goes first: a recreated stream is later, although it was saved less often. */
export function isLater(one: StreamState, other: StreamState): boolean {
  return one.sequence === other.sequence ? one.revision > other.revision : one.sequence > other.sequence;
}

/** `namespace/name` of the GitRepo that the stream is about. */
export function gitRepoNameOf({ identity }: Pick<StreamState, "identity">): string {
  return `${identity.gitRepoNamespace}/${identity.gitRepoName}`;
}
