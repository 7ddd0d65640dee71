import { createHash } from "node:crypto";
import { workload } from "../simulator/world/fleet-tree-of-files.ts";

/** One GitRepo with one bundle, and the clusters that it deploys to. */
export interface Rollout {
  readonly gitRepo: string;
  readonly commit: string;
  readonly repo: string;
  readonly clusters: readonly string[];
  /** Set for one of several bundles: its folder below `a`, and the tag that is its only content. */
  readonly part?: { readonly folder: string; readonly tag: string };
}

/** The progress of one cluster's agent with a bundle. */
export type Stage = "staged" | "applied" | "modified" | "ready";

/** The namespace of the GitRepos and Bundles. */
export const workspace = "fleet-default";
const apiVersion = "fleet.cattle.io/v1alpha1";
const time = "2026-11-23T13:11:49Z";
/** A BundleDeployment of a real application has 5 to 6 KB, because its status lists the deployed resources. */
const resourcesInBundle = 28;

/** Derives a commit SHA from a text. The same text gives the same SHA. */
export function shaOf(text: string): string {
  return createHash("sha1").update(text).digest("hex");
}

/** `cluster-fleet-default-c7`: where Fleet keeps a cluster's BundleDeployments. */
export function namespaceOf(cluster: string): string {
  return `cluster-${workspace}-${cluster}`;
}

/**
 * A GitRepo pinned to its commit (`spec.revision`), so that no poll or GitHub request has to confirm the commit. The figures
 * measure only the work after the last change.
 */
export function gitRepo({ gitRepo: name, commit, repo, clusters }: Rollout) {
  const count = clusters.length;
  return {
    apiVersion,
    kind: "GitRepo",
    metadata: { name, namespace: workspace },
    spec: { repo, revision: commit, paths: ["a"], pollingInterval: "15s", targets: [{ name: "all", clusterSelector: {} }] },
    status: {
      commit,
      conditions: [
        condition("Ready"),
        condition("GitPolling"),
        condition("Accepted"),
        { ...condition("Stalled"), status: "False" },
        { ...condition("Reconciling"), status: "False" },
      ],
      desiredReadyClusters: count,
      display: { readyBundleDeployments: `${count}/${count}` },
      gitJobStatus: "Current",
      lastPollingTriggered: time,
      observedGeneration: 1,
      pollingCommit: commit,
      readyClusters: count,
      summary: { desiredReady: count, ready: count },
    },
  };
}

/** The completed Job that wrote the bundles. */
export function job({ gitRepo: name, commit }: Rollout, { uid, generation }: { uid: string; generation: number }) {
  const owner = { apiVersion, kind: "GitRepo", name, uid, controller: true, blockOwnerDeletion: true };
  const ended = { status: "True", lastProbeTime: time, lastTransitionTime: time, reason: "CompletionsReached", message: "" };
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: {
      name: `${name}-${commit.slice(0, 5)}`,
      namespace: workspace,
      labels: { "fleet.cattle.io/force-sync-generation": "0", "fleet.cattle.io/gitrepo-generation": String(generation) },
      annotations: { commit, generation: String(generation) },
      ownerReferences: [owner],
    },
    spec: {
      backoffLimit: 0,
      template: {
        metadata: {},
        spec: { restartPolicy: "Never", containers: [{ name: "fleet", image: "none.invalid/fleet:0" }] },
      },
    },
    status: {
      conditions: [
        { type: "SuccessCriteriaMet", ...ended },
        { type: "Complete", ...ended },
      ],
      startTime: time,
      completionTime: time,
      succeeded: 1,
      terminating: 0,
      uncountedTerminatedPods: {},
      ready: 0,
    },
  };
}

