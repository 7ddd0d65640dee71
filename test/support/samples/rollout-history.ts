import { hash } from "node:crypto";
import type { PastPullRequest, PastRollout, RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { toHistoryObject } from "../../../src/kubernetes/rollout-history-object.ts";

export const firstRolloutMs = Date.UTC(2026, 10, 2, 9);
const hourMs = 3_600_000;
const web = "https://github.com/acme/shop";

/** The commit of rollout number `number`. */
export function sampleCommit(number: number): string {
  return hash("sha1", `commit ${number}`);
}

export function samplePullRequest(number: number, changes: Partial<PastPullRequest> = {}): PastPullRequest {
  const url = `${web}/pull/${number}`;
  return { number, title: `Change ${number}`, url, mergeCommit: sampleCommit(number), author: "octocat", ...changes };
}

/** Rollout number `number` brings the pull request of that number. It starts `number` hours after the first, and takes a minute. */
export function samplePastRollout(number: number, changes: Partial<PastRollout> = {}): PastRollout {
  const commit = changes.commit ?? sampleCommit(number);
  const startedMs = changes.startedMs ?? firstRolloutMs + number * hourMs;
  const { outcome = "deployed" } = changes;
  const endedMs = startedMs + 60_000;
  const hasRun = !["deploying", "failed", "replaced"].includes(outcome);
  const failure = {
    sinceMs: outcome === "degraded" ? endedMs + 60_000 : endedMs,
    ...(outcome === "recovered" && { untilMs: endedMs + 600_000 }),
    cause: '1/3 clusters failed: c1: Deployment.apps "web": spec.selector: field is immutable',
    error:
      'shop-web: cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: field is immutable',
  };
  const changed = [{ name: "shop-web", chartVersion: { before: `1.${number - 1}.0`, after: `1.${number}.0` } }];
  return {
    commit,
    title: `Change ${number} (#${number})`,
    author: "The Octocat",
    commitUrl: `${web}/commit/${commit}`,
    compareUrl: `${web}/compare/${sampleCommit(number - 1)}...${commit}`,
    outcome,
    startedMs,
    ...(outcome !== "deploying" && { endedMs }),
    ...(hasRun && { deployedMs: outcome === "recovered" ? endedMs + 600_000 : endedMs }),
    ...(["failed", "degraded", "recovered"].includes(outcome) && { failure }),
    pullRequests: [samplePullRequest(number)],
    takenAway: [],
    pushes: [],
    changes: { added: [], changed, removed: [], addedCount: 0, changedCount: 1, removedCount: 0 },
    ...changes,
  };
}

/** The history of fleet-default/shop. `current`, `running` and `knownSinceMs` follow from `rollouts`, which are newest first. */
export function sampleHistory(changes: Partial<RolloutHistory> = {}): RolloutHistory {
  const { rollouts = [samplePastRollout(2), samplePastRollout(1)] } = changes;
  const ran = rollouts.find((it) => it.deployedMs !== undefined);
  return {
    namespace: "fleet-default",
    gitRepo: "shop",
    target: "",
    targetIndex: 0,
    repo: web,
    branch: "main",
    knownSinceMs: rollouts.at(-1)?.startedMs ?? firstRolloutMs,
    current: currentAfter(rollouts[0] ?? samplePastRollout(0)),
    ...(ran && { running: { commit: ran.commit, title: ran.title, sinceMs: ran.deployedMs ?? 0 } }),
    rollouts,
    ...changes,
  };
}

/** The state of a stage of three clusters after its newest rollout. */
function currentAfter({ commit, title, outcome, startedMs, endedMs, failure }: PastRollout): RolloutHistory["current"] {
  const state = outcome === "deploying" || outcome === "failed" || outcome === "degraded" ? outcome : "deployed";
  const failed = state === "failed" || state === "degraded" ? 1 : 0;
  return {
    commit,
    title,
    state,
    sinceMs: failure?.untilMs ?? failure?.sinceMs ?? endedMs ?? startedMs,
    clusters: { total: 3, ready: state === "deploying" ? 0 : 3 - failed, failed, offline: 0 },
    cause: failed === 0 ? "" : (failure?.cause ?? ""),
  };
}

/** The Kubernetes object that `run` would have written for this history. */
export function sampleHistoryObject(history: RolloutHistory = sampleHistory()) {
  return toHistoryObject({ history, last: { writer: "sample", sequence: 1, createdMs: history.current.sinceMs } });
}
