import { type App, gitRepoOf, inTroubleOrder, type Stage, withStages } from "../../core/history/questions/apps.ts";
import { blocksAmong } from "../../core/history/questions/blocks.ts";
import { clusterNamesOf, contentsOf } from "../../core/history/questions/on-cluster.ts";
import { originsOf } from "../../core/history/questions/origins.ts";
import type { Present } from "../../core/history/questions/present.ts";
import { versionText } from "../../core/history/recognised.ts";
import { type Address, searchWordsOf } from "./address.ts";
import { caveatsIn, caveatsOf } from "./caveats.ts";
import { cellsOf, columnClustersOf } from "./cells.ts";
import { changedTodayMs } from "./own-changes.ts";
import { appAddressOf } from "./stages-now.ts";
import type { BoardView } from "./views.ts";

/** What a stage lacks may be read from its rollouts, which take about 10 ms for each app to unpack. */
const appsOnPage = 150;
/** A longer menu helps nobody. The address takes any cluster. */
const clustersListed = 300;

/** The front page. `known` is sorted, trouble first. */
export function boardView(
  known: readonly App[],
  address: Address,
  { present, now }: { present: Present; now: number },
): BoardView {
  const all = withNamedStages(known);
  const { apps: inPlace, unlistedCount } = inAskedPlace(all, address, present);
  const words = address.find?.toLowerCase().split(/\s+/);
  const found = words === undefined ? inPlace : inPlace.filter((it) => hasWords(it, words));
  // A search folds nothing away, and a page is never left without any app.
  const folded = new Set(words !== undefined || found.every(mayFold) ? [] : found.filter(mayFold));
  const listed = found.filter((it) => !folded.has(it));
  const changedMs = new Map(listed.map((it) => [it, it.state === "deployed" ? changedTodayMs(it, now) : 0]));
  const { onPage, page, pages } = askedPage([...newestFirstInEachState(listed, changedMs), ...folded], address);

  const origins = originsOf(inPlace);
  const isOfCluster = address.cluster !== undefined;
  const columnClusters = columnClustersOf(isOfCluster ? [] : onPage);
  const blocks = blocksAmong(found);
  return {
    kind: "board",
    apps: onPage.map((app) => ({
      namespace: app.namespace,
      name: app.name,
      origin: origins.get(app),
      stages: cellsOf(app, { isOfCluster, columnClusters }),
      ...(changedMs.get(app) && { hasChangedToday: true as const }),
      ...(folded.has(app) && { isFolded: true as const }),
    })),
    page,
    pages,
    counts: [...Map.groupBy(found, (it) => it.state)].map(([state, apps]) => ({ state, count: apps.length })),
    clusters: clusterNamesOf(all).slice(0, clustersListed),
    namespaces: [...new Set(all.flatMap((app) => app.stages.flatMap(namespacesOf)))].sort(),
    unlistedCount,
    caveats: caveatsIn(found),
    ...(blocks.length > 0 && { blocks }),
  };
}

/** The apps in the namespace and on the cluster that the address names. */
function inAskedPlace(all: readonly App[], { namespace, cluster }: Address, present: Present): ReturnType<typeof contentsOf> {
  const apps = namespace === undefined ? all : inNamespace(all, namespace);
  return cluster === undefined ? { apps, unlistedCount: 0 } : contentsOf(apps, cluster, present);
}

function newestFirstInEachState(apps: readonly App[], changedMs: ReadonlyMap<App, number>): readonly App[] {
  const newestFirst = (one: App, other: App) => (changedMs.get(other) ?? 0) - (changedMs.get(one) ?? 0);
  return [...Map.groupBy(apps, (it) => it.state).values()].flatMap((it) => it.sort(newestFirst));
}

/** A number beyond the pages, or no number, gives the nearest page. */
function askedPage(apps: readonly App[], address: Address): { onPage: readonly App[]; page: number; pages: number } {
  const pages = Math.max(1, Math.ceil(apps.length / appsOnPage));
  const asked = Number.parseInt(address.page ?? "", 10) || 1;
  const page = Math.min(pages, Math.max(1, asked));
  return { onPage: apps.slice((page - 1) * appsOnPage, page * appsOnPage), page, pages };
}

/** A platform team thinks of where an app is installed, and a tenant of where its GitRepos are. */
function namespacesOf({ history: { namespace, bundle } }: Stage): readonly string[] {
  return bundle?.releaseNamespace ? [bundle.releaseNamespace, namespace] : [namespace];
}

function inNamespace(apps: readonly App[], namespace: string): readonly App[] {
  const isWithin = (it: Stage) => namespacesOf(it).includes(namespace);
  return inTroubleOrder(apps.flatMap((app) => withStages(app, app.stages.filter(isWithin))));
}

/** If a GitRepo is a stage of other apps, then an app that only this GitRepo has belongs in that column too. */
function withNamedStages(apps: readonly App[]): readonly App[] {
  const named = new Set(
    apps.flatMap((app) => app.stages.filter((it) => it.name === it.history.gitRepo).map((it) => gitRepoOf(it.history))),
  );
  const withName = (it: Stage) => (it.name === "" && named.has(gitRepoOf(it.history)) ? { ...it, name: it.history.gitRepo } : it);
  return apps.map((app) => ({ ...app, stages: app.stages.map(withName) }));
}

/** True if the app is only configuration, and nothing about it needs attention. */
function mayFold({ state, stages }: App): boolean {
  const isQuiet = (it: Stage) => it.history.bundle?.isConfiguration === true && caveatsOf(it).length === 0;
  return state === "deployed" && stages.every((it) => it.state === "removed" || isQuiet(it));
}

function hasWords({ name, stages }: App, words: readonly string[]): boolean {
  const texts = stages.flatMap(({ name: stage, state, history }) => [
    `${gitRepoOf(history)} ${appAddressOf(history).bundle ?? ""} ${stage} ${searchWordsOf(state)}`,
    history.bundle?.releaseNamespace ?? "",
    ...[history.current, history.running].flatMap((it) => it?.versions ?? []).map(versionText),
    ...(history.clusters ?? []).map((it) => it.name),
  ]);
  const text = `${name} ${texts.join(" ")}`.toLowerCase();
  return words.every((it) => text.includes(it));
}
