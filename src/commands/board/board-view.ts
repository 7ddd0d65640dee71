import { appVersionOf } from "../../core/app/version.ts";
import { objectNameOf } from "../../core/fleet/helm-op.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { type App, gitRepoOf, inTroubleOrder, type Stage, withStages } from "../../core/history/questions/apps.ts";
import { hasUnhealthyBundle } from "../../core/history/questions/bundle-apps.ts";
import { clusterNamesOf, contentsOf } from "../../core/history/questions/on-cluster.ts";
import { originsOf } from "../../core/history/questions/origins.ts";
import type { Present } from "../../core/history/questions/present.ts";
import { versionText } from "../../core/history/recognised.ts";
import { type Address, searchWordsOf } from "./address.ts";
import { changedTodayMs, isAsFirstSeen } from "./own-changes.ts";
import { appAddressOf, leftOutOf, stageNow, stagesNow } from "./stages-now.ts";
import type { BoardView, StageNow } from "./views.ts";
import { blocksAmong, troubleBesideBlock } from "../../core/history/questions/blocks.ts";
import { fewClustersOf } from "../../core/history/questions/stage-names.ts";
import { silentText } from "../../core/history/questions/silent-clusters.ts";
import { capitalised } from "../../core/text/letter-case.ts";

/** What a stage lacks may be read from its rollouts, which take about 10 ms for each app to unpack. */
const appsOnPage = 150;
/** A tooltip names this many of the changes that a stage lacks. */
const lackingListed = 3;
/** A longer menu helps nobody. The address takes any cluster. */
const clustersListed = 300;

/** The front page. `known` is sorted, trouble first. */
export function boardView(
  known: readonly App[],
  address: Address,
  { present, now }: { present: Present; now: number },
): BoardView {
  const { cluster, namespace, find } = address;
  const all = withNamedStages(known);
  const within = namespace === undefined ? all : inNamespace(all, namespace);
  const { apps: shown, unlistedCount } =
    cluster === undefined ? { apps: within, unlistedCount: 0 } : contentsOf(within, cluster, present);
  const words = find?.toLowerCase().split(/\s+/);
  const matching = words === undefined ? shown : shown.filter((it) => hasWords(it, words));
  const folded = new Set(words !== undefined || shown.every(mayFold) ? [] : shown.filter(mayFold));
  const listed = matching.filter((it) => !folded.has(it));
  const changedMs = new Map(listed.map((it) => [it, it.state === "deployed" ? changedTodayMs(it, now) : 0]));
  const newestFirst = (one: App, other: App) => (changedMs.get(other) ?? 0) - (changedMs.get(one) ?? 0);
  const sorted = [...[...Map.groupBy(listed, (it) => it.state).values()].flatMap((it) => it.sort(newestFirst)), ...folded];
  const pages = Math.max(1, Math.ceil(sorted.length / appsOnPage));
  const page = Math.min(pages, Math.max(1, Number.parseInt(address.page ?? "", 10) || 1));
  const origins = originsOf(shown);
  const onPage = sorted.slice((page - 1) * appsOnPage, page * appsOnPage);
  const named = cluster === undefined ? namingClusters(onPage) : new Set<string>();
  const apps = onPage.map((app) => ({
    namespace: app.namespace,
    name: app.name,
    origin: origins.get(app),
    stages: asCells(cellsOf(app, { isOfCluster: cluster !== undefined }), app, named),
    ...(changedMs.get(app) && { hasChangedToday: true as const }),
    ...(folded.has(app) && { isFolded: true as const }),
  }));
  const counts = [...Map.groupBy(matching, (it) => it.state)].map(([state, { length }]) => ({ state, count: length }));
  const clusters = clusterNamesOf(all).slice(0, clustersListed);
  const namespaces = [...new Set(all.flatMap((app) => app.stages.flatMap(namespacesOf)))].sort();
  const blocks = blocksAmong(matching);
  const notes = { caveats: caveatsIn(matching), ...(blocks.length > 0 && { blocks }) };
  return { kind: "board", apps, page, pages, counts, clusters, namespaces, unlistedCount, ...notes };
}

/** The cause of a block stands once, above all apps. */
function cellsOf(app: App, { isOfCluster }: { readonly isOfCluster: boolean }): readonly StageNow[] {
  const cells = isOfCluster ? app.stages.map(stageNow) : stagesNow(app, lackingListed);
  return cells.map((it, index) => ({ ...it, trouble: app.stages[index] && troubleBesideBlock(app.stages[index]) }));
}

