import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import type { HostName } from "../core/destination/hosts.ts";
import type { DestinationConfig } from "../core/destination/kinds.ts";
import { commitStatusDestination } from "../destinations/commit-status.ts";
import type { Attempt, Destination, DestinationIo } from "../destinations/destination.ts";
import { historyDestination } from "../destinations/history.ts";
import { commentDestination } from "../destinations/pull-request-comment.ts";
import { webhookDestination } from "../destinations/webhook.ts";
import { applyWithErrorPolicy } from "../destinations/withhold-errors.ts";
import { giteaAdapter } from "./gitea/gitea.ts";
import { checkRunDestination } from "./github/check-run.ts";
import { deploymentDestination } from "./github/deployment.ts";
import { dispatchDestination } from "./github/repository-dispatch.ts";
import { environmentDestination } from "./gitlab/environment.ts";
import { gitLabAdapter } from "./gitlab/gitlab.ts";
import type { RestAdapter } from "./shared/rest-host.ts";

/** The hosts that are accessed with a URL and a token (src/hosts/adding-a-host.md). */
export const restAdapters: Readonly<Record<Exclude<HostName, "github">, RestAdapter>> = {
  gitea: giteaAdapter,
  gitlab: gitLabAdapter,
};

type Destinations = { readonly [Type in DestinationConfig["type"]]: Destination<Extract<DestinationConfig, { type: Type }>> };

/** Every destination (src/destinations/adding-a-destination.md). The schema allows one from a host's folder only for that host. */
export const destinations: Destinations = {
  commitStatus: commitStatusDestination,
  checkRun: checkRunDestination,
  pullRequestComment: commentDestination,
  deployment: deploymentDestination,
  environment: environmentDestination,
  repositoryDispatch: dispatchDestination,
  webhook: webhookDestination,
  history: historyDestination,
};

/** Sends a message to the destination of its rule. */
export async function sendToDestination(
  attempt: Omit<Attempt, "config">,
  io: DestinationIo,
  signal: AbortSignal,
): Promise<SendOutcome> {
  const { config } = attempt.rule;
  const destination = destinations[config.type] as Destination<DestinationConfig>;
  return await applyWithErrorPolicy(destination, { attempt: { ...attempt, config }, io }, signal);
}
