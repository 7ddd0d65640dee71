import { ChangeLog } from "./change-log.ts";
import { backMsOf } from "./checkins.ts";
import { matchesLabels } from "./label-selector.ts";
import type {
  BundleDeploymentRecord,
  BundleRecord,
  Place,
  ClusterGroupRecord,
  ClusterRecord,
  FleetRecord,
  GitRepoRecord,
  JobRecord,
  RecordChange,
} from "./record.ts";
import { keyOf, placeOf } from "./record-key.ts";
import { isSameRecord } from "./same-record.ts";
import { StringPool } from "./string-pool.ts";

/** Ended Jobs that are remembered for each GitRepo: Fleet deletes a successful one within milliseconds. */
const endedJobsMax = 10;

/** A GitRepo's Jobs in the order in which they were seen to end, deleted ones too. `count` counts all; `recent` is bounded. */
export interface EndedJobs {
  readonly count: number;
  readonly recent: readonly JobRecord[];
}

/** Everything about one GitRepo. The collections are live: read them before the next `apply`, and don't keep them. */
export interface GitRepoView {
  readonly gitRepo: GitRepoRecord;
  /** The Jobs that the GitRepo owns, by uid. */
  readonly jobs: ReadonlyMap<string, JobRecord>;
  readonly endedJobs: EndedJobs;
  /** By uid. */
  readonly bundles: ReadonlyMap<string, BundleRecord>;
  readonly bundleDeployments: ReadonlyMap<string, BundleDeploymentRecord>;
  /** Notes the uid of each Bundle and BundleDeployment that was added, changed or deleted. */
  readonly changes: Pick<ChangeLog, "version" | "since">;
  /** The cluster of a BundleDeployment; null if it is not known (yet). */
  clusterOf(deployment: Place): ClusterRecord | null;
  /** All known clusters, also those that the GitRepo does not target. */
  clusters(): Iterable<ClusterRecord>;
}

/** The objects under a GitRepo's name: Fleet ties Bundles and BundleDeployments to it by namespace and name, not by uid. */
interface Scope {
  gitRepo: GitRepoRecord | null;
  readonly bundles: Map<string, BundleRecord>;
  readonly bundleDeployments: Map<string, BundleDeploymentRecord>;
  readonly changes: ChangeLog;
}

interface Jobs {
  readonly present: Map<string, JobRecord>;
  ended: EndedJobs;
}

const noJobs: Jobs = { present: new Map(), ended: { count: 0, recent: [] } };

/**
 * All of Fleet's records, found from a GitRepo in O(its own objects). One change costs O(1), a Cluster's O(GitRepos on it).
 *
 * A GitRepo that was deleted and created again has another uid. Jobs stay with the uid that owns them. Bundles and
 * BundleDeployments belong to the GitRepo that has the name now.
 */
export class Inventory {
  readonly #records = new Map<string, FleetRecord>();
  /** By `namespace/name` of the GitRepo. */
  readonly #scopes = new Map<string, Scope>();
  /** By the GitRepo's uid. */
  readonly #jobs = new Map<string, Jobs>();
  /** By namespace, then by name. Every BundleDeployment looks for its cluster, and a joined key would be made and hashed each time. */
  readonly #clusters = new Map<string, Map<string, ClusterRecord>>();
  /** By namespace, then by uid. */
  readonly #clusterGroups = new Map<string, Map<string, ClusterGroupRecord>>();
  #clusterGroupsVersion = 0;
  /** `namespace/name` of a cluster → scopes → how many BundleDeployments of the scope are on it. */
  readonly #scopesOnCluster = new Map<string, Map<string, number>>();
  readonly #pool = new StringPool();
  #scopesMade = 0;

  /** Applies one change and returns the uids of the affected GitRepos, which must be judged again. */
  apply(change: RecordChange): ReadonlySet<string> {
    const touched = new Set<string>();
    const uid = change.kind === "put" ? change.record.uid : change.uid;
    const before = this.#records.get(uid);
    if (change.kind === "put" && before !== undefined && isSameRecord(before, change.record)) return touched;
    const isUpdate = change.kind === "put" && before !== undefined && placeOf(before) === placeOf(change.record);
    if (before !== undefined && !isUpdate) this.#remove(before, touched);
    if (change.kind === "put") this.#put(this.#pool.shareRecord(change.record, before), { isUpdate, touched });
    return touched;
  }

