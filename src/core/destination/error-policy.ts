import { type DestinationConfig, isOnHost, isWebhook } from "./kinds.ts";
import type { WebhookConfig } from "./kinds/webhook-config.ts";

/** The values of a destination's `errors`. */
export const errorSettings = ["full", "allowlist"] as const;
export type ErrorSetting = (typeof errorSettings)[number];

/** How much of an error a destination gets. "fullIfPrivate": all of it only if its repository is known to be private. */
export type ErrorPolicy = ErrorSetting | "fullIfPrivate";

export function getErrorPolicy({
  errors,
  config,
}: {
  errors?: ErrorSetting | undefined;
  config: DestinationConfig;
}): ErrorPolicy {
  if (errors !== undefined) return errors;
  if (isOnHost(config)) return "fullIfPrivate";
  // A webhook has no account with which the visibility could be read.
  return isWebhook(config) && writesToRepository(config) ? "allowlist" : "full";
}

/** The paths of GitHub, Gitea and GitLab for the statuses, comments, issues and deployments of a repository. */
const repositoryPath =
  /\/(?:repos\/[^/]+\/[^/]+|projects\/[^/]+)\/(?:statuses|check-runs|deployments|dispatches|issues|pulls|merge_requests|(?:repository\/)?commits)(?:$|[/?])/;

function writesToRepository({ perCommit, url }: WebhookConfig): boolean {
  return perCommit === true || repositoryPath.test(url);
}
