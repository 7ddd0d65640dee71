import type { GitRepoRecord } from "../../../src/core/fleet/record.ts";
import { hostKinds } from "../../../src/core/destination/kinds.ts";
import type { DestinationConfig, EventType, Rule } from "../../../src/core/notification/rule.ts";
import { buildSingleTargetSet } from "../../../src/core/notification/resolving/target-set.ts";
import type { ClusterCounts, Rollout, RolloutPhase } from "../../../src/core/verdict/rollout.ts";
import { sampleCommitStatus } from "./commit-status.ts";
import { sampleWebhook } from "./webhook.ts";
import { historyEvents } from "../../../src/core/destination/kinds/history-config.ts";

export function sampleGitRepo(fields: Partial<GitRepoRecord> = {}): GitRepoRecord {
  return {
    kind: "GitRepo",
    uid: "uid-shop",
    namespace: "fleet-default",
    name: "shop",
    labels: {},
    annotations: {},
    suspended: false,
    creationMs: 0,
    deleting: false,
    generation: 1,
    repo: "https://github.com/acme/shop.git",
    branch: "main",
    revision: "",
    paused: false,
    pollingDisabled: false,
    pollingIntervalMs: 15_000,
    forceSyncGeneration: 0,
    shard: "",
    hasDeployments: false,
    commit: "",
    observedGeneration: 1,
    updateGeneration: 0,
    gitJobStatus: "Current",
    pollingCommit: "",
    webhookCommit: "",
    lastPollingMs: 0,
    lastWebhookMs: 0,
    accepted: null,
    stalled: null,
    gitPolling: null,
    gitPollingMs: 0,
    ready: null,
    ...fields,
  };
}

export function sampleClusters(fields: Partial<ClusterCounts> = {}): ClusterCounts {
  const none = { offlineNames: [], pausedNames: [], failedNames: [], updatingNames: [] };
  return { total: 3, ready: 3, failed: 0, offline: 0, paused: 0, updating: 0, ...none, ...fields };
}

export function sampleRollout(commit: string, phase: RolloutPhase, fields: Partial<Rollout> = {}): Rollout {
  const gitRepo = fields.gitRepo ?? sampleGitRepo({ commit });
  const isReady = phase === "ready";
  return {
    gitRepo,
    target: "",
    key: { gitRepoUid: gitRepo.uid, commit, generation: 1, forceSyncGeneration: 0 },
    phase,
    applied: true,
    confirming: false,
    waitingFor: isReady ? [] : [{ code: "WaitApplied", bundle: "shop-a", cluster: "c1", message: "", sinceMs: 0 }],
    failure: phase === "failed" ? { kind: "job", message: "invalid fleet.yaml", clusters: [] } : null,
    clusters: sampleClusters(isReady ? {} : { ready: 1, updating: 2 }),
    bundles: 1,
    changed: true,
    startedMs: 0,
    wanted: true,
    ...fields,
  };
}

const defaults: Record<DestinationConfig["type"], readonly EventType[]> = {
  commitStatus: ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"],
  checkRun: ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"],
  deployment: ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"],
  environment: ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"],
  repositoryDispatch: ["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"],
  pullRequestComment: ["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"],
  webhook: ["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded"],
  history: historyEvents,
};

const configs: { [Type in DestinationConfig["type"]]: Extract<DestinationConfig, { type: Type }> } = {
  commitStatus: sampleCommitStatus,
  checkRun: hostKinds.checkRun.config({ scope: "gitRepo" }),
  deployment: hostKinds.deployment.config({}),
  environment: hostKinds.environment.config({}),
  repositoryDispatch: { type: "repositoryDispatch", eventType: "fleet" },
  pullRequestComment: { type: "pullRequestComment", body: "" },
  webhook: sampleWebhook,
  history: { type: "history" },
};

export function sampleRule(type: DestinationConfig["type"], fields: Partial<Rule> = {}): Rule {
  const standards = {
    timing: { settleMs: 15_000, errorGraceMs: 180_000, notReadyDeadlineMs: 600_000, maxHoldMs: 600_000 },
    modified: "failure",
  } as const;
  return {
    notification: { kind: "Notification", namespace: "fleet-default", name: "deployments" },
    generation: 1,
    creationMs: 0,
    destination: type,
    target: "",
    targets: buildSingleTargetSet(standards),
    events: new Set(defaults[type]),
    when: null,
    unchanged: "report",
    order: "latest",
    ...standards,
    suspended: false,
    account: null,
    config: configs[type],
    ...fields,
  };
}
