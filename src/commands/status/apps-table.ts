import { shortenSha } from "../../core/message/sentences/names.ts";
import { type HistoryApp, type HistoryStage, getSourceKey } from "../../core/history/queries/apps.ts";
import type { HistoryChange } from "../../core/history/queries/change.ts";
import { type StageGap, listStageGaps } from "../../core/history/queries/stage-gaps.ts";
import { formatStageNote, selectClusterVersions } from "../../core/history/queries/on-cluster.ts";
import { describeAppOrigins } from "../../core/history/queries/origins.ts";
import { formatChangeNumber, cleanUpTitle, getDisplayTitle, formatVersion } from "../../core/history/display-texts.ts";
import type { RolloutHistory, RunningCommit } from "../../core/history/rollout-history.ts";
import { formatRoughDuration } from "../explain/duration.ts";
import { type TableRow, formatIndented, formatLine, formatTable } from "../terminal/table.ts";
import {
  type CommandOutput,
  type TerminalView,
  formatAgo,
  truncateAuthor,
  formatVersionCell,
  formatAllVersions,
} from "../terminal/view.ts";
import { type StatusApps, toAppsJson } from "./apps-json.ts";
import { type BlockedGitRepo, listBlockedGitRepos, getProblemExceptBlock } from "../../core/history/queries/blocks.ts";
import { joinWithAnd } from "../../core/message/sentences/app-text.ts";
import { getCauseError } from "../../core/history/queries/cause-parts.ts";
import { findWhatRuns } from "../../core/history/queries/what-runs.ts";
import { getGateStateName, stageStateNames } from "../../core/history/queries/state-names.ts";
import { formatFewClusters } from "../../core/history/queries/stage-names.ts";

/** The table of apps and stages. It decompresses rollouts only with `showsMissing`, so it stays fast for many apps. */
export function buildAppsOutput(
  apps: StatusApps,
  { showsMissing }: { readonly showsMissing: boolean },
  view: TerminalView,
): CommandOutput {
  const { shown } = apps;
  return {
    text: () => {
      const reported = new Set<string>();
      const getKeyCells = createStageCellsGetter(shown, view);
      const rows = shown.flatMap((app) =>
        app.stages.map((stage) => {
          const { cells, notes } = buildRow(app, dropRepeatedProblem(stage, reported), view);
          return { cells: { ...getKeyCells(app, stage), ...cells }, notes };
        }),
      );
      return (
        listBlockedGitRepos(shown)
          .map((it) => formatBlock(it, view))
          .join("") +
        formatTable(rows, view.width) +
        (showsMissing ? shown.map((app) => formatAppMissingChanges(app, { isOnlyApp: shown.length === 1 }, view)).join("") : "")
      );
    },
    json: () => toAppsJson(apps, { showsMissing }),
  };
}

/** Printed above the table, whose rows may all be healthy. */
function formatBlock(
  { gitRepo, apps, sinceMs, cause, advice, waiting, waitingCount }: BlockedGitRepo,
  { now, width }: TerminalView,
): string {
  const since = sinceMs === undefined ? "" : ` for ${formatRoughDuration(now - sinceMs)}`;
  const because = apps.length === 0 ? "" : ` because of ${joinWithAnd(apps)}`;
  const changes = waiting.map(
    (it) => `${formatChangeNumber(it) || shortenSha(it.commit)} ${it.title}${it.author && ` (${it.author})`}`,
  );
  const more = waitingCount > waiting.length ? `and ${waitingCount - waiting.length} more` : "";
  const notes = [cause, advice, ...changes.map((it) => `Waiting: ${it}`), more].filter(Boolean);
  return `${formatLine(`Blocked${since}: Fleet cannot apply commits for ${gitRepo}${because}`, width)}${notes.map((it) => formatIndented(it, width)).join("")}\n`;
}

/** All bundles of a GitRepo share its problem. Only the first of their rows shows it. */
function dropRepeatedProblem(stage: HistoryStage, reported: Set<string>): HistoryStage {
  const { history, problem } = stage;
  const key = `${getSourceKey(history)} ${problem}`;
  const isGitRepoProblem = history.parent !== undefined && history.unreadyCause === undefined;
  if (!isGitRepoProblem) return stage;
  // The cause of a block is already printed above the table.
  if (reported.has(key) || getProblemExceptBlock(stage) === undefined) return { ...stage, problem: undefined };
  reported.add(key);
  return stage;
}

