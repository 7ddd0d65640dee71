import { buildGitRepoApps, getSourceKey } from "../../core/history/queries/apps.ts";
import { buildBundleApps, listBundleHistories } from "../../core/history/queries/bundle-apps.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { HistoryLookup } from "../terminal/history-command.ts";
import type { TableRow } from "../terminal/table.ts";
import type { TerminalView } from "../terminal/view.ts";

/** The histories that `history` reads. */
export interface HistorySelection {
  /** The requested ones: whole GitRepos, or the bundles of one app. */
  readonly histories: readonly RolloutHistory[];
  /** The bundles of those GitRepos. */
  readonly bundles: readonly RolloutHistory[];
  /** The name of a bundle's app; "" for a whole GitRepo. */
  readonly getAppName: (history: RolloutHistory) => string;
  /** The name by which its own version is found. A whole GitRepo has one too. */
  readonly getVersionOwner: (history: RolloutHistory) => string;
}

export function selectHistories({ all, named }: Pick<HistoryLookup, "all" | "named">): HistorySelection {
  const apps = buildBundleApps(buildGitRepoApps(all));
  const names = new Map(apps.flatMap((app) => app.stages.map((it) => [it.history, app.name] as const)));
  const histories = named ?? all;
  return {
    histories,
    bundles: histories.flatMap(listBundleHistories).filter((it) => names.has(it)),
    getAppName: (it) => (it.parent === undefined ? "" : (names.get(it) ?? it.bundle?.shortName ?? "")),
    getVersionOwner: (it) => names.get(it) ?? it.bundle?.shortName ?? it.gitRepo,
  };
}

/** Returns a function that gives the cells which distinguish these histories. */
export function createKeyCellsGetter(
  { histories, getAppName }: HistorySelection,
  view: TerminalView,
): (history: RolloutHistory) => TableRow["cells"] {
  const hasSeveral = new Set(histories.map(getSourceKey)).size > 1;
  const showsNamespaces = view.showsNamespaces || new Set(histories.map((it) => it.namespace)).size > 1;
  // One GitRepo can have a folder for each stage of an app.
  const byKey = Map.groupBy(
    histories.flatMap((it) => [it, ...listBundleHistories(it)]),
    (it) => `${getSourceKey(it)} ${it.target} ${getAppName(it)}`,
  );
  const ambiguous = new Set([...byKey.values()].filter((it) => it.length > 1).flat());
  return (it) => ({
    NAMESPACE: showsNamespaces ? it.namespace : "",
    APP: ambiguous.has(it) ? (it.bundle?.shortName ?? "") : getAppName(it),
    GITREPO: hasSeveral ? it.gitRepo : "",
    STAGE: it.target,
  });
}
