import { systemClock } from "../../clock/system-clock.ts";
import { listRetiredHistories, getSourceKey, buildCurrentApps } from "../../core/history/queries/apps.ts";
import type { Settings } from "../../settings/settings.ts";
import { Connections } from "../connections.ts";
import { describeMissingHistory, resolveNamespace } from "../history-scope.ts";
import { parseBoardAddress } from "./address.ts";
import { type BoardServer, startBoardServer } from "./board-server.ts";
import { HistoryWatcher } from "./history-watcher.ts";
import { ClusterVerdictCache } from "./cluster-verdict-cache.ts";
import { LiveStatusCache } from "./live-status-cache.ts";
import { loadPageFiles } from "./page-files.ts";
import { buildViewForAddress } from "./build-view.ts";
import type { ViewResponse, ClustersResponse, PageView } from "./views.ts";
import { chooseCheckinInterval } from "../../core/fleet/fleet-config.ts";
import { capitalize } from "../../core/text/letter-case.ts";
import { type WriterStatus, filterMissedCheckins } from "../history-writers.ts";

export interface RunningBoard extends BoardServer {
  /** What it reads, as text: "all namespaces" or "namespace NAME". */
  readonly scope: string;
}

/**
 * Watches the histories and serves the page. Rejects without a kubeconfig or a free port. `warn` is called once for each new
 * problem.
 */
export async function startBoard(settings: Settings, warn: (text: string) => void): Promise<RunningBoard> {
  const connections = new Connections(settings);
  const [client, { texts: files }] = await Promise.all([connections.kubernetes(), loadPageFiles()]);
  const namespace = resolveNamespace(settings, client);
  const scope = namespace === "" ? "all namespaces" : `namespace ${namespace}`;
  const stopping = new AbortController();
  const readOptions = { client, namespace, clock: systemClock, signal: stopping.signal };
  const histories = new HistoryWatcher(readOptions, warn);
  const clusters = new ClusterVerdictCache(readOptions);
  const live = new LiveStatusCache(readOptions);
  const getOwnInterval = (writers?: WriterStatus) => writers?.checkinIntervalMs ?? settings.agentCheckinIntervalMs;
  const stop = async () => {
    stopping.abort();
    await histories.stop();
    await connections.close();
  };
  const empty: PageView = { kind: "nothing", title: "No rollouts yet", text: capitalize(describeMissingHistory(namespace)) };
  const handlers = {
    "view.json": async (query: URLSearchParams): Promise<ViewResponse> => {
      const [{ histories: all, problem, lastHeardMs }, { counts, checkins }] = await Promise.all([
        histories.read(),
        live.getFleetStatus(),
      ]);
      const writers = all === null || problem !== "" ? undefined : await live.getWriters(all);
      const stoppedWriters = writers?.silent ?? [];
      const intervals = { ownMs: getOwnInterval(writers), readFleetMs: () => live.getFleetInterval() };
      const offlineClusters = await filterMissedCheckins(checkins, intervals, systemClock.now());
      const present = live.applySettling({ counts, stoppedWriters, offlineClusters }, all ?? []);
      const data = {
        apps: buildCurrentApps(all ?? [], present),
        legacy: listRetiredHistories(all ?? []),
        present,
        now: systemClock.now(),
      };
      // `all` is null until the first list has arrived.
      const view = all && (all.length === 0 ? empty : buildViewForAddress(parseBoardAddress(query), data));
      return { scope, view, problem: capitalize(problem), ...(writers && { writers }), ...(problem !== "" && { lastHeardMs }) };
    },
    "clusters.json": async (query: URLSearchParams): Promise<ClustersResponse> => {
      const { app, target = "" } = parseBoardAddress(query);
      // The board shows nothing outside of its namespace, even if the kubeconfig may read more.
      const history = histories.all.find((it) => getSourceKey(it) === app && it.target === target);
      if (history === undefined) return { problem: "The board has no history for this stage." };
      const [writers, fleetMs] = await Promise.all([live.getWriters(histories.all), live.getFleetInterval()]);
      return await clusters.get(history, chooseCheckinInterval({ ownMs: getOwnInterval(writers), fleetMs }));
    },
  };
  try {
    const onError = (error: unknown) => warn(error instanceof Error ? (error.stack ?? error.message) : String(error));
    const server = await startBoardServer({ host: settings.boardHost, port: settings.boardPort, files, handlers, onError });
    // Prints any problem to the terminal before anybody opens the page.
    void histories.read().then(({ histories: all }) => all?.length === 0 && warn(describeMissingHistory(namespace)), onError);
    return { ...server, scope, close: async () => void (await Promise.all([server.close(), stop()])) };
  } catch (error) {
    await stop();
    throw error;
  }
}
