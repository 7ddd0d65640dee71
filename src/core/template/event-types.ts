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
] as const;
export type EventType = (typeof eventTypes)[number];
