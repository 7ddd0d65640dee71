import { limits } from "../../core/limits.ts";
import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";
import { type ListedStatus, createStatusReaders } from "../shared/listed-statuses.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { toPriorityHeaders } from "./throttled-fetch.ts";
import { paginate } from "./pagination.ts";

/** Reads the combined status, which has only the newest status of each context. One context may hold a thousand. */
export function createGitHubStatuses(github: GitHubContext): HostStatuses {
  async function* listStatuses(sha: string): AsyncIterable<ListedStatus> {
    const statuses = paginate(limits.statusPagesMax, async (paging) => {
      const { data } = await github.octokit.rest.repos.getCombinedStatusForRef({ ...getRepoParams(github), ref: sha, ...paging });
      return data.statuses;
    });
    for await (const { id, context, state, description, target_url } of statuses) {
      const texts = { description: description ?? "", targetUrl: target_url ?? "" };
      yield { id, status: { context, state: state as HostStatus["state"], ...texts } };
    }
  }

  return {
    ...createStatusReaders(listStatuses, (context) => context.toLowerCase()),
    async write(sha, { state, description, context, targetUrl }, options) {
      const { data } = await github.octokit.rest.repos.createCommitStatus({
        ...getRepoParams(github),
        sha,
        state,
        description,
        context,
        ...(targetUrl !== "" && { target_url: targetUrl }),
        headers: toPriorityHeaders(options.priority),
      });
      const { id } = (data as { id?: unknown } | undefined) ?? {};
      return typeof id === "number" ? id : 0;
    },
  };
}
