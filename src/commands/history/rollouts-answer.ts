import { shortSha } from "../../core/message/sentences/names.ts";
import { gitRepoOf } from "../../core/history/questions/apps.ts";
import { figuresOf } from "../../core/history/questions/figures.ts";
import { stateNames } from "../../core/history/questions/state-names.ts";
import { changedPartOf } from "../../core/history/questions/stage-names.ts";
import { numberText, plainTitle } from "../../core/history/recognised.ts";
import type { PastRollout, RolloutHistory, TakenAway } from "../../core/history/rollout-history.ts";
import { duration } from "../explain/duration.ts";
import { type Row, line, table } from "../terminal/table.ts";
import { type Answer, type View, authorText, placeJson, timeJson, timeText, versionCell } from "../terminal/view.ts";
import { type Listed, placeCellsAmong } from "./with-bundles.ts";
import { type ShownOutcome, pastRolloutsOf, shownOutcome } from "../../core/history/questions/past-rollouts.ts";
import { explainUnconfirmed } from "../../core/pull-requests/unconfirmed.ts";

/** This keeps one long cell from widening every row. `-o wide` shows all. */
const landingsMax = 3;

/** The rollouts of all these histories in one list, newest first. */
export function rolloutsAnswer(asked: Listed, view: View): Answer {
  const { histories, bundles, appOf } = asked;
  const placeCells = placeCellsAmong(asked, view);
  return {
    text: () => {
      const rows = withoutRepeats(newestFirst([...histories, ...bundles], asked)).map(({ history, rollout, outcome }) => ({
        cells: {
          STARTED: timeText(rollout.startedMs, view),
          ...placeCells(history),
          STAGE: history.target && changedPartOf(history.target, rollout),
          ...rolloutCells(asked.nameOf(history), { rollout, outcome }, view),
        },
        notes: notesOf(rollout, view),
      }));
      return `${rows.length === 0 ? "" : table(rows, view.width)}${boundsText(histories, view)}`;
    },
    json: () => ({
      rollouts: newestFirst(histories, asked).map(({ history, rollout }) => ({ ...placeJson(history), ...rolloutJson(rollout) })),
      ...(bundles.length > 0 && {
        bundleRollouts: newestFirst(bundles, asked).map((it) => ({
          app: appOf(it.history),
          ...placeJson(it.history),
          ...rolloutJson(it.rollout),
        })),
      }),
      histories: histories.map((it) => ({
        ...placeJson(it),
        state: it.current.state,
        knownSinceTime: timeJson(it.knownSinceMs),
        figures: figuresJson(it, view),
      })),
    }),
  };
}

/** A change that Fleet could not read is listed with its app only if the GitRepo's own rollouts are not listed. */
function newestFirst(histories: readonly RolloutHistory[], asked: Listed) {
  const bundles = new Set(asked.bundles);
  return histories
    .flatMap((history) => {
      const rollouts = bundles.has(history) ? history.rollouts : pastRolloutsOf(history);
      return rollouts.map((rollout) => ({ history, rollout, outcome: shownOutcome(rollout, rollouts) }));
    })
    .sort((one, other) => other.rollout.startedMs - one.rollout.startedMs || other.history.targetIndex - one.history.targetIndex);
}

/** A GitRepo's rollout is listed only if no bundle has it, as with a commit that Fleet could not apply. */
function withoutRepeats(listed: ReturnType<typeof newestFirst>): ReturnType<typeof newestFirst> {
  const keyOf = ({ history, rollout }: (typeof listed)[number]) =>
    `${gitRepoOf(history)} ${history.target} ${rollout.commit} ${rollout.wasFound}`;
  const ofBundles = new Set(listed.filter((it) => it.history.whole !== undefined).map(keyOf));
  return listed.filter((it) => it.history.whole !== undefined || !ofBundles.has(keyOf(it)));
}

function figuresJson(history: RolloutHistory, { now }: View): object {
  const { fromMs, ...figures } = figuresOf(history, now);
  return { fromTime: timeJson(fromMs), ...figures };
}

