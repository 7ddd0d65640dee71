import { shortenSha } from "../../core/message/sentences/names.ts";
import type { HistoryApp, HistoryStage } from "../../core/history/queries/apps.ts";
import { listBundleHistories } from "../../core/history/queries/bundle-apps.ts";
import type { HistoryChange } from "../../core/history/queries/change.ts";
import { type ChangeQuery, createChangeAppFinder, findHistoryChanges } from "../../core/history/queries/find-changes.ts";
import { type PresenceState, getChangePresence } from "../../core/history/queries/presence.ts";
import { changeStateNames } from "../../core/history/queries/state-names.ts";
import { formatChangedClusters } from "../../core/history/queries/stage-names.ts";
import { type StagePresence, locateChangeInStages } from "../../core/history/queries/locate-change.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { formatLine, formatTable } from "../terminal/table.ts";
import {
  type CommandOutput,
  type TerminalView,
  formatAgo,
  toHistoryKeyJson,
  toJsonTime,
  formatZonedTime,
} from "../terminal/view.ts";
import { formatChangeName, createStageCellsGetter } from "./apps-table.ts";
import { type StatusApps, toChangeJson, toLiveStatusJson } from "./apps-json.ts";
import { formatOfflineClusters } from "../../core/history/queries/offline-clusters.ts";
import { explainUnconfirmed } from "../../core/pull-requests/unconfirmed.ts";

type AppLocation = StagePresence & { readonly app: HistoryApp };

interface LocatedChange {
  readonly change: HistoryChange;
  readonly locations: readonly AppLocation[];
  /** The number of the repository's apps whose rollouts do not name the change. */
  readonly otherApps: number;
}

/** Where a pull request or a commit is deployed. If several match, each gets its own table. */
export function buildChangeOutput({ shown, gitRepoApps }: StatusApps, changeRef: ChangeQuery, view: TerminalView): CommandOutput {
  const histories = [...new Set([...gitRepoApps, ...shown].flatMap(({ stages }) => stages.map((it) => it.history)))];
  const getShownApps = createChangeAppFinder(shown);
  const getGitRepoApps = createChangeAppFinder(gitRepoApps);
  const located = findHistoryChanges(histories, changeRef).map((change) =>
    locateChange(change, { shown: getShownApps(change), gitRepoApps: getGitRepoApps(change) }),
  );
  const knownSinceMs = histories.reduce((min, it) => Math.min(min, it.knownSinceMs), view.now);
  return {
    text: () =>
      located.map((it) => formatLocatedChange(it, view)).join("\n") ||
      formatUnknownChange(changeRef, formatZonedTime(knownSinceMs, view), view),
    json: () => ({
      changes: located.map(({ change, locations }) => ({
        ...toChangeJson(change),
        stages: toStagesJson(locations, gitRepoApps, view),
      })),
    }),
  };
}

/** In a monorepo every app runs the newest commit, so the apps that the change did not affect are only counted. */
function locateChange(change: HistoryChange, { shown, gitRepoApps }: StatusApps): LocatedChange {
  const includesChange = (history: RolloutHistory) => getChangePresence(history, change) !== null;
  const changed = shown.filter(({ stages }) => stages.some((it) => includesChange(it.history)));
  // Only the GitRepo's history has commits that Fleet could not apply, and those from before its bundles had histories.
  const isOnlyInGitRepoHistory = ({ stages }: HistoryApp) =>
    stages.some(({ history }) => listBundleHistories(history).length > 0 && includesChange(history)) &&
    !stages.some((it) => listBundleHistories(it.history).some(includesChange));
  const apps = [...changed, ...gitRepoApps.filter(isOnlyInGitRepoHistory)];
  // If no history includes the change, the table shows the only app, or else each GitRepo as a whole.
  const fallbackApps = shown.length === 1 ? shown : gitRepoApps;
  const locations = (apps.length > 0 ? apps : fallbackApps).flatMap((app) =>
    locateChangeInStages(app, change).map((it) => ({ ...it, app })),
  );
  const listed = new Set<RolloutHistory | undefined>(locations.map((it) => it.stage.history));
  const others = shown.filter(({ stages }) => stages.every(({ history }) => !listed.has(history) && !listed.has(history.parent)));
  return { change, locations, otherApps: others.length };
}

/** The least informative states for a change of several bundles come last. States that are not listed come first. */
const lowPriorityStates: readonly PresenceState[] = ["deploying", "notYet", "unknown", "superseded", "ran", "runs", "unchanged"];

/** One entry for each GitRepo and target. If the change is in several of its bundles, it has the state of the worst. */
function toStagesJson(
  locations: readonly AppLocation[],
  gitRepoApps: readonly HistoryApp[],
  view: TerminalView,
): readonly object[] {
  const names = new Map(
    gitRepoApps.flatMap((app) => app.stages.map((it) => [it.history, { app: app.name, name: it.name }] as const)),
  );
  return [...Map.groupBy(locations, ({ stage: { history } }) => history.parent ?? history)].map(([gitRepoHistory, group]) => {
    const worst = group.reduce((one, other) =>
      lowPriorityStates.indexOf(other.state) < lowPriorityStates.indexOf(one.state) ? other : one,
    );
    const bundles = worst.stage.history.parent && { bundles: group.map((it) => toLocationJson(it, view)) };
    return { ...toLocationJson(worst, view), ...names.get(gitRepoHistory), ...bundles };
  });
}

