import { isGroupingRule } from "../core/group/repository-group.ts";
import { buildBoardLink } from "../core/message/links/board-link.ts";
import { isWaitOutcome, type SendOutcome } from "../core/delivery/stream/outcome.ts";
import { getAccountUrls } from "../core/destination/account.ts";
import { getRepositoryKey } from "../core/git/parse-repository.ts";
import type { Repository } from "../core/git/relation.ts";
import { limits } from "../core/limits.ts";
import type { Message } from "../core/message/message.ts";
import { toHostOutcome } from "./host-outcome.ts";
import type { StatusWrite } from "./commit-status-writes.ts";
import type { Attempt, DestinationIo, SlotMemory } from "./destination.ts";
import type { BlockingMark } from "./mark-authors.ts";
import { type MarkContent, getWritePriority, isCertainlyUnmarked, shouldSkipWrite } from "./write-rules.ts";
import { withSettledSlot } from "./settled-slot.ts";
import { joinDeliveryNotes } from "./delivery-notes.ts";
import type { WritePriority, HostedRepository, HostFailure } from "../ports/git-host.ts";

/** The mark that the host shows on a commit. */
export interface ShownMark extends MarkContent {
  /** The id of the object that is updated in place; 0 if there is none. */
  readonly id: number;
  /** Set by a read, if another installation has not succeeded in the same place. */
  readonly blockedBy?: BlockingMark | undefined;
  /** Statuses without an author's tag count as ours up to this id (status-history.ts). */
  readonly untaggedUpToId?: number | undefined;
}

export interface MarkWrite extends StatusWrite {
  readonly priority: WritePriority;
  /** Set if the write repeats another installation's mark, in place of our success. */
  readonly repeats?: BlockingMark;
}

/** One kind of mark on a commit. `markCommits` handles the commits and their order in the same way for all kinds. */
export interface CommitMark<Hosted extends HostedRepository = HostedRepository> {
  /** The key that distinguishes this mark from others on the commit, such as "status" and the context. */
  getSlot(write: StatusWrite): string;
  /**
   * False if the cached mark is not the one to write to, so that it is read from the host again. Omitted if a slot holds only one
   * mark.
   */
  matches?(shown: ShownMark, write: StatusWrite): boolean;
  /** False if a write takes several requests. After a failed write, the state on the host is then unknown. */
  readonly isSingleRequest: boolean;
  /**
   * Set if our mark can hide that of another installation. True if the host must be read right before this write, which includes
   * every success.
   */
  mayHideOthers?(write: StatusWrite): boolean;
  /** What the mark shows after this write. */
  getContent(write: StatusWrite): MarkContent;
  /** Reads our mark on the commit from the host, across all pages; `noMark` if there is none. `known` is the cached mark. */
  read(hosted: Hosted, write: StatusWrite, known: ShownMark | null): Promise<ShownMark>;
  /** Writes the mark over `shown`, and returns the new `ShownMark.id`. */
  write(hosted: Hosted, write: MarkWrite, shown: ShownMark): Promise<number>;
}

/** A commit without a mark of ours. */
export const noMark: ShownMark = { id: 0, state: null, text: "" };

/** Our mark while it repeats that of another installation. It is neither pending nor final, so any later state replaces it. */
export const withheldSuccess: MarkContent = { state: "error", text: "" };

/**
 * Performs the `writes` of a message (see `listStatusWrites`), one at a time in each slot (repository, sha, mark). A write is
 * skipped if the host already shows the same text. Each write is cached. If a slot's content is unknown (after a restart or a
 * lost response), it is read from the host first.
 * The first write that needs a retry ends the attempt, and the next attempt skips the finished writes. Commits other than the
 * running commit may be gone from the host (rebased heads, rewritten history). That only adds a note to the outcome.
 */
export async function markCommits<Hosted extends HostedRepository>(
  mark: CommitMark<Hosted>,
  batch: MarkBatch<Hosted>,
  signal: AbortSignal,
): Promise<SendOutcome> {
  const { attempt, io, writes } = batch;
  const { repository, message } = attempt;
  if (repository === null) return createNotOnHostOutcome(message.gitRepo.repo);
  if (writes.length === 0) return { kind: "delivered" };
  try {
    return await writeMarks({ mark, hosted: await io.host.open(repository, signal), repository, batch });
  } catch (error) {
    return toHostOutcome(io.host.classifyError(error, io.now()), { isWrite: false });
  }
}

export interface MarkBatch<Hosted extends HostedRepository = HostedRepository> {
  readonly attempt: Attempt;
  readonly io: DestinationIo<Hosted>;
  readonly writes: readonly StatusWrite[];
}

interface MarkContext {
  readonly hosted: HostedRepository;
  readonly repository: Repository;
  readonly mark: CommitMark;
  readonly batch: MarkBatch;
}

