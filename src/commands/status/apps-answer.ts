import { shortSha } from "../../core/message/sentences/names.ts";
import { type App, type Stage, gitRepoOf } from "../../core/history/questions/apps.ts";
import type { Change } from "../../core/history/questions/change.ts";
import { type Lacking, lackingIn } from "../../core/history/questions/lacking.ts";
import { remarkOn, withOwnVersions } from "../../core/history/questions/on-cluster.ts";
import { originsOf } from "../../core/history/questions/origins.ts";
import { numberText, plainTitle, titleOf, versionText } from "../../core/history/recognised.ts";
import type { RolloutHistory, RunningCommit } from "../../core/history/rollout-history.ts";
import { duration } from "../explain/duration.ts";
import { type Row, indented, line, table } from "../terminal/table.ts";
import { type Answer, type View, agoText, authorText, versionCell, versionsText } from "../terminal/view.ts";
import { type Apps, appsJson } from "./apps-json.ts";
import { type Block, blocksAmong, troubleBesideBlock } from "../../core/history/questions/blocks.ts";
import { enumerated } from "../../core/message/sentences/app-words.ts";
import { errorOf } from "../../core/history/questions/cause-parts.ts";
import { findWhatRuns } from "../../core/history/questions/what-runs.ts";
import { gateStateName, stateNames } from "../../core/history/questions/state-names.ts";
import { fewClustersOf } from "../../core/history/questions/stage-names.ts";

/** The table of apps and stages. Only `showsLacking` makes it unpack any rollouts, so it stays quick for many apps. */
export function appsAnswer(apps: Apps, { showsLacking }: { readonly showsLacking: boolean }, view: View): Answer {
  const { shown } = apps;
  return {
    text: () => {
      const told = new Set<string>();
      const placeCells = stageCellsAmong(shown, view);
      const rows = shown.flatMap((app) =>
        app.stages.map((stage) => {
          const { cells, notes } = rowOf(app, withNewTrouble(stage, told), view);
          return { cells: { ...placeCells(app, stage), ...cells }, notes };
        }),
      );
      return (
        blocksAmong(shown)
          .map((it) => blockText(it, view))
          .join("") +
        table(rows, view.width) +
        (showsLacking ? shown.map((app) => lackingOfApp(app, { isAlone: shown.length === 1 }, view)).join("") : "")
      );
    },
    json: () => appsJson(apps, { showsLacking }),
  };
}

/** This stands above the table, whose rows may all be green. */
function blockText({ gitRepo, apps, sinceMs, cause, advice, waiting, waitingCount }: Block, { now, width }: View): string {
  const since = sinceMs === undefined ? "" : ` for ${duration(now - sinceMs)}`;
  const because = apps.length === 0 ? "" : ` because of ${enumerated(apps)}`;
  const changes = waiting.map((it) => `${numberText(it) || shortSha(it.commit)} ${it.title}${it.author && ` (${it.author})`}`);
  const more = waitingCount > waiting.length ? `and ${waitingCount - waiting.length} more` : "";
  const notes = [cause, advice, ...changes.map((it) => `Waiting: ${it}`), more].filter(Boolean);
  return `${line(`Blocked${since}: Fleet cannot apply commits for ${gitRepo}${because}`, width)}${notes.map((it) => indented(it, width)).join("")}\n`;
}

/** All bundles of a GitRepo share its trouble. Only the first of their rows tells it. */
function withNewTrouble(stage: Stage, told: Set<string>): Stage {
  const { history, trouble } = stage;
  const key = `${gitRepoOf(history)} ${trouble}`;
  if (history.whole === undefined || history.unreadyCause !== undefined) return stage;
  if (told.has(key) || troubleBesideBlock(stage) === undefined) return { ...stage, trouble: undefined };
  told.add(key);
  return stage;
}

/** Among the many apps of a GitRepo, only those are listed that are known to lack something. */
function lackingOfApp(app: App, { isAlone }: { readonly isAlone: boolean }, view: View): string {
  const isCrowded = !isAlone && app.stages.some((it) => it.history.whole !== undefined);
  const listed = lackingIn(app).filter(({ changes, versions = [] }) => !isCrowded || changes.length + versions.length > 0);
  return listed.map((it) => lackingText(it, isCrowded ? `${app.name}: ` : "", view)).join("");
}

/** The same table, with the stages of one cluster. */
export function clusterAnswer(
  apps: Apps,
  { cluster, unlistedCount }: { cluster: string; unlistedCount: number },
  view: View,
): Answer {
  const { text, json } = appsAnswer(apps, { showsLacking: false }, view);
  const stages = unlistedCount === 1 ? "1 stage" : `${unlistedCount} stages`;
  const more =
    unlistedCount === 0 ? "" : line(`Some apps may be missing: the cluster list is incomplete for ${stages}.`, view.width);
  return {
    text: () => `${line(`Apps on cluster ${cluster}:`, view.width)}${text()}${more}`,
    json: () => ({ cluster, ...json(), isComplete: unlistedCount === 0 }),
  };
}

/**
 * Returns the columns that say which stage a row is about. Only apps that would read the same say where they are from.
 * Among apps with stages, an app without one shows its few clusters, as on the board.
 */
export function stageCellsAmong(apps: readonly App[], view: View): (app: App, stage: Stage) => Row["cells"] {
  const showsNamespaces = view.showsNamespaces || new Set(apps.map((it) => it.namespace)).size > 1;
  const origins = originsOf(apps, (it) => (showsNamespaces ? `${it.namespace}/${it.name}` : it.name));
  const hasStages = apps.some((app) => app.stages.some((it) => it.name !== ""));
  return (app, { name, history }) => ({
    NAMESPACE: showsNamespaces ? history.namespace : "",
    APP: app.name,
    STAGE: name || (hasStages ? fewClustersOf(history) : ""),
    FROM: origins.get(app) ?? "",
  });
}