  /** null if no GitRepo has that uid (any more). */
  view(gitRepoUid: string): GitRepoView | null {
    const gitRepo = this.#records.get(gitRepoUid);
    if (gitRepo?.kind !== "GitRepo") return null;
    const scope = this.#scopes.get(keyOf(gitRepo.namespace, gitRepo.name));
    if (scope === undefined || scope.gitRepo?.uid !== gitRepoUid) return null;
    const { present, ended } = this.#jobs.get(gitRepoUid) ?? noJobs;
    return {
      gitRepo,
      jobs: present,
      endedJobs: ended,
      bundles: scope.bundles,
      bundleDeployments: scope.bundleDeployments,
      changes: scope.changes,
      clusterOf: (deployment) => this.cluster(deployment.clusterNamespace, deployment.clusterName),
      clusters: () => this.clusters(),
    };
  }

  /** The GitRepo that has this name now; null if there is none. */
  gitRepo(namespace: string, name: string): GitRepoRecord | null {
    return this.#scopes.get(keyOf(namespace, name))?.gitRepo ?? null;
  }

  *gitRepos(): Generator<GitRepoRecord> {
    for (const { gitRepo } of this.#scopes.values()) if (gitRepo !== null) yield gitRepo;
  }

  /** null if it is not known (yet, or any more). */
  cluster(namespace: string, name: string): ClusterRecord | null {
    return this.#clusters.get(namespace)?.get(name) ?? null;
  }

  *clusters(): Generator<ClusterRecord> {
    for (const byName of this.#clusters.values()) yield* byName.values();
  }

  /** Changes whenever a ClusterGroup is added, is removed or gets another selector. */
  get clusterGroupsVersion(): number {
    return this.#clusterGroupsVersion;
  }

  /** Names of the ClusterGroups that the cluster is in: those of its namespace that select its labels, as in Fleet. */
  groupsOf({ namespace, labels }: ClusterRecord): ReadonlySet<string> {
    const names = new Set<string>();
    for (const { name, selector } of this.#clusterGroups.get(namespace)?.values() ?? []) {
      if (selector !== null && matchesLabels(selector, labels)) names.add(name);
    }
    return names;
  }

  #put(kept: FleetRecord, { isUpdate, touched }: { isUpdate: boolean; touched: Set<string> }): void {
    this.#records.set(kept.uid, kept);
    switch (kept.kind) {
      case "GitRepo":
        return this.#putGitRepo(kept, touched);
      case "Job":
        return this.#putJob(kept, touched);
      case "Bundle": {
        const scope = this.#scope(keyOf(kept.namespace, kept.gitRepoName));
        scope.bundles.set(kept.uid, kept);
        return noteChange(scope, kept.uid, touched);
      }
      case "BundleDeployment": {
        const key = keyOf(kept.bundleNamespace, kept.gitRepoName);
        const scope = this.#scope(key);
        scope.bundleDeployments.set(kept.uid, kept);
        if (!isUpdate) this.#countOnCluster(kept, key, 1);
        return noteChange(scope, kept.uid, touched);
      }
      case "Cluster": {
        const clusters = this.#clusters.get(kept.namespace) ?? new Map<string, ClusterRecord>();
        this.#clusters.set(kept.namespace, clusters);
        clusters.set(kept.name, { ...kept, backMs: backMsOf(kept, clusters.get(kept.name)) });
        return this.#touchCluster(kept, touched);
      }
      case "ClusterGroup": {
        const groups = this.#clusterGroups.get(kept.namespace) ?? new Map<string, ClusterGroupRecord>();
        this.#clusterGroups.set(kept.namespace, groups.set(kept.uid, kept));
        return this.#touchClustersOf(kept.namespace, touched);
      }
    }
  }

  #remove(record: FleetRecord, touched: Set<string>): void {
    this.#records.delete(record.uid);
    switch (record.kind) {
      case "GitRepo":
        return this.#removeGitRepo(record, touched);
      case "Job":
        this.#jobs.get(record.gitRepoUid)?.present.delete(record.uid);
        this.#forgetJobs(record.gitRepoUid);
        touched.add(record.gitRepoUid);
        return;
      case "Bundle": {
        const key = keyOf(record.namespace, record.gitRepoName);
        const scope = this.#scope(key);
        scope.bundles.delete(record.uid);
        noteChange(scope, record.uid, touched);
        return this.#forgetScope(key, scope);
      }
      case "BundleDeployment": {
        const key = keyOf(record.bundleNamespace, record.gitRepoName);
        const scope = this.#scope(key);
        scope.bundleDeployments.delete(record.uid);
        this.#countOnCluster(record, key, -1);
        noteChange(scope, record.uid, touched);
        return this.#forgetScope(key, scope);
      }
      case "Cluster": {
        const clusters = this.#clusters.get(record.namespace);
        // After a gap in the watch, a new Cluster of the same name may have arrived first.
        if (clusters?.get(record.name)?.uid === record.uid) clusters.delete(record.name);
        return this.#touchCluster(record, touched);
      }
      case "ClusterGroup":
        this.#clusterGroups.get(record.namespace)?.delete(record.uid);
        return this.#touchClustersOf(record.namespace, touched);
    }
  }

