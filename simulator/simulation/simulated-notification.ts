import type { Dice } from "./dice.ts";
import type { NotificationMaker } from "./notification-of-world.ts";

export const namespace = "fleet-default";
export const notificationName = "deployments";
export const receivers = {
  latest: "latest.example.com",
  every: "every.example.com",
  news: "news.example.com",
  clusters: "clusters.example.com",
  team: "team.example.com",
  workflows: "api.github.com",
} as const;

const newsEvents = ["GitRepoAdded", "GitRepoRemoved", "BundleDeployed", "BundleFailed", "BundleDrifted"];

/** The values of a cluster's label `stage`. Each puts the cluster into the target of that name. */
export const stages = ["prod", "dev"] as const;
const targets = stages.map((name) => ({ name, match: { clusterSelector: { matchLabels: { stage: name } } } }));

/** The labels of a cluster in that target; "" means no target. */
export function labelsOf(stage: string): Readonly<Record<string, string>> {
  return stage === "" ? {} : { stage };
}

/** Every commit gets the outcome of the whole GitRepo, and every pull request has one comment. */
const plainDestinations = [
  { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
  { name: "pr", github: { pullRequestComment: { announceFailures: false } } },
] as const;

/** What the chart installs. */
export const recommendedDestinations = [
  { name: "status", unchanged: "skip", github: { commitStatus: { scope: "apps" } } },
  { name: "pr", unchanged: "skip", github: { pullRequestComment: { announceFailures: true } } },
  { name: "history", history: {} },
] as const;

/** The Notification of a world: every kind of destination, both orders, and timings that differ from world to world. */
export function simulatedNotification(
  dice: Dice,
  {
    hasNews,
    hasClusterNews,
    marksMore,
    isDivided,
    isGrouped,
    isByApp,
    settleMs,
  }: {
    hasNews: boolean;
    hasClusterNews: boolean;
    marksMore: boolean;
    isDivided: boolean;
    isGrouped: boolean;
    isByApp: boolean;
    settleMs: number;
  },
): NotificationMaker {
  const timing = {
    settle: `${settleMs / 1_000}s`,
    errorGrace: dice.pick(["10s", "30s"]),
    notReadyDeadline: dice.pick(["1m", "2m"]),
    maxHold: dice.pick(["1m", "5m"]),
  };
  const events = ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded"];
  const destinations: object[] = [
    ...(isByApp ? recommendedDestinations : plainDestinations),
    {
      name: "chat",
      webhook: { url: `https://${receivers.latest}/hook`, auth: { bearer: { secretRef: { name: "hook", key: "token" } } } },
    },
    { name: "log", order: "every", events, webhook: { url: `https://${receivers.every}/hook` } },
  ];
  if (hasNews)
    destinations.push({
      name: "news",
      order: dice.pick(["latest", "every"]),
      events: [...newsEvents],
      webhook: { url: `https://${receivers.news}/hook` },
    });
  if (hasClusterNews)
    destinations.push({
      name: "clusters",
      order: dice.fork("clusters").pick(["latest", "every"]),
      events: ["ClusterOffline", "ClusterOnline"],
      webhook: { url: `https://${receivers.clusters}/hook` },
    });
  if (marksMore)
    destinations.push(
      { name: "check", github: { checkRun: { scope: "gitRepo" } } },
      { name: "environment", unchanged: "report", github: { deployment: {} } },
      { name: "workflows", github: { repositoryDispatch: {} } },
    );
  if (isGrouped) destinations.push({ name: "group", github: { commitStatus: { group: "repository" } } });
  return ({ isSuspended, generation }) => ({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { namespace, name: notificationName, uid: "notification", generation, creationTimestamp: "2026-11-23T00:00:00Z" },
    spec: { timing, destinations, ...(isDivided ? { targets } : {}), ...(isSuspended ? { suspend: true } : {}) },
  });
}
