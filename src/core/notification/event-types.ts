/** All event types. Among the events of a rollout, a later entry is more final. */
export const eventTypes = [
  "GitRepoAdded",
  "GitRepoRemoved",
  "GitRepoDeploying",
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
] as const;
export type EventType = (typeof eventTypes)[number];

/** The events that GitHub destinations can report. Events after a commit was deployed do not rewrite its mark. */
export const gitHubEvents = [
  "GitRepoDeploying",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
] as const satisfies readonly EventType[];
