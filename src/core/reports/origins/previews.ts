import { isDeliveredOrLeftOut } from "../../delivery/stream/journal.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { followedBranch } from "../../fleet/followed-branch.ts";
import type { KnownGit } from "../../git/known-git.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { PullRequest } from "../../git/relation.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { CoreState } from "../../state/core-state.ts";
import { knownGitOf } from "../../state/known-git-of.ts";
import { knowledgeOf } from "../../state/knowledge-of.ts";
import { type Concern, type FollowingRule, asChange } from "./concern.ts";
import { isPreview, previewSubject } from "../../delivery/stream/followed.ts";

/**
 * A pull request is often opened after its branch was deployed. So the host is asked again, after a share of the rollout's age.
 */
const askAgain = { minMs: 60_000, maxMs: 600_000, share: 0.1 } as const;

/** The open pull requests of the GitRepo's branch, and the streams of those that were closed. */
export function previewConcerns(
  state: CoreState,
  { rule, rollout, streams }: FollowingRule,
  now: number,
): { concerns: readonly Concern[]; wakeAtMs: number } {
  const known = [...streams].filter(([subject]) => isPreview(subject));
  const reader = { ...rollout.gitRepo, rule };
  const { open, wakeAtMs } = openPullRequests(knownGitOf(state, reader), rollout, now);
  if (open === null) return { concerns: known.map(([subject]) => ({ subject, kind: "hold" })), wakeAtMs };
  const knowledge = knowledgeOf(state, reader, now);
  const owed = known.flatMap(([, stream]) => owedOutcome(stream, rollout) ?? []);
  const previews = new Map([...owed, ...open].map((it) => [previewSubject(it), it]));
  const reports = [...previews].map(([subject, preview]): Concern => ({
    subject,
    kind: "report",
    rollout: asChange(rollout),
    knowledge: { ...knowledge, preview },
  }));
  const closed = known.filter(([subject]) => !previews.has(subject));
  return {
    concerns: [...reports, ...closed.map(([subject]): Concern => ({ subject, kind: "unreported", knowledge }))],
    wakeAtMs,
  };
}

/** The stream's pull request, if its row waits for this rollout. It gets the outcome even if it is closed by then. */
function owedOutcome({ journal, row }: StreamState, { key }: Rollout): PullRequest | undefined {
  const turn = journal.turns.at(-1);
  return turn?.commit === key.commit && !isDeliveredOrLeftOut(turn) ? row?.previewOf : undefined;
}

/** `open` is null until the host has answered since the rollout began. */
function openPullRequests(
  git: KnownGit,
  { gitRepo, startedMs }: Rollout,
  now: number,
): { open: readonly PullRequest[] | null; wakeAtMs: number } {
  const repository = parseRepository(gitRepo.repo);
  if (repository === null || gitRepo.revision !== "") return { open: [], wakeAtMs: Infinity };
  const inquiry = { kind: "openPullRequests", repository, branch: followedBranch(gitRepo) } as const;
  const { pullRequests = null, askedMs = -Infinity } = git.openPullRequests(inquiry) ?? {};
  // A start time that another machine stored may lie in the future. The host must not be asked without pause until then.
  const isFresh = askedMs >= startedMs || (pullRequests !== null && startedMs > now);
  const pauseMs = Math.min(Math.max(Math.round((askedMs - startedMs) * askAgain.share), askAgain.minMs), askAgain.maxMs);
  if (isFresh && askedMs + pauseMs > now) return { open: pullRequests, wakeAtMs: askedMs + pauseMs };
  git.want(inquiry, now);
  return { open: isFresh ? pullRequests : null, wakeAtMs: Infinity };
}
