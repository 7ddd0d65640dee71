import type { Rule } from "../notification/rule.ts";
import type { StreamIdentity } from "../delivery/stream/stream.ts";

interface Named {
  readonly namespace: string;
  readonly name: string;
}

type ReportingRule = Pick<Rule, "notification" | "destination" | "target">;

/** The subject of streams that report `GitRepoAdded` and `GitRepoRemoved`. */
export const gitRepoSubject = "gitRepo";

/** The stream that reports that one GitRepo was added or removed. */
export function gitRepoIdentity(
  { notification, destination, target }: ReportingRule,
  { namespace, name }: Named,
): StreamIdentity {
  return { notification, destination, gitRepoNamespace: namespace, gitRepoName: name, target, subject: gitRepoSubject };
}

/** The subject of streams that report whether Fleet can read the GitRepo's repository. */
export const pollingSubject = "polling";

/** The subject of streams that report whether Fleet follows the head of the GitRepo's branch. */
export const behindSubject = "behind";

export function behindIdentity(rule: ReportingRule, gitRepo: Named): StreamIdentity {
  return { ...gitRepoIdentity(rule, gitRepo), subject: behindSubject };
}

export const bundlePrefix = "bundle/";

/** The stream of one bundle on one cluster. */
export function bundleIdentity(
  { notification, destination, target }: ReportingRule,
  { gitRepo, bundleName, cluster }: { gitRepo: Named; bundleName: string; cluster: Named },
): StreamIdentity {
  const subject = `${bundlePrefix}${bundleName}/${cluster.namespace}/${cluster.name}`;
  return { notification, destination, gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, target, subject };
}

export function clusterSubject({ name }: { readonly name: string }): string {
  return `cluster/${name}`;
}

/** The stream of one cluster. It has no target, so a cluster that moves between targets keeps its stream. */
export function clusterIdentity({ notification, destination }: ReportingRule, cluster: Named): StreamIdentity {
  const subject = clusterSubject(cluster);
  return { notification, destination, gitRepoNamespace: cluster.namespace, gitRepoName: "", target: "", subject };
}
