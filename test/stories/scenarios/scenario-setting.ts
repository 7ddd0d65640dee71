import {
  namespace,
  notificationName,
  receivers,
  recommendedDestinations,
} from "../../../simulator/simulation/simulated-notification.ts";
import { RepositoryTruth } from "../../../simulator/simulation/repository-truth.ts";
import type { WorldSetting } from "../../../simulator/simulation/world-setting.ts";
import type { ScenarioSetting } from "./scenario.ts";
import type { ScriptedFaults } from "./scripted-faults.ts";

const events = ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded"];

/** The destinations that a scenario may name. `log` has `order: every` and gets all events. */
const destinations: Readonly<Record<string, object>> = {
  status: { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
  /** The status of the README's install. It replaces `status`. */
  apps: recommendedDestinations[0],
  /** Holds a context that `status` can collide with when its own context changes. */
  holder: { name: "holder", github: { commitStatus: { scope: "gitRepo", context: "deploy/shop/held" } } },
  gate: { name: "gate", github: { commitStatus: { healthyFor: "30m" } } },
  graced: { name: "graced", github: { commitStatus: { healthyFor: "30m", unreadyGrace: "2m" } } },
  /** One status for all GitRepos of a repository. */
  group: { name: "group", github: { commitStatus: { group: "repository" } } },
  check: { name: "check", github: { checkRun: { scope: "gitRepo" } } },
  environment: { name: "environment", github: { deployment: {} } },
  workflows: { name: "workflows", github: { repositoryDispatch: {} } },
  pr: { name: "pr", github: { pullRequestComment: { announceFailures: false } } },
  ringing: { name: "ringing", github: { pullRequestComment: {} } },
  followed: {
    name: "followed",
    github: {
      pullRequestComment: { announceFailures: false, cherryPicks: true, previews: true, sources: { cart: "acme/cart" } },
    },
  },
  chat: { name: "chat", webhook: { url: `https://${receivers.latest}/hook` } },
  log: { name: "log", order: "every", events, webhook: { url: `https://${receivers.every}/hook` } },
  living: {
    name: "living",
    events: [...events, "GitRepoWaiting", "GitRepoRemoved"],
    webhook: {
      url: `https://${receivers.latest}/hook`,
      remember: { id: "string(1)" },
      followUp: { requests: [{ method: "PATCH" }] },
    },
  },
  changes: { name: "changes", order: "every", webhook: { url: `https://${receivers.every}/hook` } },
  behind: {
    name: "behind",
    order: "every",
    events: ["GitRepoBehind", "GitRepoCaughtUp"],
    webhook: { url: `https://${receivers.news}/hook` },
  },
  history: { name: "history", history: {} },
  /** Sends nothing in most stories. As the first destination it stores the GitRepo's memory, as a status does in real life. */
  quiet: { name: "quiet", events: ["GitRepoUnreadable"], webhook: { url: `https://${receivers.news}/hook` } },
  comings: { name: "comings", events: ["GitRepoAdded", "GitRepoRemoved"], webhook: { url: `https://${receivers.news}/hook` } },
};

/** The world that a scenario describes, without any randomness. */
export function settingOf(scenario: ScenarioSetting, faults: ScriptedFaults): WorldSetting {
  const names = [...new Set(scenario.gitRepos.map(({ repository }) => repository))];
  const repositories = names.map((name) => new RepositoryTruth(name));
  const gitRepos = scenario.gitRepos.map(({ name, repository }) => ({
    name,
    repository: repositories[names.indexOf(repository)]!,
    isThere: false,
    absences: [],
    branch: "main",
    revision: "",
    movedMs: -Infinity,
  }));
  const sent = scenario.destinations.map((name) => {
    const found = destinations[name];
    if (found === undefined) throw new Error(`no destination "${name}". Allowed: ${Object.keys(destinations).join(", ")}`);
    return found;
  });
  const targets = scenario.targets.map((name) => ({ name, match: { clusterSelector: { matchLabels: { stage: name } } } }));
  return {
    faults,
    cuts: { rate: 0, mostMs: 0 },
    replicas: [],
    shards: ["", ...scenario.shards],
    repositories,
    gitRepos,
    clusters: scenario.clusters,
    pollingIntervalMs: 15_000,
    failedPolls: 0,
    hasNews: false,
    hasClusterNews: false,
    marksMore: false,
    isDivided: false,
    isGrouped: false,
    isByApp: scenario.destinations.includes("apps"),
    hasTeam: false,
    absent: [],
    notification: ({ isSuspended, generation }) => ({
      apiVersion: "signalman.dev/v1alpha1",
      kind: "Notification",
      metadata: { namespace, name: notificationName, uid: "notification", generation, creationTimestamp: "2026-11-23T00:00:00Z" },
      spec: {
        timing: scenario.timing,
        destinations: sent,
        ...(targets.length > 0 && { targets }),
        ...(isSuspended ? { suspend: true } : {}),
      },
    }),
  };
}
