import { shortSha } from "../../core/message/names.ts";
import { gitRepoOf } from "../../core/rollout-history/questions/apps.ts";
import { figuresOf } from "../../core/rollout-history/questions/figures.ts";
import { numberText, plainTitle } from "../../core/rollout-history/questions/recognised.ts";
import type { PastRollout, RolloutHistory } from "../../core/rollout-history/rollout-history.ts";
import { duration } from "../explain/duration.ts";
import { type Row, table } from "../terminal/table.ts";
import { type Answer, type View, authorText, placeJson, timeJson, timeText, versionsText } from "../terminal/view.ts";

/** This keeps one long cell from widening every row. `-o wide` shows all. */
const landingsMax = 3;

/** The rollouts of all these histories in one list, newest first. */
export function rolloutsAnswer(histories: readonly RolloutHistory[], view: View): Answer {
  const listed = histories
    .flatMap((history) => history.rollouts.map((rollout) => ({ history, rollout })))
    .sort((one, other) => other.rollout.startedMs - one.rollout.startedMs || other.history.targetIndex - one.history.targetIndex);
  const placeCells = placeCellsAmong(histories, view);
  return {
    text: () => {
      const rows = listed.map(({ history, rollout }) => ({
        cells: { STARTED: timeText(rollout.startedMs, view), ...placeCells(history), ...rolloutCells(rollout, view) },
        notes: notesOf(rollout, view),
      }));
      return `${rows.length === 0 ? "" : table(rows, view.width)}${boundsText(histories, view)}`;
    },
    json: () => ({
      rollouts: listed.map(({ history, rollout }) => ({ ...placeJson(history), ...rolloutJson(rollout) })),
      histories: histories.map((it) => ({
        ...placeJson(it),
        state: it.current.state,
        knownSinceTime: timeJson(it.knownSinceMs),
        figures: figuresJson(it, view),
      })),
    }),
  };
}

function figuresJson(history: RolloutHistory, { now }: View): object {
  const { fromMs, ...figures } = figuresOf(history, now);
  return { fromTime: timeJson(fromMs), ...figures };
}

/** The columns that tell these histories apart. */
export function placeCellsAmong(histories: readonly RolloutHistory[], view: View): (history: RolloutHistory) => Row["cells"] {
  const hasSeveral = new Set(histories.map(gitRepoOf)).size > 1;
  return ({ namespace, gitRepo, target }) => ({
    NAMESPACE: view.showsNamespaces ? namespace : "",
    GITREPO: hasSeveral ? gitRepo : "",
    TARGET: target,
  });
}

function rolloutCells(rollout: PastRollout, view: View): Row["cells"] {
  const { commit, outcome, startedMs, endedMs, wasFound, pullRequests, pushes = [], mayLackPullRequests } = rollout;
  const brought = [...pullRequests.map(numberText), ...pushes.map((it) => shortSha(it.commit))];
  const shown = view.width === Infinity ? brought : brought.slice(0, landingsMax);
  const more = brought.length > shown.length ? [`+${brought.length - shown.length}`] : [];
  const { title, author } = changeOf(rollout);
  return {
    VERSION: versionsText(rollout, view),
    COMMIT: shortSha(commit),
    OUTCOME: outcome === "rolledBack" ? "rolled back" : outcome,
    TOOK: endedMs === undefined || wasFound === true ? "" : duration(endedMs - startedMs),
    BRINGS: [...shown, ...more, ...(mayLackPullRequests === true ? ["?"] : [])].join(","),
    AUTHOR: authorText(author, view),
    TITLE: title,
  };
}

/** The last change of the app. An earlier version recorded none, and the commit stands for it unless that is known to be idle. */
export function changeOf({ lastChange, title, author, isCommitIdle }: PastRollout): { title: string; author: string } {
  const change = lastChange ?? (isCommitIdle === true ? { title: "", author: "" } : { title, author });
  return { title: plainTitle({ title: change.title }), author: change.author };
}

function notesOf(
  { wasFound, rolledBackFrom, takenAway, pushesTakenAway = [], failure, removedMs, deployedMs }: PastRollout,
  view: View,
): readonly string[] {
  const until = failure?.untilMs === undefined ? "" : ` until ${timeText(failure.untilMs, view)}`;
  const gone = [
    ...takenAway.map((it) => ({ name: numberText(it), by: it.by })),
    ...pushesTakenAway.map((it) => ({ name: shortSha(it.commit), by: it.by })),
  ];
  const taken = gone.flatMap(({ name, by }) => (by === "doubt" ? [] : `${name} (${by})`)).join(", ");
  const doubted = gone.flatMap(({ name, by }) => (by === "doubt" ? name : [])).join(", ");
  return [
    removedMs === undefined ? "" : `removed at ${timeText(removedMs, view)}`,
    failure === undefined ? "" : `failed${until}: ${failure.cause}`,
    wasFound === true ? "ran already when the history began" : "",
    rolledBackFrom === undefined ? "" : `a rollback from ${shortSha(rolledBackFrom)}`,
    taken === "" ? "" : `${deployedMs === undefined ? "was to take" : "took"} away ${taken}`,
    doubted === "" ? "" : `not confirmed: a later change may have removed ${doubted}`,
  ];
}

/** Says where the list may have gaps. */
function boundsText(histories: readonly RolloutHistory[], view: View): string {
  const starts = histories.map((it) => it.knownSinceMs).sort((one, other) => one - other);
  const [first, last] = [timeText(starts[0] ?? 0, view), timeText(starts.at(-1) ?? 0, view)];
  const ends = histories.filter((it) => it.current.state === "unknown").map((it) => it.current.sinceMs);
  const before = `What ran before ${first} is not known${first === last ? "" : `, and for some stages before ${last}`}.\n`;
  if (ends.length === 0) return before;
  const some = ends.length < histories.length ? " for some stages" : "";
  return `${before}What ran after ${timeText(Math.min(...ends), view)} is not known${some}: no Notification keeps the history any more.\n`;
}

export function rolloutJson(rollout: PastRollout): object {
  const { commit, title, author, commitUrl, compareUrl, outcome, failure, pullRequests, takenAway } = rollout;
  return {
    commit,
    title,
    author,
    commitUrl,
    compareUrl,
    outcome,
    startedTime: timeJson(rollout.startedMs),
    endedTime: timeJson(rollout.endedMs),
    deployedTime: timeJson(rollout.deployedMs),
    removedTime: timeJson(rollout.removedMs),
    wasFound: rollout.wasFound ?? false,
    rolledBackFrom: rollout.rolledBackFrom ?? null,
    failure:
      failure === undefined
        ? null
        : {
            cause: failure.cause,
            error: failure.error,
            sinceTime: timeJson(failure.sinceMs),
            untilTime: timeJson(failure.untilMs),
          },
    pullRequests: pullRequests.map(({ mergedMs, ...it }) => ({ ...it, mergedTime: timeJson(mergedMs) })),
    takenAway,
    pushes: rollout.pushes ?? null,
    pushesTakenAway: rollout.pushesTakenAway ?? [],
    versions: rollout.versions ?? [],
    lastChange: rollout.lastChange ?? null,
    mayLackPullRequests: rollout.mayLackPullRequests ?? false,
    changes: rollout.changes ?? null,
  };
}
