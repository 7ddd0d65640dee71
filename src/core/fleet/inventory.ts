import { CrossNamespaceAdmission } from "./admission.ts";
import { ChangeLog } from "./change-log.ts";
import { mergeEarlierCheckins } from "./checkins.ts";
import { ClusterNamespaceFilter } from "./cluster-namespaces.ts";
import { type EndedJobs, JobIndex } from "./job-index.ts";
import { matchesLabels } from "./label-selector.ts";
import { isPlatformNamespace } from "./platform-namespace.ts";
import type {
  BundleDeploymentRecord,
  BundleRecord,
  DeploymentLocation,
  ClusterGroupRecord,
  ClusterRecord,
  FleetRecord,
  GitRepoRecord,
  JobRecord,
  RecordChange,
} from "./record.ts";
import { toObjectKey, getIndexKey } from "./record-key.ts";
import { isSameRecord } from "./same-record.ts";
import { StringPool } from "./string-pool.ts";

/** Everything about one GitRepo. The collections are live: read them before the next `apply`, and don't keep them. */
export interface GitRepoView {
  readonly gitRepo: GitRepoRecord;
  /** The Jobs that the GitRepo owns, by uid. */
  readonly jobs: ReadonlyMap<string, JobRecord>;
  readonly endedJobs: EndedJobs;
  /** By uid. */
  readonly bundles: ReadonlyMap<string, BundleRecord>;
  readonly bundleDeployments: ReadonlyMap<string, BundleDeploymentRecord>;
  /** Logs the uid of each Bundle and BundleDeployment that was added, changed or deleted. */
  readonly changes: Pick<ChangeLog, "version" | "getChangesSince">;
  /** The cluster of a BundleDeployment; null if it is not known (yet). */
  getCluster(deployment: DeploymentLocation): ClusterRecord | null;
  /** The clusters that the GitRepo could target: all in the platform's namespaces and in `listTargetedNamespaces`. */
  clusters(): Iterable<ClusterRecord>;
}

/** The objects under a GitRepo's name: Fleet links Bundles and BundleDeployments to it by namespace and name, not by uid. */
interface GitRepoObjects {
  gitRepo: GitRepoRecord | null;
  readonly bundles: Map<string, BundleRecord>;
  readonly bundleDeployments: Map<string, BundleDeploymentRecord>;
  readonly changes: ChangeLog;
}

/**
 * An index of all Fleet records. Reading a GitRepo costs O(its objects). A change costs O(1), or for a Cluster O(GitRepos on it).
 * A GitRepo that was deleted and created again has another uid. Jobs stay with the uid that owns them. Bundles and
 * BundleDeployments belong to the GitRepo that has the name now.
 */
export class Inventory {
  readonly #records = new Map<string, FleetRecord>();
  /** By `namespace/name` of the GitRepo. */
  readonly #scopes = new Map<string, GitRepoObjects>();
  readonly #jobs = new JobIndex();
  readonly #clusterNamespaces = new ClusterNamespaceFilter();
  readonly #admission = new CrossNamespaceAdmission();
  /** By namespace, then by name. A joined key would have to be built and hashed for the look-up of every BundleDeployment. */
  readonly #clusters = new Map<string, Map<string, ClusterRecord>>();
  /** By namespace, then by uid. */
  readonly #clusterGroups = new Map<string, Map<string, ClusterGroupRecord>>();
  #clusterGroupsVersion = 0;
  /** `namespace/name` of a cluster → scopes → how many BundleDeployments of the scope are on it. */
  readonly #scopesOnCluster = new Map<string, Map<string, number>>();
  readonly #pool = new StringPool();
  #scopesCreated = 0;

  /** Applies one change and returns the uids of the affected GitRepos, which must be evaluated again. */
  apply(change: RecordChange): ReadonlySet<string> {
    const affected = new Set<string>();
    for (const filtered of this.#clusterNamespaces.filterChange(change, this.getRecord(change))) {
      for (const admitted of this.#admission.filterChange(filtered, this.getRecord(filtered))) this.#apply(admitted, affected);
    }
    return affected;
  }

  /** The record that the change would replace or remove. */
  getRecord(change: RecordChange): FleetRecord | undefined {
    return this.#records.get(change.kind === "put" ? change.record.uid : change.uid);
  }

  #apply(change: RecordChange, affected: Set<string>): void {
    const before = this.getRecord(change);
    if (change.kind === "put" && before !== undefined && isSameRecord(before, change.record)) return;
    const isUpdate = change.kind === "put" && before !== undefined && getIndexKey(before) === getIndexKey(change.record);
    if (before !== undefined && !isUpdate) this.#remove(before, affected);
    if (change.kind === "put") this.#put(this.#pool.internRecord(change.record, before), { isUpdate, touched: affected });
  }

