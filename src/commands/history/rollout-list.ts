import { shortenSha } from "../../core/message/sentences/names.ts";
import { getSourceKey } from "../../core/history/queries/apps.ts";
import { computeStageMetrics } from "../../core/history/queries/stage-metrics.ts";
import { stageStateNames } from "../../core/history/queries/state-names.ts";
import { formatChangedClusters } from "../../core/history/queries/stage-names.ts";
import { formatChangeNumber, cleanUpTitle } from "../../core/history/display-texts.ts";
import type { PastRollout, RolloutHistory, RemovedPullRequest } from "../../core/history/rollout-history.ts";
import { formatRoughDuration } from "../explain/duration.ts";
import { type TableRow, formatLine, formatTable } from "../terminal/table.ts";
import {
  type CommandOutput,
  type TerminalView,
  truncateAuthor,
  toHistoryKeyJson,
  toJsonTime,
  formatZonedTime,
  formatVersionCell,
} from "../terminal/view.ts";
import { type HistorySelection, createKeyCellsGetter } from "./selection.ts";
import { type ShownOutcome, listPastRollouts, getShownOutcome } from "../../core/history/queries/past-rollouts.ts";
import { explainUnconfirmed } from "../../core/pull-requests/unconfirmed.ts";

/** This keeps one long cell from widening every row. `-o wide` shows all. */
const landingsMax = 3;

/** The rollouts of all these histories in one list, newest first. */
export function buildRolloutsOutput(selection: HistorySelection, view: TerminalView): CommandOutput {
  const { histories, bundles, getAppName } = selection;
  const getKeyCells = createKeyCellsGetter(selection, view);
  return {
    text: () => {
      const rows = removeDuplicates(listNewestFirst([...histories, ...bundles], selection)).map(
        ({ history, rollout, outcome }) => ({
          cells: {
            STARTED: formatZonedTime(rollout.startedMs, view),
            ...getKeyCells(history),
            STAGE: history.target && formatChangedClusters(history.target, rollout),
            ...buildRolloutCells(selection.getVersionOwner(history), { rollout, outcome }, view),
          },
          notes: listNotes(rollout, view),
        }),
      );
      return `${rows.length === 0 ? "" : formatTable(rows, view.width)}${describeHistoryBounds(histories, view)}`;
    },
    json: () => ({
      rollouts: listNewestFirst(histories, selection).map(({ history, rollout }) => ({
        ...toHistoryKeyJson(history),
        ...toPastRolloutJson(rollout),
      })),
      ...(bundles.length > 0 && {
        bundleRollouts: listNewestFirst(bundles, selection).map((it) => ({
          app: getAppName(it.history),
          ...toHistoryKeyJson(it.history),
          ...toPastRolloutJson(it.rollout),
        })),
      }),
      histories: histories.map((it) => ({
        ...toHistoryKeyJson(it),
        state: it.current.state,
        knownSinceTime: toJsonTime(it.knownSinceMs),
        figures: toMetricsJson(it, view),
      })),
    }),
  };
}

/** A change that Fleet could not read is listed with its app only if the GitRepo's own rollouts are not listed. */
function listNewestFirst(histories: readonly RolloutHistory[], selection: HistorySelection) {
  const bundles = new Set(selection.bundles);
  return histories
    .flatMap((history) => {
      const rollouts = bundles.has(history) ? history.rollouts : listPastRollouts(history);
      return rollouts.map((rollout) => ({ history, rollout, outcome: getShownOutcome(rollout, rollouts) }));
    })
    .sort((one, other) => other.rollout.startedMs - one.rollout.startedMs || other.history.targetIndex - one.history.targetIndex);
}

/** A GitRepo's rollout is listed only if no bundle has it, as with a commit that Fleet could not apply. */
function removeDuplicates(listed: ReturnType<typeof listNewestFirst>): ReturnType<typeof listNewestFirst> {
  const getKey = ({ history, rollout }: (typeof listed)[number]) =>
    `${getSourceKey(history)} ${history.target} ${rollout.commit} ${rollout.wasFound}`;
  const bundleKeys = new Set(listed.filter((it) => it.history.parent !== undefined).map(getKey));
  return listed.filter((it) => it.history.parent !== undefined || !bundleKeys.has(getKey(it)));
}

function toMetricsJson(history: RolloutHistory, { now }: TerminalView): object {
  const { fromMs, ...figures } = computeStageMetrics(history, now);
  return { fromTime: toJsonTime(fromMs), ...figures };
}

function buildRolloutCells(
  app: string,
  { rollout, outcome }: { rollout: PastRollout; outcome: ShownOutcome },
  view: TerminalView,
): TableRow["cells"] {
  const { commit, startedMs, endedMs, wasFound, pullRequests, pushes = [], mayLackPullRequests } = rollout;
  const landings = [...pullRequests.map(formatChangeNumber), ...pushes.map((it) => shortenSha(it.commit))];
  const shown = view.width === Infinity ? landings : landings.slice(0, landingsMax);
  const more = landings.length > shown.length ? [`+${landings.length - shown.length}`] : [];
  const { title, author } = getRolloutChange(rollout);
  return {
    VERSION: formatVersionCell(app, rollout, view),
    COMMIT: shortenSha(commit),
    OUTCOME: stageStateNames[outcome],
    DURATION: endedMs === undefined || wasFound === true ? "" : formatRoughDuration(endedMs - startedMs),
    CHANGES: [...shown, ...more, ...(mayLackPullRequests === true ? ["?"] : [])].join(","),
    AUTHOR: truncateAuthor(author, view),
    TITLE: title,
  };
}