/** Among the many apps of a GitRepo, only those that are known to be behind are listed. */
function formatAppMissingChanges(app: HistoryApp, { isOnlyApp }: { readonly isOnlyApp: boolean }, view: TerminalView): string {
  const isOneOfMany = !isOnlyApp && app.stages.some((it) => it.history.parent !== undefined);
  const listed = listStageGaps(app).filter(({ changes, versions = [] }) => !isOneOfMany || changes.length + versions.length > 0);
  return listed.map((it) => formatMissingChanges(it, isOneOfMany ? `${app.name}: ` : "", view)).join("");
}

/** The same table, with the stages of one cluster. */
export function buildClusterOutput(
  apps: StatusApps,
  { cluster, unlistedCount }: { cluster: string; unlistedCount: number },
  view: TerminalView,
): CommandOutput {
  const { text, json } = buildAppsOutput(apps, { showsMissing: false }, view);
  const stages = unlistedCount === 1 ? "1 stage" : `${unlistedCount} stages`;
  const more =
    unlistedCount === 0 ? "" : formatLine(`Some apps may be missing: the cluster list is incomplete for ${stages}.`, view.width);
  return {
    text: () => `${formatLine(`Apps on cluster ${cluster}:`, view.width)}${text()}${more}`,
    json: () => ({ cluster, ...json(), isComplete: unlistedCount === 0 }),
  };
}

/**
 * Returns a function that gives the cells which identify a row's stage. Only apps that would look the same show their origin.
 * Among apps with stages, an app without one shows its few clusters, as on the board.
 */
export function createStageCellsGetter(
  apps: readonly HistoryApp[],
  view: TerminalView,
): (app: HistoryApp, stage: HistoryStage) => TableRow["cells"] {
  const showsNamespaces = view.showsNamespaces || new Set(apps.map((it) => it.namespace)).size > 1;
  const origins = describeAppOrigins(apps, (it) => (showsNamespaces ? `${it.namespace}/${it.name}` : it.name));
  const hasStages = apps.some((app) => app.stages.some((it) => it.name !== ""));
  return (app, { name, history }) => ({
    NAMESPACE: showsNamespaces ? history.namespace : "",
    APP: app.name,
    STAGE: name || (hasStages ? formatFewClusters(history) : ""),
    FROM: origins.get(app) ?? "",
  });
}

function buildRow(app: HistoryApp, stage: HistoryStage, view: TerminalView): Required<TableRow> {
  const { history, present } = stage;
  const { current, knownSinceMs } = history;
  const { runs, pending } = findWhatRuns(app.name, stage);
  // The title is shown next to the state, so it must be that of the same commit.
  const titleCommit = pending === undefined ? runs : current;
  const noCommit = current.state === "removed" ? "none" : "unknown";
  const sinceMs = runs === current ? undefined : runs?.sinceMs;
  return {
    cells: {
      VERSION: formatVersionCell(app.name, runs && selectClusterVersions(runs, stage), view),
      RUNNING: runs === undefined ? noCommit : shortenSha(runs.commit),
      SINCE: `${sinceMs !== undefined && sinceMs <= knownSinceMs ? "over " : ""}${formatAgo(sinceMs, view)}`,
      STATE: formatState(stage, runs?.commit),
      READY: present === undefined ? "" : `${present.ready}/${present.total}`,
      GATE: formatGate(history, view),
      AUTHOR: truncateAuthor(titleCommit?.lastChange?.author ?? "", view),
      TITLE: titleCommit === undefined ? "" : formatChange(titleCommit, history),
    },
    notes: [
      ...listNotes(stage, { cause: formatCause(app, history), isPending: pending !== undefined }, view),
      pending?.caveat ?? "",
      formatStageNote(stage),
      stage.problem ?? "",
    ],
  };
}