function rolloutCells(
  app: string,
  { rollout, outcome }: { rollout: PastRollout; outcome: ShownOutcome },
  view: View,
): Row["cells"] {
  const { commit, startedMs, endedMs, wasFound, pullRequests, pushes = [], mayLackPullRequests } = rollout;
  const brought = [...pullRequests.map(numberText), ...pushes.map((it) => shortSha(it.commit))];
  const shown = view.width === Infinity ? brought : brought.slice(0, landingsMax);
  const more = brought.length > shown.length ? [`+${brought.length - shown.length}`] : [];
  const { title, author } = changeOf(rollout);
  return {
    VERSION: versionCell(app, rollout, view),
    COMMIT: shortSha(commit),
    OUTCOME: stateNames[outcome],
    DURATION: endedMs === undefined || wasFound === true ? "" : duration(endedMs - startedMs),
    CHANGES: [...shown, ...more, ...(mayLackPullRequests === true ? ["?"] : [])].join(","),
    AUTHOR: authorText(author, view),
    TITLE: title,
  };
}

/** The last change of the app. An earlier version recorded none, and the commit stands for it unless that is known to be idle. */
export function changeOf({ lastChange, title, author, isCommitIdle }: PastRollout): { title: string; author: string } {
  const change = lastChange ?? (isCommitIdle === true ? { title: "", author: "" } : { title, author });
  return { title: plainTitle({ title: change.title }), author: change.author };
}

/** The present tense is true whether or not the rollout was deployed. */
const removalVerbs: Readonly<Record<Exclude<TakenAway["by"], "doubt">, string>> = {
  revert: "reverts",
  rollback: "rolls back",
  overwrite: "overwrites",
  rewrite: "no longer includes",
};

function notesOf(
  { wasFound, rolledBackFrom, takenAway, pushesTakenAway = [], failure, removedMs, isHeldUp }: PastRollout,
  view: View,
): readonly string[] {
  const until = failure?.untilMs === undefined ? "" : ` until ${timeText(failure.untilMs, view)}`;
  const gone = [
    ...takenAway.map((it) => ({ name: numberText(it), by: it.by, reason: it.reason })),
    ...pushesTakenAway.map((it) => ({ name: shortSha(it.commit), by: it.by, reason: it.reason })),
  ];
  const removals = Object.entries(removalVerbs).flatMap(([by, verb]) => {
    const names = gone.filter((it) => it.by === by).map((it) => it.name);
    return names.length === 0 ? [] : `${verb} ${names.join(", ")}`;
  });
  const unconfirmed = gone.filter((it) => it.by === "doubt");
  return [
    removedMs === undefined ? "" : `removed at ${timeText(removedMs, view)}`,
    failure === undefined ? "" : `${isHeldUp ? "blocked" : "failed"}${until}: ${failure.cause}`,
    wasFound === true ? "already deployed when the history started" : "",
    rolledBackFrom === undefined ? "" : `rollback from ${shortSha(rolledBackFrom)}`,
    removals.join("; "),
    ...unconfirmed.map(({ name, reason }) => `${name} is not confirmed: ${explainUnconfirmed(reason)}`),
  ];
}

/** Says where the list may have gaps. */
function boundsText(histories: readonly RolloutHistory[], view: View): string {
  const starts = histories.map((it) => it.knownSinceMs).sort((one, other) => one - other);
  const [first, last] = [timeText(starts[0] ?? 0, view), timeText(starts.at(-1) ?? 0, view)];
  const ends = histories.filter((it) => it.current.state === "unknown").map((it) => it.current.sinceMs);
  const before = line(
    `The history starts at ${first}${first === last ? "" : ` (for some stages, as late as ${last})`}.`,
    view.width,
  );
  if (ends.length === 0) return before;
  const some = ends.length < histories.length ? " for some stages" : "";
  return (
    before +
    line(`The history ends at ${timeText(Math.min(...ends), view)}${some}: no Notification records it anymore.`, view.width)
  );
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
    ...(rollout.isHeldUp && { isHeldUp: true }),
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
