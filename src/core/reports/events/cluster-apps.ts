import { type AppIdentity, getBundleApp } from "../../app/app-resolver.ts";
import { resolveStage } from "../../app/stage.ts";
import { hasAppEvents } from "../../delivery/stream/reported-apps.ts";
import { getReceiverAddress } from "../../destination/receiver.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { getClusterKey, toObjectKey } from "../../fleet/record-key.ts";
import { buildAppData } from "../../message/app-update.ts";
import { buildStageFields } from "../../message/stage-data.ts";
import { type Rule, isMutedFor } from "../../notification/rule.ts";
import { addAppNames } from "../../state/app-names.ts";
import type { AppsByGitRepo, ClusterDeparture } from "../../state/cluster-watch.ts";
import type { CoreState } from "../../state/core-state.ts";
import type { Stage } from "../../verdict/stage.ts";

/** Returns a function that finds a cluster's apps. It reads each GitRepo once, however many clusters are looked up. */
export function createClusterAppFinder(state: CoreState, now: number): (cluster: ClusterRecord) => AppsByGitRepo {
  const cache = new Map<string, ReadonlyMap<string, readonly AppIdentity[]>>();
  return (cluster) => {
    const key = toObjectKey(cluster.namespace, cluster.name);
    // The watch of BundleDeployments can be ahead of the watch of Clusters, so deleted BundleDeployments (`losses`) count too.
    const uids = new Set([...state.inventory.listGitReposOn(cluster), ...state.losses.gitRepoUids()]);
    const apps = [...uids].map((uid) => {
      const byCluster = cache.get(uid) ?? groupAppsByCluster(state, uid, now);
      cache.set(uid, byCluster);
      return [uid, byCluster.get(key) ?? []] as const;
    });
    return new Map(apps.filter(([, own]) => own.length > 0));
  };
}

function groupAppsByCluster(state: CoreState, uid: string, now: number): ReadonlyMap<string, readonly AppIdentity[]> {
  const view = state.inventory.view(uid);
  if (view === null) return new Map();
  const { gitRepo, bundles, bundleDeployments } = addAppNames(state, view);
  const byName = new Map([...bundles.values()].map((it) => [it.name, it]));
  const getIdentity = (bundle: string): AppIdentity => {
    const { releaseNamespace: namespace = "", labels } = byName.get(bundle) ?? {};
    return { bundle, ...getBundleApp(gitRepo, bundle), namespace, labels };
  };
  const byCluster = Map.groupBy([...bundleDeployments.values(), ...state.losses.getDeployments(uid, now)], getClusterKey);
  return new Map([...byCluster].map(([key, own]) => [key, own.map((it) => getIdentity(it.bundleName))]));
}

/** The rule of the target that has the cluster. */
export function findClusterRule(
  { targetMatcher, inventory }: CoreState,
  { rules, cluster }: { readonly rules: readonly Rule[]; readonly cluster: ClusterRecord },
  now: number,
): Rule | undefined {
  return rules.find((it) => it.target === targetMatcher.getTarget(it.targets, { cluster, inventory }, now));
}

/** An app, and the rule by which its own events are sent. */
export interface RoutedApp {
  readonly app: AppIdentity;
  readonly rule: Rule;
}

/**
 * Returns a function that finds the cluster's apps whose own events go to a rule's receiver. The other apps must not be disclosed
 * to it: they belong to another team, or an override, an annotation or `when` has rerouted or muted them.
 */
export function createReceiverAppFilter(
  state: CoreState,
  { cluster, apps }: ClusterDeparture,
  now: number,
): (rule: Rule) => readonly RoutedApp[] {
  // One route for each GitRepo on the cluster and each of its unmuted rules whose target has the cluster.
  const routes = [...apps].flatMap(([uid, gitRepoApps]) => {
    const gitRepo = state.inventory.view(uid)?.gitRepo;
    if (gitRepo === undefined) return [];
    const { rules } = state.notifications.resolution.getRules(gitRepo);
    return rules
      .filter((rule) => !isMutedFor(rule, gitRepo) && findClusterRule(state, { rules: [rule], cluster }, now) !== undefined)
      .map((rule) => ({ rule, gitRepoApps, isInClusterNamespace: gitRepo.namespace === cluster.namespace }));
  });
  const routesByReceiver = Map.groupBy(routes, (it) => getReceiverKey(it.rule));
  return (receiverRule) =>
    (routesByReceiver.get(getReceiverKey(receiverRule)) ?? [])
      // An app from another namespace is included only if no tenant has customized its rule or the cluster event's rule.
      .filter(({ rule, isInClusterNamespace }) => isInClusterNamespace || [rule, receiverRule].every(isPlatformRule))
      .flatMap(({ rule, gitRepoApps }) => gitRepoApps.map((app) => ({ app, rule })))
      .filter((it) => mayPassCondition(state, cluster, it));
}

/** False if a tenant has defined or customized the rule's request. That tenant can read the request, whatever the address. */
function isPlatformRule({ owner }: Rule): boolean {
  return owner === undefined;
}

/**
 * The key omits `notification.kind`, so that an override that applies without its default still matches that default: it has
 * the same name, but may be of another kind.
 */
function getReceiverKey({ notification, destination, config }: Rule): string {
  return [notification.name, destination, getReceiverAddress(config)].join("/");
}

/**
 * False only if the rule's `when` rejects the app. It gets only the app, its stage and the installation, not a whole event, so it
 * may fail to evaluate; the app is then kept. A rule without app events never sends an event per app, so it keeps all its apps.
 */
function mayPassCondition(state: CoreState, cluster: ClusterRecord, { app, rule }: RoutedApp): boolean {
  if (rule.when === null || !hasAppEvents(rule)) return true;
  const stage = getClusterStage(state, cluster, { target: rule.target, named: app.stage });
  const known = { app: buildAppData({ listed: [app] }).app, cluster: null, installation: rule.installation ?? "" };
  return rule.when.evaluate({ ...known, ...buildStageFields([stage]) }).kind !== "no";
}

/** The stage of the cluster, or of an app on it. `named` is the stage that the app itself specifies (`AppIdentity.stage`). */
export function getClusterStage(
  { stageResolvers, notifications }: CoreState,
  cluster: ClusterRecord,
  { target = "", named }: { readonly target?: string; readonly named?: string | undefined } = {},
): Stage {
  const sources = notifications.resolution.getStageSources(cluster.namespace);
  return resolveStage({ target, named, cluster: stageResolvers.getClusterStages(sources).getForCluster(cluster) });
}
