import type { CreateStatusOption } from "gitea-js";
import type { z } from "zod";
import type { HostStatuses, ListedStatus } from "../../ports/git-host.ts";
import { createStatusReaders } from "../shared/listed-statuses.ts";
import { encodePath } from "../shared/path.ts";
import * as responses from "./responses.ts";
import { refineGiteaError, type GiteaRepository } from "./repository-api.ts";

/** Gitea stores any string as a state. States other than these count as "error", so that none is mistaken for a success. */
const states = ["pending", "success", "failure"] as const;

type GiteaStatus = z.output<typeof responses.statuses>[number];

export function createGiteaStatuses(repository: GiteaRepository): HostStatuses {
  const { api, root } = repository;
  async function* listStatuses(sha: string, statuses: AsyncIterable<GiteaStatus>): AsyncIterable<ListedStatus> {
    try {
      for await (const { id, context, status, description, target_url } of statuses) {
        const state = states.find((it) => it === status) ?? "error";
        yield { id, status: { context, state, description, targetUrl: target_url } };
      }
    } catch (error) {
      throw await refineGiteaError(error, repository, sha);
    }
  }
  const listNewest = (sha: string) => listStatuses(sha, api.list(root + encodePath`/commits/${sha}/status`, responses.statuses));
  // Gitea's default order is by time in seconds. Despite its name, "leastindex" lists the newest status first.
  const listAll = (sha: string) =>
    listStatuses(sha, api.list(root + encodePath`/commits/${sha}/statuses`, responses.statusHistory, { sort: "leastindex" }));
  return {
    ...createStatusReaders({ listNewest, listAll }),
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
