import type { ClusterRecord } from "../../fleet/record.ts";
import { clusterKeyOf, keyOf } from "../../fleet/record-key.ts";
import type { MessageCluster } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import { withAppNames } from "../../state/app-names.ts";
import type { AppsByGitRepo } from "../../state/cluster-watch.ts";
import type { CoreState } from "../../state/core-state.ts";
import { isSameValue } from "../../fleet/same-record.ts";

/** Each silent cluster stores its message, and there may be a thousand. */
const listedMax = 20;

/** Returns a function that finds a cluster's apps. It reads each GitRepo once, however many clusters are asked for. */
export function findingApps(state: CoreState, now: number): (cluster: ClusterRecord) => AppsByGitRepo {
  const known = new Map<string, ReadonlyMap<string, readonly string[]>>();
  return (cluster) => {
    const key = keyOf(cluster.namespace, cluster.name);
    // The watch of BundleDeployments can be ahead of the watch of Clusters.
    const uids = new Set([...state.inventory.gitReposOn(cluster), ...state.losses.gitRepoUids()]);
    const apps = [...uids].map((uid) => {
      const byCluster = known.get(uid) ?? appsByCluster(state, uid, now);
      known.set(uid, byCluster);
      return [uid, byCluster.get(key) ?? []] as const;
    });
    return new Map(apps.filter(([, names]) => names.length > 0));
  };
}

function appsByCluster(state: CoreState, uid: string, now: number): ReadonlyMap<string, readonly string[]> {
  const view = state.inventory.view(uid);
  if (view === null) return new Map();
  const { gitRepo, bundleDeployments } = withAppNames(state, view);
  const nameOf = (bundle: string) => (gitRepo.bundleApps?.byName.get(bundle) ?? gitRepo.app ?? gitRepo).name;
  const byCluster = Map.groupBy([...bundleDeployments.values(), ...state.losses.deploymentsOf(uid, now)], clusterKeyOf);
  return new Map([...byCluster].map(([key, own]) => [key, own.map((it) => nameOf(it.bundleName))]));
}

/**
 * The apps that the rule's destination reports. Its readers may not know of the others. null if the cluster has only others, as for
 * a team's Notification that selects some GitRepos.
 */
export function reportedApps(
  { inventory, notifications }: CoreState,
  { rule, apps }: { readonly rule: Rule; readonly apps: AppsByGitRepo },
): Required<Pick<MessageCluster, "apps" | "appCount">> | null {
  const isOfDestination = (it: Rule) => it.destination === rule.destination && isSameValue(it.notification, rule.notification);
  const isReported = (uid: string) => {
    const gitRepo = inventory.view(uid)?.gitRepo;
    return gitRepo !== undefined && notifications.resolution.rulesOf(gitRepo).rules.some(isOfDestination);
  };
  const names = [...new Set([...apps].flatMap(([uid, own]) => (isReported(uid) ? own : [])))].sort();
  return names.length === 0 && apps.size > 0 ? null : { apps: names.slice(0, listedMax), appCount: names.length };
}
