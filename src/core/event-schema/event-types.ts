/** The events about an app in a stage. */
export const appEvents = [
  "AppDeploying",
  "AppWaiting",
  "AppDeployed",
  "AppRolledBack",
  "AppWarning",
  "AppFailed",
  "AppRecovered",
  "AppRemoved",
] as const;

export type AppEvent = (typeof appEvents)[number];

export function isAppEvent(event: string): event is AppEvent {
  return event.startsWith("App");
}

/** True for events that report a rollout or a problem whose outcome is still pending. */
export function isInProgressEvent(event: string): boolean {
  return ["GitRepoDeploying", "GitRepoWaiting", "AppDeploying", "AppWaiting", "AppWarning"].includes(event);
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
  "ClusterRemoved",
  ...appEvents,
] as const;
export type EventType = (typeof eventTypes)[number];
