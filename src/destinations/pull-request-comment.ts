import type { Octokit } from "@octokit/rest";
import { hash } from "node:crypto";
import { isWaiting, type Outcome } from "../core/delivery/stream/outcome.ts";
import { repositoryKey } from "../core/history/parse-repository.ts";
import type { PullRequest, Repository } from "../core/history/relation.ts";
import { limits } from "../core/limits.ts";
import { commentMarker, hasCommentMarker } from "../core/message/comment-marker.ts";
import { renderComment } from "../core/message/comment-template.ts";
import type { EventType, PullRequestCommentConfig } from "../core/notification/rule.ts";
import { TemplateError } from "../core/template/template-problem.ts";
import { gitHubFailure } from "../github/failure.ts";
import { gitHubOutcome } from "../github/outcome.ts";
import { worth } from "../github/paced-fetch.ts";
import { wholeList } from "../github/whole-list.ts";
import { checkRepository } from "./check-repository.ts";
import { notOnGitHub } from "./commit-marks.ts";
import type { Attempt, Destination, DestinationIo, SlotMemory } from "./destination.ts";
import { inSettledSlot } from "./in-settled-slot.ts";
import { remarkOf } from "./remark.ts";
import { writerKey } from "./writer-key.ts";

/**
 * One comment on each pull request that a rollout adds or removes. It is created at an outcome or after a long wait, and then edited in place, which
 * sends no notification. It is found by author and marker over all pages. Its rows come from the streams, never from GitHub.
 */
export const pullRequestComment: Destination<PullRequestCommentConfig> = {
  type: "pullRequestComment",
  async apply(attempt, io, signal): Promise<Outcome> {
    const { repository, message } = attempt;
    // An outcome goes on even without pull requests. The list is also empty if we have no access to GitHub, and that must show as
    // an error.
    const { pullRequests: merged, arrivedPullRequests = [], departed } = message;
    const reverted = message.reverts?.flatMap((it) => it.pullRequest ?? []) ?? [];
    const pullRequests = [...merged, ...reverted, ...arrivedPullRequests, ...(departed?.pullRequests ?? [])];
    if (pullRequests.length === 0 && !outcomes.has(message.event)) return { kind: "delivered" };
    if (repository === null) return notOnGitHub(message.gitRepo.repo);
    const remarks: string[] = [];
    let waiting: Outcome | null = null;
    try {
      const octokit = await io.github(repository, signal);
      for (const pullRequest of pullRequests) {
        const { isClosed = false, ...outcome } = await put({ octokit, repository, pullRequest, attempt }, io, signal);
        if (outcome.kind === "delivered") continue;
        if (isWaiting(outcome)) {
          // Continue with the other pull requests, so that their questions about history are asked at the same time.
          waiting = outcome;
          continue;
        }
        // A locked or deleted conversation will not recover, so skip it. Any other error ends the try.
        if (!isClosed) return outcome;
        if (outcome.kind === "park" && outcome.code === "NotFound") await checkRepository({ octokit, repository, signal });
        remarks.push(`no comment on #${pullRequest.number}: ${outcome.reason}`);
      }
      return waiting ?? { kind: "delivered", ...remarkOf(remarks) };
    } catch (error) {
      return gitHubOutcome(error, { isWrite: false, now: io.now() });
    }
  },
};

const outcomes: ReadonlySet<EventType> = new Set<EventType>(["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"]);

interface Place {
  readonly octokit: Octokit;
  readonly repository: Repository;
  readonly pullRequest: PullRequest;
  readonly attempt: Attempt<PullRequestCommentConfig>;
}

/** A slot's memory: the comment's id and a hash of what it shows. */
interface Known {
  readonly id: number;
  readonly hash: string;
}

async function put(place: Place, io: DestinationIo, signal: AbortSignal): Promise<Outcome & { readonly isClosed?: boolean }> {
  const { repository, pullRequest, attempt } = place;
  const { rule, instance } = attempt;
  const marker = commentMarker({ instance, notification: rule.notification, destination: rule.destination });
  const slot = `comment ${repositoryKey(repository)} ${pullRequest.number} ${marker} ${writerKey(rule)}`;
  return await inSettledSlot(io, slot, async (memory) => {
    const rows = io.rows(pullRequest);
    if (rows === null) {
      const reason = "waiting for GitHub's commit history, to find the GitRepos that include this pull request";
      // Double the wait each time: the answer may take a second, or an hour if GitHub's rate limit is nearly used up.
      const waitedMs = io.now() - attempt.message.createdMs;
      const pauseMs = Math.min(Math.max(waitedMs, limits.askRetryMinMs), limits.askRetryMaxMs);
      return { kind: "retry", reason, notBeforeMs: io.now() + pauseMs, endpointUntilMs: 0, endpoint: "unasked" };
    }
    const before = memory.get();
    const progress = { isWrite: false };
    try {
      const body = renderComment(attempt.config, { marker, rows, pullRequest });
      await reconcileComment({ place, marker, body, memory, progress }, io, signal);
      return { kind: "delivered" };
    } catch (error) {
      if (error instanceof TemplateError) {
        const reason = `The template of pullRequestComment.body failed at ${error.message}`;
        return { kind: "park", code: "TemplateFailed", reason };
      }
      const outcome = gitHubOutcome(error, { isWrite: progress.isWrite, now: io.now() });
      if (outcome.kind !== "unknown") memory.set(before);
      return { ...outcome, isClosed: isConversationClosed(error, io.now()) };
    }
  });
}

