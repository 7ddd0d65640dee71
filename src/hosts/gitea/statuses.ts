import type { CreateStatusOption } from "gitea-js";
import type { HostStatuses } from "../../ports/git-host.ts";
import { type ListedStatus, listedStatuses } from "../shared/listed-statuses.ts";
import { path } from "../shared/path.ts";
import * as answers from "./answers.ts";
import { explained, type RepositoryApi } from "./repository-api.ts";

/** Gitea stores any word as a state. All others count as "error", so that none is taken for a success. */
const states = ["pending", "success", "failure"] as const;

export function giteaStatuses(repository: RepositoryApi): HostStatuses {
  const { api, root } = repository;
  async function* listed(sha: string): AsyncIterable<ListedStatus> {
    try {
      for await (const { id, context, status, description, target_url } of api.list(
        root + path`/commits/${sha}/status`,
        answers.statuses,
      ))
        yield {
          id,
          status: { context, state: states.find((it) => it === status) ?? "error", description, targetUrl: target_url },
        };
    } catch (error) {
      throw await explained(error, repository, sha);
    }
  }
  return {
    ...listedStatuses(listed),
    async write(sha, { state, description, context, targetUrl }) {
      const body = {
        state,
        description,
        context,
        ...(targetUrl !== "" && { target_url: targetUrl }),
      } satisfies CreateStatusOption;
      try {
        return await api.write("POST", root + path`/statuses/${sha}`, body);
      } catch (error) {
        throw await explained(error, repository, sha);
      }
    },
  };
}