/** The outcome of one write. `isCommitSpecific`: the host rejects marks on this commit, but may accept them on the others. */
type WriteOutcome = SendOutcome & { readonly isCommitSpecific?: boolean };

async function writeMarks(context: MarkContext): Promise<SendOutcome> {
  const running = getRunningCommit(context.batch.attempt.message);
  const notes: string[] = [];
  let runningOutcome: SendOutcome | null = null;
  /** The earliest time to retry a commit that the host has not found yet. */
  let retryFromMs = 0;
  for (const write of context.batch.writes) {
    const isRunning = write.sha === running;
    const result = isRunning ? await writeMark(context, write) : await writeMarkOnOtherCommit(context, write);
    const { isCommitSpecific = false, ...outcome } = result;
    if (outcome.kind === "delivered") continue;
    if (!isCommitSpecific) return delayRetry(outcome, retryFromMs);
    if (outcome.kind === "retry") retryFromMs = Math.max(retryFromMs, outcome.notBeforeMs);
    // A 404 for the running commit may mean that the repository is missing. Send no more such requests (github-facts §1.7).
    if (outcome.kind === "park" && outcome.code === "NotFound" && isRunning) return outcome;
    if (isRunning) runningOutcome = outcome;
    else notes.push(`not shown on ${write.sha.slice(0, 7)}: ${outcome.reason}`);
  }
  return runningOutcome === null ? { kind: "delivered", ...joinDeliveryNotes(notes) } : delayRetry(runningOutcome, retryFromMs);
}

/** A mark on a commit other than the running one is abandoned if the commit is gone. Only a second 404 proves that. */
async function writeMarkOnOtherCommit(context: MarkContext, write: StatusWrite): Promise<WriteOutcome> {
  const first = await writeMark(context, write);
  if (first.kind !== "park" || first.code !== "NotFound" || first.isCommitSpecific !== true) return first;
  await context.hosted.check();
  return await writeMark(context, write);
}

/** Delays the retry until `ms`. A retry repeats all unfinished writes, including one on a commit that the host has not found. */
function delayRetry(outcome: SendOutcome, ms: number): SendOutcome {
  if (outcome.kind === "retry") return { ...outcome, notBeforeMs: Math.max(outcome.notBeforeMs, ms) };
  if (outcome.kind === "unknown" && outcome.settledMs !== undefined)
    return { ...outcome, settledMs: Math.max(outcome.settledMs, ms) };
  return outcome;
}

/** The commit that the message reports as running or deploying. */
export function getRunningCommit({ rolledBackTo, commit }: Message): string {
  return rolledBackTo || commit;
}

/** The default link of a message's marks: its rollout on the board. A group of GitRepos has no page of its own. */
export function buildRolloutLink({ rule, message }: Attempt): string {
  const gitRepo = `${message.gitRepo.namespace}/${message.gitRepo.name}`;
  return buildBoardLink(
    rule,
    isGroupingRule(rule) ? undefined : { gitRepo, target: message.target, commit: getRunningCommit(message) },
  );
}

/** The slot of a mark on a commit. */
export function buildCommitSlot({ repository, sha }: { repository: Repository; sha: string }, mark: string): string {
  return `${mark} ${getRepositoryKey(repository)} ${sha}`.toLowerCase();
}

/** The progress of one write, which the error handling needs. */
interface SlotProgress {
  readonly memory: SlotMemory;
  /** Our mark on the host; null if it was not read. */
  shown: ShownMark | null;
  isWrite: boolean;
}

async function writeMark(context: MarkContext, write: StatusWrite): Promise<WriteOutcome> {
  const { mark, repository, batch } = context;
  const { io, attempt } = batch;
  // Two servers can match the same repository, and a write to one does not affect the other.
  const server = getAccountUrls(attempt.rule.account)?.apiUrl ?? "";
  const slot = server + buildCommitSlot({ repository, sha: write.sha }, mark.getSlot(write));
  return await withSettledSlot(io, slot, async (memory): Promise<WriteOutcome> => {
    const cached = memory.get();
    const progress: SlotProgress = { memory, shown: parseShown(cached), isWrite: false };
    if (progress.shown !== null && mark.matches?.(progress.shown, write) === false) progress.shown = null;
    try {
      return await reconcileMark(context, write, progress);
    } catch (error) {
      const { shown, isWrite } = progress;
      const failure = io.host.classifyError(error, io.now());
      const outcome = toHostOutcome(failure, { isWrite });
      if (isWaitOutcome(outcome) && mark.isSingleRequest) {
        // Keep what was read, or each attempt during the wait would read it again.
        memory.set(shown === null ? cached : JSON.stringify(shown));
        return outcome;
      }
      const isKnown = shown !== null && isStillShown(shown, outcome, { mark, isWrite });
      memory.set(isKnown ? JSON.stringify(shown) : unknownContent);
      return classifyCommitError(failure, outcome, { message: attempt.message, now: io.now() });
    }
  });
}

