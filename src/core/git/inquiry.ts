import { limits } from "../limits.ts";
import { repositoryKey } from "./parse-repository.ts";
import type { Repository } from "./relation.ts";

/** A question to the host of a repository. `tenant` is set if it comes from a namespace's own `KnownGit`. */
export type Inquiry = Question & { readonly tenant?: string };

type Question =
  | { readonly kind: "relation"; readonly repository: Repository; readonly base: string; readonly head: string }
  | { readonly kind: "branchHead"; readonly repository: Repository; readonly branch: string; readonly isRoutine?: true }
  | { readonly kind: "openPullRequests"; readonly repository: Repository; readonly branch: string }
  | { readonly kind: "commit"; readonly repository: Repository; readonly commit: string }
  | { readonly kind: "pullRequest"; readonly repository: Repository; readonly number: number }
  | {
      readonly kind: "pullRequests";
      readonly repository: Repository;
      readonly base: string;
      readonly head: string;
      readonly branch: string;
      /** True if the originals of cherry-picked commits are wanted too. */
      readonly withOriginals?: boolean;
    };

/** True if no report waits for the answer. Routine questions have their own queue and retry delays, so they delay no report. */
export function isRoutine(inquiry: Inquiry): boolean {
  return inquiry.kind === "branchHead" && inquiry.isRoutine === true;
}

/** True if the question is not about the order of commits. Such questions have their own queue, so they block no comparison. */
export function isOfDetails({ kind }: Inquiry): boolean {
  return kind !== "relation" && kind !== "branchHead";
}

/** Equal for two questions that have the same answer. */
export function inquiryKey(inquiry: Inquiry): string {
  const repository = repositoryKey(inquiry.repository);
  if (inquiry.kind === "branchHead" || inquiry.kind === "openPullRequests")
    return `${inquiry.kind} ${repository} ${inquiry.branch}${isRoutine(inquiry) ? " routine" : ""}`;
  if (inquiry.kind === "commit") return `${inquiry.kind} ${repository} ${inquiry.commit}`;
  if (inquiry.kind === "pullRequest") return `${inquiry.kind} ${repository} ${inquiry.number}`;
  const key = `${inquiry.kind} ${repository} ${inquiry.base} ${inquiry.head}`;
  if (inquiry.kind === "relation") return key;
  return `${key} ${inquiry.withOriginals === true} ${inquiry.branch}`;
}

/**
 * A question without a final answer. It is asked again at `notBeforeMs`: soon after a failure, hourly if the host does not know,
 * and no more once no reader wants the answer (`isForgotten`).
 */
export interface OpenInquiry {
  readonly inquiry: Inquiry;
  notBeforeMs: number;
  /** `wantedMs`: when a reader last needed the answer. `calledMs`: when the readers were last woken; 0 if never. */
  wantedMs: number;
  calledMs: number;
  failures: number;
  /** The time when the host first said that it does not know the commit; Infinity if it never did. */
  unknownSinceMs: number;
  /** The time when the host first refused the question; absent if it never did. */
  refusedSinceMs?: number | undefined;
  /** How often the question was scheduled again because its answer may lack a pull request (late-landings.ts). */
  rechecks?: number;
  /** True if the host keeps refusing, or the commit was unknown for 5 min. Reads as "unknownEver"; asked again hourly. */
  hopeless: boolean;
  /** Set if the question is hopeless only because the account lacks the repository or a permission, which a person can grant. */
  lacksAccess?: true | undefined;
}

/**
 * True if no reader needs the answer any more: the readers were woken, and none asked again. The extra hour is for a message that
 * waits for a retry, because it asks only when its turn comes.
 */
export function isForgotten({ wantedMs, calledMs }: OpenInquiry, now: number): boolean {
  return wantedMs < calledMs && now - wantedMs >= limits.askAgainMs;
}

/**
 * Decides whether to wake the readers after a question got no useful answer. They are woken if the
 * result is now "unknownEver", and from time to time, to see whether they still need the answer. They are not woken every
 * time, because a repository may have a thousand GitRepos.
 */
export function shouldWakeReaders(open: OpenInquiry, now: number): boolean {
  if (!open.hopeless && open.notBeforeMs - open.wantedMs < limits.askAgainMs / 2) return false;
  open.calledMs = now;
  return true;
}

const askRetryMinMs = 1_000;

/** Schedules a failed question again: after a doubling pause, and not before the time that the host gave. */
export function failed(open: OpenInquiry, now: number, retryAtMs: number): void {
  open.failures += 1;
  const pauseMs = Math.min(askRetryMinMs * 2 ** (open.failures - 1), limits.askRetryMaxMs);
  open.notBeforeMs = Math.max(now + pauseMs, retryAtMs);
}

/** Records that the commit was not found on the git host. After 5 min of this, the question is hopeless. */
export function noteUnknownCommit(open: OpenInquiry, now: number): void {
  open.failures = 0;
  open.lacksAccess = undefined;
  open.unknownSinceMs = Math.min(open.unknownSinceMs, now);
  open.hopeless = now - open.unknownSinceMs >= limits.commitUnknownForNowMs;
  open.notBeforeMs = now + (open.hopeless ? limits.askAgainMs : limits.askUnknownCommitMs);
}

/** True if the question has had an answer that was of no use. */
export function hasFailed({ failures, hopeless, refusedSinceMs }: OpenInquiry): boolean {
  return failures > 0 || hopeless || refusedSinceMs !== undefined;
}

/** Two commits that a reader asks about. Without a repository, there is no host to ask. */
export interface Pair {
  readonly repository: Repository | null;
  readonly base: string;
  readonly head: string;
}

export interface Range extends Pair {
  readonly branch: string;
  readonly withOriginals?: boolean;
}
