import { oneOf } from "./found.ts";
import type { Complaint } from "./schema-parts.ts";
import type { WrittenDestination } from "./written-destination.ts";
import { type EventType, gitHubEvents } from "./event-types.ts";

export { gitHubEvents } from "./event-types.ts";

/** Events about one bundle on one cluster, and about one cluster. They have their own streams. */
export const bundleEvents = ["BundleDeployed", "BundleFailed", "BundleDrifted"] as const satisfies readonly EventType[];
export const clusterEvents = ["ClusterOffline", "ClusterOnline"] as const satisfies readonly EventType[];

/** Whether Fleet can read a GitRepo's repository. */
export const pollingEvents = ["GitRepoUnreadable", "GitRepoReadable"] as const satisfies readonly EventType[];

/** Every event that a destination can ask for. */
export const webhookEvents = [
  "GitRepoAdded",
  "GitRepoRemoved",
  "GitRepoDeploying",
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
  "GitRepoDegraded",
  ...bundleEvents,
  ...clusterEvents,
  ...pollingEvents,
] as const satisfies readonly EventType[];

/** The default for a destination's `events`. */
export const defaultEvents = {
  webhook: ["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded"] as const satisfies readonly EventType[],
};

/** The entries of `events` that the destination cannot report. */
export function foreignEvents({ events = [], github }: WrittenDestination): readonly Complaint[] {
  if (github === undefined) return [];
  return events.flatMap((event, index): Complaint[] => {
    if (gitHubEvents.some((it) => it === event)) return [];
    const message = `A github destination cannot report ${event}; expected ${oneOf(gitHubEvents)}. Remove it, or use a webhook.`;
    return [{ code: "EventNotTheirs", path: ["events", index], message }];
  });
}