  /** null if no GitRepo has that uid (any more). */
  view(gitRepoUid: string): GitRepoView | null {
    const gitRepo = this.#records.get(gitRepoUid);
    if (gitRepo?.kind !== "GitRepo") return null;
    const scope = this.#scopes.get(toObjectKey(gitRepo.namespace, gitRepo.name));
    if (scope === undefined || scope.gitRepo?.uid !== gitRepoUid) return null;
    const { present, ended } = this.#jobs.get(gitRepo.namespace, gitRepoUid);
    let namespaces: ReadonlySet<string> | undefined;
    return {
      gitRepo,
      jobs: present,
      endedJobs: ended,
      bundles: scope.bundles,
      bundleDeployments: scope.bundleDeployments,
      changes: scope.changes,
      getCluster: (deployment) => this.cluster(deployment.clusterNamespace, deployment.clusterName),
      clusters: () => this.#listClustersIn((namespaces ??= listTargetedNamespaces(scope))),
    };
  }

  /** The GitRepo that has this name now; null if there is none. */
  gitRepo(namespace: string, name: string): GitRepoRecord | null {
    return this.#scopes.get(toObjectKey(namespace, name))?.gitRepo ?? null;
  }

  *gitRepos(): Generator<GitRepoRecord> {
    for (const { gitRepo } of this.#scopes.values()) if (gitRepo !== null) yield gitRepo;
  }

  /** null if the Cluster is not known (yet, or any more). */
  cluster(namespace: string, name: string): ClusterRecord | null {
    return this.#clusters.get(namespace)?.get(name) ?? null;
  }

  *clusters(): Generator<ClusterRecord> {
    for (const byName of this.#clusters.values()) yield* byName.values();
  }

  *#listClustersIn(namespaces: ReadonlySet<string>): Generator<ClusterRecord> {
    for (const [namespace, byName] of this.#clusters)
      if (namespaces.has(namespace) || isPlatformNamespace(namespace)) yield* byName.values();
  }

  /** Changes whenever a ClusterGroup is added, is removed or gets another selector. */
  get clusterGroupsVersion(): number {
    return this.#clusterGroupsVersion;
  }

  /** Names of the ClusterGroups that the cluster is in: those of its namespace that select its labels, as in Fleet. */
  getClusterGroups({ namespace, labels }: ClusterRecord): ReadonlySet<string> {
    const names = new Set<string>();
    for (const { name, selector } of this.#clusterGroups.get(namespace)?.values() ?? []) {
      if (selector !== null && matchesLabels(selector, labels)) names.add(name);
    }
    return names;
  }

  #put(record: FleetRecord, { isUpdate, touched: affected }: { isUpdate: boolean; touched: Set<string> }): void {
    this.#records.set(record.uid, record);
    switch (record.kind) {
      case "GitRepo":
        return this.#putGitRepo(record, affected);
      case "Job":
        affected.add(record.gitRepoUid);
        return this.#jobs.put(record);
      case "Bundle": {
        const scope = this.#getOrCreateScope(toObjectKey(record.namespace, record.gitRepoName));
        scope.bundles.set(record.uid, record);
        return recordChange(scope, record.uid, affected);
      }
      case "BundleDeployment": {
        const key = toObjectKey(record.bundleNamespace, record.gitRepoName);
        const scope = this.#getOrCreateScope(key);
        scope.bundleDeployments.set(record.uid, record);
        if (!isUpdate) this.#countOnCluster(record, key, 1);
        return recordChange(scope, record.uid, affected);
      }
      case "Cluster": {
        const clusters = this.#clusters.get(record.namespace) ?? new Map<string, ClusterRecord>();
        this.#clusters.set(record.namespace, clusters);
        clusters.set(record.name, mergeEarlierCheckins(record, clusters.get(record.name) ?? null));
        return this.#addAffectedByCluster(record, affected);
      }
      case "ClusterGroup": {
        const groups = this.#clusterGroups.get(record.namespace) ?? new Map<string, ClusterGroupRecord>();
        this.#clusterGroups.set(record.namespace, groups.set(record.uid, record));
        return this.#addAffectedByGroups(record.namespace, affected);
      }
    }
  }

  #remove(record: FleetRecord, affected: Set<string>): void {
    this.#records.delete(record.uid);
    switch (record.kind) {
      case "GitRepo":
        return this.#removeGitRepo(record, affected);
      case "Job":
        this.#jobs.remove(record);
        this.#deleteOrphanedJobs(record.namespace, record.gitRepoUid);
        affected.add(record.gitRepoUid);
        return;
      case "Bundle": {
        const key = toObjectKey(record.namespace, record.gitRepoName);
        const scope = this.#getOrCreateScope(key);
        scope.bundles.delete(record.uid);
        recordChange(scope, record.uid, affected);
        return this.#deleteScopeIfEmpty(key, scope);
      }
      case "BundleDeployment": {
        const key = toObjectKey(record.bundleNamespace, record.gitRepoName);
        const scope = this.#getOrCreateScope(key);
        scope.bundleDeployments.delete(record.uid);
        this.#countOnCluster(record, key, -1);
        recordChange(scope, record.uid, affected);
        return this.#deleteScopeIfEmpty(key, scope);
      }
      case "Cluster": {
        const clusters = this.#clusters.get(record.namespace);
        // After a gap in the watch, a new Cluster of the same name may have arrived first.
        if (clusters?.get(record.name)?.uid === record.uid) clusters.delete(record.name);
        return this.#addAffectedByCluster(record, affected);
      }
      case "ClusterGroup":
        this.#clusterGroups.get(record.namespace)?.delete(record.uid);
        return this.#addAffectedByGroups(record.namespace, affected);
    }
  }

