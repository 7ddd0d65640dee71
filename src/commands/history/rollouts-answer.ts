import { shortSha } from "../../core/message/names.ts";
import { gitRepoOf } from "../../core/rollout-history/questions/apps.ts";
import type { PastRollout, RolloutHistory } from "../../core/rollout-history/rollout-history.ts";
import { cut } from "../../core/template/cut.ts";
import { duration } from "../explain/duration.ts";
import { type Row, table } from "../terminal/table.ts";
import { type Answer, type View, numberText, placeJson, timeJson, timeText } from "../terminal/view.ts";

/** These keep one long cell from widening every row. `-o wide` shows all. */
const authorMax = 20;
const pullRequestsMax = 3;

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
      })),
    }),
  };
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

function rolloutCells(rollout: PastRollout, { width }: View): Row["cells"] {
  const { commit, outcome, startedMs, endedMs, wasFound, author, title, pullRequests, mayLackPullRequests } = rollout;
  const shown = width === Infinity ? pullRequests : pullRequests.slice(0, pullRequestsMax);
  const more = pullRequests.length > shown.length ? [`+${pullRequests.length - shown.length}`] : [];
  return {
    COMMIT: shortSha(commit),
    OUTCOME: outcome === "rolledBack" ? "rolled back" : outcome,
    TOOK: endedMs === undefined || wasFound === true ? "" : duration(endedMs - startedMs),
    BRINGS: [...shown.map(numberText), ...more, ...(mayLackPullRequests === true ? ["?"] : [])].join(","),
    AUTHOR: width === Infinity ? author : cut(author, authorMax),
    TITLE: title,
  };
}

function notesOf(
  { wasFound, rolledBackFrom, takenAway, failure, removedMs, deployedMs }: PastRollout,
  view: View,
): readonly string[] {
  const until = failure?.untilMs === undefined ? "" : ` until ${timeText(failure.untilMs, view)}`;
  const taken = takenAway.flatMap((it) => (it.by === "doubt" ? [] : `${numberText(it)} (${it.by})`)).join(", ");
  const doubted = takenAway.flatMap((it) => (it.by === "doubt" ? numberText(it) : [])).join(", ");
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
    pullRequests,
    takenAway,
    mayLackPullRequests: rollout.mayLackPullRequests ?? false,
    changes: rollout.changes ?? null,
  };
}
