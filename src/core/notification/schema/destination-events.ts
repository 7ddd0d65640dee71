import { formatChoices } from "../../fields/format-value.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import type { DestinationSpec } from "./destination-spec.ts";
import type { EventType } from "../rule.ts";
import { hostEvents } from "../../destination/event-types.ts";
import { historyEvents } from "../../destination/kinds/history-config.ts";
import { findConfiguredHost, buildHostConfig } from "../../destination/host-spec.ts";
import { hostKinds } from "../../destination/kinds.ts";
import { getDestinationPreset } from "./apply-preset.ts";
import { listProblemEvents } from "../../app/problem-kinds.ts";
import { isAppEvent } from "../../event-schema/event-types.ts";

/** Events about one bundle on one cluster, and about one cluster. They have their own streams. */
export const bundleEvents = [
  "BundleDeployed",
  "BundleFailed",
  "BundleDrifted",
  "BundleRemoved",
] as const satisfies readonly EventType[];
export const clusterEvents = ["ClusterOffline", "ClusterOnline", "ClusterRemoved"] as const satisfies readonly EventType[];

export function isClusterEvent(event: EventType): boolean {
  return clusterEvents.some((it) => it === event);
}

/** Events that report whether Fleet can read a GitRepo's repository. */
export const pollingEvents = ["GitRepoUnreadable", "GitRepoReadable"] as const satisfies readonly EventType[];

/** Events that report whether Fleet follows the head of a GitRepo's branch. */
export const behindEvents = ["GitRepoBehind", "GitRepoCaughtUp"] as const satisfies readonly EventType[];

/** The default for a destination's `events`. */
export const defaultEvents = {
  webhook: ["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded"] as const satisfies readonly EventType[],
  history: historyEvents,
};

/** The events that a destination with a type gets: its own, or else its preset's, or else those of that type. */
export function getDestinationEvents(destination: DestinationSpec): readonly EventType[] {
  const preset = getDestinationPreset(destination);
  const given = destination.events ?? (hasAppOnlyTemplates(destination) ? preset?.events.filter(isAppEvent) : preset?.events);
  // An alert that is never resolved would stay open forever, and hide the next one.
  if (given !== undefined && preset?.when !== undefined)
    return [...new Set([...given, ...listProblemEvents((it) => it.pages && given.includes(it.begins))])];
  if (given !== undefined) return given;
  if (destination.history !== undefined) return defaultEvents.history;
  if (destination.webhook !== undefined) return defaultEvents.webhook;
  return hostKinds[buildHostConfig(destination).type].onByDefault;
}

/** True if the user's templates would render nonsense for an event without an app or a GitRepo, such as the channel "#team-". */
function hasAppOnlyTemplates({ webhook: { body, url, channel, headers, query } = {} }: DestinationSpec): boolean {
  const route = JSON.stringify([url, channel, headers, query]);
  const hasFallback = route.includes("#if ");
  return body !== undefined || (/\{\{[^}]*\b(?:apps?|gitRepo)\b/.test(route) && !hasFallback);
}

/** The entries of `events` that the destination cannot report. */
export function validateHostEvents(destination: DestinationSpec): readonly FieldError[] {
  const host = findConfiguredHost(destination);
  if (host === null) return [];
  return (destination.events ?? []).flatMap((event, index): FieldError[] => {
    if (hostEvents.some((it) => it === event)) return [];
    const message = `A ${host.name} destination cannot report ${event}; expected ${formatChoices(hostEvents)}. Remove it, or use a webhook.`;
    return [{ code: "EventNotTheirs", path: ["events", index], message }];
  });
}
