import { isDeepStrictEqual } from "node:util";
import { Agenda } from "./agenda.ts";
import { createCluster, labelCluster, removeCluster, setOnline, writeCheckin, type ClusterOptions } from "./cluster.ts";
import { removeBundle } from "./fleet-bundle.ts";
import type { FleetGit, FleetTree } from "./fleet-content.ts";
import {
  annotateGitRepo,
  changeGitRepo,
  createGitRepo,
  endJob,
  followChange,
  followGitRepo,
  holdGitRepo,
  receiveWebhook,
} from "./fleet-git-repo.ts";
import { pollingIntervalMsDefault, readGitRepoSpec } from "./fleet-git-repo-spec.ts";
import {
  isLive,
  keyOf,
  liveKey,
  targetedClusters,
  type ClusterState,
  type FleetContext,
  type FleetVersion,
  type GitRepoSpec,
  type GitRepoState,
  type StrayClone,
} from "./fleet-model.ts";
import type { FleetObjects } from "./fleet-objects.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { recordedTimings, type FleetTimings } from "./fleet-timings.ts";
import { makeWake } from "./fleet-wake.ts";
import { wantedId } from "./fleet-wanted-id.ts";
import type { Random } from "./seeded-random.ts";
import type { LiveContent } from "./live-contents.ts";
import { type Place, Mishaps, clusterNamed, gitRepoNamed } from "./fleet-mishaps.ts";

export interface FleetOptions {
  /** When the story begins, in ms since the epoch. */
  readonly startMs: number;
  readonly objects: FleetObjects;
  readonly git: FleetGit;
  readonly random: Random;
  readonly timings?: FleetTimings;
  readonly version?: FleetVersion | undefined;
}

export interface GitRepoOptions extends Partial<GitRepoSpec> {
  readonly namespace?: string;
  readonly name: string;
  readonly repo: string;
}

const defaultNamespace = "fleet-default";

/**
 * A model of Fleet 0.16 and its clusters, based on the recordings. Its methods are the actions of git servers, users and agents.
 * `advance` moves time forward, and Fleet's writes go to `objects` one by one, each when it is due. The result depends only on
 * the actions, their times and the seed. Not modelled: HelmOps, and rollout limits in percent.
 *
 * `runs`, `holds` and `isTrue` are the ground truth: what the clusters really run, whatever Fleet reports.
 */
export class Fleet {
  readonly mishaps: Mishaps;
  readonly #context: FleetContext;