/**
 * The last change of the app. An earlier release recorded none, so the commit is used instead, unless it is known not to have
 * changed the app.
 */
export function getRolloutChange({ lastChange, title, author, isCommitIdle }: PastRollout): { title: string; author: string } {
  const change = lastChange ?? (isCommitIdle === true ? { title: "", author: "" } : { title, author });
  return { title: cleanUpTitle({ title: change.title }), author: change.author };
}

/** The present tense is true whether or not the rollout was deployed. */
const removalVerbs: Readonly<Record<Exclude<RemovedPullRequest["by"], "doubt">, string>> = {
  revert: "reverts",
  rollback: "rolls back",
  overwrite: "overwrites",
  rewrite: "no longer includes",
};

function listNotes(
  { wasFound, rolledBackFrom, takenAway, pushesTakenAway = [], failure, removedMs, isHeldUp }: PastRollout,
  view: TerminalView,
): readonly string[] {
  const until = failure?.untilMs === undefined ? "" : ` until ${formatZonedTime(failure.untilMs, view)}`;
  const removed = [
    ...takenAway.map((it) => ({ name: formatChangeNumber(it), by: it.by, reason: it.reason })),
    ...pushesTakenAway.map((it) => ({ name: shortenSha(it.commit), by: it.by, reason: it.reason })),
  ];
  const removals = Object.entries(removalVerbs).flatMap(([by, verb]) => {
    const names = removed.filter((it) => it.by === by).map((it) => it.name);
    return names.length === 0 ? [] : `${verb} ${names.join(", ")}`;
  });
  const unconfirmed = removed.filter((it) => it.by === "doubt");
  return [
    removedMs === undefined ? "" : `removed at ${formatZonedTime(removedMs, view)}`,
    failure === undefined ? "" : `${isHeldUp ? "blocked" : "failed"}${until}: ${failure.cause}`,
    wasFound === true ? "already deployed when the history started" : "",
    rolledBackFrom === undefined ? "" : `rollback from ${shortenSha(rolledBackFrom)}`,
    removals.join("; "),
    ...unconfirmed.map(({ name, reason }) => `${name} is not confirmed: ${explainUnconfirmed(reason)}`),
  ];
}

/** Explains where the list may have gaps. */
function describeHistoryBounds(histories: readonly RolloutHistory[], view: TerminalView): string {
  const starts = histories.map((it) => it.knownSinceMs).sort((one, other) => one - other);
  const first = formatZonedTime(starts[0] ?? 0, view);
  const last = formatZonedTime(starts.at(-1) ?? 0, view);
  const ends = histories.filter((it) => it.current.state === "unknown").map((it) => it.current.sinceMs);
  const startLine = formatLine(
    `The history starts at ${first}${first === last ? "" : ` (for some stages, as late as ${last})`}.`,
    view.width,
  );
  if (ends.length === 0) return startLine;
  const some = ends.length < histories.length ? " for some stages" : "";
  return (
    startLine +
    formatLine(
      `The history ends at ${formatZonedTime(Math.min(...ends), view)}${some}: no Notification records it anymore.`,
      view.width,
    )
  );
}

export function toPastRolloutJson(rollout: PastRollout): object {
  const { commit, title, author, commitUrl, compareUrl, outcome, failure, pullRequests, takenAway } = rollout;
  return {
    commit,
    title,
    author,
    commitUrl,
    compareUrl,
    outcome,
    startedTime: toJsonTime(rollout.startedMs),
    endedTime: toJsonTime(rollout.endedMs),
    deployedTime: toJsonTime(rollout.deployedMs),
    removedTime: toJsonTime(rollout.removedMs),
    wasFound: rollout.wasFound ?? false,
    ...(rollout.isHeldUp && { isHeldUp: true }),
    rolledBackFrom: rollout.rolledBackFrom ?? null,
    failure:
      failure === undefined
        ? null
        : {
            cause: failure.cause,
            error: failure.error,
            sinceTime: toJsonTime(failure.sinceMs),
            untilTime: toJsonTime(failure.untilMs),
          },
    pullRequests: pullRequests.map(({ mergedMs, ...it }) => ({ ...it, mergedTime: toJsonTime(mergedMs) })),
    takenAway,
    pushes: rollout.pushes ?? null,
    pushesTakenAway: rollout.pushesTakenAway ?? [],
    versions: rollout.versions ?? [],
    lastChange: rollout.lastChange ?? null,
    mayLackPullRequests: rollout.mayLackPullRequests ?? false,
    changes: rollout.changes ?? null,
  };
}