  #putGitRepo(record: GitRepoRecord, touched: Set<string>): void {
    const scope = this.#scope(keyOf(record.namespace, record.name));
    const holder = scope.gitRepo;
    touched.add(record.uid);
    // After a gap in the watch, the old GitRepo's last state may arrive after a new GitRepo of the same name.
    if (holder !== null && holder.uid !== record.uid && holder.creationMs > record.creationMs) return;
    if (holder !== null) touched.add(holder.uid);
    scope.gitRepo = record;
  }

  #removeGitRepo(record: GitRepoRecord, touched: Set<string>): void {
    const key = keyOf(record.namespace, record.name);
    const scope = this.#scope(key);
    if (scope.gitRepo?.uid === record.uid) scope.gitRepo = null;
    touched.add(record.uid);
    this.#forgetJobs(record.uid);
    this.#forgetScope(key, scope);
  }

  #putJob(job: JobRecord, touched: Set<string>): void {
    const jobs = this.#jobs.get(job.gitRepoUid) ?? { present: new Map<string, JobRecord>(), ended: noJobs.ended };
    this.#jobs.set(job.gitRepoUid, jobs);
    jobs.present.set(job.uid, job);
    const { count, recent } = jobs.ended;
    if (job.outcome !== "unfinished" && !recent.some((it) => it.uid === job.uid)) {
      jobs.ended = { count: count + 1, recent: [...recent, job].slice(-endedJobsMax) };
    }
    touched.add(job.gitRepoUid);
  }

  #scope(key: string): Scope {
    const known = this.#scopes.get(key);
    if (known !== undefined) return known;
    const changes = new ChangeLog(this.#scopesMade * 2 ** 32);
    this.#scopesMade += 1;
    const scope: Scope = { gitRepo: null, bundles: new Map(), bundleDeployments: new Map(), changes };
    this.#scopes.set(key, scope);
    return scope;
  }

  #forgetScope(key: string, scope: Scope): void {
    if (scope.gitRepo === null && scope.bundles.size === 0 && scope.bundleDeployments.size === 0) this.#scopes.delete(key);
  }

  /** Ended Jobs are remembered as long as their GitRepo exists. */
  #forgetJobs(gitRepoUid: string): void {
    if (!this.#records.has(gitRepoUid) && this.#jobs.get(gitRepoUid)?.present.size === 0) this.#jobs.delete(gitRepoUid);
  }

  #countOnCluster(record: BundleDeploymentRecord, scopeKey: string, by: 1 | -1): void {
    const key = keyOf(record.clusterNamespace, record.clusterName);
    const scopes = this.#scopesOnCluster.get(key) ?? new Map<string, number>();
    this.#scopesOnCluster.set(key, scopes);
    const count = (scopes.get(scopeKey) ?? 0) + by;
    if (count > 0) scopes.set(scopeKey, count);
    else scopes.delete(scopeKey);
    if (scopes.size === 0) this.#scopesOnCluster.delete(key);
  }

  #touchCluster(record: ClusterRecord, touched: Set<string>): void {
    for (const key of this.#scopesOnCluster.get(keyOf(record.namespace, record.name))?.keys() ?? []) {
      const uid = this.#scopes.get(key)?.gitRepo?.uid;
      if (uid !== undefined) touched.add(uid);
    }
  }

  /** A group that changed may select any cluster of its namespace. */
  #touchClustersOf(namespace: string, touched: Set<string>): void {
    this.#clusterGroupsVersion += 1;
    for (const cluster of this.#clusters.get(namespace)?.values() ?? []) this.#touchCluster(cluster, touched);
  }
}

function noteChange(scope: Scope, uid: string, touched: Set<string>): void {
  scope.changes.note(uid);
  if (scope.gitRepo !== null) touched.add(scope.gitRepo.uid);
}
