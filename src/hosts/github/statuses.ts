import { limits } from "../../core/limits.ts";
import type { HostStatus, HostStatuses, ListedStatus } from "../../ports/git-host.ts";
import { createStatusReaders } from "../shared/listed-statuses.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { toPriorityHeaders } from "./throttled-fetch.ts";
import { paginate } from "./pagination.ts";

interface GitHubStatus {
  readonly id: number;
  readonly context: string;
  readonly state: string;
  readonly description: string | null;
  readonly target_url: string | null;
}

/** The combined status has only the newest status of each context. One context may hold a thousand. */
export function createGitHubStatuses(github: GitHubContext): HostStatuses {
  const listNewest = (ref: string) =>
    listStatuses(
      async (paging) =>
        (await github.octokit.rest.repos.getCombinedStatusForRef({ ...getRepoParams(github), ref, ...paging })).data.statuses,
    );
  const listAll = (ref: string) =>
    listStatuses(
      async (paging) =>
        (await github.octokit.rest.repos.listCommitStatusesForRef({ ...getRepoParams(github), ref, ...paging })).data,
    );
  return {
    ...createStatusReaders({ listNewest, listAll }, (context) => context.toLowerCase()),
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

async function* listStatuses(fetchPage: Parameters<typeof paginate<GitHubStatus>>[1]): AsyncIterable<ListedStatus> {
  for await (const { id, context, state, description, target_url } of paginate(limits.statusPagesMax, fetchPage)) {
    const texts = { description: description ?? "", targetUrl: target_url ?? "" };
    yield { id, status: { context, state: state as HostStatus["state"], ...texts } };
  }
}
