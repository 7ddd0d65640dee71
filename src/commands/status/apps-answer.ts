import { shortSha } from "../../core/message/names.ts";
import type { App, Stage } from "../../core/rollout-history/questions/apps.ts";
import type { Change } from "../../core/rollout-history/questions/change.ts";
import { type Lacking, lackingIn } from "../../core/rollout-history/questions/lacking.ts";
import type { RolloutHistory } from "../../core/rollout-history/rollout-history.ts";
import { duration } from "../explain/duration.ts";
import { type Row, line, table } from "../terminal/table.ts";
import { type Answer, type View, agoText, numberText, placeJson, timeJson } from "../terminal/view.ts";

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
        state: app.state,
        stages: app.stages.map(stageJson),
        ...(showsLacking && { lacking: lackingIn(app).map(lackingJson) }),
      })),
    }),
  };
}

/** The columns that say which stage a row is about. */
export function stageCells(app: App, { name, history }: Stage, { showsNamespaces }: View): Row["cells"] {
  return { NAMESPACE: showsNamespaces ? history.namespace : "", APP: app.name, STAGE: name };
}

function rowOf(app: App, stage: Stage, view: View): Row {
  const { history } = stage;
  const { running, current, knownSinceMs } = history;
  const { total, ready } = current.clusters;
  const isEnded = current.state === "removed" || current.state === "unknown";
  // The history does not follow a rollout's progress, so its count of ready clusters would be out of date.
  const clusters = current.state === "deploying" ? `?/${total}` : `${ready}/${total}`;
  const about = isEnded ? current.cause : current.cause || current.title;
  // The state is that of Fleet's commit, and must not be read as that of an older one that still runs.
  const other = isEnded || current.commit === running?.commit ? "" : shortSha(current.commit);
  return {
    cells: {
      ...stageCells(app, stage, view),
      RUNS: running === undefined ? (current.state === "removed" ? "nothing" : "not known") : shortSha(running.commit),
      SINCE: `${running !== undefined && running.sinceMs <= knownSinceMs ? "over " : ""}${agoText(running?.sinceMs, view)}`,
      STATE: current.state === "unknown" ? "not known" : `${current.state} ${other}`,
      CLUSTERS: isEnded ? "" : clusters,
      GATE: gateText(history, view),
      TITLE: running?.title ?? "",
    },
    notes: [
      current.state === "deployed"
        ? current.cause
        : `for ${duration(view.now - current.sinceMs)}${about === "" ? "" : `: ${about}`}`,
    ],
  };
}

function gateText({ gate, current }: RolloutHistory, { now }: View): string {
  if (gate === undefined) return "";
  if (gate.commit !== current.commit) return `${gate.state} for ${shortSha(gate.commit)}`;
  const { opensAtMs = now } = gate;
  return gate.state === "pending" && opensAtMs > now ? `${duration(opensAtMs - now)} left` : gate.state;
}

function lackingText({ from, to, changes, isComplete }: Lacking, { width }: View): string {
  if (changes.length === 0) return isComplete ? "" : `\n${line(`What ${from.name} has and ${to.name} lacks is not known.`)}`;
  const lines = changes.map((it) => `  ${line(`${changeName(it)} ${it.title}`, width - 2)}`);
  const more = isComplete ? "" : "  There may be more, which the history does not show.\n";
  return `\n${line(`${from.name} has, and ${to.name} lacks:`)}${lines.join("")}${more}`;
}

export function changeName(change: Change): string {
  return change.number === undefined ? shortSha(change.commit) : numberText(change);
}

export function changeJson({ repository, number, commit, title, url }: Change): object {
  return { repository, pullRequest: number ?? null, commit, title, url };
}

function lackingJson({ from, to, changes, isComplete }: Lacking): object {
  return { from: from.name, to: to.name, changes: changes.map(changeJson), isComplete };
}

function stageJson({ name, history }: Stage): object {
  const { repo, branch, running, gate, knownSinceMs } = history;
  const { state, commit, title, clusters, cause, sinceMs } = history.current;
  return {
    name,
    ...placeJson(history),
    repo,
    branch,
    running:
      running === undefined ? null : { commit: running.commit, title: running.title, sinceTime: timeJson(running.sinceMs) },
    current: { state, commit, title, clusters, cause, sinceTime: timeJson(sinceMs) },
    gate: gate === undefined ? null : { commit: gate.commit, state: gate.state, opensTime: timeJson(gate.opensAtMs) },
    knownSinceTime: timeJson(knownSinceMs),
  };
}
