import { isDeliveredOrSkipped } from "../../delivery/stream/journal.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { getTrackedRef } from "../../fleet/tracked-ref.ts";
import type { GitCache } from "../../git/git-cache.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { PullRequest } from "../../git/relation.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { CoreState } from "../../state/core-state.ts";
import { getGitCache } from "../../state/git-access.ts";
import { createCommitGraph } from "../../state/create-commit-graph.ts";
import { type SubjectAction, type RuleWithStreams, treatAsChange } from "./subject-action.ts";
import { isPreviewSubject, toPreviewSubject } from "../../delivery/stream/followed-subjects.ts";

/**
 * A pull request is often opened after its branch was deployed, so the host is queried again after a fraction of the rollout's
 * age.
 */
const pollInterval = { minMs: 60_000, maxMs: 600_000, ageRatio: 0.1 } as const;

/** The open pull requests of the GitRepo's branch, and the streams of those that were closed. */
export function listPreviewActions(
  state: CoreState,
  { rule, rollout, streams }: RuleWithStreams,
  now: number,
): { actions: readonly SubjectAction[]; wakeAtMs: number } {
  const previewStreams = [...streams].filter(([subject]) => isPreviewSubject(subject));
  const reader = { ...rollout.gitRepo, rule };
  const { open, wakeAtMs } = pollOpenPullRequests(getGitCache(state, reader), rollout, now);
  if (open === null) return { actions: previewStreams.map(([subject]) => ({ subject, kind: "hold" })), wakeAtMs };
  const graph = createCommitGraph(state, reader, now);
  const awaiting = previewStreams.flatMap(([, stream]) => findAwaitingPullRequest(stream, rollout) ?? []);
  const previews = new Map([...awaiting, ...open].map((it) => [toPreviewSubject(it), it]));
  const reports = [...previews].map(([subject, preview]): SubjectAction => ({
    subject,
    kind: "report",
    rollout: treatAsChange(rollout),
    graph: { ...graph, preview },
  }));
  const closed = previewStreams.filter(([subject]) => !previews.has(subject));
  return {
    actions: [...reports, ...closed.map(([subject]): SubjectAction => ({ subject, kind: "unreported", graph }))],
    wakeAtMs,
  };
}

/** The stream's pull request, if its row waits for this rollout. It gets the outcome even if it is closed by then. */
function findAwaitingPullRequest({ journal, row }: StreamState, { key }: Rollout): PullRequest | undefined {
  const seenCommit = journal.commits.at(-1);
  return seenCommit?.commit === key.commit && !isDeliveredOrSkipped(seenCommit) ? row?.previewOf : undefined;
}

/** `open` is null until the host has responded since the rollout began. */
function pollOpenPullRequests(
  git: GitCache,
  { gitRepo, startedMs }: Rollout,
  now: number,
): { open: readonly PullRequest[] | null; wakeAtMs: number } {
  const repository = parseRepository(gitRepo.repo);
  // A GitRepo that is pinned to a revision gets no previews.
  if (repository === null || gitRepo.revision !== "") return { open: [], wakeAtMs: Infinity };
  const query = { kind: "openPullRequests", repository, branch: getTrackedRef(gitRepo) } as const;
  const { pullRequests = null, requestedMs = -Infinity } = git.openPullRequests(query) ?? {};
  // A start time that another machine stored may be in the future. The host must not be queried continuously until then.
  const isFresh = requestedMs >= startedMs || (pullRequests !== null && startedMs > now);
  const pauseMs = Math.min(
    Math.max(Math.round((requestedMs - startedMs) * pollInterval.ageRatio), pollInterval.minMs),
    pollInterval.maxMs,
  );
  if (isFresh && requestedMs + pauseMs > now) return { open: pullRequests, wakeAtMs: requestedMs + pauseMs };
  git.request(query, now);
  return { open: isFresh ? pullRequests : null, wakeAtMs: Infinity };
}