export function bundle({ gitRepo: repoName, commit, clusters, part }: Rollout) {
  const count = clusters.length;
  const files = part && {
    resources: [{ name: "main.yaml", content: workload("main", `registry.example.com/${part.folder}:${part.tag}`) }],
  };
  return {
    apiVersion,
    kind: "Bundle",
    metadata: {
      name: bundleNameOf(repoName, part),
      namespace: workspace,
      labels: { "fleet.cattle.io/commit": commit, "fleet.cattle.io/repo-name": repoName },
    },
    spec: { ...files, defaultNamespace: repoName, targets: [{ name: "all", clusterSelector: {} }] },
    status: {
      conditions: [condition("Ready")],
      display: { readyClusters: `${count}/${count}` },
      maxUnavailable: count,
      observedGeneration: 1,
      partitions: [{ count, maxUnavailable: count, name: "All", summary: { desiredReady: count, ready: count } }],
      summary: { desiredReady: count, ready: count },
      unavailable: 0,
    },
  };
}

/** An agent's report on a bundle. Stage `modified`: the bundle would be ready, but a live resource was changed. */
export function bundleDeployment({ gitRepo: repoName, commit, part }: Rollout, cluster: string, stage: Stage) {
  const content = `s-${createHash("sha256")
    .update(`${repoName} ${part ? JSON.stringify(part) : commit}`)
    .digest("hex")
    .slice(0, 61)}`;
  const id = `${content}:${createHash("sha256").update(repoName).digest("hex")}`;
  const options = { defaultNamespace: repoName, helm: {} };
  return {
    apiVersion,
    kind: "BundleDeployment",
    metadata: {
      name: bundleNameOf(repoName, part),
      namespace: namespaceOf(cluster),
      labels: {
        "fleet.cattle.io/bundle-name": bundleNameOf(repoName, part),
        "fleet.cattle.io/bundle-namespace": workspace,
        "fleet.cattle.io/cluster": cluster,
        "fleet.cattle.io/cluster-namespace": workspace,
        "fleet.cattle.io/commit": commit,
        "fleet.cattle.io/content-name": content,
        "fleet.cattle.io/managed": "true",
        "fleet.cattle.io/repo-name": repoName,
      },
    },
    spec: { deploymentID: id, options, stagedDeploymentID: id, stagedOptions: options },
    status: bundleDeploymentStatus({ id, repoName, stage }),
  };
}

function bundleDeploymentStatus({ id, repoName, stage }: { id: string; repoName: string; stage: Stage }) {
  const isApplied = stage !== "staged";
  const isReady = stage === "ready";
  const truth = (holds: boolean) => (holds ? "True" : "False");
  return {
    appliedDeploymentID: isApplied ? id : "",
    conditions: [
      condition("Installed"),
      { ...condition("Deployed"), status: truth(isApplied) },
      { ...condition("Ready"), status: truth(isReady) },
      condition("Monitored"),
    ],
    display: { deployed: "True", monitored: "True", state: isReady ? "Ready" : "NotReady" },
    nonModified: stage !== "modified",
    ready: isReady || stage === "modified",
    release: `${repoName}/${repoName}-a:2`,
    resourceCounts: { desiredReady: resourcesInBundle, ready: isReady ? resourcesInBundle : 0 },
    resources: Array.from({ length: resourcesInBundle }, (_, index) => ({
      apiVersion: "apps/v1",
      createdAt: time,
      kind: "Deployment",
      name: `${repoName}-component-${index}`,
      namespace: repoName,
    })),
    syncGeneration: 0,
  };
}

export function cluster(name: string) {
  return {
    apiVersion,
    kind: "Cluster",
    metadata: { name, namespace: workspace, labels: { name } },
    spec: {},
    status: { agent: { lastSeen: new Date().toISOString().replace(/\.\d+Z$/, "Z"), namespace: "cattle-fleet-system" } },
  };
}

/** A Notification that reports every GitRepo to `destinations` without delay. */
export function notification(destinations: readonly unknown[], modified: "failure" | "ignore" = "failure") {
  return {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name: "bench", namespace: workspace },
    spec: { timing: { settle: "0s" }, modified, destinations },
  };
}

function condition(type: string) {
  return { type, status: "True", lastUpdateTime: time };
}

function bundleNameOf(repoName: string, part: Rollout["part"]): string {
  return part === undefined ? `${repoName}-a` : `${repoName}-a-${part.folder}`;
}
