import type { CommitNode, PullRequest, Repository } from "../core/git/relation.ts";
import type { MessageGitRepo } from "../core/message/message.ts";
import type { CommitState } from "../core/message/status/status-description.ts";

/** A git host, accessed with one account. test/e2e/contract/git-host.ts checks every host against this port. */
export interface GitHost<Hosted extends HostedRepository = HostedRepository> {
  /** The host's name in messages: "GitLab". */
  readonly title: string;
  /**
   * True if denied access means a wrong setting, so that streams wait for the git history until a person corrects it. False if it
   * is normal that the account cannot see some repositories.
   */
  readonly expectsAccess: boolean;
  /** Rejects without a request if the repository is on another host. `signal` aborts all requests of the result. */
  open(repository: Repository, signal: AbortSignal): Promise<Hosted>;
  /** Classifies an error from `open` or from its result. `now` is when the error was seen, in milliseconds. */
  classifyError(error: unknown, now: number): HostFailure;
}

/** One repository, for one message or query. No method retries: core/delivery does. */
export interface HostedRepository {
  /** Rejects if the repository is missing or hidden. A 404 for an object in the repository does not prove that. */
  check(): Promise<void>;
  /** True if only people who were given access can read the repository. Always makes a request. False if the host does not say. */
  isPrivate(): Promise<boolean>;
  readonly git: HostGit;
  readonly statuses: HostStatuses;
  readonly comments: HostComments;
}

export interface HostGit {
  /** The character before a pull request's number: "#" or "!". */
  readonly numberPrefix: string;
  /**
   * The relation of `head` to `base`. Unrelated histories are diverged. `commits` are those that the response happens to include.
   */
  relation(base: string, head: string): Promise<Comparison>;
  /** `isRoutine` marks a query that no report waits for. A host with a request budget may delay or reject it. */
  branchHead(branch: string, options?: { readonly isRoutine: boolean }): Promise<string>;
  defaultBranch(): Promise<string>;
  /** The commits of base..head, oldest first. Beyond `limits.rangeCommitsMax`, the oldest pages are omitted. */
  range(base: string, head: string): Promise<readonly ListedCommit[]>;
  /** Adds each commit's message, and the pull request that merged it into `branch` ("": any). Omits unknown commits. */
  describe(commits: readonly CommitNode[], branch: string): Promise<readonly FoundCommit[]>;
  /** The open pull requests from this branch, not from a fork's branch of that name. Their `mergeCommit` is their head. */
  openPullRequests(branch: string): Promise<readonly PullRequest[]>;
  /** The pull request with this number; null if there is none, or if it is not merged. */
  mergedPullRequest(number: number): Promise<PullRequest | null>;
  /**
   * The commit's diff against its first parent, or against nothing if it has none. null if the host has or may have truncated the
   * list of files, or if it exceeds our own limits (hosts/shared/file-diffs.ts).
   */
  diff(sha: string): Promise<readonly FileDiff[] | null>;
  /** The same interface, but with results stored in `cache`. A repeated query then requests only what can have changed. */
  withCache?(cache: QueryCache): HostGit;
}

/** Returns the result cached under `key` for this account and repository, or fetches and caches it. Failures are not cached. */
export type QueryCache = <Result>(key: string, fetch: () => Promise<Result>) => Promise<Result>;

export interface FileDiff {
  readonly path: string;
  /** Equal to `path`, unless the file was moved. */
  readonly oldPath: string;
  /**
   * Only the hunks: "@@" headers, and lines that begin with " ", "+" or "-". Lines are separated by LF, and keep their CR. "" if
   * no line has changed, as for a move or a new mode. null if the host gave none: the file is binary or too large.
   */
  readonly patch: string | null;
}

export interface Comparison {
  readonly relation: "same" | "ahead" | "behind" | "diverged";
  readonly commits: readonly CommitNode[];
}

export interface ListedCommit extends CommitNode {
  readonly message: string;
}

