import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import { serializeEvent } from "../../core/message/event-document.ts";
import type { RepositoryDispatchConfig } from "../../core/destination/kinds/repository-dispatch.ts";
import { toHostOutcome } from "../../destinations/host-outcome.ts";
import { getRepoParams } from "./context.ts";
import { toPriorityHeaders } from "./throttled-fetch.ts";
import { createNotOnHostOutcome } from "../../destinations/commit-marks.ts";
import type { Destination } from "../../destinations/destination.ts";
import type { GitHubRepository } from "./github-host.ts";

/**
 * `repository_dispatch` starts workflows. GitHub cannot list the dispatches that it received, so after a lost response a dispatch
 * may be sent twice, with the same `client_payload.id`. The payload is the message's id plus the five properties of `format:
 * event`; GitHub allows ten.
 */
export const dispatchDestination: Destination<RepositoryDispatchConfig, GitHubRepository> = {
  async apply({ repository, message, stream, config }, io, signal): Promise<SendOutcome> {
    if (repository === null) return createNotOnHostOutcome(message.gitRepo.repo);
    let isWrite = false;
    try {
      const github = await io.host.open(repository, signal);
      isWrite = true;
      await github.octokit.rest.repos.createDispatchEvent({
        ...getRepoParams(github),
        event_type: config.eventType,
        client_payload: { id: message.id, ...(JSON.parse(serializeEvent(message, stream)) as Record<string, unknown>) },
        headers: toPriorityHeaders(message.isUnchanged === true ? "unchanged" : "outcome"),
      });
      return { kind: "delivered" };
    } catch (error) {
      return toHostOutcome(io.host.classifyError(error, io.now()), { isWrite });
    }
  },
};
