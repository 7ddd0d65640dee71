import { appEvents, type EventType, eventTypes } from "./event-types.ts";

/** Fields that only some events have. */
export interface PartialFields {
  /** Their full names, like `rollout.failure`. */
  readonly names: readonly string[];
  /** The events that can have a value there. In all others the fields are always empty. */
  readonly events: readonly EventType[];
  /** Those events in words. */
  readonly owners: string;
  /** True if the other events have null there, so that a filter fails when it reads further. */
  readonly isNull?: true;
}

const about = (...subjects: string[]) => eventTypes.filter((type) => subjects.some((it) => type.startsWith(it)));
const ofGitRepos = about("GitRepo", "Bundle", "App");
const ofRollouts = [
  "GitRepoDeploying",
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
  "GitRepoDegraded",
  "GitRepoRemoved",
] as const;
const rolloutsAndApps = { events: [...ofRollouts, ...appEvents], owners: "app events and GitRepo rollout events" };
const listed = (...events: EventType[]) => ({ events, owners: events.join(", ") });

/** Which events have which fields. Warnings rest on this, so an event is listed even if it has the field only rarely. */
export const partialFields: readonly PartialFields[] = [
  { names: ["cluster"], events: about("Bundle", "Cluster"), owners: "bundle and cluster events", isNull: true },
  { names: ["bundle"], events: about("Bundle"), owners: "bundle events", isNull: true },
  { names: ["app", "apps", "appCount", "harm"], events: appEvents, owners: "app events" },
  { names: ["alertKey"], events: about("App", "Cluster"), owners: "app and cluster events" },
  { names: ["gitRepo"], events: ofGitRepos, owners: "GitRepo, bundle and app events" },
  {
    names: ["commit", "commitUrl"],
    events: ofGitRepos.filter((it) => it !== "GitRepoAdded"),
    owners: "GitRepo, bundle and app events other than GitRepoAdded",
  },
  { names: ["commitAuthor", "commitMessage", "compareUrl", "rolledBackFrom", "pullRequests", "mentions"], ...rolloutsAndApps },
  { names: ["rollout.clusters", "rollout.bundles", "rollout.waitingFor"], ...rolloutsAndApps },
  { names: ["rollout.changes"], ...rolloutsAndApps, isNull: true },
  {
    names: ["previousCommit"],
    events: [...rolloutsAndApps.events, "GitRepoBehind"],
    owners: `GitRepoBehind, ${rolloutsAndApps.owners}`,
  },
  { names: ["lastDeployedCommit"], events: ofRollouts, owners: "GitRepo rollout events" },
  { names: ["rolledBackTo"], ...listed("GitRepoRolledBack") },
  {
    names: ["rollout.failure"],
    ...listed(
      "GitRepoFailed",
      "GitRepoDegraded",
      "GitRepoUnreadable",
      "GitRepoBehind",
      "BundleFailed",
      "BundleDrifted",
      "AppFailed",
    ),
    isNull: true,
  },
];
