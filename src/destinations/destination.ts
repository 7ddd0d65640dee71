import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import type { Repository } from "../core/git/relation.ts";
import type { CommentRow } from "../core/message/comment/comment-row.ts";
import type { Message, NamedPullRequest } from "../core/message/message.ts";
import type { WebhookThread } from "../core/message/webhook/webhook-thread.ts";
import type { DestinationConfig, Rule, SecretReference } from "../core/notification/rule.ts";
import type { HttpRequest, HttpResponse } from "../http/request.ts";
import type { GitHost, HostedRepository } from "../ports/git-host.ts";
import type { HistoryStore } from "../ports/ports.ts";
import type { OtherWriterDetector } from "./other-writers.ts";

/** All I/O of a destination. `replay` and `render` pass their own implementation, to run the same `apply` without a network. */
export interface DestinationIo<Hosted extends HostedRepository = HostedRepository> {
  /** The git host of the destination's account. */
  readonly host: GitHost<Hosted>;
  /** The only HTTP client for webhooks (http/client). Never follows redirects, and limits the size of the response. */
  http(request: HttpRequest, signal: AbortSignal): Promise<HttpResponse>;
  /** Reads a Secret with a GET on each use; throws `SecretMissingError`. Returns `maskedSecret` in a dry run. */
  readSecret(reference: SecretReference, signal: AbortSignal): Promise<string>;
  now(): number;
  /** Runs `work` with exclusive access to the slot (one write at a time), and passes it the slot's cached content. */
  withSlot<T>(slot: string, work: (memory: SlotMemory) => Promise<T>): Promise<T>;
  /** Only `run` sets this. Other commands do not write for long enough to detect another writer. */
  readonly otherWriters?: OtherWriterDetector;
  /** `send` has none, because a test message must not be recorded as a rollout. */
  readonly histories?: HistoryStore;
  /** The rows for the pull request from all streams of this Notification × destination. */
  getRows(pullRequest: NamedPullRequest): readonly CommentRow[] | Promise<readonly CommentRow[]>;
  /**
   * Whether an error that was read back from the host may be written again. Absent if it always may. The message and the rows
   * need no such check (withhold-errors.ts).
   */
  readonly mayShowErrors?: () => Promise<boolean>;
}

/** This process's cache for a slot: a fingerprint of the last acknowledged content, or null if it must be read from the host. */
export interface SlotMemory {
  get(): string | null;
  set(hash: string | null): void;
  /**
   * The time until which a write with a lost response may still take effect, in milliseconds since the epoch; 0 if there is none.
   */
  settledMs(): number;
  settle(ms: number): void;
}

export interface Attempt<Config extends DestinationConfig = DestinationConfig> {
  readonly rule: Rule;
  readonly config: Config;
  readonly message: Message;
  readonly stream: string;
  readonly instance: Instance;
  /** null if the GitRepo's `repo` names no repository on a host. */
  readonly repository: Repository | null;
  /** True if an earlier attempt may have arrived: read before writing. */
  readonly verify: boolean;
  /** See `Send.keepsPending`. */
  readonly keepsPending?: boolean | undefined;
  /** The thread that a webhook's last delivered message stored for follow-ups. */
  readonly thread?: WebhookThread | undefined;
  /** See `Send`. */
  readonly pendingCommits?: readonly string[] | undefined;
}

/** Identifies this installation among others that report to the same repositories. */
export interface Instance {
  /** `SIGNALMAN_NAME`, "" by default. */
  readonly name: string;
  /** The uid of the cluster in which the installation began. */
  readonly cluster: string;
  /** The uid of the cluster in which it runs now. It differs after a restore into another cluster. */
  readonly currentCluster?: string;
  readonly shard: string;
}

/** A destination is one idempotent function, which delivers the message and returns the outcome. */
export interface Destination<Config extends DestinationConfig, Hosted extends HostedRepository = HostedRepository> {
  apply(attempt: Attempt<Config>, io: DestinationIo<Hosted>, signal: AbortSignal): Promise<SendOutcome>;
  /**
   * The texts that `apply` would take from the message; by default the whole message. They are only compared, so that an error
   * that is not shown costs no request for the repository's visibility.
   */
  getContent?(attempt: Attempt<Config>): object;
}
