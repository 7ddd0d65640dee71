import type { Outcome } from "../core/delivery/stream/outcome.ts";
import type { HostName } from "../core/destination/hosts.ts";
import type { DestinationConfig } from "../core/destination/kinds.ts";
import { commitStatus } from "../destinations/commit-status.ts";
import type { Attempt, Destination, DestinationIo } from "../destinations/destination.ts";
import { history } from "../destinations/history.ts";
import { pullRequestComment } from "../destinations/pull-request-comment.ts";
import { webhook } from "../destinations/webhook.ts";
import { gitea } from "./gitea/gitea.ts";
import { checkRun } from "./github/check-run.ts";
import { deployment } from "./github/deployment.ts";
import { repositoryDispatch } from "./github/repository-dispatch.ts";
import { environment } from "./gitlab/environment.ts";
import { gitlab } from "./gitlab/gitlab.ts";
import type { Dialect } from "./shared/rest-host.ts";

/** The hosts that are reached by an address and a token (src/hosts/adding-a-host.md). */
export const dialects: Readonly<Record<Exclude<HostName, "github">, Dialect>> = { gitea, gitlab };

type Destinations = { readonly [Type in DestinationConfig["type"]]: Destination<Extract<DestinationConfig, { type: Type }>> };

/** Every destination (src/destinations/adding-a-destination.md). The schema allows one from a host's folder only for that host. */
export const destinations: Destinations = {
  commitStatus,
  checkRun,
  pullRequestComment,
  deployment,
  environment,
  repositoryDispatch,
  webhook,
  history,
};

/** Sends a message to the destination of its rule. */
export async function applyTo(attempt: Omit<Attempt, "config">, io: DestinationIo, signal: AbortSignal): Promise<Outcome> {
  const { config } = attempt.rule;
  const destination = destinations[config.type] as Destination<DestinationConfig>;
  return await destination.apply({ ...attempt, config }, io, signal);
}
