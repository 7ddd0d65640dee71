import { appEvents, type EventType, eventTypes } from "./event-types.ts";

/** Fields that only some events have. */
export interface PartialFields {
  /** The full names of the fields, such as `rollout.failure`. */
  readonly names: readonly string[];
  /** The events in which these fields can have a value. In all other events they are empty. */
  readonly events: readonly EventType[];
  /** A description of `events`, for use in warnings. */
  readonly eventsText: string;
  /** True if the fields are null in other events, so that a filter fails when it reads a nested field. */
  readonly isNull?: true;
}

const eventsAbout = (...subjects: string[]) => eventTypes.filter((type) => subjects.some((it) => type.startsWith(it)));
const gitRepoEvents = eventsAbout("GitRepo", "Bundle", "App");
const rolloutEvents = [
  "GitRepoDeploying",
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
  "GitRepoDegraded",
  "GitRepoRemoved",
] as const;
const rolloutsAndApps = { events: [...rolloutEvents, ...appEvents], eventsText: "app events and GitRepo rollout events" };
const onlyEvents = (...events: EventType[]) => ({ events, eventsText: events.join(", ") });

/** Which events have which fields. Warnings are based on this list, so it includes events that have a field only rarely. */
export const partialFields: readonly PartialFields[] = [
  { names: ["cluster"], events: eventsAbout("Bundle", "Cluster"), eventsText: "bundle and cluster events", isNull: true },
  { names: ["bundle"], events: eventsAbout("Bundle"), eventsText: "bundle events", isNull: true },
  { names: ["app", "apps", "appCount", "harm"], events: appEvents, eventsText: "app events" },
  { names: ["alertKey"], events: eventsAbout("App", "Cluster"), eventsText: "app and cluster events" },
  { names: ["gitRepo"], events: gitRepoEvents, eventsText: "GitRepo, bundle and app events" },
  {
    names: ["commit", "commitUrl"],
    events: gitRepoEvents.filter((it) => it !== "GitRepoAdded"),
    eventsText: "GitRepo, bundle and app events other than GitRepoAdded",
  },
  { names: ["commitAuthor", "commitMessage", "compareUrl", "rolledBackFrom", "pullRequests", "mentions"], ...rolloutsAndApps },
  { names: ["rollout.clusters", "rollout.bundles", "rollout.waitingFor"], ...rolloutsAndApps },
  { names: ["rollout.changes"], ...rolloutsAndApps, isNull: true },
  {
    names: ["previousCommit"],
    events: [...rolloutsAndApps.events, "GitRepoBehind"],
    eventsText: `GitRepoBehind, ${rolloutsAndApps.eventsText}`,
  },
  { names: ["lastDeployedCommit"], events: rolloutEvents, eventsText: "GitRepo rollout events" },
  { names: ["rolledBackTo"], ...onlyEvents("GitRepoRolledBack") },
  {
    names: ["rollout.failure"],
    ...onlyEvents(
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