  constructor({ startMs, objects, git, random, timings = recordedTimings, version = "0.16" }: FleetOptions) {
    const agenda = new Agenda(startMs, random);
    const maps = {
      gitRepos: new Map(),
      bundles: new Map(),
      clusters: new Map(),
      chartErrors: new Map(),
      clones: new Set<string>(),
    };
    const wake = makeWake(() => this.#context);
    this.#context = { agenda, objects, git, timings, version, wake, allowedRepo: null, strayClones: [], ...maps };
    this.mishaps = new Mishaps(this.#context);
  }

  get nowMs(): number {
    return this.#context.agenda.nowMs;
  }

  /** When the next scheduled event is due; Infinity if there is none. */
  get nextMs(): number {
    return this.#context.agenda.nextMs;
  }

  /** Runs all events that are due up to `toMs`. */
  advance(toMs: number): void {
    this.#context.agenda.advance(toMs);
  }

  // -- actions of users and the environment

  addCluster(options: Omit<ClusterOptions, "namespace"> & { readonly namespace?: string }): void {
    createCluster(this.#context, { namespace: defaultNamespace, ...options });
  }

  setClusterLabels(name: string, labels: Readonly<Record<string, string>>): void {
    labelCluster(this.#context, this.#cluster(name), labels);
  }

  /** Reconciles every Bundle, as the controller sometimes does without any change. */
  resync(): void {
    for (const bundle of this.#context.bundles.values()) this.#context.wake.bundle(bundle);
  }

  removeCluster(name: string): void {
    removeCluster(this.#context, this.#cluster(name));
  }

  setClusterOnline(name: string, isOnline: boolean): void {
    setOnline(this.#context, this.#cluster(name), isOnline);
  }

  /** Stops the agent as if that had happened `agoMs` ago, so that a story need not wait until the cluster counts as offline. */
  setClusterAway(name: string, agoMs: number): void {
    this.setClusterOnline(name, false);
    writeCheckin(this.#context, this.#cluster(name), agoMs);
  }

  /** Defaults: branch `main`, polling every 15 s, every cluster of the namespace. */
  addGitRepo({ namespace = defaultNamespace, name, ...spec }: GitRepoOptions): void {
    const defaults: Omit<GitRepoSpec, "repo"> = {
      branch: "main",
      revision: "",
      pollingIntervalMs: pollingIntervalMsDefault,
      targets: [{ name: "all", matchLabels: {} }],
      paused: false,
      forceSyncGeneration: 0,
      labels: {},
    };
    createGitRepo(this.#context, { namespace, name }, { ...defaults, ...spec });
  }

  /** `kubectl edit`: any part of the spec. */
  changeGitRepo(name: string, change: Partial<GitRepoSpec>): void {
    changeGitRepo(this.#context, this.#gitRepo(name), change);
  }

  annotateGitRepo(name: string, annotations: Record<string, string>): void {
    annotateGitRepo(this.#context, this.#gitRepo(name), annotations);
  }

  /** Takes a GitRepo's current state from the API server, and reacts to any change that Fleet has not seen yet. */
  follow(object: KubernetesObject): void {
    const { namespace = "", name, deletionTimestamp } = object.metadata;
    const known = this.#context.gitRepos.get(keyOf({ namespace, name }));
    const spec = readGitRepoSpec(object, known?.spec);
    if (known === undefined) holdGitRepo(this.#context, followGitRepo(this.#context, { namespace, name, object, spec }));
    else if (known.isDeleting) return;
    else if (deletionTimestamp !== undefined) this.removeGitRepo(name);
    else if (!isDeepStrictEqual(spec, known.spec)) followChange(this.#context, known, { spec, object });
  }

  /** Pins the GitRepo to a commit; "" lets it follow its branch again. */
  setRevision(name: string, revision: string): void {
    this.changeGitRepo(name, { revision });
  }

  setPaused(name: string, paused: boolean): void {
    this.changeGitRepo(name, { paused });
  }

  forceSync(name: string): void {
    const gitRepo = this.#gitRepo(name);
    this.changeGitRepo(name, { forceSyncGeneration: gitRepo.spec.forceSyncGeneration + 1 });
  }

  /** Fleet's polls of this GitRepo get stuck without an error. A change of its spec starts them again. */
  stopPolling(name: string): void {
    this.#gitRepo(name).polling?.stop();
  }

  /** Delivers a push event from the git host. */
  webhook(name: string, sha: string): void {
    receiveWebhook(this.#context, this.#gitRepo(name), sha);
  }

  /** Sets a GitRepoRestriction that allows only repositories matching the regular expression; null deletes it. */
  restrict(allowedRepo: string | null): void {
    this.#context.allowedRepo = allowedRepo;
  }

  /** Deletes a GitRepo. Its bundles and their workloads are removed, and then the object itself. */
  removeGitRepo(name: string): void {
    const gitRepo = this.#gitRepo(name);
    const { agenda, objects, bundles, gitRepos, timings } = this.#context;
    gitRepo.isDeleting = true;
    gitRepo.polling?.stop();
    endJob(this.#context, gitRepo);
    objects.remove("GitRepo", gitRepo);
    for (const bundle of bundles.values()) if (bundle.gitRepo === gitRepo) removeBundle(this.#context, bundle);
    const goes = () => {
      if ([...bundles.values()].some((bundle) => bundle.gitRepo === gitRepo)) agenda.after(timings.gitRepoGone, goes);
      else {
        gitRepos.delete(keyOf(gitRepo));
        objects.put("GitRepo", { namespace: gitRepo.namespace, name, finalizers: [] });
      }
    };
    agenda.after(timings.gitRepoGone, goes);
  }

  /** Makes a bundle unhealthy or healthy on one cluster. The agent detects it a little later. */
  setHealthy(target: Place, isHealthy: boolean): void {
    this.mishaps.changeLive(target, { isHealthy });
  }

  /** Simulates a manual edit of a bundle's live resource on one cluster (false), or undoes the edit (true). */
  setWhole(target: Place, isWhole: boolean): void {
    this.mishaps.changeLive(target, { isWhole, lacksWorkload: false });
  }

  /** Simulates `kubectl delete` of a bundle's workload on one cluster. `setWhole` brings it back. */
  deleteWorkload(target: Place): void {
    this.mishaps.changeLive(target, { isWhole: false, lacksWorkload: true });
  }

  // -- ground truth

  get strayClones(): readonly StrayClone[] {
    return this.#context.strayClones;
  }

  hasCloned(gitRepo: string, sha: string): boolean {
    return this.#context.clones.has(`${gitRepo} ${sha}`);
  }

  /** The GitRepo's bundles that really run on the cluster: bundle path → content. */
  runs(cluster: string, gitRepo: string): ReadonlyMap<string, LiveContent> {
    const prefix = liveKey({ namespace: this.#cluster(cluster).namespace, name: this.#gitRepo(gitRepo).name }, "");
    const live = [...this.#cluster(cluster).live].filter(([key]) => key.startsWith(prefix));
    return new Map(live.map(([key, content]) => [key.slice(prefix.length), content]));
  }

  /** True if the cluster's agent has reported all its bundles as applied and ready. */
  isReadyOn(cluster: string): boolean {
    const own = [...this.#context.bundles.values()].flatMap((it) => it.deployments.get(cluster) ?? []);
    return own.every(({ spec, status }) => status.ready === true && status.appliedDeploymentID === spec.deploymentID);
  }

  /** True if the cluster runs exactly this tree of the GitRepo, unmodified and healthy. */
  holds(cluster: string, gitRepo: string, tree: FleetTree): boolean {
    return isLive(this.#cluster(cluster), this.#gitRepo(gitRepo), tree);
  }

  /** True if every cluster that the GitRepo targets now holds the tree. */
  isTrue(gitRepo: string, tree: FleetTree): boolean {
    return this.targets(gitRepo).every((cluster) => this.holds(cluster, gitRepo, tree));
  }

  /** True if Fleet's rollout has not yet given the cluster the desired content of some Bundle of the GitRepo. */
  isHeldBack(clusterName: string, gitRepo: string): boolean {
    const cluster = this.#cluster(clusterName);
    const bundles = [...this.#context.bundles.values()].filter((it) => it.gitRepo.name === gitRepo);
    return bundles.some((it) => it.deployments.get(clusterName)?.spec.deploymentID !== wantedId(it, cluster));
  }

  /** The names of the clusters that the GitRepo targets now. */
  targets(gitRepoName: string): string[] {
    const { spec, namespace } = this.#gitRepo(gitRepoName);
    return targetedClusters(this.#context, spec.targets, namespace).map(({ name }) => name);
  }

  isOnline(cluster: string): boolean {
    return this.#cluster(cluster).isOnline;
  }

  /** When the cluster's agent last checked in, according to its Cluster object. */
  agentSeenMs(cluster: string): number {
    const { agent } = this.#cluster(cluster).status as { agent: { lastSeen: string } };
    return Date.parse(agent.lastSeen);
  }

  get gitRepoNames(): string[] {
    return [...this.#context.gitRepos.values()].map(({ name }) => name);
  }

  /** A string that changes whenever the ground truth may have changed: a cluster's content, or the number of GitRepos. */
  get liveRevision(): string {
    const { clusters, gitRepos } = this.#context;
    let revision = 0;
    for (const { live } of clusters.values()) revision += live.revision;
    return `${revision} ${gitRepos.size}`;
  }

  get clusterNames(): string[] {
    return [...this.#context.clusters.values()].map(({ name }) => name);
  }

  #gitRepo(name: string): GitRepoState {
    return gitRepoNamed(this.#context, name);
  }

  #cluster(name: string): ClusterState {
    return clusterNamed(this.#context, name);
  }
}
