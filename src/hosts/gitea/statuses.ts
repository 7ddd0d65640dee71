import type { CreateStatusOption } from "gitea-js";
import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";
import { path } from "../shared/path.ts";
import * as answers from "./answers.ts";
import { explained, type Place } from "./place.ts";

/** Gitea stores any word as a state. All others count as "error", so that none is taken for a success. */
const states = ["pending", "success", "failure"] as const;

export function giteaStatuses(place: Place): HostStatuses {
  const { api, root } = place;
  async function* list(sha: string): AsyncIterable<HostStatus> {
    try {
      for await (const { context, status, description, target_url } of api.list(
        root + path`/commits/${sha}/status`,
        answers.statuses,
      ))
        yield { context, state: states.find((it) => it === status) ?? "error", description, targetUrl: target_url };
    } catch (error) {
      throw await explained(error, place, sha);
    }
  }
  return {
    list,
    async find(sha, context) {
      for await (const status of list(sha)) if (status.context === context) return status;
      return null;
    },
    async write(sha, { state, description, context, targetUrl }) {
      const body = {
        state,
        description,
        context,
        ...(targetUrl !== "" && { target_url: targetUrl }),
      } satisfies CreateStatusOption;
      try {
        await api.write("POST", root + path`/statuses/${sha}`, body);
      } catch (error) {
        throw await explained(error, place, sha);
      }
    },
  };
}
