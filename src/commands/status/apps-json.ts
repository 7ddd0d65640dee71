import { type HistoryApp, type HistoryStage, getWorstState } from "../../core/history/queries/apps.ts";
import type { HistoryChange } from "../../core/history/queries/change.ts";
import { type StageGap, listStageGaps } from "../../core/history/queries/stage-gaps.ts";
import { groupClustersByVersion, selectClusterVersions } from "../../core/history/queries/on-cluster.ts";
import { getDisplayTitle } from "../../core/history/display-texts.ts";
import type { RolloutHistory, RunningCommit } from "../../core/history/rollout-history.ts";
import { toHistoryKeyJson, toJsonTime } from "../terminal/view.ts";
import { listBlockedGitRepos } from "../../core/history/queries/blocks.ts";

export interface StatusApps {
  /** As the text lists them (`buildBundleApps`). */
  readonly shown: readonly HistoryApp[];
  /** The same with each GitRepo as a whole. JSON lists these, and each of their stages has its bundles. */
  readonly gitRepoApps: readonly HistoryApp[];
}

export function toAppsJson({ shown, gitRepoApps }: StatusApps, { showsMissing }: { readonly showsMissing: boolean }): object {
  const shownStages = shown.flatMap((app) => {
    const appGaps = showsMissing ? listStageGaps(app) : undefined;
    return app.stages.map((stage) => ({ app, stage, gaps: appGaps?.filter((it) => it.to === stage) }));
  });
  const byGitRepo = Map.groupBy(shownStages, (it) => it.stage.history.parent);
  const appNames = new Map(shownStages.map((it) => [it.stage.history, it.app.name]));
  const toStageWithBundles = (gitRepoStage: HistoryStage) => {
    const bundles = byGitRepo.get(gitRepoStage.history)?.map(({ app, stage, gaps }) => ({
      app: app.name,
      ...toStageJson(stage),
      ...(gaps && { lacking: gaps.map(toGapJson) }),
    }));
    const { bundleCount } = gitRepoStage.history;
    const app = appNames.get(gitRepoStage.history);
    return {
      ...(app !== undefined && { app }),
      ...toStageJson(gitRepoStage),
      ...(bundleCount !== undefined && { bundleCount, bundles: bundles ?? null }),
    };
  };
  const blocked = listBlockedGitRepos(shown).map(({ sinceMs, advice: _advice, ...it }) => ({
    ...it,
    sinceTime: toJsonTime(sinceMs),
  }));
  return {
    ...(blocked.length > 0 && { blocked }),
    apps: gitRepoApps.map((app) => ({
      name: app.name,
      state: getWorstState(app.stages.map((it) => (["unready", "behind", "silent"].includes(it.state) ? "deployed" : it.state))),
      stages: app.stages.map(toStageWithBundles),
      ...(showsMissing && { lacking: listStageGaps(app).map(toGapJson) }),
    })),
  };
}

export function toChangeJson({ repository, number, commit, title, url }: HistoryChange): object {
  return { repository, pullRequest: number ?? null, commit, title, url };
}

function toGapJson({ from, to, changes, versions, isComplete }: StageGap): object {
  const differing = versions?.map(({ version, instead }) => ({ ...version, instead })) ?? null;
  return { from: from.name, to: to.name, changes: changes.map(toChangeJson), versions: differing, isComplete };
}

/** Fleet's current status, in addition to the history. */
export function toLiveStatusJson({ present, problem, offlineClusters }: HistoryStage): object {
  const silentClusters = offlineClusters?.map(({ name, lastSeenMs }) => ({ name, lastSeenTime: toJsonTime(lastSeenMs) }));
  return { present: present ?? null, ...(problem && { trouble: problem }), ...(silentClusters && { silentClusters }) };
}

function toStageJson(stage: HistoryStage): object {
  const { name, history, onCluster } = stage;
  const { repo, branch, current, gate, knownSinceMs } = history;
  const runs = onCluster === undefined ? history.running : onCluster.runs;
  const { state, clusters, cause } = current;
  return {
    name,
    ...toHistoryKeyJson(history),
    repo,
    branch,
    running:
      runs === undefined
        ? null
        : { ...toCommitJson(selectClusterVersions(runs, stage), history), ...(runs === current && { sinceTime: null }) },
    current: { state, ...toCommitJson(selectClusterVersions(current, stage), history), clusters, cause },
    ...toLiveStatusJson(stage),
    ...(onCluster && { remark: onCluster.note }),
    gate: gate === undefined ? null : { commit: gate.commit, state: gate.state, opensTime: toJsonTime(gate.opensAtMs) },
    knownSinceTime: toJsonTime(knownSinceMs),
  };
}

function toCommitJson(it: RunningCommit, history: RolloutHistory): object {
  const { commit, versions = [], lastChange = null, sinceMs } = it;
  return {
    commit,
    title: getDisplayTitle(it, history),
    versions,
    lastChange,
    sinceTime: toJsonTime(sinceMs),
    ...(it.groups && { groups: groupClustersByVersion(it, history) }),
  };
}