export interface FoundCommit extends ListedCommit {
  readonly author: string;
  /** See `LandedText.login`. */
  readonly login?: string | undefined;
  /** The pull request that introduced the commit. */
  readonly pullRequest: PullRequest | null;
  /** The branch into which that pull request was merged, and when. */
  readonly target?: string;
  readonly mergedMs?: number | undefined;
  /** For the last commit of a squash or a rebase: the commits of the pull request's branch, oldest first. */
  readonly ownCommits?: readonly ListedCommit[];
  /** The pull requests whose merge commit is this same commit, because they moved it to another branch by a fast-forward. */
  readonly promotions?: readonly { readonly pullRequest: PullRequest; readonly target: string }[];
  /** For a merge commit that several pull requests name as theirs, as those of a stack do: all of them, in any order. */
  readonly layers?: FoundCommit["promotions"];
}

export interface HostStatuses {
  /** The newest status of each context. */
  list(sha: string): AsyncIterable<HostStatus>;
  /** The newest status of one context, or null. The host decides whether case counts. */
  find(sha: string, context: string): Promise<HostStatus | null>;
  /** The id of the status that `find` returns; 0 if there is none. A later status of the commit has a greater id. */
  newestId(sha: string, context: string): Promise<number>;
  /** All statuses of one context, newest first, including those that a later one has replaced. */
  history(sha: string, context: string): AsyncIterable<ListedStatus>;
  /** The length of the longest link that the host accepts, if it has a limit. */
  readonly linkMax?: number;
  /** Returns the status's id; 0 if it was written, but the response was truncated. */
  write(
    sha: string,
    status: HostStatus,
    about: { readonly gitRepo: FollowedRef; readonly priority: WritePriority },
  ): Promise<number>;
}

export interface HostStatus extends CommitState {
  readonly context: string;
  /** "" for no link. */
  readonly targetUrl: string;
}

export interface ListedStatus {
  readonly id: number;
  readonly status: HostStatus;
}

export type FollowedRef = Pick<MessageGitRepo, "branch" | "revision">;

export interface HostComments {
  /** The body as the host will store it, changed so that the host runs no part of it as a command. Write only such bodies. */
  sanitizeBody(body: string): string;
  /** The comments of this account on a pull request, oldest first. */
  listOwn(pullRequest: number): AsyncIterable<OwnComment>;
  /** Returns the comment's id; null if it was written, but the response was truncated. */
  create(comment: CommentWrite): Promise<number | null>;
  /** Fails with 404 if the comment was deleted. */
  edit(id: number, comment: CommentWrite): Promise<void>;
}

export interface OwnComment {
  readonly id: number;
  readonly body: string;
}

export interface CommentWrite {
  readonly pullRequest: number;
  readonly body: string;
  readonly priority: WritePriority;
}

/**
 * From highest to lowest: a commit's outcome, the same outcome on an older commit, a pending status, one edit of a comment for
 * all unchanged GitRepos, any other write for such a GitRepo.
 */
export type WritePriority = "outcome" | "older" | "pending" | "unchangedRows" | "unchanged";

/**
 * The ways in which a request to a host can fail:
 * - noAccess: there are no usable credentials, or egress is blocked. See `code`.
 * - limited: a rate limit; wait until `untilMs`. With `isOverBudget`, our own write budget delayed the request, and other writes
 *   may continue.
 * - lost: no response, or a transient error. `mayHaveArrived` is false if it certainly had no effect. After `settledMs` the
 *   request can no longer take effect. With `isUntrusted`, the certificate's CA is unknown, and waiting does not help.
 * - refused: a retry would get the same response. `status` is an HTTP status. `only` is set if the rest of the repository still
 *   accepts writes.
 */
export type HostFailure =
  | { readonly kind: "noAccess"; readonly code: "NotInstalled" | "SecretMissing" | "EgressRefused"; readonly reason: string }
  | { readonly kind: "limited"; readonly untilMs: number; readonly isOverBudget?: true; readonly reason: string }
  | {
      readonly kind: "lost";
      readonly mayHaveArrived: boolean;
      readonly settledMs: number;
      readonly isUntrusted?: true;
      readonly reason: string;
    }
  | {
      readonly kind: "refused";
      readonly status: number;
      readonly only?: "unknownCommit" | "fullCommit" | "lockedConversation";
      readonly reason: string;
    };
