import { parseSourceName } from "../../core/fleet/helm-op.ts";
import { repositoryKeyOf } from "../../core/git/parse-repository.ts";
import { type App, gitRepoOf, type Stage } from "../../core/rollout-history/questions/apps.ts";
import { bundleAppsOf } from "../../core/rollout-history/questions/bundle-apps.ts";
import { figuresOf } from "../../core/rollout-history/questions/figures.ts";
import { clusterNamesOf, contentsOf } from "../../core/rollout-history/questions/on-cluster.ts";
import type { Present } from "../../core/rollout-history/questions/present.ts";
import { numberText, plainTitle, shownOutcome, versionText } from "../../core/rollout-history/questions/recognised.ts";
import type { PastRollout, RolloutHistory } from "../../core/rollout-history/rollout-history.ts";
import { nearest } from "../../core/template/suggest.ts";
import { type Address, periods } from "./address.ts";
import { rolloutView } from "./rollout-view.ts";
import { addressOf, appAddressOf, stageNow, stagesNow } from "./stages-now.ts";
import type { AppView, BoardView, ListedRollout, NothingView, View } from "./views.ts";

/** What a stage lacks is read from its rollouts, which take about 10 ms for each app to unpack. */
const appsOnPage = 25;
/** The board has room for this many of the changes that a stage lacks. An app's view lists more. */
const lackingListed = { board: 3, app: 20 };

/** A longer menu helps nobody. The address takes any cluster. */
const clustersListed = 300;

interface Known {
  /** With each GitRepo as a whole, sorted, trouble first. */
  readonly apps: readonly App[];
  readonly present: Present;
  readonly now: number;
}

/** The view that an address names. */
export function viewAt(address: Address, known: Known): View {
  const { now } = known;
  const shown = bundleAppsOf(known.apps);
  if (address.app === undefined) return boardView({ ...known, apps: shown }, address);
  // A commit's status links to its whole GitRepo.
  const apps = [...shown, ...known.apps];
  const named = parseSourceName(address.app);
  const isNamed = ({ history }: Stage) =>
    history.namespace === named?.namespace && history.gitRepo === named.name && appAddressOf(history).bundle === address.bundle;
  const isCalled = (it: App) => address.commit === undefined && it.namespace === named?.namespace && it.name === named.name;
  const app = apps.find((it) => it.stages.some(isNamed)) ?? apps.find(isCalled);
  if (app === undefined) return noApp(address.app, apps);
  if (address.commit === undefined) return appView(app, { period: address.period ?? "", now });
  const stage = app.stages.find((it) => isNamed(it) && it.history.target === (address.target ?? ""));
  if (stage !== undefined) return rolloutView({ app, stage }, address);
  const target = address.target === undefined ? "the clusters outside of its targets" : `a target named ${address.target}`;
  const link = { text: `All rollouts of ${app.name}`, address: { app: address.app, bundle: address.bundle } };
  return { kind: "nothing", title: "This target is not known", text: `${address.app} has no history of ${target}.`, link };
}

function boardView({ apps: all, present }: Known, address: Address): BoardView {
  const { cluster, find } = address;
  const { apps: shown, unlistedCount } =
    cluster === undefined ? { apps: all, unlistedCount: 0 } : contentsOf(all, cluster, present);
  const words = find?.toLowerCase().split(/\s+/);
  const matching = words === undefined ? shown : shown.filter((it) => hasWords(it, words));
  const pages = Math.max(1, Math.ceil(matching.length / appsOnPage));
  const page = Math.min(pages, Math.max(1, Number.parseInt(address.page ?? "", 10) || 1));
  const apps = matching.slice((page - 1) * appsOnPage, page * appsOnPage).map((app) => ({
    namespace: app.namespace,
    name: app.name,
    stages: cluster === undefined ? stagesNow(app, lackingListed.board) : app.stages.map(stageNow),
  }));
  const counts = [...Map.groupBy(matching, (it) => it.state)].map(([state, { length }]) => ({ state, count: length }));
  return { kind: "board", apps, page, pages, counts, clusters: clusterNamesOf(all).slice(0, clustersListed), unlistedCount };
}

function hasWords({ name, stages }: App, words: readonly string[]): boolean {
  const texts = stages.flatMap(({ name: stage, state, history }) => [
    `${gitRepoOf(history)} ${appAddressOf(history).bundle ?? ""} ${stage} ${state === "unready" ? "not ready" : state === "behind" ? "not up to date" : state}`,
    ...(history.current.versions ?? []).map(versionText),
    ...(history.clusters ?? []).map((it) => it.name),
  ]);
  const text = `${name} ${texts.join(" ")}`.toLowerCase();
  return words.every((it) => text.includes(it));
}

function appView(app: App, { period, now }: { period: string; now: number }): AppView {
  const histories = app.stages.map((it) => it.history);
  const fromMs = Object.hasOwn(periods, period)
    ? now - periods[period as keyof typeof periods]
    : Math.min(...histories.map((it) => Math.min(it.knownSinceMs, it.rollouts.at(-1)?.startedMs ?? now)));
  const stages = stagesNow(app, lackingListed.app).map((stage, index) => {
    const history = histories[index] as RolloutHistory;
    const { rollouts, branch, knownSinceMs } = history;
    const older = rollouts.filter((it) => it.startedMs < fromMs);
    const ranBefore = older.findIndex(({ deployedMs = Infinity }) => deployedMs < fromMs);
    return {
      ...stage,
      branch,
      knownSinceMs,
      figures: figuresOf(history, now),
      rollouts: rollouts.filter((it) => it.startedMs >= fromMs).map((it) => listed(it, history)),
      before: (ranBefore === -1 ? older : older.slice(0, ranBefore + 1)).map((it) => listed(it, history)),
    };
  });
  const repos = [...new Map(histories.map((it) => [repositoryKeyOf(it.repo), it.repo])).values()];
  return { kind: "app", namespace: app.namespace, name: app.name, repos, fromMs, stages };
}

function listed(rollout: PastRollout, history: RolloutHistory): ListedRollout {
  const { commit, versions, startedMs, endedMs, deployedMs, removedMs, wasFound, rolledBackFrom } = rollout;
  const { failure: whole, lastChange } = rollout;
  const { author } = lastChange ?? rollout;
  const title = lastChange === undefined ? plainTitle(rollout) : `${numberText(lastChange)} ${plainTitle(lastChange)}`.trim();
  const failure = whole && { sinceMs: whole.sinceMs, untilMs: whole.untilMs, cause: whole.cause };
  const times = { startedMs, endedMs, deployedMs, removedMs };
  return {
    commit,
    title,
    author,
    versions,
    outcome: shownOutcome(rollout),
    ...times,
    wasFound,
    rolledBackFrom,
    failure,
    address: addressOf(history, rollout),
  };
}

function noApp(asked: string, apps: readonly App[]): NothingView {
  const known = apps.flatMap((app) => app.stages.map((it) => gitRepoOf(it.history)));
  const meant = nearest(asked.slice(0, 400), known);
  return {
    kind: "nothing",
    title: `No history of ${asked}`,
    text: "The board may read another namespace (start it with -n or -A), or no Notification keeps a history of this GitRepo.",
    link: meant === null ? { text: "All apps", address: {} } : { text: `Did you mean ${meant}?`, address: { app: meant } },
  };
}
