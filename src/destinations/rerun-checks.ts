import type { Repository } from "../core/history/relation.ts";
import { wholeList } from "../github/whole-list.ts";
import { checkSlot } from "./check-run.ts";
import { slotOn } from "./commit-marks.ts";
import type { DestinationIo } from "./destination.ts";
import { inSettledSlot } from "./in-settled-slot.ts";

/**
 * Handles a click on "Re-run". GitHub then clears the check suite's outcome until its runs are written again (github-facts §1.2).
 * Our runs are already up to date, so each is read and written back unchanged. This happens inside the run's slot, so no newer
 * write can come between. Rejects with Octokit's errors.
 */
export async function rerunChecks(
  { repository, sha }: { repository: Repository; sha: string },
  io: DestinationIo,
  signal: AbortSignal,
): Promise<void> {
  const octokit = await io.github(repository, signal);
  const login = await io.botLogin(repository, signal);
  const names = { owner: repository.owner, repo: repository.name };
  const newest = async (name?: string) => {
    const query = { ...names, ref: sha, per_page: 100, ...(name !== undefined && { check_name: name }), request: { signal } };
    const { data } = await octokit.rest.checks.listForRef(query);
    return wholeList(data.check_runs).filter((it) => `${it.app?.slug}[bot]` === login);
  };
  for (const { name } of await newest()) {
    await inSettledSlot(io, slotOn({ repository, sha }, checkSlot(name, "")), async () => {
      const [run] = await newest(name);
      if (run === undefined) return { kind: "delivered" };
      const { title, summary } = run.output;
      await octokit.rest.checks.update({
        ...names,
        check_run_id: run.id,
        ...(run.conclusion === null
          ? { status: "in_progress" as const }
          : { status: "completed" as const, conclusion: run.conclusion as "success" }),
        output: { title: title ?? name, summary: summary ?? "" },
        request: { signal },
      });
      return { kind: "delivered" };
    });
  }
}
