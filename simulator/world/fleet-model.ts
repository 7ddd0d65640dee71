import { hash } from "node:crypto";
import type { Agenda, Running } from "./agenda.ts";
import type { FleetCondition } from "./fleet-conditions.ts";
import {
  type BundleOptions,
  type BundleOutcome,
  type FleetGit,
  type FleetTree,
  hasLabels,
  type Release,
  releaseOn,
  type RolloutStrategy,
} from "./fleet-content.ts";
import type { FleetObjects } from "./fleet-objects.ts";
import type { FleetTimings } from "./fleet-timings.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import type { LiveContents } from "./live-contents.ts";

/** A target selects the clusters that have all `matchLabels` (every cluster if empty), or only the cluster `clusterName`. */
export interface FleetTarget {
  readonly name: string;
  readonly clusterName?: string;
  readonly matchLabels: Readonly<Record<string, string>>;
}

export interface GitRepoSpec {
  readonly repo: string;
  readonly branch: string;
  /** A full SHA, a tag, or "". If it is set, the branch is ignored. */
  readonly revision: string;
  /** The folders that it deploys. Absent: the whole repository. */
  readonly paths?: readonly string[];
  readonly pollingIntervalMs: number;
  readonly targets: readonly FleetTarget[];
  readonly paused: boolean;
  readonly forceSyncGeneration: number;
  /** Labels of the GitRepo, which its bundles inherit. */
  readonly labels: Readonly<Record<string, string>>;
}

/** `status` is what was last written, as JSON; controllers replace it and never change it in place. */
export interface GitRepoState {
  readonly namespace: string;
  readonly name: string;
  spec: GitRepoSpec;
  object: KubernetesObject;
  status: GitRepoStatus;
  job: JobState | null;
  /** The head of the branch as Fleet last saw it, by a poll or after a webhook; "" before that. */
  head: string;
  isDeleting: boolean;
  polling: Running | null;
  /** Whether an update of the status from the Bundles is scheduled. */
  statusDue: boolean;
  /** The inputs from which the sums in `status` were computed. */
  summed: readonly unknown[];
  /** How many times in a row `FleetContext.allowedRepo` has rejected the GitRepo. */
  refusals: number;
  /** True from a change of the Helm Secret until Fleet has created a Job with it. */
  hasNewSecret?: boolean;
}

export interface GitRepoStatus {
  readonly commit?: string;
  readonly pollingCommit?: string;
  readonly webhookCommit?: string;
  readonly lastPollingTriggered?: string;
  readonly lastWebhookTime?: string;
  readonly observedGeneration?: number;
  readonly updateGeneration?: number;
  readonly gitJobStatus?: string;
  readonly conditions?: readonly FleetCondition[];
  readonly [field: string]: unknown;
}

export interface JobState {
  readonly name: string;
  readonly commit: string;
  readonly generation: number;
  readonly forceSyncGeneration: number;
  readonly running: Running;
  hasFailed: boolean;
}

export interface BundleState {
  readonly gitRepo: GitRepoState;
  /** The path in the repository. */
  readonly path: string;
  readonly namespace: string;
  readonly name: string;
  /** The GitRepo's labels when its last Job ran. */
  inherited: Readonly<Record<string, string>>;
  commit: string;
  /** The commit that was cloned, which may be newer than the label. Fleet's objects do not show it. */
  sha: string;
  manifest: string;
  outcome: BundleOutcome;
  /** See `BundleContent.spec`. */
  spec: Readonly<Record<string, unknown>>;
  options: readonly BundleOptions[];
  dependsOn: readonly string[];
  rollout: RolloutStrategy | null;
  paused: boolean;
  forceSyncGeneration: number;
  targets: readonly FleetTarget[];
  object: KubernetesObject;
  status: BundleStatus;
  isDeleting: boolean;
  /** cluster name → its BundleDeployment. */
  readonly deployments: Map<string, BundleDeploymentState>;
}

export interface BundleStatus {
  readonly observedGeneration?: number;
  readonly conditions?: readonly FleetCondition[];
  readonly unavailable?: number;
  readonly [field: string]: unknown;
}

export interface BundleDeploymentState {
  readonly bundle: BundleState;
  readonly cluster: ClusterState;
  readonly namespace: string;
  readonly name: string;
  spec: BundleDeploymentSpec;
  /** The spec and labels as last written, to skip writes that change nothing. */
  written: string;
  status: BundleDeploymentStatus;
  isGone: boolean;
}

export interface BundleDeploymentSpec {
  readonly deploymentID: string;
  readonly stagedDeploymentID: string;
  readonly paused: boolean;
  readonly forceSyncGeneration: number;
  /** The content behind the deploymentIDs, for the agent and for the record of the cluster's true state. */
  readonly content: Release & { readonly sha: string };
}

export interface BundleDeploymentStatus {
  readonly appliedDeploymentID?: string;
  readonly ready?: true;
  readonly nonModified?: true;
  /** `namespace/name:number`. */
  readonly release?: string;
  readonly conditions?: readonly FleetCondition[];
  readonly display?: { readonly state?: string; readonly deployed?: string; readonly monitored?: string };
  readonly [field: string]: unknown;
}

