import { systemClock } from "../../clock/system-clock.ts";
import { formerAmong, gitRepoOf, presentAppsOf } from "../../core/history/questions/apps.ts";
import type { Settings } from "../../settings/settings.ts";
import { Connections } from "../connections.ts";
import { noHistory, shownNamespace } from "../history-scope.ts";
import { readAddress } from "./address.ts";
import { type BoardServer, startBoardServer } from "./board-server.ts";
import { FollowedHistories } from "./followed-histories.ts";
import { LiveClusters } from "./live-clusters.ts";
import { LivePresent } from "./live-present.ts";
import { loadPageFiles } from "./page-files.ts";
import { viewAt } from "./view-at.ts";
import type { Answer, ClustersAnswer, View } from "./views.ts";
import { capitalised } from "../../core/text/letter-case.ts";
import { silentAmong } from "../history-writers.ts";

export interface Board extends BoardServer {
  /** What it reads, in words. */
  readonly scope: string;
}

/** Follows the histories and serves the page. Rejects without a kubeconfig or a port. `warn` gets each new problem once. */
export async function startBoard(settings: Settings, warn: (text: string) => void): Promise<Board> {
  const connections = new Connections(settings);
  const [client, { texts: files }] = await Promise.all([connections.kubernetes(), loadPageFiles()]);
  const namespace = shownNamespace(settings, client);
  const scope = namespace === "" ? "all namespaces" : `namespace ${namespace}`;
  const stopping = new AbortController();
  const reader = { client, namespace, clock: systemClock, signal: stopping.signal };
  const histories = new FollowedHistories(reader, warn);
  const clusters = new LiveClusters({ ...reader, checkinIntervalMs: settings.agentCheckinIntervalMs });
  const live = new LivePresent(reader);
  const stop = async () => {
    stopping.abort();
    await histories.stop();
    await connections.close();
  };
  const empty: View = { kind: "nothing", title: "No rollouts yet", text: capitalised(noHistory(namespace)) };
  const questions = {
    "view.json": async (query: URLSearchParams): Promise<Answer> => {
      const [{ histories: all, problem, lastHeardMs }, { counts, checkins }] = await Promise.all([
        histories.read(),
        live.inFleet(),
      ]);
      const writers = all === null || problem !== "" ? undefined : await live.writers(all);
      const { checkinIntervalMs = settings.agentCheckinIntervalMs, silent = [] } = writers ?? {};
      const silentClusters = silentAmong(checkins, { checkinIntervalMs }, systemClock.now());
      const present = live.withSettling({ counts, silent, silentClusters }, all ?? []);
      const known = { apps: presentAppsOf(all ?? [], present), former: formerAmong(all ?? []), present, now: systemClock.now() };
      const view = all && (all.length === 0 ? empty : viewAt(readAddress(query), known));
      return { scope, view, problem: capitalised(problem), ...(writers && { writers }), ...(problem !== "" && { lastHeardMs }) };
    },
    "clusters.json": async (query: URLSearchParams): Promise<ClustersAnswer> => {
      const { app, target = "" } = readAddress(query);
      // The board shows nothing outside of its namespace, even if the kubeconfig may read more.
      const history = histories.all.find((it) => gitRepoOf(it) === app && it.target === target);
      return history === undefined ? { problem: "The board has no history for this stage." } : await clusters.of(history);
    },
  };
  try {
    const onError = (error: unknown) => warn(error instanceof Error ? (error.stack ?? error.message) : String(error));
    const server = await startBoardServer({ host: settings.boardHost, port: settings.boardPort, files, questions, onError });
    // The terminal names a problem before anybody opens the page.
    void histories.read().then(({ histories: all }) => all?.length === 0 && warn(noHistory(namespace)), onError);
    return { ...server, scope, close: async () => void (await Promise.all([server.close(), stop()])) };
  } catch (error) {
    await stop();
    throw error;
  }
}
