import { followedBranch } from "../../fleet/followed-branch.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import type { RolloutMemory } from "../../verdict/tracking/memory.ts";
import type { CoreState } from "../../state/core-state.ts";
import { knownGitOf } from "../../state/known-git-of.ts";
import type { BranchHead } from "../../verdict/tracking/known-commits.ts";

/** A GitRepo that polls less often than this relies on a webhook, and its polls explain no delay. */
const regularPollingMaxMs = 3_600_000;
/** A poll can come a tenth of the interval late. */
const pollingJitterShare = 0.1;
/** The shortest time between two requests for a branch's head, however many GitRepos need an answer. */
const askSoonestMs = 60_000;

/** False for a pinned, a paused and an unreadable GitRepo. Their own fields say why no new commit is deployed. */
export function shouldFollowBranch({ revision, paused, gitPolling }: GitRepoRecord): boolean {
  return revision === "" && !paused && gitPolling?.status !== "False";
}

/** How long a push can go unseen only because the next poll is not due. */
export function explainedByPollingMs({ pollingDisabled, pollingIntervalMs }: GitRepoRecord): number {
  return pollingDisabled || pollingIntervalMs > regularPollingMaxMs
    ? 0
    : Math.round(pollingIntervalMs * (1 + pollingJitterShare));
}

/**
 * Keeps the head of the GitRepo's branch known, by one routine question for all GitRepos of that branch. It is asked sooner than
 * usual if an answer is needed from one of the times `neededMs`. `head` is null if the host has not answered since the rollout
 * began: Fleet may know better than an older answer.
 */
export function watchHead(
  state: CoreState,
  { gitRepo, memory, neededMs }: { gitRepo: GitRepoRecord; memory: RolloutMemory; neededMs: readonly number[] },
  now: number,
): { head: BranchHead | null; wakeAtMs: number } {
  const repository = parseRepository(gitRepo.repo);
  if (repository === null || gitRepo.revision !== "") return { head: null, wakeAtMs: Infinity };
  const git = knownGitOf(state, gitRepo);
  const branch = { repository, branch: followedBranch(gitRepo), isRoutine: true } as const;
  const known = git.branchHead(branch, { now, notBeforeMs: -Infinity });
  if (known === null) return { head: null, wakeAtMs: now + limits.askRoutineMs };
  const { askedMs } = known;
  const wantedMs = Math.min(askedMs + limits.askRoutineMs, ...neededMs.filter((it) => it > askedMs));
  const againMs = Math.max(wantedMs, askedMs + askSoonestMs);
  if (againMs <= now) git.branchHead(branch, { now, notBeforeMs: againMs });
  return { head: askedMs >= memory.startedMs ? known : null, wakeAtMs: againMs > now ? againMs : now + limits.askRoutineMs };
}
