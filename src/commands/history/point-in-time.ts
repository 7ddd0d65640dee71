import { shortenSha } from "../../core/message/sentences/names.ts";
import { buildGitRepoApps, listRetiredHistories } from "../../core/history/queries/apps.ts";
import { type PastStage, getStageAtTime } from "../../core/history/queries/stage-at-time.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { formatLine, formatTable } from "../terminal/table.ts";
import {
  type CommandOutput,
  type TerminalView,
  formatAgo,
  toHistoryKeyJson,
  toJsonTime,
  formatZonedTime,
  formatVersionCell,
} from "../terminal/view.ts";
import { getRolloutChange, toPastRolloutJson } from "./rollout-list.ts";
import { type HistorySelection, createKeyCellsGetter } from "./selection.ts";

/** What ran on each stage at a given time. The first line shows how the time was parsed. */
export function buildPointInTimeOutput(selection: HistorySelection, atMs: number, view: TerminalView): CommandOutput {
  const { histories, bundles, getAppName } = selection;
  // The histories of the stages continue where the history of all clusters ends.
  const hasEnded = (it: RolloutHistory) => it.target === "" && it.current.sinceMs <= atMs;
  const ended = new Set(listRetiredHistories(histories).filter(hasEnded));
  // Current problems are irrelevant to that time, so the apps are sorted by name.
  const apps = buildGitRepoApps(histories.filter((it) => !ended.has(it))).toSorted((one, other) =>
    `${one.namespace} ${one.name}` < `${other.namespace} ${other.name}` ? -1 : 1,
  );
  const snapshots = apps.flatMap(({ stages }) => stages.map(({ history }) => ({ history, ...getStageAtTime(history, atMs) })));
  const bundleSnapshots = Map.groupBy(
    bundles.map((history) => ({ history, ...getStageAtTime(history, atMs) })),
    (it) => it.history.parent,
  );
  // For times before its bundles had histories, only the GitRepo's history shows what ran.
  const selectRows = (snapshot: (typeof snapshots)[number]) => {
    const bundleRows = bundleSnapshots.get(snapshot.history) ?? [];
    return bundleRows.some((it) => it.state !== "unknown") ? bundleRows : [snapshot];
  };
  const getKeyCells = createKeyCellsGetter(selection, view);
  return {
    text: () => {
      const rows = snapshots.flatMap(selectRows).map(({ history, ...snapshot }) => {
        const { state, ran, underWay } = snapshot;
        const since =
          ran?.deployedMs === undefined
            ? ""
            : `${ran.wasFound === true ? "before " : ""}${formatZonedTime(ran.deployedMs, view)}`;
        const noCommit = state === "removed" ? "none" : "unknown";
        const cells = {
          ...getKeyCells(history),
          VERSION: formatVersionCell(selection.getVersionOwner(history), ran, view),
          COMMIT: ran === undefined ? noCommit : shortenSha(ran.commit),
          SINCE: since,
          STATE: state === "unknown" ? "" : `${state} ${shortenSha(underWay?.commit ?? "")}`,
          TITLE: ran === undefined ? "" : getRolloutChange(ran).title,
        };
        return { cells, notes: [state === "unknown" ? explainUnknown(history, atMs, view) : formatNote(snapshot)] };
      });
      return (
        formatLine(`At ${formatZonedTime(atMs, view)}, ${formatAgo(atMs, view)}:`, view.width) + formatTable(rows, view.width)
      );
    },
    json: () => ({
      time: toJsonTime(atMs),
      stages: snapshots.map((it) => {
        const bundleRows = bundleSnapshots
          .get(it.history)
          ?.map((one) => ({ app: getAppName(one.history), ...toSnapshotJson(one) }));
        return { ...toSnapshotJson(it), ...(bundleRows && { bundles: bundleRows }) };
      }),
    }),
  };
}

function toSnapshotJson({ history, state, ran, underWay, cause }: PastStage & { readonly history: RolloutHistory }): object {
  return {
    ...toHistoryKeyJson(history),
    state,
    cause,
    ran: ran === undefined ? null : toPastRolloutJson(ran),
    underWay: underWay === undefined ? null : toPastRolloutJson(underWay),
    knownSinceTime: toJsonTime(history.knownSinceMs),
  };
}

function formatNote({ underWay, cause }: PastStage): string {
  if (underWay === undefined) return cause;
  const detail = cause || getRolloutChange(underWay).title;
  return `some clusters may have been running ${shortenSha(underWay.commit)}${detail === "" ? "" : `: ${detail}`}`;
}

function explainUnknown({ knownSinceMs, current }: RolloutHistory, atMs: number, view: TerminalView): string {
  if (atMs < knownSinceMs) return `the history starts at ${formatZonedTime(knownSinceMs, view)}`;
  if (current.state === "unknown" && atMs >= current.sinceMs)
    return `the history ends at ${formatZonedTime(current.sinceMs, view)}`;
  return "the history has no rollouts before that time";
}
