import { limits } from "../../limits.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import type { Message } from "../../message/message.ts";
import type { GitHubAccount } from "../../notification/git-hub-account.ts";
import type { NotificationIdentity, Rule } from "../../notification/rule.ts";
import { type Head, newHead } from "./head.ts";
import { noHistory, type RolloutHistory } from "./rollout-history.ts";
import type { Standing } from "./standing.ts";
import type { ReceiverPosition } from "./receiver-position.ts";

/** Names a stream: the ordered sequence of messages for one (Notification, destination, GitRepo, target), or for one subject in it. */
export interface StreamIdentity {
  readonly notification: NotificationIdentity;
  readonly destination: string;
  readonly gitRepoNamespace: string;
  readonly gitRepoName: string;
  /** "" for the unnamed target. */
  readonly target: string;
  /** What of it the stream is about, see `news.ts`: "" for its rollouts, else the GitRepo itself, one bundle on one cluster, or one cluster; or what another one left pending (`leftovers.ts`). */
  readonly subject: string;
}

/**
 * removed: the GitRepo is gone · vacant: it has no cluster in the target any more · moved: it is another shard's · unreported: nobody asks for it: the
 * Notification, its destination or its target is gone · muted: that is suspended, or invalid · suspended: the GitRepo itself is.
 */
export type Orphaned = "removed" | "vacant" | "moved" | "unreported" | "muted" | "suspended";

/** What is remembered of a stream: its standing, its queue, and what rare cases need. */
export interface StreamState extends Standing {
  readonly key: string;
  readonly identity: StreamIdentity;
  /** The GitRepo's uid and repository: another uid with the same repository goes on in a new epoch. */
  gitRepoUid: string;
  repo: string;
  /** The GitRepos that it is about, where it is about a group of them. Known once one of them was judged. */
  memberUids: readonly string[];
  /** The newest commit of the group, and those of its GitRepos that have shown it, at most `limits.storedMembersMax`: where all of these are gone, what the others show is no step back. */
  shownBy: { readonly commit: string; readonly uids: readonly string[] };
  /** null until a Notification that has this destination is seen; afterwards the last rule that was in force. */
  rule: Rule | null;
  /** Under which name its marks stand on commits (`markNameOf`); what is pending there is closed before they get another one. "" where nothing was told, or there is no such place. */
  markName: string;
  /** Who wrote there, for closing it (`Rule.account`). */
  account: GitHubAccount | null;
  /** Since when nothing feeds the stream, and why: its GitRepo or its rule is gone, it is muted, or it has to close what it left elsewhere. 0 and "" where something feeds it. */
  orphanedMs: number;
  orphanedFor: Orphaned | "";

  /**
   * The first commit that was seen in progress; "" where nothing was. From then on outcomes are news, though nothing was told yet
   * (docs/guarantees.md#first-sight), and until something is deployed the ranges of pull requests begin here.
   */
  origin: string;
  /**
   * What the last successful save says of `possible`, of where marks stand, and the id of the message that it keeps: an attempt must be covered by this.
   * `sequence`: later places are known to this process alone.
   */
  stored: { possible: readonly ReceiverPosition[]; markName: string; messageId: string; sequence: number };
  history: RolloutHistory;

  /** The place of the last message that has one; 0 before the first, which does not begin with 1 (`numbered`). */
  sequence: number;
  /** `latest`: the one being sent and at most one that waits. `every`: all, oldest first, bounded by count and bytes. */
  queue: Message[];
  /** Since when the first of the queue is about to leave or tried, by whatever process; 0 where it is not yet. */
  triedSinceMs: number;
  /**
   * A webhook's message that was on its way and is no longer said: what came of it is not known. Said again before anything else is, it is the
   * very same message, or its receiver could not tell the repetition. null where there is none.
   */
  unanswered: Message | null;
  /**
   * `every`: what was decided before a former holder's late write was taken over (adopt.ts), oldest first. Nobody has seen it, and it is not stored:
   * it gets its place, and its relation to what is told before it, as soon as history tells (requeue-unplaced.ts). As many as the queue had.
   */
  unplaced: Message[];
  readonly head: Head;
  /** What was queued last stays though the text beside its event has changed (it is on the wire, or see queue.ts, `saysTheSame`): once it is told the rollout is looked at anew, or nobody would tell the newer text. */
  isTextOutdated: boolean;
  /** What the last acknowledged message says in a pull request's comment; null where nothing was told. */
  row: CommentRow | null;
  /** The same of the last acknowledged message that said what is deployed. */
  deployedRow: CommentRow | null;
  /** Why the rule's `when` could not be asked at the last look; "" where it could. */
  conditionError: string;
  /** The commit that is held back as older than what was told; "" where none is. */
  staleCommit: string;
  /** Since when the next message waits for an answer about history; Infinity where none waits. Bounds webhooks by `maxHold`. */
  awaitsHistorySinceMs: number;
  /** Messages that fell off a full `every` queue or were given up. */
  dropped: number;
  lastSentMs: number;
  lastError: string;
  /** The rollout's memory as core/rollout wants it kept: opaque here. */
  rollout: string;
  /** Grows with every save. */
  revision: number;
}

/** True where it has something to tell; what has moved tells another shard. */
export function isPending({ queue, orphanedFor }: StreamState): boolean {
  return queue.length > 0 && orphanedFor !== "moved";
}

/** True where nobody is to hear what waits. Where the last cluster is gone, what is told in order is told to its end. */
export function isMuted({ orphanedFor, rule }: Pick<StreamState, "orphanedFor" | "rule">): boolean {
  return (
    orphanedFor === "muted" ||
    orphanedFor === "suspended" ||
    orphanedFor === "unreported" ||
    (orphanedFor === "vacant" && rule?.order !== "every")
  );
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
    conditionError: "",
    staleCommit: "",
    awaitsHistorySinceMs: Infinity,
    dropped: 0,
    lastSentMs: 0,
    lastError: "",
    rollout: "",
    revision: 0,
  };
}

/** What nobody tried for long (no process ran, or it was suspended) is not given up before it was tried for a while. */
export function postponeGivingUp(stream: StreamState, now: number): void {
  if (stream.triedSinceMs === 0) return;
  stream.triedSinceMs = Math.max(stream.triedSinceMs, now - limits.giveUpMs + limits.triedAgainMs);
}

/** Of two copies of a stream. One that ended and began anew has a later place, though it was saved less often. */
export function isLater(one: StreamState, other: StreamState): boolean {
  return one.sequence === other.sequence ? one.revision > other.revision : one.sequence > other.sequence;
}
