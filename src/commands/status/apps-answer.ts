import { shortSha } from "../../core/message/names.ts";
import { type App, type Stage, hasEnded, worstOf } from "../../core/rollout-history/questions/apps.ts";
import type { Change } from "../../core/rollout-history/questions/change.ts";
import { type Lacking, lackingIn } from "../../core/rollout-history/questions/lacking.ts";
import { type ClusterContents, remarkOn } from "../../core/rollout-history/questions/on-cluster.ts";
import { numberText, plainTitle, titleOf, versionText } from "../../core/rollout-history/questions/recognised.ts";
import type { RolloutHistory, RunningCommit } from "../../core/rollout-history/rollout-history.ts";
import { duration } from "../explain/duration.ts";
import { type Row, line, table } from "../terminal/table.ts";
import { type Answer, type View, agoText, authorText, placeJson, timeJson, versionsText } from "../terminal/view.ts";

/** The table of apps and stages. Only `showsLacking` makes it unpack any rollouts, so it stays quick for many apps. */
export function appsAnswer(apps: readonly App[], { showsLacking }: { readonly showsLacking: boolean }, view: View): Answer {
  return {
    text: () => {
      const rows = apps.flatMap((app) => app.stages.map((stage) => rowOf(app, stage, view)));
      const lacking = showsLacking ? apps.flatMap(lackingIn) : [];
      return table(rows, view.width) + lacking.map((it) => lackingText(it, view)).join("");
    },
    json: () => ({
      apps: apps.map((app) => ({
        name: app.name,
        state: worstOf(app.stages.map((it) => (it.state === "unready" || it.state === "behind" ? "deployed" : it.state))),
        stages: app.stages.map(stageJson),
        ...(showsLacking && { lacking: lackingIn(app).map(lackingJson) }),
      })),
    }),
  };
}

/** The same table, with the stages of one cluster. */
export function clusterAnswer(cluster: string, { apps, unlistedCount }: ClusterContents, view: View): Answer {
  const { text, json } = appsAnswer(apps, { showsLacking: false }, view);
  const stages = unlistedCount === 1 ? "1 stage does" : `${unlistedCount} stages do`;
  const more = unlistedCount === 0 ? "" : `There may be more: the history of ${stages} not list all clusters.\n`;
  return {
    text: () => `${line(`On the cluster ${cluster}:`)}${text()}${more}`,
    json: () => ({ cluster, ...json(), isComplete: unlistedCount === 0 }),
  };
}

/** The columns that say which stage a row is about. */
export function stageCells(app: App, { name, history }: Stage, { showsNamespaces }: View): Row["cells"] {
  return { NAMESPACE: showsNamespaces ? history.namespace : "", APP: app.name, STAGE: name };
}

function rowOf(app: App, stage: Stage, view: View): Row {
  const { history, present, onCluster } = stage;
  const { current, knownSinceMs } = history;
  const runs = onCluster === undefined ? history.running : onCluster.runs;
  const sinceMs = runs === current ? undefined : runs?.sinceMs;
  return {
    cells: {
      ...stageCells(app, stage, view),
      VERSION: versionsText(runs, view),
      RUNS: runs === undefined ? (current.state === "removed" ? "nothing" : "not known") : shortSha(runs.commit),
      SINCE: `${sinceMs !== undefined && sinceMs <= knownSinceMs ? "over " : ""}${agoText(sinceMs, view)}`,
      STATE: stateText(stage, runs?.commit),
      CLUSTERS: present === undefined ? "" : `${present.ready}/${present.total}`,
      GATE: gateText(history, view),
      AUTHOR: authorText(runs?.lastChange?.author ?? "", view),
      TITLE: runs === undefined ? "" : changeText(runs, history),
    },
    notes: [...notesOf(history, view), remarkOn(stage), stage.trouble ?? ""],
  };
}

