import { type ReportingRule, type StreamIdentity, buildStreamIdentity } from "../../delivery/stream/stream.ts";

interface NamespacedName {
  readonly namespace: string;
  readonly name: string;
}

/** The subject of streams that report `GitRepoAdded` and `GitRepoRemoved`. */
export const gitRepoSubject = "gitRepo";

export function buildGitRepoIdentity(rule: ReportingRule, gitRepo: NamespacedName): StreamIdentity {
  return buildStreamIdentity(rule, gitRepo, gitRepoSubject);
}

/** The subject of streams that report whether Fleet can read the GitRepo's repository. */
export const pollingSubject = "polling";

/** The subject of streams that report whether Fleet follows the head of the GitRepo's branch. */
export const behindSubject = "behind";

export function buildBehindIdentity(rule: ReportingRule, gitRepo: NamespacedName): StreamIdentity {
  return buildStreamIdentity(rule, gitRepo, behindSubject);
}

export const bundlePrefix = "bundle/";

/** The stream of one bundle on one cluster. */
export function buildBundleIdentity(
  rule: ReportingRule,
  { gitRepo, bundleName, cluster }: { gitRepo: NamespacedName; bundleName: string; cluster: NamespacedName },
): StreamIdentity {
  return buildStreamIdentity(rule, gitRepo, `${bundlePrefix}${bundleName}/${cluster.namespace}/${cluster.name}`);
}

const clusterPrefix = "cluster/";

/**
 * The Cluster of a stream from `buildClusterIdentity` or `buildWatchIdentity`, and the override of its receiver. Each may be "".
 */
export function parseClusterSubject({ subject }: StreamIdentity): { readonly name: string; readonly override: string } {
  const [kind, first = "", second = ""] = subject.split("/");
  return kind === watchSubject ? { name: "", override: first } : { name: first, override: second };
}

/**
 * The stream of one cluster at one receiver (`ClusterReceiver.override`). It has no target, so a cluster that moves between
 * targets keeps its stream.
 */
export function buildClusterIdentity(
  { notification, destination }: ReportingRule,
  cluster: NamespacedName,
  override = "",
): StreamIdentity {
  const subject = clusterPrefix + cluster.name + (override && `/${override}`);
  return { notification, destination, gitRepoNamespace: cluster.namespace, gitRepoName: "", target: "", subject };
}

/** The subject prefix of a stream that only records that a receiver has subscribed to a namespace's clusters. */
export const watchSubject = "clusters";

export function buildWatchIdentity(rule: ReportingRule, namespace: string, override: string): StreamIdentity {
  return { ...buildClusterIdentity(rule, { namespace, name: "" }), subject: watchSubject + (override && `/${override}`) };
}

/** True for streams about clusters, which belong to no GitRepo. */
export function isClusterStream({ gitRepoName }: StreamIdentity): boolean {
  return gitRepoName === "";
}

/** The subject prefix of streams that report apps whose clusters are no longer targeted. */
export const untargetedPrefix = "untargeted/";
