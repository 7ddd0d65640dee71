import { parseRepositoryKey } from "../../core/git/parse-repository.ts";
import {
  type HistoryApp,
  type HistoryStage,
  buildGitRepoApps,
  listRetiredAllClusterHistories,
  getSourceKey,
} from "../../core/history/queries/apps.ts";
import { buildBundleApps } from "../../core/history/queries/bundle-apps.ts";
import { computeStageMetrics } from "../../core/history/queries/stage-metrics.ts";
import type { LiveStatus } from "../../core/history/queries/live-status.ts";
import { formatChangeNumber, cleanUpTitle } from "../../core/history/display-texts.ts";
import type { PastRollout, RolloutHistory } from "../../core/history/rollout-history.ts";
import { type BoardAddress, boardPeriods } from "./address.ts";
import { buildBoardView } from "./board-view.ts";
import { findAppsByAddress, buildChoiceView, buildAppNotFoundView } from "./find-app.ts";
import { findRolloutByAddress, buildRolloutView } from "./rollout-view.ts";
import { getRolloutAddress, buildStageViews } from "./stage-views.ts";
import type { AppView, ListedRollout, PageView } from "./views.ts";
import { buildAppPageSummary } from "./summary.ts";
import { toPageStage } from "./page-stage.ts";
import { listPastRollouts, getShownOutcome } from "../../core/history/queries/past-rollouts.ts";

/** An app's view lists this many of a stage's missing changes. */
const missingChangesMax = 20;

interface BoardData {
  /** Includes each GitRepo as a whole. Sorted with the unhealthy apps first. */
  readonly apps: readonly HistoryApp[];
  /** See `listRetiredHistories`. Old links lead to their rollouts. */
  readonly legacy?: readonly RolloutHistory[];
  readonly present: LiveStatus;
  readonly now: number;
}

export function buildViewForAddress(address: BoardAddress, data: BoardData): PageView {
  const { now } = data;
  const shown = buildBundleApps(data.apps);
  if (address.app === undefined) return buildBoardView(shown, address, data);
  // Whole GitRepos are searched too, because a commit's status links to its GitRepo, and not to one bundle.
  const apps = [...shown, ...data.apps];
  const found = findAppsByAddress(address, apps);
  if (found[0] === undefined) return buildAppNotFoundView(address.app, apps);
  if (found.length > 1) return buildChoiceView(found, address);
  const { app, stages } = found[0];
  if (address.commit === undefined) return buildAppView(app, { period: address.period ?? "", now, shown });
  const onTarget = stages.filter((it) => it.history.target === (address.target ?? ""));
  if (onTarget.length > 1)
    return buildChoiceView(
      onTarget.map((it) => ({ app, stages: [it] })),
      address,
    );
  const stage =
    address.target === undefined ? selectStageForCommit(address, { stages, retired: data.legacy ?? [] }) : onTarget[0];
  if (stage !== undefined) {
    const toStageOnPage = (it: HistoryStage) => toPageStage({ name: app.name, stage: it }, shown);
    // A status without a target covers all stages, and so does the summary of its page.
    const summaryStages = address.target === undefined && stages.includes(stage) ? stages : [stage];
    return buildRolloutView(toStageOnPage(stage), address, summaryStages.map(toStageOnPage));
  }
  const target = address.target === undefined ? "clusters outside its targets" : `a target named ${address.target}`;
  const link = { text: `All rollouts of ${app.name}`, address: { app: address.app, bundle: address.bundle } };
  return { kind: "nothing", title: "Target not found", text: `${address.app} has no history for ${target}.`, link };
}

/**
 * A status for all clusters links to no target, although each stage may have a history. The link leads to a stage that the commit
 * has changed: to one where it failed, or else to the last. `stages` are those of one GitRepo.
 */
