import { shortSha } from "../../core/message/sentences/names.ts";
import type { App, Stage } from "../../core/history/questions/apps.ts";
import { bundlesIn } from "../../core/history/questions/bundle-apps.ts";
import type { Change } from "../../core/history/questions/change.ts";
import { type AskedChange, appsOfChange, findChanges } from "../../core/history/questions/find-changes.ts";
import { type PresenceState, presenceIn } from "../../core/history/questions/presence.ts";
import { changeStateNames } from "../../core/history/questions/state-names.ts";
import { changedPartOf } from "../../core/history/questions/stage-names.ts";
import { type Whereabouts, whereaboutsIn } from "../../core/history/questions/whereabouts.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { line, table } from "../terminal/table.ts";
import { type Answer, type View, agoText, placeJson, timeJson, timeText } from "../terminal/view.ts";
import { changeName, stageCellsAmong } from "./apps-answer.ts";
import { type Apps, changeJson, presentJson } from "./apps-json.ts";
import { silentText } from "../../core/history/questions/silent-clusters.ts";
import { explainUnconfirmed } from "../../core/pull-requests/unconfirmed.ts";

type Place = Whereabouts & { readonly app: App };

interface Followed {
  readonly change: Change;
  readonly places: readonly Place[];
  /** The number of the repository's apps whose rollouts do not name the change. */
  readonly otherApps: number;
}

/** Where a pull request or a commit is. If several may be meant, each gets its own table. */
export function changeAnswer({ shown, wholes }: Apps, asked: AskedChange, view: View): Answer {
  const histories = [...new Set([...wholes, ...shown].flatMap(({ stages }) => stages.map((it) => it.history)))];
  const [shownOf, wholesOf] = [appsOfChange(shown), appsOfChange(wholes)];
  const followed = findChanges(histories, asked).map((change) =>
    follow(change, { shown: shownOf(change), wholes: wholesOf(change) }),
  );
  const knownSinceMs = histories.reduce((min, it) => Math.min(min, it.knownSinceMs), view.now);
  return {
    text: () =>
      followed.map((it) => followedText(it, view)).join("\n") || notKnownText(asked, timeText(knownSinceMs, view), view),
    json: () => ({
      changes: followed.map(({ change, places }) => ({
        ...changeJson(change),
        stages: stagesJson(places, wholes, view),
      })),
    }),
  };
}

/** In a monorepo every app runs the newest commit, so those that the change left alone are only counted. */
function follow(change: Change, { shown, wholes }: Apps): Followed {
  const names = (history: RolloutHistory) => presenceIn(history, change) !== null;
  const changed = shown.filter(({ stages }) => stages.some((it) => names(it.history)));
  // Only the GitRepo knows of a commit that Fleet could not apply, and of what came before its bundles had histories.
  const isOnlyOfWhole = ({ stages }: App) =>
    stages.some(({ history }) => bundlesIn(history).length > 0 && names(history)) &&
    !stages.some((it) => bundlesIn(it.history).some(names));
  const apps = [...changed, ...wholes.filter(isOnlyOfWhole)];
  const places = (apps.length > 0 ? apps : shown.length === 1 ? shown : wholes).flatMap((app) =>
    whereaboutsIn(app, change).map((it) => ({ ...it, app })),
  );
  const listed = new Set<RolloutHistory | undefined>(places.map((it) => it.stage.history));
  const others = shown.filter(({ stages }) => stages.every(({ history }) => !listed.has(history) && !listed.has(history.whole)));
  return { change, places, otherApps: others.length };
}

/** The states that say the least about a change of several bundles come last. */
const calmStates: readonly PresenceState[] = ["deploying", "notYet", "unknown", "superseded", "ran", "runs", "unchanged"];

/** One entry for each GitRepo and target. If the change is in several of its bundles, it has the state of the worst. */
function stagesJson(places: readonly Place[], wholes: readonly App[], view: View): readonly object[] {
  const names = new Map(wholes.flatMap((app) => app.stages.map((it) => [it.history, { app: app.name, name: it.name }] as const)));
  return [...Map.groupBy(places, ({ stage: { history } }) => history.whole ?? history)].map(([whole, own]) => {
    const worst = own.reduce((one, other) => (calmStates.indexOf(other.state) < calmStates.indexOf(one.state) ? other : one));
    const bundles = worst.stage.history.whole && { bundles: own.map((it) => placeJsonOf(it, view)) };
    return { ...placeJsonOf(worst, view), ...names.get(whole), ...bundles };
  });
}

