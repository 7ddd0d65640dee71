import type { Outcome } from "../core/delivery/stream/outcome.ts";
import { eventBody } from "../core/message/event-document.ts";
import type { RepositoryDispatchConfig } from "../core/notification/github/repository-dispatch.ts";
import { gitHubOutcome } from "../github/outcome.ts";
import { worth } from "../github/paced-fetch.ts";
import { notOnGitHub } from "./commit-marks.ts";
import type { Destination } from "./destination.ts";

/**
 * `repository_dispatch` starts workflows. GitHub cannot be asked which dispatches it got, so after a lost answer a dispatch may
 * be sent twice, with the same `client_payload.id`. The payload is the message's id plus the five properties of `format: event`;
 * GitHub allows ten.
 */
export const repositoryDispatch: Destination<RepositoryDispatchConfig> = {
  type: "repositoryDispatch",
  async apply({ repository, message, stream, config }, io, signal): Promise<Outcome> {
    if (repository === null) return notOnGitHub(message.gitRepo.repo);
    let isWrite = false;
    try {
      const octokit = await io.github(repository, signal);
      isWrite = true;
      await octokit.rest.repos.createDispatchEvent({
        owner: repository.owner,
        repo: repository.name,
        event_type: config.eventType,
        client_payload: { id: message.id, ...(JSON.parse(eventBody(message, stream)) as Record<string, unknown>) },
        headers: worth("outcome", message),
        request: { signal },
      });
      return { kind: "delivered" };
    } catch (error) {
      return gitHubOutcome(error, { isWrite, now: io.now() });
    }
  },
};
