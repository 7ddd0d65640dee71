import { getGitRepoApp } from "../app/name.ts";
import type { CommitText, PullRequest } from "../git/relation.ts";
import { limits } from "../limits.ts";
import type { EventType } from "../notification/rule.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { truncate } from "../text/truncate.ts";
import { toOneLine } from "../text/one-line.ts";
import { shortenError } from "./errors/error-text.ts";
import type { CommitResult, Message, MessageGitRepo, MessageRollout } from "./message.ts";

/** The content that core/reports chose for a message, before the message has a position in its stream. */
export interface MessageContent {
  readonly event: EventType;
  readonly epoch: number;
  readonly relation: Message["relation"];
  readonly previousCommit: string;
  /** The newer commit that the receiver saw before a rollback; "" outside a rollback. */
  readonly rolledBackFrom: string;
  readonly pullRequests: readonly PullRequest[];
  readonly commitResults: readonly CommitResult[];
  /** Author and first line of the message's commit; null if not known. */
  readonly commitText?: CommitText | null;
  /** See `Message.mayHaveOutcome` and `Message.isRestated`. */
  readonly mayHaveOutcome: boolean;
  readonly isRestated: boolean;
  /** True for a GitRepoWaiting that is sent before the wait counts as long. */
  readonly isOnlySlow?: boolean;
}

/** A message has no space for long lists. It keeps the first three entries, and counts cover the rest. */
const reasonsMax = 3;
export const messageTextMax = 400;
const titleMax = 100;

/**
 * Builds the complete message for a rollout. Texts are truncated, because the queue that stores it has a size limit in bytes.
 * `id` and `sequence` are set when the message is first in its queue.
 */
export function composeRolloutMessage(rollout: Rollout, content: MessageContent, now: number): Message {
  const isRollback = content.event === "GitRepoRolledBack";
  return {
    id: "",
    sequence: 0,
    event: content.event,
    epoch: content.epoch,
    commit: isRollback ? content.rolledBackFrom : rollout.key.commit,
    previousCommit: content.previousCommit,
    relation: content.relation,
    rolledBackTo: isRollback ? rollout.key.commit : "",
    rolledBackFrom: isRollback ? "" : content.rolledBackFrom,
    createdMs: now,
    gitRepo: toMessageGitRepo(rollout.gitRepo),
    target: rollout.target,
    rollout: toMessageRollout(rollout, content),
    pullRequests: content.pullRequests.slice(0, limits.pullRequestsMax).map(toMessagePullRequest),
    commitResults: content.commitResults,
    ...(content.commitText && { commitText: toMessageCommitText(content.commitText) }),
    ...(content.mayHaveOutcome && content.event === "GitRepoDeploying" ? { mayHaveOutcome: true } : {}),
    ...(content.isRestated ? { isRestated: true } : {}),
  };
}

export function toMessageCommitText({ author, firstLine }: CommitText): CommitText {
  return { author: truncate(toOneLine(author), titleMax), firstLine: truncate(toOneLine(firstLine), titleMax) };
}

/** The GitRepo as a message stores it. Most GitRepos have no labels or annotations, so empty maps are omitted. */
export function toMessageGitRepo(gitRepo: MessageGitRepo): MessageGitRepo {
  const { labels = {}, annotations = {} } = gitRepo;
  const hasSome = (texts: object) => Object.keys(texts).length > 0;
  return {
    uid: gitRepo.uid,
    namespace: gitRepo.namespace,
    name: gitRepo.name,
    repo: truncate(gitRepo.repo, messageTextMax),
    branch: truncate(gitRepo.branch, messageTextMax),
    revision: truncate(gitRepo.revision, messageTextMax),
    ...(hasSome(labels) && { labels }),
    ...(hasSome(annotations) && { annotations }),
    app: getGitRepoApp(gitRepo),
  };
}

export function toMessagePullRequest({ isCopy: _isCopy, ...pullRequest }: PullRequest): PullRequest {
  return { ...pullRequest, title: truncate(pullRequest.title, titleMax) };
}

export function toMessageRollout(rollout: Rollout, { event, isOnlySlow = false }: Partial<MessageContent> = {}): MessageRollout {
  const { clusters, failure, gitRepos, workloadUrl, causeId } = rollout;
  const firstNames = (list: readonly string[]) => list.slice(0, limits.namesInDescriptionMax);
  return {
    key: rollout.key,
    phase: rollout.phase,
    applied: rollout.applied,
    confirming: rollout.confirming,
    changed: rollout.changed,
    clusters: {
      ...clusters,
      offlineNames: firstNames(clusters.offlineNames),
      pausedNames: firstNames(clusters.pausedNames),
      failedNames: firstNames(clusters.failedNames),
      updatingNames: firstNames(clusters.updatingNames),
    },
    bundles: rollout.bundles,
    startedMs: rollout.startedMs,
    failure: failure && {
      ...failure,
      message: shortenError(failure.message, messageTextMax),
      clusters: failure.clusters
        .slice(0, limits.namesInDescriptionMax)
        .map((it) => ({ ...it, message: shortenError(it.message, messageTextMax / 2) })),
    },
    ...(workloadUrl !== undefined && { workloadUrl }),
    ...(causeId !== undefined && { causeId }),
    waitingFor: rollout.waitingFor.slice(0, reasonsMax).map(({ checkinMs, ...reason }) => ({
      ...reason,
      message: shortenError(reason.message, messageTextMax / 2),
      // Agents check in only every 15 minutes, so the time of the last check-in can explain only a long wait.
      ...(event === "GitRepoWaiting" && !isOnlySlow && checkinMs !== undefined && { checkinMs }),
    })),
    ...(gitRepos !== undefined && {
      gitRepos: { ...gitRepos, failedNames: firstNames(gitRepos.failedNames), waitingNames: firstNames(gitRepos.waitingNames) },
    }),
  };
}
