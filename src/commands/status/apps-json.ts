import { type App, type Stage, worstOf } from "../../core/history/questions/apps.ts";
import type { Change } from "../../core/history/questions/change.ts";
import { type Lacking, lackingIn } from "../../core/history/questions/lacking.ts";
import { versionGroupsOf, withOwnVersions } from "../../core/history/questions/on-cluster.ts";
import { titleOf } from "../../core/history/recognised.ts";
import type { RolloutHistory, RunningCommit } from "../../core/history/rollout-history.ts";
import { placeJson, timeJson } from "../terminal/view.ts";
import { blocksAmong } from "../../core/history/questions/blocks.ts";

export interface Apps {
  /** As the text lists them (`bundleAppsOf`). */
  readonly shown: readonly App[];
  /** The same with each GitRepo as a whole. JSON lists these, and each of their stages has its bundles. */
  readonly wholes: readonly App[];
}

export function appsJson({ shown, wholes }: Apps, { showsLacking }: { readonly showsLacking: boolean }): object {
  const parts = shown.flatMap((app) => {
    const lacking = showsLacking ? lackingIn(app) : undefined;
    return app.stages.map((stage) => ({ app, stage, lacking: lacking?.filter((it) => it.to === stage) }));
  });
  const byWhole = Map.groupBy(parts, (it) => it.stage.history.whole);
  const appNames = new Map(parts.map((it) => [it.stage.history, it.app.name]));
  const withBundles = (whole: Stage) => {
    const bundles = byWhole.get(whole.history)?.map(({ app, stage, lacking }) => ({
      app: app.name,
      ...stageJson(stage),
      ...(lacking && { lacking: lacking.map(lackingJson) }),
    }));
    const { bundleCount } = whole.history;
    const app = appNames.get(whole.history);
    return {
      ...(app !== undefined && { app }),
      ...stageJson(whole),
      ...(bundleCount !== undefined && { bundleCount, bundles: bundles ?? null }),
    };
  };
  const blocked = blocksAmong(shown).map(({ sinceMs, advice: _advice, ...it }) => ({ ...it, sinceTime: timeJson(sinceMs) }));
  return {
    ...(blocked.length > 0 && { blocked }),
    apps: wholes.map((app) => ({
      name: app.name,
      state: worstOf(app.stages.map((it) => (["unready", "behind", "silent"].includes(it.state) ? "deployed" : it.state))),
      stages: app.stages.map(withBundles),
      ...(showsLacking && { lacking: lackingIn(app).map(lackingJson) }),
    })),
  };
}

export function changeJson({ repository, number, commit, title, url }: Change): object {
  return { repository, pullRequest: number ?? null, commit, title, url };
}

function lackingJson({ from, to, changes, versions, isComplete }: Lacking): object {
  const differing = versions?.map(({ version, instead }) => ({ ...version, instead })) ?? null;
  return { from: from.name, to: to.name, changes: changes.map(changeJson), versions: differing, isComplete };
}

/** What Fleet shows now, beside the history. */
export function presentJson({ present, trouble, silent }: Stage): object {
  const silentClusters = silent?.map(({ name, lastSeenMs }) => ({ name, lastSeenTime: timeJson(lastSeenMs) }));
  return { present: present ?? null, ...(trouble && { trouble }), ...(silentClusters && { silentClusters }) };
}

function stageJson(stage: Stage): object {
  const { name, history, onCluster } = stage;
  const { repo, branch, current, gate, knownSinceMs } = history;
  const runs = onCluster === undefined ? history.running : onCluster.runs;
  const { state, clusters, cause } = current;
  return {
    name,
    ...placeJson(history),
    repo,
    branch,
    running:
      runs === undefined
        ? null
        : { ...commitJson(withOwnVersions(runs, stage), history), ...(runs === current && { sinceTime: null }) },
    current: { state, ...commitJson(withOwnVersions(current, stage), history), clusters, cause },
    ...presentJson(stage),
    ...(onCluster && { remark: onCluster.remark }),
    gate: gate === undefined ? null : { commit: gate.commit, state: gate.state, opensTime: timeJson(gate.opensAtMs) },
    knownSinceTime: timeJson(knownSinceMs),
  };
}

function commitJson(it: RunningCommit, history: RolloutHistory): object {
  const { commit, versions = [], lastChange = null, sinceMs } = it;
  return {
    commit,
    title: titleOf(it, history),
    versions,
    lastChange,
    sinceTime: timeJson(sinceMs),
    ...(it.groups && { groups: versionGroupsOf(it, history) }),
  };
}
