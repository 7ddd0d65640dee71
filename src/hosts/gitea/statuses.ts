import type { CreateStatusOption } from "gitea-js";
import type { HostStatuses } from "../../ports/git-host.ts";
import { type ListedStatus, createStatusReaders } from "../shared/listed-statuses.ts";
import { encodePath } from "../shared/path.ts";
import * as responses from "./responses.ts";
import { refineGiteaError, type GiteaRepository } from "./repository-api.ts";

/** Gitea stores any string as a state. States other than these count as "error", so that none is mistaken for a success. */
const states = ["pending", "success", "failure"] as const;

export function createGiteaStatuses(repository: GiteaRepository): HostStatuses {
  const { api, root } = repository;
  async function* listStatuses(sha: string): AsyncIterable<ListedStatus> {
    try {
      const statuses = api.list(root + encodePath`/commits/${sha}/status`, responses.statuses);
      for await (const { id, context, status, description, target_url } of statuses) {
        const state = states.find((it) => it === status) ?? "error";
        yield { id, status: { context, state, description, targetUrl: target_url } };
      }
    } catch (error) {
      throw await refineGiteaError(error, repository, sha);
    }
  }
  return {
    ...createStatusReaders(listStatuses),
    async write(sha, { state, description, context, targetUrl }) {
      const body = {
        state,
        description,
        context,
        ...(targetUrl !== "" && { target_url: targetUrl }),
      } satisfies CreateStatusOption;
      try {
        return await api.write("POST", root + encodePath`/statuses/${sha}`, body);
      } catch (error) {
        throw await refineGiteaError(error, repository, sha);
      }
    },
  };
}
