import { GuestAdmission } from "./admission.ts";
import { ChangeLog } from "./change-log.ts";
import { withEarlierCheckins } from "./checkins.ts";
import { ClusterNamespaces } from "./cluster-namespaces.ts";
import { type EndedJobs, JobIndex } from "./job-index.ts";
import { matchesLabels } from "./label-selector.ts";
import { isPlatformNamespace } from "./platform-namespace.ts";
import type {
  BundleDeploymentRecord,
  BundleRecord,
  DeploymentPlace,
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
  clusterOf(deployment: DeploymentPlace): ClusterRecord | null;
  /** The clusters that the GitRepo could target: all in the platform's namespaces and in `namespacesReached`. */
  clusters(): Iterable<ClusterRecord>;
}

/** The objects under a GitRepo's name: Fleet links Bundles and BundleDeployments to it by namespace and name, not by uid. */
interface Scope {
  gitRepo: GitRepoRecord | null;
  readonly bundles: Map<string, BundleRecord>;
  readonly bundleDeployments: Map<string, BundleDeploymentRecord>;
  readonly changes: ChangeLog;
}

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
  readonly #jobs = new JobIndex();
  readonly #clusterNamespaces = new ClusterNamespaces();
  readonly #admission = new GuestAdmission();
  /** By namespace, then by name. A joined key would have to be built and hashed for the look-up of every BundleDeployment. */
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
    for (const placed of this.#clusterNamespaces.changesFor(change, this.recordOf(change))) {
      for (const admitted of this.#admission.changesFor(placed, this.recordOf(placed))) this.#apply(admitted, touched);
    }
    return touched;
  }

  /** The record that the change would replace or remove. */
  recordOf(change: RecordChange): FleetRecord | undefined {
    return this.#records.get(change.kind === "put" ? change.record.uid : change.uid);
  }

  #apply(change: RecordChange, touched: Set<string>): void {
    const before = this.recordOf(change);
    if (change.kind === "put" && before !== undefined && isSameRecord(before, change.record)) return;
    const isUpdate = change.kind === "put" && before !== undefined && placeOf(before) === placeOf(change.record);
    if (before !== undefined && !isUpdate) this.#remove(before, touched);
    if (change.kind === "put") this.#put(this.#pool.shareRecord(change.record, before), { isUpdate, touched });
  }

  /** null if no GitRepo has that uid (any more). */
  view(gitRepoUid: string): GitRepoView | null {
    const gitRepo = this.#records.get(gitRepoUid);
    if (gitRepo?.kind !== "GitRepo") return null;
    const scope = this.#scopes.get(keyOf(gitRepo.namespace, gitRepo.name));
    if (scope === undefined || scope.gitRepo?.uid !== gitRepoUid) return null;
    const { present, ended } = this.#jobs.of(gitRepo.namespace, gitRepoUid);
    let reached: ReadonlySet<string> | undefined;
    return {
      gitRepo,
      jobs: present,
      endedJobs: ended,
      bundles: scope.bundles,
      bundleDeployments: scope.bundleDeployments,
      changes: scope.changes,
      clusterOf: (deployment) => this.cluster(deployment.clusterNamespace, deployment.clusterName),
      clusters: () => this.#clustersIn((reached ??= namespacesReached(scope))),
    };
  }

  /** The GitRepo that has this name now; null if there is none. */
  gitRepo(namespace: string, name: string): GitRepoRecord | null {
    return this.#scopes.get(keyOf(namespace, name))?.gitRepo ?? null;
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

  *#clustersIn(reached: ReadonlySet<string>): Generator<ClusterRecord> {
    for (const [namespace, byName] of this.#clusters)
      if (reached.has(namespace) || isPlatformNamespace(namespace)) yield* byName.values();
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
        touched.add(kept.gitRepoUid);
        return this.#jobs.put(kept);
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
        clusters.set(kept.name, withEarlierCheckins(kept, clusters.get(kept.name) ?? null));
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
        this.#jobs.remove(record);
        this.#forgetJobs(record.namespace, record.gitRepoUid);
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
    const current = scope.gitRepo;
    touched.add(record.uid);
    // After a gap in the watch, the old GitRepo's last state may arrive after a new GitRepo of the same name.
    if (current !== null && current.uid !== record.uid && current.creationMs > record.creationMs) return;
    if (current !== null) touched.add(current.uid);
    scope.gitRepo = record;
  }

  #removeGitRepo(record: GitRepoRecord, touched: Set<string>): void {
    const key = keyOf(record.namespace, record.name);
    const scope = this.#scope(key);
    if (scope.gitRepo?.uid === record.uid) scope.gitRepo = null;
    touched.add(record.uid);
    this.#forgetJobs(record.namespace, record.uid);
    this.#forgetScope(key, scope);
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
  #forgetJobs(namespace: string, gitRepoUid: string): void {
    if (this.#records.get(gitRepoUid)?.namespace !== namespace) this.#jobs.forget(namespace, gitRepoUid);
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

  /** The uids of the GitRepos that have a BundleDeployment on the cluster. */
  *gitReposOn({ namespace, name }: ClusterRecord): Generator<string> {
    for (const key of this.#scopesOnCluster.get(keyOf(namespace, name))?.keys() ?? []) {
      const uid = this.#scopes.get(key)?.gitRepo?.uid;
      if (uid !== undefined) yield uid;
    }
  }

  #touchCluster(record: ClusterRecord, touched: Set<string>): void {
    for (const uid of this.gitReposOn(record)) touched.add(uid);
  }

  /** A group that changed may select any cluster of its namespace. */
  #touchClustersOf(namespace: string, touched: Set<string>): void {
    this.#clusterGroupsVersion += 1;
    for (const cluster of this.#clusters.get(namespace)?.values() ?? []) this.#touchCluster(cluster, touched);
  }
}

/**
 * The namespaces whose clusters a GitRepo is seen to target. BundleNamespaceMappings are not watched, so this goes by the
 * clusters that have a BundleDeployment, and by the clusters for which a Bundle says that one is missing.
 */
function namespacesReached({ gitRepo, bundles, bundleDeployments }: Scope): ReadonlySet<string> {
  const named = [...bundles.values()].flatMap((it) => it.heldBack?.missing ?? []).map((key) => key.slice(0, key.indexOf("/")));
  return new Set([gitRepo?.namespace ?? "", ...named, ...Array.from(bundleDeployments.values(), (it) => it.clusterNamespace)]);
}

function noteChange(scope: Scope, uid: string, touched: Set<string>): void {
  scope.changes.note(uid);
  if (scope.gitRepo !== null) touched.add(scope.gitRepo.uid);
}