function notKnownText(asked: AskedChange, since: string, { width }: View): string {
  const name = "number" in asked ? `${asked.repository}#${asked.number}` : asked.commit;
  const causes =
    "number" in asked
      ? "It is older than the history, is not deployed yet, or made no changes."
      : "It is older than the history, is not deployed yet, made no changes, or was part of a later rollout.\nIf the commit belongs to a pull request, use --pull-request.";
  return [`${name}: unknown. No rollout since ${since} includes this change.`, ...causes.split("\n")]
    .map((it) => line(it, width))
    .join("");
}

function followedText({ change, places, otherApps }: Followed, view: View): string {
  const stageCells = stageCellsAmong([...new Set(places.map((it) => it.app))], view);
  const rows = places.map((it) => ({
    cells: {
      ...stageCells(it.app, it.stage),
      ...(it.stage.name !== "" && it.state === "runs" && { STAGE: changedPartOf(it.stage.name, it.rollout) }),
      STATE: changeStateNames[it.state],
      SINCE: agoText(it.sinceMs, view),
      DETAIL: detailOf(it, view),
    },
    notes: [unreadyText(it.stage), it.stage.trouble ?? ""],
  }));
  const others = `This change is not known to affect the repository's ${otherApps === 1 ? "other app" : `${otherApps} other apps`}.`;
  const heading = line(`${change.repository} ${changeName(change)} ${change.title}`, view.width);
  return `${heading}${table(rows, view.width)}${otherApps === 0 ? "" : line(others, view.width)}`;
}

function unreadyText({ state, present, silent }: Stage): string {
  const isUnready = state === "unready" && present !== undefined;
  return isUnready ? `not ready: ${present.ready}/${present.total} clusters ready` : silentText(silent);
}

function detailOf(place: Whereabouts, view: View): string {
  const { history } = place.stage;
  const { running, current } = history;
  const commit = shortSha(place.rollout?.commit ?? "");
  const named = (words: string) => (commit === "" ? "" : `${words} ${commit}`);
  const now = currentStateText(current);
  const failureCause = place.rollout?.failure?.cause;
  const runs = running === undefined ? "" : `the stage is running ${shortSha(running.commit)}`;
  const details: Readonly<Record<PresenceState, readonly string[]>> = {
    runs: [place.sinceMs === undefined ? `included in ${shortSha(running?.commit ?? "")}` : named("in rollout"), now],
    degraded: [current.state === "degraded" ? current.cause : (failureCause ?? "")],
    ran: [place.by === undefined ? "a later commit may have undone it" : `changed by ${place.by}`, runs],
    superseded: [`by ${place.by}, before its deployment was confirmed`, runs],
    heldUp: [named("in rollout"), failureCause ?? current.cause],
    unchanged: ["this stage is not affected", runs, now],
    leaving: [`${commit} removes it, but is not deployed to all clusters yet`],
    deploying: [named("in rollout"), current.cause],
    failed: [named("in rollout"), failureCause ?? current.cause],
    replaced: [named("by"), now],
    rolledBack: [named("to")],
    reverted: [named("in rollout")],
    rewritten: [`the git history of ${commit} does not include it`],
    overwritten: [`${commit} overwrote its lines and was deployed`],
    unconfirmed: [explainUnconfirmed(place.reason)],
    removed: [named("the app was removed from this stage by") || "the GitRepo was deleted, or the target has no clusters"],
    notYet: [runs, now],
    unknown: [doubtOf(place, view)],
  };
  return details[place.state].filter((it) => it !== "").join("; ");
}

/** The state of a stage's current commit, such as "1a2b3c4 has failed"; "" if that commit is deployed. */
function currentStateText({ commit, state }: RolloutHistory["current"]): string {
  if (state === "deployed") return "";
  return `${shortSha(commit)} ${state === "failed" ? "has" : "is"} ${state}`;
}

function doubtOf({ doubt, rollout, stage: { history } }: Whereabouts, view: View): string {
  const commit = shortSha(rollout?.commit ?? "");
  if (doubt === "notKept") return history.current.cause;
  if (doubt === "createdAgain") return "the GitRepo was deleted and recreated";
  if (doubt === "mayBeCopied") return `${commit} may include a copy of it`;
  if (doubt === "incompleteRollout") return `the history does not show whether ${commit} includes it`;
  return `it may be older than the history, which starts at ${timeText(history.knownSinceMs, view)}`;
}

function placeJsonOf(place: Place, view: View): object {
  const { app, stage, state, sinceMs, rollout } = place;
  const detail = detailOf(place, view);
  return {
    app: app.name,
    name: stage.name,
    ...placeJson(stage.history),
    state,
    sinceTime: timeJson(sinceMs),
    commit: rollout?.commit ?? null,
    detail,
    ...(place.reason && { reason: place.reason }),
    ...presentJson(stage),
  };
}
