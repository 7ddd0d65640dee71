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

/** The API paths below a repository: of GitHub, Gitea and Bitbucket Cloud, of GitLab, of Bitbucket Data Center, and of Azure DevOps. */
const repositoryPaths = [
  /\/(?:repos|repositories)\/[^/?]+\/[^/?]+\//i,
  /\/api\/v4\/projects\/[^/?]+\//i,
  /\/projects\/[^/?]+\/repos\/[^/?]+\/|\/rest\/build-status\//i,
  /\/_apis\/git\/repositories\//i,
];

export function isRepositoryUrl(url: string): boolean {
  return repositoryPaths.some((it) => it.test(url));
}

function writesToRepository({ perCommit, url }: WebhookConfig): boolean {
  return perCommit === true || isRepositoryUrl(url);
}