/** The state is that of Fleet's commit. If an older commit still runs, the text names the state's commit: `failed 1a2b3c4`. */
function formatState({ state, history }: HistoryStage, running: string | undefined): string {
  const { current, parent } = history;
  // A bundle's current commit advances when other bundles change, so an undeployed rollout of the bundle names the commit.
  const [lastRollout] = parent === undefined || current.state === "deployed" ? [] : history.rollouts;
  const { commit } = lastRollout !== undefined && lastRollout.deployedMs === undefined ? lastRollout : current;
  const name = stageStateNames[state];
  if (state === "unknown" || state === "behind" || state === "unready") return name;
  return state === "removed" || commit === running || isDegradedBundle(history) ? name : `${name} ${shortenSha(commit)}`;
}

/** True for one degraded bundle of several. Its state names no commit, because later commits only changed other bundles. */
function isDegradedBundle({ current, parent }: RolloutHistory): boolean {
  return current.state === "degraded" && parent !== undefined;
}

/** An error that several stages of an app have is given only in the first of them. */
function formatCause({ stages }: HistoryApp, { current }: RolloutHistory): string {
  const error = getCauseError(current);
  const first = stages.find((it) => getCauseError(it.history.current) === error);
  const isRepeat = error !== "" && first !== undefined && first.name !== "" && first.history.current !== current;
  return isRepeat ? current.cause.replace(error, () => `same error as in ${first.name}`) : current.cause;
}

function listNotes(
  stage: HistoryStage,
  { cause, isPending }: { cause: string; isPending: boolean },
  { now }: TerminalView,
): readonly string[] {
  const { history } = stage;
  const { current, running } = history;
  if (current.state === "deployed") return [cause];
  const author = current.lastChange?.author ? ` (${current.lastChange.author})` : "";
  const runningVersions = new Set(running && selectClusterVersions(running, stage).versions?.map(formatVersion));
  const versions = selectClusterVersions(current, stage).versions?.filter((it) => !runningVersions.has(formatVersion(it)));
  const pendingChange = isPending
    ? [formatAllVersions({ versions }), formatChange(current, history) + author].filter(Boolean).join(", ")
    : "";
  const detail = cause || pendingChange;
  const since = `for ${formatRoughDuration(now - current.sinceMs)}${detail === "" ? "" : `: ${detail}`}`;
  return [since, cause !== "" && pendingChange !== "" ? `change: ${pendingChange}` : ""];
}

function formatChange(commit: Omit<RunningCommit, "sinceMs">, history: RolloutHistory): string {
  return `${commit.lastChange === undefined ? "" : formatChangeNumber(commit.lastChange)} ${getDisplayTitle(commit, history)}`.trim();
}

function formatGate({ gate, current }: RolloutHistory, { now }: TerminalView): string {
  if (gate === undefined) return "";
  const name = getGateStateName(gate, now);
  if (gate.commit !== current.commit) return `${name} for ${shortenSha(gate.commit)}`;
  const { opensAtMs = now } = gate;
  return name === "soaking" ? `${name}, ${formatRoughDuration(opensAtMs - now)} left` : name;
}

function formatMissingChanges(
  { from, to, changes, versions, isComplete }: StageGap,
  subject: string,
  { width }: TerminalView,
): string {
  const items = [
    ...changes.map((it) => `${formatChangeName(it)} ${cleanUpTitle(it)}`),
    ...(versions ?? []).map(
      ({ version, instead }) =>
        `${formatVersion(version)} (${to.name} ${version.isSetInValues ? "has" : "runs"} ${instead.join(", ")})`,
    ),
  ];
  if (items.length > 0) {
    const more = isComplete ? "" : formatIndented("This list may be incomplete.", width);
    const count = `${isComplete ? "" : "at least "}${items.length} ${versions === undefined ? "change" : "version"}${items.length === 1 ? "" : "s"}`;
    const heading = formatLine(`${subject}${to.name} is ${count} behind ${from.name}:`, width);
    return `\n${heading}${items.map((it) => formatIndented(it, width)).join("")}${more}`;
  }
  // `versions` is undefined if the stages are compared by their changes, and not by their versions.
  if (isComplete)
    return versions === undefined ? "" : `\n${formatLine(`${to.name} is not behind ${from.name} in any known version.`, width)}`;
  const why = versions === undefined ? "" : ": they have different sources or values, and some of their versions are unknown";
  return `\n${formatLine(`Cannot determine whether ${to.name} is behind ${from.name}${why}.`, width)}`;
}

export function formatChangeName(change: HistoryChange): string {
  return change.number === undefined ? shortenSha(change.commit) : formatChangeNumber(change);
}