async function reconcileMark(context: MarkContext, write: StatusWrite, progress: SlotProgress): Promise<WriteOutcome> {
  const { mark, hosted } = context;
  const { attempt } = context.batch;
  const wanted = mark.getContent(write);
  const read = async (known: ShownMark | null) => remember(progress, await mark.read(hosted, write, known));
  const send = async (before: ShownMark, content: MarkContent, repeats?: BlockingMark) => {
    const priority = getWritePriority(write, attempt.message);
    const { state, description } = repeats ?? write;
    progress.isWrite = true;
    progress.memory.set(unknownContent);
    const id = await mark.write(hosted, { ...write, state, description, priority, ...(repeats && { repeats }) }, before);
    progress.isWrite = false;
    return remember(progress, { id, ...content, untaggedUpToId: before.untaggedUpToId });
  };

  // The memory is null only if this process has no record of the slot. After an unknown result it is `unknownContent`.
  const isFirstWrite = progress.memory.get() === null && isCertainlyUnmarked(attempt, write);
  const cached = isFirstWrite ? noMark : progress.shown;
  let shown = cached ?? (await read(null));
  const keepsPending = attempt.keepsPending === true && wanted.state === "pending" && shown.state === "pending";
  if (keepsPending || shouldSkipWrite({ overwrites: write.overwrites, wanted }, shown)) return { kind: "delivered" };
  if (cached !== null && mark.mayHideOthers?.(write) === true) shown = await read(cached);
  if (wanted.state === "success" && shown.blockedBy?.mustRepeat === true) {
    // The other installation may have succeeded at the same moment, and each would wait for the other. So read again.
    shown = await read(await send(shown, withheldSuccess, shown.blockedBy));
  }
  if (wanted.state === "success" && shown.blockedBy !== undefined) return createBlockedOutcome(write, shown.blockedBy);
  await send(shown, wanted);
  return { kind: "delivered" };
}

function remember(progress: SlotProgress, shown: ShownMark): ShownMark {
  progress.shown = shown;
  progress.memory.set(JSON.stringify(shown));
  return shown;
}

function createBlockedOutcome({ sha }: StatusWrite, { state }: BlockingMark): WriteOutcome {
  const reason =
    `Another installation reports commit ${sha.slice(0, 7)} as ${state === "pending" ? "pending" : "not deployed"} under the same name, so the success is not posted. ` +
    `Set a different name for each installation (chart value "name", or SIGNALMAN_NAME)`;
  return { kind: "park", code: "OtherWriter", reason, isCommitSpecific: true };
}

/** True if the host is known to show the same mark after a failed request as before it. */
function isStillShown(
  shown: ShownMark,
  outcome: SendOutcome,
  { mark, isWrite }: { mark: CommitMark; isWrite: boolean },
): boolean {
  if (outcome.kind === "unknown") return false;
  if (!isWrite) return true;
  // If the host rejects an update in place, the object may be deleted or belong to another account.
  const isUpdateRejected = outcome.kind === "park" && shown.id !== noMark.id;
  return mark.isSingleRequest && !isUpdateRejected;
}

/** A slot's cached value from the start of a write until its outcome is known. */
const unknownContent = JSON.stringify(null);

function parseShown(text: string | null): ShownMark | null {
  return text === null ? null : (JSON.parse(text) as ShownMark);
}

/**
 * Detects errors that affect only this commit. A commit may reach the host's API later than Fleet, so an unknown commit is
 * retried for a while. Some endpoints return 404 instead of 422 for it. A commit with 1000 statuses accepts no more (github-facts
 * §1.1).
 */
function classifyCommitError(
  failure: HostFailure,
  outcome: SendOutcome,
  { message, now }: { message: Message; now: number },
): WriteOutcome {
  if (failure.kind !== "refused" || outcome.kind !== "park") return outcome;
  const isUnknown = failure.only === "unknownCommit";
  if (!isUnknown && failure.only !== "fullCommit" && failure.status !== 404) return outcome;
  const isRecent = now - message.createdMs < limits.commitUnknownForNowMs;
  if (!isUnknown || !isRecent) return { ...outcome, isCommitSpecific: true };
  const notBeforeMs = now + limits.queryUnknownCommitMs;
  return { kind: "retry", reason: outcome.reason, notBeforeMs, endpointUntilMs: 0, endpoint: "answered", isCommitSpecific: true };
}

export function createNotOnHostOutcome(repo: string): SendOutcome {
  return { kind: "park", code: "NotOnGitHub", reason: `"${repo.slice(0, 200)}" is not a repository on a git host` };
}
