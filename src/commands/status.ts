import {
  type HistoryApp,
  buildGitRepoApps,
  listRetiredHistories,
  listRetiredAllClusterHistories,
  buildCurrentApps,
} from "../core/history/queries/apps.ts";
import { buildBundleApps } from "../core/history/queries/bundle-apps.ts";
import { listAppClusterNames, getClusterContents } from "../core/history/queries/on-cluster.ts";
import type { RolloutHistory } from "../core/history/rollout-history.ts";
import { findClosestMatch } from "../core/text/suggest.ts";
import { buildAppsOutput, buildClusterOutput } from "./status/apps-table.ts";
import { buildChangeOutput } from "./status/change-table.ts";
import { type HistoryLookup, type HistoryHandler, defineHistoryCommand } from "./terminal/history-command.ts";
import { type ChangeQuery, findHistoryChanges } from "../core/history/queries/find-changes.ts";
import type { StatusApps } from "./status/apps-json.ts";

/**
 * `status [APP]`: what runs on each stage of each app. With `--cluster`: what runs there. With `--pull-request` or
 * `--commit`: where that change is.
 */
export const statusHandler: HistoryHandler = ({ queryPullRequest, queryCommit, queryCluster }, view) => {
  const flags = { "--pull-request": queryPullRequest, "--commit": queryCommit, "--cluster": queryCluster || null };
  const [one, other] = Object.entries(flags).flatMap(([flag, value]) => (value === null ? [] : flag));
  if (other !== undefined)
    return { code: "SettingConflict", message: `${one} and ${other} cannot be used together. Remove one of them.` };
  const changeRef = queryPullRequest ?? queryCommit;
  return ({ all, named, cluster, present }: HistoryLookup) => {
    const gitRepoApps = buildCurrentApps(all, present);
    const splitsLabelled = changeRef !== null || named?.some((it) => it.parent !== undefined) === true;
    const shown = filterByHistories(named ?? all, buildBundleApps(gitRepoApps, { splitsLabelled }));
    const shownGitRepoApps = filterByHistories(
      (named ?? all).map((it) => it.parent ?? it),
      gitRepoApps,
    );
    if (changeRef !== null)
      return buildChangeOutput(addLegacyApps(changeRef, { shown, gitRepoApps: shownGitRepoApps }, all), changeRef, view);
    if (cluster === "") return buildAppsOutput({ shown, gitRepoApps: shownGitRepoApps }, { showsMissing: named !== null }, view);
    const { apps, unlistedCount } = getClusterContents(shown, cluster, present);
    if (apps.length > 0)
      return buildClusterOutput(
        { shown: apps, gitRepoApps: getClusterContents(shownGitRepoApps, cluster, present).apps },
        { cluster, unlistedCount },
        view,
      );
    const suggestion = findClosestMatch(cluster, listAppClusterNames(shown));
    const remedy =
      suggestion === null
        ? "Its GitRepos may be in another namespace (use -A) or may have no history."
        : `Did you mean ${suggestion}?`;
    return `no history includes the cluster ${cluster}. ${remedy}`;
  };
};

export const statusCommand = defineHistoryCommand("status", statusHandler);

/** Only a GitRepo's legacy history has the changes from before its stages had their own histories. */
function addLegacyApps(changeRef: ChangeQuery, apps: StatusApps, all: readonly RolloutHistory[]): StatusApps {
  const histories = apps.gitRepoApps.flatMap(({ stages }) => stages.map((it) => it.history));
  const legacy = listRetiredAllClusterHistories(histories, listRetiredHistories(all));
  if (
    legacy.length === 0 ||
    findHistoryChanges(histories, changeRef).length > 0 ||
    findHistoryChanges(legacy, changeRef).length === 0
  )
    return apps;
  const gitRepoApps = buildGitRepoApps([...histories, ...legacy.map((it) => ({ ...it, isRetired: true }) as const)]);
  return { shown: gitRepoApps, gitRepoApps };
}

/** The apps that have one of these histories, or a bundle of one. */
function filterByHistories(histories: readonly RolloutHistory[], apps: readonly HistoryApp[]): readonly HistoryApp[] {
  const named = new Set<RolloutHistory | undefined>(histories);
  return apps.filter(({ stages }) => stages.some(({ history }) => named.has(history) || named.has(history.parent)));
}
