import type { ReasonCode } from "../reasons/reason-codes.ts";
import type { RolloutKey } from "../rollout.ts";
import type { BranchHead } from "./known-commits.ts";
import type { JobMemory } from "./track-jobs.ts";
import type { PollMemory } from "./track-polls.ts";

/**
 * The fields of `RolloutMemory` that show that Fleet has applied the commit, and that its Job cloned no other commit. Every
 * attempt has to prove both again. Only this file changes them. A time is Infinity while its condition is not true.
 */
export type CommitProof = Readonly<MutableProof>;

interface MutableProof {
  /** Since when rule A (ready-rule.ts) holds without a break. */
  appliedMs: number;
  /** Since when rule A holds for the Bundles that have the commit. That includes a Job which wrote them and then failed. */
  writtenMs: number;
  /** The first value of `writtenMs` for the Job that was seen last. */
  firstAppliedMs: number;
  /**
   * Only a poll after this time confirms the commit. It is `status.lastPollingTriggered` when rule A first held, or the Job's
   * completion if that is later: a poll from before the completion may be seen after it.
   */
  firstAppliedPollMs: number;
  confirmedMs: number;
  /** True if an earlier Job of this attempt is known to have cloned the commit. */
  wasConfirmed: boolean;
  branchHead: BranchHead | null;
  /**
   * Since when the host is known to have another head than the rollout's commit. Known only if a rule subscribes to
   * `GitRepoBehind`.
   */
  behindMs: number;
  /** Since when each violated clause of rule A has been violated. */
  waits: ReadonlyMap<ReasonCode, number>;
}

export const noCommitProof: CommitProof = {
  appliedMs: Infinity,
  writtenMs: Infinity,
  firstAppliedMs: Infinity,
  firstAppliedPollMs: Infinity,
  confirmedMs: Infinity,
  wasConfirmed: false,
  branchHead: null,
  behindMs: Infinity,
  waits: new Map(),
};

export function resetCommitProof(memory: MutableProof): void {
  Object.assign(memory, noCommitProof);
}

/** Records which clauses of rule A are violated. A clause that was already violated keeps its start time. */
export function recordApplied(memory: MutableProof, codes: readonly ReasonCode[], now: number): void {
  const lasting = [...memory.waits].filter(([code]) => codes.includes(code));
  memory.waits = new Map([...lasting, ...codes.filter((it) => !memory.waits.has(it)).map((it) => [it, now] as const)]);
  memory.appliedMs = codes.length > 0 ? Infinity : Math.min(memory.appliedMs, now);
}

/**
 * Records whether the Job has ended and has written Bundles. Only a poll after this was first true confirms the commit. Returns
 * true for progress, which is that first time.
 */
export function updateWrittenTimes(
  memory: MutableProof & { readonly job: JobMemory; readonly polls: PollMemory },
  isWritten: boolean,
  now: number,
): boolean {
  memory.writtenMs = isWritten ? Math.min(memory.writtenMs, now) : Infinity;
  if (!isWritten || memory.firstAppliedMs !== Infinity) return false;
  memory.firstAppliedMs = now;
  memory.firstAppliedPollMs = Math.max(memory.polls.newestMs, memory.job.completedMs);
  return true;
}

/**
 * Resets the confirmation, because a new Job for the same commit clones again. `wasConfirmed` is kept to decide which commit made
 * the changes so far: the Job of a new revision can be seen before its GitRepo.
 */
export function resetConfirmation(memory: MutableProof, wasConfirmed: boolean): void {
  memory.wasConfirmed = wasConfirmed;
  memory.firstAppliedMs = Infinity;
  memory.firstAppliedPollMs = Infinity;
  memory.confirmedMs = Infinity;
}

/** Records that the commit was still the branch's head at `atMs`, after it was applied. The earliest proof counts. */
export function confirmCommit(memory: MutableProof, atMs: number): void {
  memory.confirmedMs = Math.min(memory.confirmedMs, atMs);
}

/**
 * Records the head that an evaluation requested (`wantsBranchHeadAfterMs`), unless the response to a later request came first.
 */
export function recordBranchHead(memory: MutableProof & { readonly key: RolloutKey | null }, head: BranchHead): void {
  if (memory.branchHead !== null && memory.branchHead.requestedMs > head.requestedMs) return;
  memory.branchHead = head;
  if (head.sha === memory.key?.commit && head.requestedMs >= memory.firstAppliedMs) confirmCommit(memory, head.requestedMs);
}

/** Records whether Fleet is behind its branch. Returns true if that changes the memory. */
export function recordBehind(memory: MutableProof, isBehind: boolean, now: number): boolean {
  const before = memory.behindMs;
  memory.behindMs = isBehind ? Math.min(before, now) : Infinity;
  return memory.behindMs !== before;
}
