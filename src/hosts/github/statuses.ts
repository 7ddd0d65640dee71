import { limits } from "../../core/limits.ts";
import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";
import { type ListedStatus, listedStatuses } from "../shared/listed-statuses.ts";
import { type Access, parametersOf } from "./access.ts";
import { worth } from "./paced-fetch.ts";
import { pagedList } from "./whole-list.ts";

/** Reads the combined status, which has only the newest status of each context. One context may hold a thousand. */
export function gitHubStatuses(access: Access): HostStatuses {
  async function* listed(sha: string): AsyncIterable<ListedStatus> {
    const statuses = pagedList(limits.statusPagesMax, async (paging) => {
      const { data } = await access.octokit.rest.repos.getCombinedStatusForRef({ ...parametersOf(access), ref: sha, ...paging });
      return data.statuses;
    });
    for await (const { id, context, state, description, target_url } of statuses) {
      const texts = { description: description ?? "", targetUrl: target_url ?? "" };
      yield { id, status: { context, state: state as HostStatus["state"], ...texts } };
    }
  }

  return {
    ...listedStatuses(listed, (context) => context.toLowerCase()),
    async write(sha, { state, description, context, targetUrl }, about) {
      const { data } = await access.octokit.rest.repos.createCommitStatus({
        ...parametersOf(access),
        sha,
        state,
        description,
        context,
        ...(targetUrl !== "" && { target_url: targetUrl }),
        headers: worth(about.worth),
      });
      const { id } = (data as { id?: unknown } | undefined) ?? {};
      return typeof id === "number" ? id : 0;
    },
  };
}