/** A platform team thinks of where an app is installed, and a tenant of where its GitRepos are. */
function namespacesOf({ history: { namespace, bundle } }: Stage): readonly string[] {
  return bundle?.releaseNamespace ? [bundle.releaseNamespace, namespace] : [namespace];
}

function inNamespace(apps: readonly App[], namespace: string): readonly App[] {
  const isWithin = (it: Stage) => namespacesOf(it).includes(namespace);
  return inTroubleOrder(apps.flatMap((app) => withStages(app, app.stages.filter(isWithin))));
}

/** The clusters that stand in for a stage of these apps. */
function namingClusters(apps: readonly App[]): ReadonlySet<string> {
  const stages = apps
    .flatMap((app) => app.stages)
    .filter((it) => (it.isCluster ?? it.name === "") && fewClustersOf(it.history) !== "");
  return new Set(stages.flatMap(({ history }) => history.clusters ?? []).map((it) => it.name));
}

function asCells(shown: readonly StageNow[], { name, stages }: App, named: ReadonlySet<string>): readonly StageNow[] {
  const namedOf = (stage: Stage | undefined) =>
    named.size === 0 ? [] : (stage?.history.clusters ?? []).map((it) => it.name).filter((it) => named.has(it));
  return shown.map((it, index) => ({
    ...it,
    clusters: [namedOf(stages[index])].find((some) => some.length > 0),
    ownVersion: appVersionOf(objectNameOf(name), it.current.versions),
    isAsFirstSeen: isAsFirstSeen((stages[index] as Stage).history) || undefined,
  }));
}

/** If a GitRepo is a stage of other apps, then an app that only this GitRepo has belongs in that column too. */
function withNamedStages(apps: readonly App[]): readonly App[] {
  const named = new Set(
    apps.flatMap((app) => app.stages.filter((it) => it.name === it.history.gitRepo).map((it) => gitRepoOf(it.history))),
  );
  const withName = (it: Stage) => (it.name === "" && named.has(gitRepoOf(it.history)) ? { ...it, name: it.history.gitRepo } : it);
  return apps.map((app) => ({ ...app, stages: app.stages.map(withName) }));
}

function mayFold({ state, stages }: App): boolean {
  const isQuiet = (it: Stage) => it.history.bundle?.isConfiguration === true && caveatsOf(it).length === 0;
  return state === "deployed" && stages.every((it) => it.state === "removed" || isQuiet(it));
}

function caveatsOf(stage: Stage): readonly string[] {
  if (stage.state !== "deployed") return [];
  const silent = capitalised(silentText(stage.silent));
  const names = leftOutOf(stage);
  const leftOut = names.length === 0 ? "" : `Left out, and may run an older commit: ${listNames(names, names.length)}`;
  const { whole } = stage.history;
  // A GitRepo can be stuck while each of its bundles runs an older commit well. A block is shown above the apps.
  const isUnexplained = whole !== undefined && whole.blocked === undefined && !hasUnhealthyBundle(whole);
  const isStuck = isUnexplained && ["waiting", "degraded"].includes(whole.current.state);
  const stuck = isStuck ? `${whole.gitRepo} is ${whole.current.state}: ${whole.current.cause}` : "";
  return [troubleBesideBlock(stage) ?? "", silent, leftOut, stuck].filter((it) => it !== "");
}

/** Each is said once, because an expired token or an offline cluster concerns a hundred apps alike. */
function caveatsIn(apps: readonly App[]): NonNullable<BoardView["caveats"]> {
  const all = apps.flatMap((app) => app.stages.flatMap(caveatsOf).map((text) => ({ app, text })));
  return [...Map.groupBy(all, (it) => it.text)].map(([text, same]) => {
    const names = [...new Set(same.map((it) => it.app))].map((it) => it.name);
    return { text, apps: listNames(names, names.length) };
  });
}

function hasWords({ name, stages }: App, words: readonly string[]): boolean {
  const texts = stages.flatMap(({ name: stage, state, history }) => [
    `${gitRepoOf(history)} ${appAddressOf(history).bundle ?? ""} ${stage} ${searchWordsOf(state)}`,
    history.bundle?.releaseNamespace ?? "",
    ...(history.current.versions ?? []).map(versionText),
    ...(history.clusters ?? []).map((it) => it.name),
  ]);
  const text = `${name} ${texts.join(" ")}`.toLowerCase();
  return words.every((it) => text.includes(it));
}