function formatUnknownChange(changeRef: ChangeQuery, since: string, { width }: TerminalView): string {
  const name = "number" in changeRef ? `${changeRef.repository}#${changeRef.number}` : changeRef.commit;
  const causes =
    "number" in changeRef
      ? "It is older than the history, is not deployed yet, or made no changes."
      : "It is older than the history, is not deployed yet, made no changes, or was part of a later rollout.\nIf the commit belongs to a pull request, use --pull-request.";
  return [`${name}: unknown. No rollout since ${since} includes this change.`, ...causes.split("\n")]
    .map((it) => formatLine(it, width))
    .join("");
}

function formatLocatedChange({ change, locations, otherApps }: LocatedChange, view: TerminalView): string {
  const stageCells = createStageCellsGetter([...new Set(locations.map((it) => it.app))], view);
  const rows = locations.map((it) => ({
    cells: {
      ...stageCells(it.app, it.stage),
      ...(it.stage.name !== "" && it.state === "runs" && { STAGE: formatChangedClusters(it.stage.name, it.rollout) }),
      STATE: changeStateNames[it.state],
      SINCE: formatAgo(it.sinceMs, view),
      DETAIL: formatDetail(it, view),
    },
    notes: [describeUnready(it.stage), it.stage.problem ?? ""],
  }));
  const others = `This change is not known to affect the repository's ${otherApps === 1 ? "other app" : `${otherApps} other apps`}.`;
  const heading = formatLine(`${change.repository} ${formatChangeName(change)} ${change.title}`, view.width);
  return `${heading}${formatTable(rows, view.width)}${otherApps === 0 ? "" : formatLine(others, view.width)}`;
}

function describeUnready({ state, present, offlineClusters }: HistoryStage): string {
  const isUnready = state === "unready" && present !== undefined;
  return isUnready ? `not ready: ${present.ready}/${present.total} clusters ready` : formatOfflineClusters(offlineClusters);
}

function formatDetail(location: StagePresence, view: TerminalView): string {
  const { history } = location.stage;
  const { running, current } = history;
  const commit = shortenSha(location.rollout?.commit ?? "");
  const withCommit = (prefix: string) => (commit === "" ? "" : `${prefix} ${commit}`);
  const currentState = describeCurrentCommit(current);
  const failureCause = location.rollout?.failure?.cause;
  const runs = running === undefined ? "" : `the stage is running ${shortenSha(running.commit)}`;
  const details: Readonly<Record<PresenceState, readonly string[]>> = {
    runs: [
      location.sinceMs === undefined ? `included in ${shortenSha(running?.commit ?? "")}` : withCommit("in rollout"),
      currentState,
    ],
    degraded: [current.state === "degraded" ? current.cause : (failureCause ?? "")],
    ran: [location.by === undefined ? "a later commit may have undone it" : `changed by ${location.by}`, runs],
    superseded: [`by ${location.by}, before its deployment was confirmed`, runs],
    heldUp: [withCommit("in rollout"), failureCause ?? current.cause],
    unchanged: ["this stage is not affected", runs, currentState],
    leaving: [`${commit} removes it, but is not deployed to all clusters yet`],
    deploying: [withCommit("in rollout"), current.cause],
    failed: [withCommit("in rollout"), failureCause ?? current.cause],
    replaced: [withCommit("by"), currentState],
    rolledBack: [withCommit("to")],
    reverted: [withCommit("in rollout")],
    rewritten: [`the git history of ${commit} does not include it`],
    overwritten: [`${commit} overwrote its lines and was deployed`],
    unconfirmed: [explainUnconfirmed(location.reason)],
    removed: [withCommit("the app was removed from this stage by") || "the GitRepo was deleted, or the target has no clusters"],
    notYet: [runs, currentState],
    unknown: [explainUnknown(location, view)],
  };
  return details[location.state].filter((it) => it !== "").join("; ");
}

/** The state of a stage's current commit, such as "1a2b3c4 has failed"; "" if that commit is deployed. */
function describeCurrentCommit({ commit, state }: RolloutHistory["current"]): string {
  if (state === "deployed") return "";
  return `${shortenSha(commit)} ${state === "failed" ? "has" : "is"} ${state}`;
}

function explainUnknown({ unknownReason, rollout, stage: { history } }: StagePresence, view: TerminalView): string {
  const commit = shortenSha(rollout?.commit ?? "");
  if (unknownReason === "notKept") return history.current.cause;
  if (unknownReason === "createdAgain") return "the GitRepo was deleted and recreated";
  if (unknownReason === "mayBeCopied") return `${commit} may include a copy of it`;
  if (unknownReason === "incompleteRollout") return `the history does not show whether ${commit} includes it`;
  return `it may be older than the history, which starts at ${formatZonedTime(history.knownSinceMs, view)}`;
}

function toLocationJson(location: AppLocation, view: TerminalView): object {
  const { app, stage, state, sinceMs, rollout } = location;
  const detail = formatDetail(location, view);
  return {
    app: app.name,
    name: stage.name,
    ...toHistoryKeyJson(stage.history),
    state,
    sinceTime: toJsonTime(sinceMs),
    commit: rollout?.commit ?? null,
    detail,
    ...(location.reason && { reason: location.reason }),
    ...toLiveStatusJson(stage),
  };
}
