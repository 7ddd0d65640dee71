import type { Repository } from "../../core/git/relation.ts";
import { getRepoParams } from "./context.ts";
import { listOwnCheckRuns, getCheckRunSlot, type ListedCheckRun } from "./check-run.ts";
import { buildCommitSlot } from "../../destinations/commit-marks.ts";
import type { DestinationIo } from "../../destinations/destination.ts";
import { withSettledSlot } from "../../destinations/settled-slot.ts";
import type { GitHubRepository } from "./github-host.ts";

/**
 * Handles a click on "Re-run". GitHub then clears the check suite's outcome until its runs are written again (github-facts §1.2).
 * Our runs are already up to date, so the state of each is read and written back. Its text is not, because it may
 * have an error from a time when the repository was private. This happens inside the run's slot, so no newer
 * write can come between. Rejects if a run was not written.
 */
export async function rerunChecks(
  { repository, sha }: { repository: Repository; sha: string },
  io: DestinationIo<GitHubRepository>,
  signal: AbortSignal,
): Promise<void> {
  const github = await io.host.open(repository, signal);
  for (const { name } of await listOwnCheckRuns(github, { ref: sha })) {
    const outcome = await withSettledSlot(io, buildCommitSlot({ repository, sha }, getCheckRunSlot(name, "")), async () => {
      const [run] = await listOwnCheckRuns(github, { ref: sha, check_name: name });
      if (run === undefined) return { kind: "delivered" };
      await github.octokit.rest.checks.update({
        ...getRepoParams(github),
        check_run_id: run.id,
        name,
        ...toStatusParams(run),
      });
      return { kind: "delivered" };
    });
    if (outcome.kind === "retry") throw new Error(outcome.reason);
  }
}

/** Only GitHub may set `stale`, and a completed run cannot be reopened. So a stale run keeps its state until the rollout ends. */
function toStatusParams({ conclusion }: ListedCheckRun) {
  if (conclusion === null) return { status: "in_progress" } as const;
  return conclusion === "stale" ? {} : ({ status: "completed", conclusion } as const);
}