interface Writing {
  readonly place: Place;
  readonly marker: string;
  readonly body: string;
  readonly memory: SlotMemory;
  /** `isWrite`: a write has started, so after an error the comment's content may be unknown. */
  readonly progress: { isWrite: boolean };
}

async function reconcileComment(writing: Writing, io: DestinationIo, signal: AbortSignal): Promise<void> {
  const { place, marker, body, memory, progress } = writing;
  const remembered = parseKnown(memory.get());
  if (remembered !== null && (await edit(writing, remembered, signal))) return;
  // This process has not written the comment yet, or the comment was deleted.
  const found = await find(place, { marker, io, signal });
  if (found !== null && (await edit(writing, found, signal))) return;
  const { event } = place.attempt.message;
  if (!outcomes.has(event) && event !== "GitRepoWaiting") return;
  progress.isWrite = true;
  memory.set(null);
  const { data } = await place.octokit.rest.issues.createComment({
    owner: place.repository.owner,
    repo: place.repository.name,
    issue_number: place.pullRequest.number,
    body,
    headers: priorityOf(place),
    request: { signal },
  });
  remember(memory, { id: data.id, body });
}

/** False if the comment is not there any more. */
async function edit({ place, body, memory, progress }: Writing, known: Known, signal: AbortSignal): Promise<boolean> {
  if (known.hash === hashOf(body)) {
    memory.set(JSON.stringify(known));
    return true;
  }
  progress.isWrite = true;
  memory.set(null);
  try {
    const { data } = await place.octokit.rest.issues.updateComment({
      owner: place.repository.owner,
      repo: place.repository.name,
      comment_id: known.id,
      body,
      headers: priorityOf(place),
      request: { signal },
    });
    remember(memory, { id: data.id, body });
    return true;
  } catch (error) {
    if ((error as { status?: unknown } | null)?.status !== 404) throw error;
    progress.isWrite = false;
    return false;
  }
}

function priorityOf({ attempt }: Place): Readonly<Record<string, string>> {
  return worth(attempt.message.isUnchanged === true ? "unchangedRows" : "outcome");
}

/** Remembers the written comment. A truncated answer has no id: the write succeeded, but the comment must be found again. */
function remember(memory: SlotMemory, { id, body }: { id: unknown; body: string }): void {
  memory.set(typeof id === "number" ? JSON.stringify({ id, hash: hashOf(body) } satisfies Known) : null);
}

/**
 * Finds the first comment with the marker and our login (others can copy the marker), in at most `limits.commentPagesMax` pages.
 */
async function find(
  { octokit, repository, pullRequest }: Place,
  { marker, io, signal }: { marker: string; io: DestinationIo; signal: AbortSignal },
): Promise<Known | null> {
  const login = await io.botLogin(repository, signal);
  for (let page = 1; page <= limits.commentPagesMax; page += 1) {
    const { data } = await octokit.rest.issues.listComments({
      owner: repository.owner,
      repo: repository.name,
      issue_number: pullRequest.number,
      per_page: 100,
      page,
      request: { signal },
    });
    const ours = wholeList(data).find((it) => it.user?.login === login && hasCommentMarker(it.body ?? "", marker));
    if (ours !== undefined) return { id: ours.id, hash: hashOf(ours.body ?? "") };
    if (data.length < 100) return null;
  }
  return null;
}

/** Hashes a body without the table's times, so that a changed time alone causes no edit. */
function hashOf(body: string): string {
  const timeless = body
    .replaceAll(/\| \d{4}-\d{2}-\d{2} \d{2}:\d{2} \|/g, "| |")
    .replaceAll("\r\n", "\n")
    .trimEnd();
  return hash("sha256", timeless, "base64url");
}

function parseKnown(text: string | null): Known | null {
  return text === null ? null : (JSON.parse(text) as Known);
}

/**
 * True if the conversation is locked (403) or the pull request is gone (404, 410): github-facts §1.4. A missing permission is a
 * 403 too, so the error's text is checked.
 */
function isConversationClosed(error: unknown, now: number): boolean {
  const failure = gitHubFailure(error, now);
  if (failure.kind !== "refused") return false;
  return failure.status === 404 || failure.status === 410 || (failure.status === 403 && /\blocked\b/i.test(failure.reason));
}