function selectStageForCommit(
  address: BoardAddress,
  { stages, retired }: { stages: readonly HistoryStage[]; retired: readonly RolloutHistory[] },
): HistoryStage | undefined {
  const histories = stages.map((it) => it.history);
  const legacyHistories = listRetiredAllClusterHistories(histories, retired);
  const all = [...stages.toReversed(), ...buildGitRepoApps(legacyHistories).flatMap((it) => it.stages)];
  const withCommit = all.flatMap((stage) => {
    const found = findRolloutByAddress(stage.history, address);
    return found === null ? [] : { ...found, stage };
  });
  // A rollout with `wasFound` was already running when the history began, so it does not count as a change.
  const changed = withCommit.filter((it) => it.rollout !== null && it.rollout.wasFound !== true);
  const best =
    changed.find((it) => it.rollout?.failure !== undefined) ?? changed.find((it) => it.rollout?.deployedMs === undefined);
  const unnamed = stages.find((it) => it.history.target === "");
  return (best ?? changed[0])?.stage ?? unnamed ?? withCommit[0]?.stage ?? all[0];
}

function buildAppView(
  app: HistoryApp,
  { period, now, shown }: { period: string; now: number; shown: readonly HistoryApp[] },
): AppView {
  const histories = app.stages.map((it) => it.history);
  const fromMs = Object.hasOwn(boardPeriods, period)
    ? now - boardPeriods[period as keyof typeof boardPeriods]
    : Math.min(...histories.map((it) => Math.min(it.knownSinceMs, it.rollouts.at(-1)?.startedMs ?? now)));
  const stages = buildStageViews(app, missingChangesMax).map((stage, index) => {
    const history = histories[index] as RolloutHistory;
    const { branch, knownSinceMs } = history;
    const rollouts = listPastRollouts(history);
    const older = rollouts.filter((it) => it.startedMs < fromMs);
    // The period begins with the last rollout that was deployed before it. If there is none (-1), all older rollouts are sent.
    const ranBefore = older.findIndex(({ deployedMs = Infinity }) => deployedMs < fromMs);
    return {
      ...stage,
      branch,
      knownSinceMs,
      figures: computeStageMetrics(history, now),
      rollouts: rollouts.filter((it) => it.startedMs >= fromMs).map((it) => toListedRollout(it, { history, rollouts })),
      before: (ranBefore === -1 ? older : older.slice(0, ranBefore + 1)).map((it) => toListedRollout(it, { history, rollouts })),
    };
  });
  const repos = [...new Map(histories.map((it) => [parseRepositoryKey(it.repo), it.repo])).values()];
  const lead = buildAppPageSummary(app.stages.map((stage) => toPageStage({ name: app.name, stage }, shown)));
  return { kind: "app", namespace: app.namespace, name: app.name, repos, fromMs, lead, stages };
}

function toListedRollout(
  rollout: PastRollout,
  { history, rollouts }: { history: RolloutHistory; rollouts: readonly PastRollout[] },
): ListedRollout {
  const { commit, versions, startedMs, endedMs, deployedMs, removedMs, wasFound, rolledBackFrom } = rollout;
  const { failure: fullFailure, lastChange } = rollout;
  const { author } = lastChange ?? rollout;
  const title =
    lastChange === undefined ? cleanUpTitle(rollout) : `${formatChangeNumber(lastChange)} ${cleanUpTitle(lastChange)}`.trim();
  const failure = fullFailure && {
    sinceMs: fullFailure.sinceMs,
    untilMs: fullFailure.untilMs,
    cause: fullFailure.cause,
    causeFields: fullFailure.causeFields,
  };
  const times = { startedMs, endedMs, deployedMs, removedMs };
  return {
    commit,
    title,
    author,
    versions,
    outcome: getShownOutcome(rollout, rollouts),
    ...times,
    wasFound,
    rolledBackFrom,
    failure,
    // A change that Fleet could not read has a page only under its GitRepo.
    address: history.rollouts.includes(rollout)
      ? getRolloutAddress(history, rollout)
      : { app: getSourceKey(history), target: history.target, commit },
  };
}
