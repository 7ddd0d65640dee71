import { limits } from "../../core/limits.ts";
import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";
import { type Access, parametersOf } from "./access.ts";
import { worth } from "./paced-fetch.ts";
import { wholeList } from "./whole-list.ts";

/** Reads the combined status, which has only the newest status of each context. One context may hold a thousand. */
export function gitHubStatuses(access: Access): HostStatuses {
  async function* list(sha: string): AsyncIterable<HostStatus> {
    for (let page = 1; page <= limits.statusPagesMax; page += 1) {
      const { data } = await access.octokit.rest.repos.getCombinedStatusForRef({
        ...parametersOf(access),
        ref: sha,
        per_page: 100,
        page,
      });
      const statuses = wholeList(data.statuses);
      for (const { context, state, description, target_url } of statuses)
        yield { context, state: state as HostStatus["state"], description: description ?? "", targetUrl: target_url ?? "" };
      if (statuses.length < 100) return;
    }
  }

  return {
    list,
    async find(sha, context) {
      for await (const status of list(sha)) if (status.context.toLowerCase() === context.toLowerCase()) return status;
      return null;
    },
    async write(sha, { state, description, context, targetUrl }, about) {
      await access.octokit.rest.repos.createCommitStatus({
        ...parametersOf(access),
        sha,
        state,
        description,
        context,
        ...(targetUrl !== "" && { target_url: targetUrl }),
        headers: worth(about.worth),
      });
    },
  };
}
