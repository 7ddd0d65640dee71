/** The events about an app in a stage. */
export const appEvents = [
  "AppDeploying",
  "AppWaiting",
  "AppDeployed",
  "AppRolledBack",
  "AppFailed",
  "AppRecovered",
  "AppRemoved",
] as const;

export type AppEvent = (typeof appEvents)[number];

export function isAppEvent(event: string): event is AppEvent {
  return event.startsWith("App");
}

/** All event types. Among the events of a rollout, a later entry is more final. */
export const eventTypes = [
  "GitRepoAdded",
  "GitRepoRemoved",
  "GitRepoDeploying",
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
  "GitRepoDegraded",
  "BundleDeployed",
  "BundleFailed",
  "BundleDrifted",
  "ClusterOffline",
  "ClusterOnline",
  "GitRepoUnreadable",
  "GitRepoReadable",
  "GitRepoBehind",
  "GitRepoCaughtUp",
  "BundleRemoved",
  ...appEvents,
] as const;
export type EventType = (typeof eventTypes)[number];
