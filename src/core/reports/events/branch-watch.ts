import { getTrackedRef } from "../../fleet/tracked-ref.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import type { RolloutMemory } from "../../verdict/tracking/memory.ts";
import type { CoreState } from "../../state/core-state.ts";
import { getGitCache } from "../../state/git-access.ts";
import type { BranchHead } from "../../verdict/tracking/known-commits.ts";

/** A GitRepo that polls less often than this relies on a webhook, and its polls explain no delay. */
const regularPollingMaxMs = 3_600_000;
/** A poll can come a tenth of the interval late. */
const pollingJitterRatio = 0.1;
/** The shortest time between two requests for a branch's head, however many GitRepos need it. */
const queryIntervalMinMs = 60_000;

/** False for a pinned, a paused and an unreadable GitRepo. Their own fields explain why no new commit is deployed. */
export function shouldFollowBranch({ revision, paused, gitPolling }: GitRepoRecord): boolean {
  return revision === "" && !paused && gitPolling?.status !== "False";
}

/** How long a push can go unseen only because the next poll is not due. */
export function getPollingDelayMs({ pollingDisabled, pollingIntervalMs }: GitRepoRecord): number {
  return pollingDisabled || pollingIntervalMs > regularPollingMaxMs
    ? 0
    : Math.round(pollingIntervalMs * (1 + pollingJitterRatio));
}

/**
 * Keeps the head of the GitRepo's branch up to date, with one routine query for all GitRepos of that branch. The query runs early
 * if a result is needed at one of the times `neededMs`. `head` is null if the host has not responded since the rollout began,
 * because Fleet's commit may be newer than an older response.
 */
export function watchBranchHead(
  state: CoreState,
  { gitRepo, memory, neededMs }: { gitRepo: GitRepoRecord; memory: RolloutMemory; neededMs: readonly number[] },
  now: number,
): { head: BranchHead | null; wakeAtMs: number } {
  const repository = parseRepository(gitRepo.repo);
  if (repository === null || gitRepo.revision !== "") return { head: null, wakeAtMs: Infinity };
  const git = getGitCache(state, gitRepo);
  const branch = { repository, branch: getTrackedRef(gitRepo), isRoutine: true } as const;
  const cached = git.branchHead(branch, { now, notBeforeMs: -Infinity });
  if (cached === null) return { head: null, wakeAtMs: now + limits.routineQueryMs };
  const { requestedMs } = cached;
  const wantedMs = Math.min(requestedMs + limits.routineQueryMs, ...neededMs.filter((it) => it > requestedMs));
  const againMs = Math.max(wantedMs, requestedMs + queryIntervalMinMs);
  if (againMs <= now) git.branchHead(branch, { now, notBeforeMs: againMs });
  return {
    head: requestedMs >= memory.startedMs ? cached : null,
    wakeAtMs: againMs > now ? againMs : now + limits.routineQueryMs,
  };
}
