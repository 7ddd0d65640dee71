import type { MarkScope } from "./kind.ts";
import { checkRun } from "./kinds/check-run.ts";
import { commitStatus } from "./kinds/commit-status.ts";
import { deployment } from "./kinds/deployment.ts";
import { environment } from "./kinds/environment.ts";
import type { HistoryConfig } from "./kinds/history-config.ts";
import { pullRequestComment } from "./kinds/pull-request-comment.ts";
import { repositoryDispatch } from "./kinds/repository-dispatch.ts";
import type { WebhookConfig } from "./kinds/webhook-config.ts";

/** Every kind of destination on a git host, by its stored name. To add one, see src/destinations/adding-a-destination.md. */
export const hostKinds = { commitStatus, checkRun, pullRequestComment, deployment, environment, repositoryDispatch } as const;

export type HostKindName = keyof typeof hostKinds;
export type HostConfig = ReturnType<(typeof hostKinds)[HostKindName]["config"]>;
export type DestinationConfig = HostConfig | WebhookConfig | HistoryConfig;

export const hostKindNames = Object.keys(hostKinds) as readonly HostKindName[];

export function isHostKind(type: string): type is HostKindName {
  return Object.hasOwn(hostKinds, type);
}

/** True if the destination writes to the GitRepo's own repository. It then needs a commit, an account and a grant. */
export function isOnHost(config: DestinationConfig): config is HostConfig {
  return isHostKind(config.type);
}

export function isWebhook(config: DestinationConfig): config is WebhookConfig {
  return "url" in config;
}

/** The name of this configuration's mark on a commit; "" if its kind has no `naming`. */
export function formatMarkName(config: DestinationConfig, scope: MarkScope): string {
  if (!isOnHost(config)) return "";
  const getName = hostKinds[config.type].naming?.getName as ((config: HostConfig, scope: MarkScope) => string) | undefined;
  return getName?.(config, scope) ?? "";
}

/** A minimal configuration for closing the marks with this name. "" stands for the default name. */
export function buildClosingConfig(type: HostKindName, name: string): HostConfig {
  const { config, naming } = hostKinds[type];
  return config(name === "" ? {} : (naming?.toSpec(name) ?? {}));
}
