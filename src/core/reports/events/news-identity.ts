import { type ReportingRule, type StreamIdentity, identityOf } from "../../delivery/stream/stream.ts";

interface Named {
  readonly namespace: string;
  readonly name: string;
}

/** The subject of streams that report `GitRepoAdded` and `GitRepoRemoved`. */
export const gitRepoSubject = "gitRepo";

export function gitRepoIdentity(rule: ReportingRule, gitRepo: Named): StreamIdentity {
  return identityOf(rule, gitRepo, gitRepoSubject);
}

/** The subject of streams that report whether Fleet can read the GitRepo's repository. */
export const pollingSubject = "polling";

/** The subject of streams that report whether Fleet follows the head of the GitRepo's branch. */
export const behindSubject = "behind";

export function behindIdentity(rule: ReportingRule, gitRepo: Named): StreamIdentity {
  return identityOf(rule, gitRepo, behindSubject);
}

export const bundlePrefix = "bundle/";

/** The stream of one bundle on one cluster. */
export function bundleIdentity(
  rule: ReportingRule,
  { gitRepo, bundleName, cluster }: { gitRepo: Named; bundleName: string; cluster: Named },
): StreamIdentity {
  return identityOf(rule, gitRepo, `${bundlePrefix}${bundleName}/${cluster.namespace}/${cluster.name}`);
}

const clusterPrefix = "cluster/";

/** The name of the Cluster that a stream from `clusterIdentity` is about. */
export function clusterNameIn({ subject }: StreamIdentity): string {
  return subject.slice(clusterPrefix.length);
}

/** The stream of one cluster. It has no target, so a cluster that moves between targets keeps its stream. */
export function clusterIdentity({ notification, destination }: ReportingRule, cluster: Named): StreamIdentity {
  const subject = clusterPrefix + cluster.name;
  return { notification, destination, gitRepoNamespace: cluster.namespace, gitRepoName: "", target: "", subject };
}

/** The start of the subjects of streams that report apps whose clusters are no longer targeted. */
export const untargetedPrefix = "untargeted/";