/** The state is that of Fleet's commit, and must not be read as that of an older one that still runs. */
function stateText({ state, history }: Stage, running: string | undefined): string {
  const { commit } = history.current;
  if (state === "unknown") return "not known";
  if (state === "behind") return "not up to date";
  if (state === "unready") return "not ready now";
  return state === "removed" || commit === running ? state : `${state} ${shortSha(commit)}`;
}

function notesOf(history: RolloutHistory, { now }: View): readonly string[] {
  const { current, running } = history;
  if (current.state === "deployed") return [current.cause];
  const author = current.lastChange?.author ? ` (${current.lastChange.author})` : "";
  const isNews = !hasEnded(history) && current.commit !== running?.commit;
  const brought = isNews
    ? [versionsText(current, { width: Infinity }), changeText(current, history) + author].filter(Boolean).join(", ")
    : "";
  const about = current.cause || brought;
  const since = `for ${duration(now - current.sinceMs)}${about === "" ? "" : `: ${about}`}`;
  return [since, current.cause !== "" && brought !== "" ? `with ${brought}` : ""];
}

function changeText(commit: Omit<RunningCommit, "sinceMs">, history: RolloutHistory): string {
  return `${commit.lastChange === undefined ? "" : numberText(commit.lastChange)} ${titleOf(commit, history)}`.trim();
}

function gateText({ gate, current }: RolloutHistory, { now }: View): string {
  if (gate === undefined) return "";
  if (gate.commit !== current.commit) return `${gate.state} for ${shortSha(gate.commit)}`;
  const { opensAtMs = now } = gate;
  return gate.state === "pending" && opensAtMs > now ? `${duration(opensAtMs - now)} left` : gate.state;
}

function lackingText({ from, to, changes, versions, isComplete }: Lacking, { width }: View): string {
  const items = [
    ...changes.map((it) => `${changeName(it)} ${plainTitle(it)}`),
    ...(versions ?? []).map(({ version, instead }) => `${versionText(version)} (${to.name} runs ${instead.join(", ")})`),
  ];
  if (items.length > 0) {
    const more = isComplete ? "" : "  There may be more, which the history does not show.\n";
    return `\n${line(`${from.name} has, and ${to.name} lacks:`)}${items.map((it) => `  ${line(it, width - 2)}`).join("")}${more}`;
  }
  if (isComplete)
    return versions === undefined ? "" : `\n${line(`${to.name} runs every version that is known of ${from.name}.`)}`;
  const why = versions === undefined ? "" : ": they have different sources, and not all their versions are known";
  return `\n${line(`What ${from.name} has and ${to.name} lacks is not known${why}.`)}`;
}

export function changeName(change: Change): string {
  return change.number === undefined ? shortSha(change.commit) : numberText(change);
}

export function changeJson({ repository, number, commit, title, url }: Change): object {
  return { repository, pullRequest: number ?? null, commit, title, url };
}

function lackingJson({ from, to, changes, versions, isComplete }: Lacking): object {
  const differing = versions?.map(({ version, instead }) => ({ ...version, instead })) ?? null;
  return { from: from.name, to: to.name, changes: changes.map(changeJson), versions: differing, isComplete };
}

/** What Fleet shows now, beside the history. */
export function presentJson({ present, trouble }: Stage): object {
  return { present: present ?? null, ...(trouble && { trouble }) };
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
    running: runs === undefined ? null : { ...commitJson(runs, history), ...(runs === current && { sinceTime: null }) },
    current: { state, ...commitJson(current, history), clusters, cause },
    ...presentJson(stage),
    ...(onCluster && { remark: onCluster.remark }),
    gate: gate === undefined ? null : { commit: gate.commit, state: gate.state, opensTime: timeJson(gate.opensAtMs) },
    knownSinceTime: timeJson(knownSinceMs),
  };
}

function commitJson(it: RunningCommit, history: RolloutHistory): object {
  const { commit, versions = [], lastChange = null, sinceMs } = it;
  return { commit, title: titleOf(it, history), versions, lastChange, sinceTime: timeJson(sinceMs) };
}
