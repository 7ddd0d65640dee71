import type { Outcome } from "../../core/delivery/stream/outcome.ts";
import { eventBody } from "../../core/message/event-document.ts";
import type { RepositoryDispatchConfig } from "../../core/destination/kinds/repository-dispatch.ts";
import { hostOutcome } from "../../destinations/host-outcome.ts";
import { parametersOf } from "./access.ts";
import { worth } from "./paced-fetch.ts";
import { notOnHost } from "../../destinations/commit-marks.ts";
import type { Destination } from "../../destinations/destination.ts";
import type { GitHubRepository } from "./github-host.ts";

/**
 * `repository_dispatch` starts workflows. GitHub cannot be asked which dispatches it got, so after a lost answer a dispatch may
 * be sent twice, with the same `client_payload.id`. The payload is the message's id plus the five properties of `format: event`;
 * GitHub allows ten.
 */
export const repositoryDispatch: Destination<RepositoryDispatchConfig, GitHubRepository> = {
  async apply({ repository, message, stream, config }, io, signal): Promise<Outcome> {
    if (repository === null) return notOnHost(message.gitRepo.repo);
    let isWrite = false;
    try {
      const access = await io.host.open(repository, signal);
      isWrite = true;
      await access.octokit.rest.repos.createDispatchEvent({
        ...parametersOf(access),
        event_type: config.eventType,
        client_payload: { id: message.id, ...(JSON.parse(eventBody(message, stream)) as Record<string, unknown>) },
        headers: worth(message.isUnchanged === true ? "unchanged" : "outcome"),
      });
      return { kind: "delivered" };
    } catch (error) {
      return hostOutcome(io.host.failureOf(error, io.now()), { isWrite });
    }
  },
};
