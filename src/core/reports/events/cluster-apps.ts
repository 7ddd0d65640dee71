import { type AppIdentity, appOfBundle } from "../../app/apps-on.ts";
import { stageOf } from "../../app/stage.ts";
import { asksForApps } from "../../delivery/stream/told-apps.ts";
import { addressOf } from "../../destination/receiver.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { clusterKeyOf, keyOf } from "../../fleet/record-key.ts";
import { appData } from "../../message/app-news.ts";
import { stageData } from "../../message/stage-data.ts";
import { type Rule, isMutedFor } from "../../notification/rule.ts";
import { withAppNames } from "../../state/app-names.ts";
import type { AppsByGitRepo, Departure } from "../../state/cluster-watch.ts";
import type { CoreState } from "../../state/core-state.ts";
import type { Stage } from "../../verdict/stage.ts";

/** Returns a function that finds a cluster's apps. It reads each GitRepo once, however many clusters are asked for. */
export function findingApps(state: CoreState, now: number): (cluster: ClusterRecord) => AppsByGitRepo {
  const known = new Map<string, ReadonlyMap<string, readonly AppIdentity[]>>();
  return (cluster) => {
    const key = keyOf(cluster.namespace, cluster.name);
    // The watch of BundleDeployments can be ahead of the watch of Clusters.
    const uids = new Set([...state.inventory.gitReposOn(cluster), ...state.losses.gitRepoUids()]);
    const apps = [...uids].map((uid) => {
      const byCluster = known.get(uid) ?? appsByCluster(state, uid, now);
      known.set(uid, byCluster);
      return [uid, byCluster.get(key) ?? []] as const;
    });
    return new Map(apps.filter(([, own]) => own.length > 0));
  };
}

function appsByCluster(state: CoreState, uid: string, now: number): ReadonlyMap<string, readonly AppIdentity[]> {
  const view = state.inventory.view(uid);
  if (view === null) return new Map();
  const { gitRepo, bundles, bundleDeployments } = withAppNames(state, view);
  const byName = new Map([...bundles.values()].map((it) => [it.name, it]));
  const identityOf = (bundle: string): AppIdentity => {
    const { releaseNamespace: namespace = "", labels } = byName.get(bundle) ?? {};
    return { bundle, ...appOfBundle(gitRepo, bundle), namespace, labels };
  };
  const byCluster = Map.groupBy([...bundleDeployments.values(), ...state.losses.deploymentsOf(uid, now)], clusterKeyOf);
  return new Map([...byCluster].map(([key, own]) => [key, own.map((it) => identityOf(it.bundleName))]));
}

/** The rule of the target that has the cluster. */
export function ruleOn(
  { clusterClaims, inventory }: CoreState,
  { rules, cluster }: { readonly rules: readonly Rule[]; readonly cluster: ClusterRecord },
  now: number,
): Rule | undefined {
  return rules.find((it) => it.target === clusterClaims.targetOf(it.targets, { cluster, inventory }, now));
}

/** An app, and the rule by which its own events are sent. */
export interface ReportedApp {
  readonly app: AppIdentity;
  readonly rule: Rule;
}

/**
 * Returns a function that finds the cluster's apps whose own events go to a rule's receiver. Its readers may not know of the
 * others: they are another team's, or an override, an annotation or `when` has moved or muted them.
 */
export function sortByReceiver(
  state: CoreState,
  { cluster, apps }: Departure,
  now: number,
): (rule: Rule) => readonly ReportedApp[] {
  const reported = [...apps].flatMap(([uid, own]) => {
    const gitRepo = state.inventory.view(uid)?.gitRepo;
    const { rules } = gitRepo === undefined ? { rules: [] } : state.notifications.resolution.rulesOf(gitRepo);
    return rules
      .filter((rule) => gitRepo && !isMutedFor(rule, gitRepo) && ruleOn(state, { rules: [rule], cluster }, now) !== undefined)
      .map((rule) => ({ rule, own, isForeign: gitRepo?.namespace !== cluster.namespace }));
  });
  const byReceiver = Map.groupBy(reported, (it) => receiverName(it.rule));
  return (asking) =>
    (byReceiver.get(receiverName(asking)) ?? [])
      // A tenant that has shaped the request reads it, whatever the address.
      .filter(({ rule, isForeign }) => !isForeign || (rule.owner ?? asking.owner) === undefined)
      .flatMap(({ rule, own }) => own.map((app) => ({ app, rule })))
      .filter((it) => passesFilter(state, cluster, it));
}

/** An override that applies without its default has that one's name, but may be of another kind. */
function receiverName({ notification, destination, config }: Rule): string {
  return [notification.name, destination, addressOf(config)].join("/");
}

function passesFilter(state: CoreState, cluster: ClusterRecord, { app, rule }: ReportedApp): boolean {
  if (rule.when === null || !asksForApps(rule)) return true;
  const stage = stageOfCluster(state, cluster, { target: rule.target, named: app.stage });
  const known = { app: appData({ listed: [app] }).app, cluster: null, installation: rule.installation ?? "" };
  return rule.when.ask({ ...known, ...stageData([stage]) }).kind !== "no";
}

/** The stage of the cluster itself, or of an app on it whose own name gives the stage `named`. */
export function stageOfCluster(
  { stagings, notifications }: CoreState,
  cluster: ClusterRecord,
  { target = "", named }: { readonly target?: string; readonly named?: string | undefined } = {},
): Stage {
  const sources = notifications.resolution.stageSourcesOf(cluster.namespace);
  return stageOf({ target, named, cluster: stagings.clustersBy(sources).of(cluster) });
}
