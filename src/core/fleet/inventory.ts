import { CrossNamespaceAdmission } from "./admission.ts";
import { ChangeLog } from "./change-log.ts";
import { ClusterNamespaceFilter } from "./cluster-namespaces.ts";
import { SecretValueFilter } from "./errors/secret-value-filter.ts";
import { JobIndex } from "./job-index.ts";
import type { ClusterRecord, FleetRecord, GitRepoRecord, RecordChange } from "./record.ts";
import type { BundleDeploymentRecord, BundleRecord } from "./bundle-record.ts";
import { toObjectKey, getIndexKey } from "./record-key.ts";
import { isSameRecord } from "./same-record.ts";
import { StringPool } from "./string-pool.ts";
import { ClusterIndex } from "./cluster-index.ts";
import type { GitRepoView } from "./git-repo-view.ts";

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
  readonly #byGitRepo = new Map<string, GitRepoObjects>();
  readonly #jobs = new JobIndex();
  readonly #secretValues = new SecretValueFilter((uid) => this.#records.get(uid));
  readonly #clusterNamespaces = new ClusterNamespaceFilter();
  readonly #admission = new CrossNamespaceAdmission();
  readonly #clusters = new ClusterIndex();
  readonly #pool = new StringPool();
  #changeLogCount = 0;

  /** Applies one change and returns the uids of the affected GitRepos, which must be evaluated again. */
  apply(change: RecordChange): ReadonlySet<string> {
    const affected = new Set<string>();
    for (const filtered of this.#secretValues.filterChange(change)) this.#admit(filtered, affected);
    return affected;
  }

  /** See `SecretValueFilter.resumeRedaction`. */
  resumeRedaction(uid: string): void {
    for (const change of this.#secretValues.resumeRedaction(uid)) this.#admit(change, new Set());
  }

  #admit(change: RecordChange, affected: Set<string>): void {
    for (const filtered of this.#clusterNamespaces.filterChange(change, this.getRecord(change))) {
      for (const admitted of this.#admission.filterChange(filtered, this.getRecord(filtered))) this.#apply(admitted, affected);
    }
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
    if (change.kind === "put") this.#put(this.#pool.internRecord(change.record, before), { isUpdate, affected });
  }

  /** null if no GitRepo has that uid (any more). */
  view(gitRepoUid: string): GitRepoView | null {
    const gitRepo = this.#records.get(gitRepoUid);
    if (gitRepo?.kind !== "GitRepo") return null;
    const objects = this.#byGitRepo.get(toObjectKey(gitRepo.namespace, gitRepo.name));
    if (objects === undefined || objects.gitRepo?.uid !== gitRepoUid) return null;
    const { present, ended } = this.#jobs.get(gitRepo.namespace, gitRepoUid);
    let namespaces: ReadonlySet<string> | undefined;
    return {
      gitRepo,
      jobs: present,
      endedJobs: ended,
      bundles: objects.bundles,
      bundleDeployments: objects.bundleDeployments,
      changes: objects.changes,
      getCluster: (deployment) => this.cluster(deployment.clusterNamespace, deployment.clusterName),
      clusters: () => this.#clusters.listTargetable((namespaces ??= listTargetedNamespaces(objects))),
    };
  }

  /** The GitRepo that has this name now; null if there is none. */
  gitRepo(namespace: string, name: string): GitRepoRecord | null {
    return this.#byGitRepo.get(toObjectKey(namespace, name))?.gitRepo ?? null;
  }

  *gitRepos(): Generator<GitRepoRecord> {
    for (const { gitRepo } of this.#byGitRepo.values()) if (gitRepo !== null) yield gitRepo;
  }

  /** null if the Cluster is not known (yet, or any more). */
  cluster(namespace: string, name: string): ClusterRecord | null {
    return this.#clusters.get(namespace, name);
  }

  clusters(): Generator<ClusterRecord> {
    return this.#clusters.list();
  }

  /** Changes whenever a ClusterGroup is added, is removed or gets another selector. */
  get clusterGroupsVersion(): number {
    return this.#clusters.groupsVersion;
  }

  /** Names of the ClusterGroups that the cluster is in. */
  getClusterGroups(cluster: ClusterRecord): ReadonlySet<string> {
    return this.#clusters.getGroups(cluster);
  }

  #put(record: FleetRecord, { isUpdate, affected }: { isUpdate: boolean; affected: Set<string> }): void {
    this.#records.set(record.uid, record);
    switch (record.kind) {
      case "GitRepo":
        return this.#putGitRepo(record, affected);
      case "Job":
        affected.add(record.gitRepoUid);
        return this.#jobs.put(record);
      case "Bundle": {
        const objects = this.#getOrCreateObjects(toObjectKey(record.namespace, record.gitRepoName));
        objects.bundles.set(record.uid, record);
        return recordChange(objects, record.uid, affected);
      }
      case "BundleDeployment": {
        const key = toObjectKey(record.bundleNamespace, record.gitRepoName);
        const objects = this.#getOrCreateObjects(key);
        objects.bundleDeployments.set(record.uid, record);
        if (!isUpdate) this.#clusters.countDeployment(record, key, 1);
        return recordChange(objects, record.uid, affected);
      }
      case "Cluster":
        this.#clusters.put(record);
        return this.#addAffectedByCluster(record, affected);
      case "ClusterGroup":
        this.#clusters.putGroup(record);
        return this.#addAffectedByGroups(record.namespace, affected);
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
        const objects = this.#getOrCreateObjects(key);
        objects.bundles.delete(record.uid);
        recordChange(objects, record.uid, affected);
        return this.#deleteIfEmpty(key, objects);
      }
      case "BundleDeployment": {
        const key = toObjectKey(record.bundleNamespace, record.gitRepoName);
        const objects = this.#getOrCreateObjects(key);
        objects.bundleDeployments.delete(record.uid);
        this.#clusters.countDeployment(record, key, -1);
        recordChange(objects, record.uid, affected);
        return this.#deleteIfEmpty(key, objects);
      }
      case "Cluster":
        this.#clusters.remove(record);
        return this.#addAffectedByCluster(record, affected);
      case "ClusterGroup":
        this.#clusters.removeGroup(record);
        return this.#addAffectedByGroups(record.namespace, affected);
    }
  }

  #putGitRepo(record: GitRepoRecord, affected: Set<string>): void {
    const objects = this.#getOrCreateObjects(toObjectKey(record.namespace, record.name));
    const current = objects.gitRepo;
    affected.add(record.uid);
    // After a gap in the watch, the old GitRepo's last state may arrive after a new GitRepo of the same name.
    if (current !== null && current.uid !== record.uid && current.creationMs > record.creationMs) return;
    if (current !== null) affected.add(current.uid);
    objects.gitRepo = record;
  }

  #removeGitRepo(record: GitRepoRecord, affected: Set<string>): void {
    const key = toObjectKey(record.namespace, record.name);
    const objects = this.#getOrCreateObjects(key);
    if (objects.gitRepo?.uid === record.uid) objects.gitRepo = null;
    affected.add(record.uid);
    this.#deleteOrphanedJobs(record.namespace, record.uid);
    this.#deleteIfEmpty(key, objects);
  }

  #getOrCreateObjects(key: string): GitRepoObjects {
    const existing = this.#byGitRepo.get(key);
    if (existing !== undefined) return existing;
    // Each log gets its own range of versions, so a version of an earlier log is never valid in this one.
    const changes = new ChangeLog(this.#changeLogCount * 2 ** 32);
    this.#changeLogCount += 1;
    const objects: GitRepoObjects = { gitRepo: null, bundles: new Map(), bundleDeployments: new Map(), changes };
    this.#byGitRepo.set(key, objects);
    return objects;
  }

  #deleteIfEmpty(key: string, objects: GitRepoObjects): void {
    if (objects.gitRepo === null && objects.bundles.size === 0 && objects.bundleDeployments.size === 0)
      this.#byGitRepo.delete(key);
  }

  /** Ended Jobs are kept as long as their GitRepo exists. */
  #deleteOrphanedJobs(namespace: string, gitRepoUid: string): void {
    if (this.#records.get(gitRepoUid)?.namespace !== namespace) this.#jobs.deleteEnded(namespace, gitRepoUid);
  }

  /** The uids of the GitRepos that have a BundleDeployment on the cluster. */
  *listGitReposOn(cluster: ClusterRecord): Generator<string> {
    for (const key of this.#clusters.listGitRepoKeys(cluster)) {
      const uid = this.#byGitRepo.get(key)?.gitRepo?.uid;
      if (uid !== undefined) yield uid;
    }
  }

  #addAffectedByCluster(record: ClusterRecord, affected: Set<string>): void {
    for (const uid of this.listGitReposOn(record)) affected.add(uid);
  }

  /** A group that changed may select any cluster of its namespace. */
  #addAffectedByGroups(namespace: string, affected: Set<string>): void {
    for (const cluster of this.#clusters.listIn(namespace)) this.#addAffectedByCluster(cluster, affected);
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

function recordChange(objects: GitRepoObjects, uid: string, affected: Set<string>): void {
  objects.changes.add(uid);
  if (objects.gitRepo !== null) affected.add(objects.gitRepo.uid);
}