function rowOf(app: App, stage: Stage, view: View): Required<Row> {
  const { history, present } = stage;
  const { current, knownSinceMs } = history;
  const { runs, pending } = findWhatRuns(app.name, stage);
  // The title stands beside the state, so it must be that of the same commit.
  const titled = pending === undefined ? runs : current;
  const sinceMs = runs === current ? undefined : runs?.sinceMs;
  return {
    cells: {
      VERSION: versionCell(app.name, runs && withOwnVersions(runs, stage), view),
      RUNNING: runs === undefined ? (current.state === "removed" ? "none" : "unknown") : shortSha(runs.commit),
      SINCE: `${sinceMs !== undefined && sinceMs <= knownSinceMs ? "over " : ""}${agoText(sinceMs, view)}`,
      STATE: stateText(stage, runs?.commit),
      READY: present === undefined ? "" : `${present.ready}/${present.total}`,
      GATE: gateText(history, view),
      AUTHOR: authorText(titled?.lastChange?.author ?? "", view),
      TITLE: titled === undefined ? "" : changeText(titled, history),
    },
    notes: [
      ...notesOf(stage, { cause: causeIn(app, history), isPending: pending !== undefined }, view),
      pending?.caveat ?? "",
      remarkOn(stage),
      stage.trouble ?? "",
    ],
  };
}

/** The state is that of Fleet's commit, and must not be read as that of an older one that still runs. */
function stateText({ state, history }: Stage, running: string | undefined): string {
  const { current, whole } = history;
  // The commits that have come since a bundle's last change are those of its neighbours.
  const [own] = whole === undefined || current.state === "deployed" ? [] : history.rollouts;
  const { commit } = own !== undefined && own.deployedMs === undefined ? own : current;
  const name = stateNames[state];
  if (state === "unknown" || state === "behind" || state === "unready") return name;
  return state === "removed" || commit === running || isOnlyDegraded(history) ? name : `${name} ${shortSha(commit)}`;
}

/** The commits that have come since a bundle fell ill are those of its neighbours. */
function isOnlyDegraded({ current, whole }: RolloutHistory): boolean {
  return current.state === "degraded" && whole !== undefined;
}

/** An error that several stages of an app have is given only in the first of them. */
function causeIn({ stages }: App, { current }: RolloutHistory): string {
  const error = errorOf(current);
  const first = stages.find((it) => errorOf(it.history.current) === error);
  const isRepeat = error !== "" && first !== undefined && first.name !== "" && first.history.current !== current;
  return isRepeat ? current.cause.replace(error, () => `same error as in ${first.name}`) : current.cause;
}

function notesOf(stage: Stage, { cause, isPending }: { cause: string; isPending: boolean }, { now }: View): readonly string[] {
  const { history } = stage;
  const { current, running } = history;
  if (current.state === "deployed") return [cause];
  const author = current.lastChange?.author ? ` (${current.lastChange.author})` : "";
  const former = new Set(running && withOwnVersions(running, stage).versions?.map(versionText));
  const versions = withOwnVersions(current, stage).versions?.filter((it) => !former.has(versionText(it)));
  const brought = isPending ? [versionsText({ versions }), changeText(current, history) + author].filter(Boolean).join(", ") : "";
  const about = cause || brought;
  const since = `for ${duration(now - current.sinceMs)}${about === "" ? "" : `: ${about}`}`;
  return [since, cause !== "" && brought !== "" ? `change: ${brought}` : ""];
}

function changeText(commit: Omit<RunningCommit, "sinceMs">, history: RolloutHistory): string {
  return `${commit.lastChange === undefined ? "" : numberText(commit.lastChange)} ${titleOf(commit, history)}`.trim();
}

function gateText({ gate, current }: RolloutHistory, { now }: View): string {
  if (gate === undefined) return "";
  const name = gateStateName(gate, now);
  if (gate.commit !== current.commit) return `${name} for ${shortSha(gate.commit)}`;
  const { opensAtMs = now } = gate;
  return name === "soaking" ? `${name}, ${duration(opensAtMs - now)} left` : name;
}

function lackingText({ from, to, changes, versions, isComplete }: Lacking, subject: string, { width }: View): string {
  const items = [
    ...changes.map((it) => `${changeName(it)} ${plainTitle(it)}`),
    ...(versions ?? []).map(
      ({ version, instead }) =>
        `${versionText(version)} (${to.name} ${version.isSetInValues ? "has" : "runs"} ${instead.join(", ")})`,
    ),
  ];
  if (items.length > 0) {
    const more = isComplete ? "" : indented("This list may be incomplete.", width);
    const count = `${isComplete ? "" : "at least "}${items.length} ${versions === undefined ? "change" : "version"}${items.length === 1 ? "" : "s"}`;
    return `\n${line(`${subject}${to.name} is ${count} behind ${from.name}:`, width)}${items.map((it) => indented(it, width)).join("")}${more}`;
  }
  if (isComplete)
    return versions === undefined ? "" : `\n${line(`${to.name} is not behind ${from.name} in any known version.`, width)}`;
  const why = versions === undefined ? "" : ": they have different sources or values, and some of their versions are unknown";
  return `\n${line(`Cannot determine whether ${to.name} is behind ${from.name}${why}.`, width)}`;
}

export function changeName(change: Change): string {
  return change.number === undefined ? shortSha(change.commit) : numberText(change);
}