  #putGitRepo(record: GitRepoRecord, affected: Set<string>): void {
    const scope = this.#getOrCreateScope(toObjectKey(record.namespace, record.name));
    const current = scope.gitRepo;
    affected.add(record.uid);
    // After a gap in the watch, the old GitRepo's last state may arrive after a new GitRepo of the same name.
    if (current !== null && current.uid !== record.uid && current.creationMs > record.creationMs) return;
    if (current !== null) affected.add(current.uid);
    scope.gitRepo = record;
  }

  #removeGitRepo(record: GitRepoRecord, affected: Set<string>): void {
    const key = toObjectKey(record.namespace, record.name);
    const scope = this.#getOrCreateScope(key);
    if (scope.gitRepo?.uid === record.uid) scope.gitRepo = null;
    affected.add(record.uid);
    this.#deleteOrphanedJobs(record.namespace, record.uid);
    this.#deleteScopeIfEmpty(key, scope);
  }

  #getOrCreateScope(key: string): GitRepoObjects {
    const existing = this.#scopes.get(key);
    if (existing !== undefined) return existing;
    const changes = new ChangeLog(this.#scopesCreated * 2 ** 32);
    this.#scopesCreated += 1;
    const scope: GitRepoObjects = { gitRepo: null, bundles: new Map(), bundleDeployments: new Map(), changes };
    this.#scopes.set(key, scope);
    return scope;
  }

  #deleteScopeIfEmpty(key: string, scope: GitRepoObjects): void {
    if (scope.gitRepo === null && scope.bundles.size === 0 && scope.bundleDeployments.size === 0) this.#scopes.delete(key);
  }

  /** Ended Jobs are kept as long as their GitRepo exists. */
  #deleteOrphanedJobs(namespace: string, gitRepoUid: string): void {
    if (this.#records.get(gitRepoUid)?.namespace !== namespace) this.#jobs.deleteEnded(namespace, gitRepoUid);
  }

  #countOnCluster(record: BundleDeploymentRecord, scopeKey: string, by: 1 | -1): void {
    const key = toObjectKey(record.clusterNamespace, record.clusterName);
    const scopes = this.#scopesOnCluster.get(key) ?? new Map<string, number>();
    this.#scopesOnCluster.set(key, scopes);
    const count = (scopes.get(scopeKey) ?? 0) + by;
    if (count > 0) scopes.set(scopeKey, count);
    else scopes.delete(scopeKey);
    if (scopes.size === 0) this.#scopesOnCluster.delete(key);
  }

  /** The uids of the GitRepos that have a BundleDeployment on the cluster. */
  *listGitReposOn({ namespace, name }: ClusterRecord): Generator<string> {
    for (const key of this.#scopesOnCluster.get(toObjectKey(namespace, name))?.keys() ?? []) {
      const uid = this.#scopes.get(key)?.gitRepo?.uid;
      if (uid !== undefined) yield uid;
    }
  }

  #addAffectedByCluster(record: ClusterRecord, affected: Set<string>): void {
    for (const uid of this.listGitReposOn(record)) affected.add(uid);
  }

  /** A group that changed may select any cluster of its namespace. */
  #addAffectedByGroups(namespace: string, affected: Set<string>): void {
    this.#clusterGroupsVersion += 1;
    for (const cluster of this.#clusters.get(namespace)?.values() ?? []) this.#addAffectedByCluster(cluster, affected);
  }
}

/**
 * The namespaces whose clusters a GitRepo is seen to target. BundleNamespaceMappings are not watched, so this uses the clusters
 * that have a BundleDeployment, and the clusters for which a Bundle reports a missing one.
 */
function listTargetedNamespaces({ gitRepo, bundles, bundleDeployments }: GitRepoObjects): ReadonlySet<string> {
  const named = [...bundles.values()].flatMap((it) => it.heldBack?.missing ?? []).map((key) => key.slice(0, key.indexOf("/")));
  return new Set([gitRepo?.namespace ?? "", ...named, ...Array.from(bundleDeployments.values(), (it) => it.clusterNamespace)]);
}

function recordChange(scope: GitRepoObjects, uid: string, affected: Set<string>): void {
  scope.changes.add(uid);
  if (scope.gitRepo !== null) affected.add(scope.gitRepo.uid);
}
