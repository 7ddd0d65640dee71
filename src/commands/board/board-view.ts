import {
  type HistoryApp,
  getSourceKey,
  sortAppsBySeverity,
  type HistoryStage,
  restrictToStages,
} from "../../core/history/queries/apps.ts";
import { listBlockedGitRepos } from "../../core/history/queries/blocks.ts";
import { listAppClusterNames, getClusterContents } from "../../core/history/queries/on-cluster.ts";
import { describeAppOrigins } from "../../core/history/queries/origins.ts";
import type { LiveStatus } from "../../core/history/queries/live-status.ts";
import { formatVersion } from "../../core/history/display-texts.ts";
import { type BoardAddress, getStateSearchText } from "./address.ts";
import { collectBoardCaveats, listStageCaveats } from "./caveats.ts";
import { buildAppCells, findColumnClusters } from "./cells.ts";
import { getRecentChangeMs } from "./own-changes.ts";
import { getAppAddress } from "./stage-views.ts";
import type { BoardView } from "./views.ts";

/** Computing how far a stage is behind may read its rollouts, which take about 10 ms per app to decompress. */
const pageSize = 150;
/** A longer menu is unusable. The URL accepts any cluster. */
const listedClustersMax = 300;

/** The front page. `sortedApps` has the unhealthy apps first. */
export function buildBoardView(
  sortedApps: readonly HistoryApp[],
  address: BoardAddress,
  { present, now }: { present: LiveStatus; now: number },
): BoardView {
  const all = nameUnnamedStages(sortedApps);
  const { apps: inScope, unlistedCount } = filterByLocation(all, address, present);
  const terms = address.find?.toLowerCase().split(/\s+/);
  const found = terms === undefined ? inScope : inScope.filter((it) => matchesSearch(it, terms));
  // Folded apps come last, in a collapsed group. Nothing is folded in search results, or if no other app would remain.
  const folded = new Set(terms !== undefined || found.every(mayFold) ? [] : found.filter(mayFold));
  const listed = found.filter((it) => !folded.has(it));
  // 0 means that the app is not deployed, or has not changed in the last 24 hours.
  const changedMs = new Map(listed.map((it) => [it, it.state === "deployed" ? getRecentChangeMs(it, now) : 0]));
  const { onPage, page, pages } = paginate([...sortNewestFirstByState(listed, changedMs), ...folded], address);

  const origins = describeAppOrigins(inScope);
  const isClusterPage = address.cluster !== undefined;
  const columnClusters = findColumnClusters(isClusterPage ? [] : onPage);
  const blocks = listBlockedGitRepos(found);
  return {
    kind: "board",
    apps: onPage.map((app) => ({
      namespace: app.namespace,
      name: app.name,
      origin: origins.get(app),
      stages: buildAppCells(app, { isClusterPage, columnClusters }),
      ...(changedMs.get(app) && { hasChangedToday: true as const }),
      ...(folded.has(app) && { isFolded: true as const }),
    })),
    page,
    pages,
    counts: [...Map.groupBy(found, (it) => it.state)].map(([state, apps]) => ({ state, count: apps.length })),
    clusters: listAppClusterNames(all).slice(0, listedClustersMax),
    namespaces: [...new Set(all.flatMap((app) => app.stages.flatMap(listStageNamespaces)))].sort(),
    unlistedCount,
    caveats: collectBoardCaveats(found),
    ...(blocks.length > 0 && { blocks }),
  };
}

/** The apps in the namespace and on the cluster that the address names. */
function filterByLocation(
  all: readonly HistoryApp[],
  { namespace, cluster }: BoardAddress,
  present: LiveStatus,
): ReturnType<typeof getClusterContents> {
  const apps = namespace === undefined ? all : filterByNamespace(all, namespace);
  return cluster === undefined ? { apps, unlistedCount: 0 } : getClusterContents(apps, cluster, present);
}

function sortNewestFirstByState(apps: readonly HistoryApp[], changedMs: ReadonlyMap<HistoryApp, number>): readonly HistoryApp[] {
  const newestFirst = (one: HistoryApp, other: HistoryApp) => (changedMs.get(other) ?? 0) - (changedMs.get(one) ?? 0);
  return [...Map.groupBy(apps, (it) => it.state).values()].flatMap((it) => it.sort(newestFirst));
}

/** A page number that is out of range or invalid gives the nearest page. */
function paginate(
  apps: readonly HistoryApp[],
  address: BoardAddress,
): { onPage: readonly HistoryApp[]; page: number; pages: number } {
  const pages = Math.max(1, Math.ceil(apps.length / pageSize));
  const requested = Number.parseInt(address.page ?? "", 10) || 1;
  const page = Math.min(pages, Math.max(1, requested));
  return { onPage: apps.slice((page - 1) * pageSize, page * pageSize), page, pages };
}

/** Both namespaces count: a platform team filters by where an app is installed, and a tenant by where its GitRepos are. */
function listStageNamespaces({ history: { namespace, bundle } }: HistoryStage): readonly string[] {
  return bundle?.releaseNamespace ? [bundle.releaseNamespace, namespace] : [namespace];
}

function filterByNamespace(apps: readonly HistoryApp[], namespace: string): readonly HistoryApp[] {
  const isWithin = (it: HistoryStage) => listStageNamespaces(it).includes(namespace);
  return sortAppsBySeverity(apps.flatMap((app) => restrictToStages(app, app.stages.filter(isWithin))));
}

/** If a GitRepo is a stage of other apps, then an app that only this GitRepo has belongs in that column too. */
function nameUnnamedStages(apps: readonly HistoryApp[]): readonly HistoryApp[] {
  const named = new Set(
    apps.flatMap((app) => app.stages.filter((it) => it.name === it.history.gitRepo).map((it) => getSourceKey(it.history))),
  );
  const withName = (it: HistoryStage) =>
    it.name === "" && named.has(getSourceKey(it.history)) ? { ...it, name: it.history.gitRepo } : it;
  return apps.map((app) => ({ ...app, stages: app.stages.map(withName) }));
}

/** True if the app is only configuration, and nothing about it needs attention. */
function mayFold({ state, stages }: HistoryApp): boolean {
  const isQuiet = (it: HistoryStage) => it.history.bundle?.isConfiguration === true && listStageCaveats(it).length === 0;
  return state === "deployed" && stages.every((it) => it.state === "removed" || isQuiet(it));
}

function matchesSearch({ name, stages }: HistoryApp, terms: readonly string[]): boolean {
  const texts = stages.flatMap(({ name: stage, state, history }) => [
    `${getSourceKey(history)} ${getAppAddress(history).bundle ?? ""} ${stage} ${getStateSearchText(state)}`,
    history.bundle?.releaseNamespace ?? "",
    ...[history.current, history.running].flatMap((it) => it?.versions ?? []).map(formatVersion),
    ...(history.clusters ?? []).map((it) => it.name),
  ]);
  const text = `${name} ${texts.join(" ")}`.toLowerCase();
  return terms.every((it) => text.includes(it));
}