export interface ClusterState {
  readonly namespace: string;
  readonly name: string;
  /** `status.namespace`: where its BundleDeployments are. */
  readonly ownNamespace: string;
  readonly displayName: string;
  labels: Readonly<Record<string, string>>;
  isOnline: boolean;
  /** True while the agent checks in, but processes no BundleDeployment. */
  isBusy: boolean;
  status: Readonly<Record<string, unknown>>;
  checkins: Running | null;
  readonly live: LiveContents;
}

/** Wakes a controller or an agent, because an object that it watches has changed. */
export interface Wake {
  gitRepo(gitRepo: GitRepoState): void;
  /** now: the GitRepo itself has changed; later: one of its Bundles has. */
  gitRepoStatus(gitRepo: GitRepoState, when: "now" | "later"): void;
  bundle(bundle: BundleState): void;
  /** The agent of the BundleDeployment's cluster. */
  agent(deployment: BundleDeploymentState): void;
  cluster(cluster: ClusterState): void;
}

/** The state that all of Fleet's controllers share. */
export interface FleetContext {
  readonly agenda: Agenda;
  readonly objects: FleetObjects;
  readonly git: FleetGit;
  readonly timings: FleetTimings;
  readonly version: FleetVersion;
  /** The regular expression that a GitRepoRestriction requires `spec.repo` to match; null if there is no restriction. */
  allowedRepo: string | null;
  /** While this is set, Jobs still write Bundles, but nothing passes them on to the clusters. */
  isControllerDown?: boolean;
  /** While this is set, every poll fails. */
  hasTokenExpired?: boolean;
  readonly gitRepos: Map<string, GitRepoState>;
  readonly bundles: Map<string, BundleState>;
  readonly clusters: Map<string, ClusterState>;
  /** By folder: the error of each Job that reads the folder, because its chart cannot be fetched. */
  readonly chartErrors: Map<string, string>;
  readonly wake: Wake;
  /** The Jobs that cloned a different commit from the one that they are named after. Fleet's objects do not show that. */
  readonly strayClones: StrayClone[];
  /** The GitRepo's name and the commit, for each commit that a Job has cloned. */
  readonly clones: Set<string>;
}

/** The two versions differ only in how a Job handles the other folders when one folder is unreadable (fleet-job.ts). */
export type FleetVersion = "0.16" | "0.17";

export interface StrayClone {
  readonly gitRepo: string;
  /** The commit that the Job is named after, and the commit that it cloned. */
  readonly commit: string;
  readonly sha: string;
  readonly ms: number;
}

/** `2026-11-23T13:11:38Z`: Kubernetes' times have whole seconds. */
export function timestamp(ms: number): string {
  const second = Math.floor(ms / 1_000);
  if (second !== written.second) written = { second, text: `${new Date(second * 1_000).toISOString().slice(0, 19)}Z` };
  return written.text;
}

/** A cache, because most writes happen in the same second as the previous write. */
let written = { second: Number.NaN, text: "" };

export function keyOf({ namespace, name }: { readonly namespace: string; readonly name: string }): string {
  return `${namespace}/${name}`;
}

/** The name of the Bundle for a path of a GitRepo. Fleet truncates a name of over 53 characters, and appends a hash. */
export function bundleName(gitRepo: Pick<GitRepoState, "name">, path: string): string {
  const name = `${gitRepo.name}-${path}`.replaceAll("/", "-");
  return name.length <= 53 ? name : `${name.slice(0, 47).replace(/-$/, "")}-${hash("md5", name, "hex").slice(0, 5)}`;
}

/** The key of `ClusterState.live`. */
export function liveKey(gitRepo: Pick<GitRepoState, "namespace" | "name">, path: string): string {
  return `${keyOf(gitRepo)}/${path}`;
}

/** The clusters that match at least one target, sorted by name. */
export function targetedClusters(context: FleetContext, targets: readonly FleetTarget[], namespace: string): ClusterState[] {
  return [...context.clusters.values()]
    .filter((cluster) => cluster.namespace === namespace && targets.some((target) => takes(target, cluster)))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

function takes({ clusterName, matchLabels }: FleetTarget, { name, labels }: ClusterState): boolean {
  if (clusterName !== undefined && clusterName !== name) return false;
  return hasLabels(labels, matchLabels);
}

/** The bundles of a commit that are in the GitRepo's folders. */
export function inPaths(tree: FleetTree, { paths }: Pick<GitRepoSpec, "paths">): FleetTree {
  if (paths === undefined) return tree;
  const isBelow = (names: readonly string[]) => (top: string) =>
    top.split("/").every((it, index) => (it === "*" ? index < names.length : it === names[index]));
  return new Map([...tree].filter(([path]) => paths.some(isBelow(path.split("/")))));
}

/** True if the cluster runs every bundle of the tree, unmodified and healthy, and no other bundle of the GitRepo. */
export function isLive(cluster: ClusterState, gitRepo: GitRepoState, tree: FleetTree): boolean {
  const prefix = liveKey(gitRepo, "");
  const live = [...cluster.live].filter(([key]) => key.startsWith(prefix));
  if (live.length !== inPaths(tree, gitRepo.spec).size) return false;
  return live.every(([key, content]) => {
    const wanted = tree.get(key.slice(prefix.length));
    return (
      wanted !== undefined &&
      releaseOn(wanted, cluster.labels).manifest === content.manifest &&
      content.isWhole &&
      content.isHealthy
    );
  });
}
