import { shortSha } from "../../core/message/sentences/names.ts";
import { appsOf, formerAmong } from "../../core/history/questions/apps.ts";
import { type PastStage, ranAt } from "../../core/history/questions/ran-at.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { line, table } from "../terminal/table.ts";
import { type Answer, type View, agoText, placeJson, timeJson, timeText, versionCell } from "../terminal/view.ts";
import { changeOf, rolloutJson } from "./rollouts-answer.ts";
import { type Listed, placeCellsAmong } from "./with-bundles.ts";

/** What ran on each stage at a time. The first line shows how the time was understood. */
export function momentAnswer(asked: Listed, atMs: number, view: View): Answer {
  const { histories, bundles, appOf } = asked;
  // The histories of the stages go on where that of all clusters has ended.
  const isOver = (it: RolloutHistory) => it.target === "" && it.current.sinceMs <= atMs;
  const over = new Set(formerAmong(histories).filter(isOver));
  // Today's trouble says nothing about that time, so the apps are sorted by name.
  const apps = appsOf(histories.filter((it) => !over.has(it))).toSorted((one, other) =>
    `${one.namespace} ${one.name}` < `${other.namespace} ${other.name}` ? -1 : 1,
  );
  const moments = apps.flatMap(({ stages }) => stages.map(({ history }) => ({ history, ...ranAt(history, atMs) })));
  const ofBundles = Map.groupBy(
    bundles.map((history) => ({ history, ...ranAt(history, atMs) })),
    (it) => it.history.whole,
  );
  // Before its bundles had histories, only the GitRepo's own knows what ran.
  const rowsOf = (it: (typeof moments)[number]) =>
    [ofBundles.get(it.history)].find((own) => own?.some(({ state }) => state !== "unknown")) ?? it;
  const placeCells = placeCellsAmong(asked, view);
  return {
    text: () => {
      const rows = moments.flatMap(rowsOf).map(({ history, ...moment }) => {
        const { state, ran, underWay } = moment;
        const since =
          ran?.deployedMs === undefined ? "" : `${ran.wasFound === true ? "before " : ""}${timeText(ran.deployedMs, view)}`;
        const cells = {
          ...placeCells(history),
          VERSION: versionCell(asked.nameOf(history), ran, view),
          COMMIT: ran === undefined ? (state === "removed" ? "none" : "unknown") : shortSha(ran.commit),
          SINCE: since,
          STATE: state === "unknown" ? "" : `${state} ${shortSha(underWay?.commit ?? "")}`,
          TITLE: ran === undefined ? "" : changeOf(ran).title,
        };
        return { cells, notes: [state === "unknown" ? whyUnknown(history, atMs, view) : noteOf(moment)] };
      });
      return line(`At ${timeText(atMs, view)}, ${agoText(atMs, view)}:`, view.width) + table(rows, view.width);
    },
    json: () => ({
      time: timeJson(atMs),
      stages: moments.map((it) => {
        const own = ofBundles.get(it.history)?.map((one) => ({ app: appOf(one.history), ...momentJson(one) }));
        return { ...momentJson(it), ...(own && { bundles: own }) };
      }),
    }),
  };
}

function momentJson({ history, state, ran, underWay, cause }: PastStage & { readonly history: RolloutHistory }): object {
  return {
    ...placeJson(history),
    state,
    cause,
    ran: ran === undefined ? null : rolloutJson(ran),
    underWay: underWay === undefined ? null : rolloutJson(underWay),
    knownSinceTime: timeJson(history.knownSinceMs),
  };
}

function noteOf({ underWay, cause }: PastStage): string {
  if (underWay === undefined) return cause;
  const about = cause || changeOf(underWay).title;
  return `some clusters may have been running ${shortSha(underWay.commit)}${about === "" ? "" : `: ${about}`}`;
}

function whyUnknown({ knownSinceMs, current }: RolloutHistory, atMs: number, view: View): string {
  if (atMs < knownSinceMs) return `the history starts at ${timeText(knownSinceMs, view)}`;
  if (current.state === "unknown" && atMs >= current.sinceMs) return `the history ends at ${timeText(current.sinceMs, view)}`;
  return "the history has no rollouts before that time";
}
