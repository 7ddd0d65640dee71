import type { PastRollout } from "../../core/history/rollout-history.ts";
import { groupRowsByError } from "./summary-groups.ts";
import { hasStageProblem, type PageSummaryRow, buildCurrentRow, buildRolloutRow } from "./summary-row.ts";
import { type AppInStage, hasPerAppHistories, type PageStage } from "./page-stage.ts";
import type { PageSummary } from "./views.ts";

// The summary is the top of a page: the affected apps, and the causes. This file selects and sorts its rows.
// A `PageStage` is an app or a whole GitRepo in one stage, such as prod. If a GitRepo's apps have their own histories, each app
// has its own row, and the GitRepo gets a row only for what those rows do not show.

/** The summary of an app's page: the current problems, the worst first. */
export function buildAppPageSummary(stages: readonly PageStage[]): PageSummary {
  return groupRowsByError(sortWorstFirst(stages.flatMap(listCurrentRows)));
}

function listCurrentRows(pageStage: PageStage): readonly PageSummaryRow[] {
  const appRows = pageStage.apps.filter(hasStageProblem).map(buildCurrentRow);
  if (!hasPerAppHistories(pageStage) || !hasStageProblem(pageStage)) return appRows;
  const isBlocked = isGitRepoBlocked(pageStage);
  // The apps' rows explain the GitRepo's problem, unless it is blocked: they may then all be behind, without a cause.
  if (appRows.length > 0 && !isBlocked) return appRows;
  // The GitRepo's row replaces the rows that have no cause of their own.
  return [toGitRepoRow(buildCurrentRow(pageStage), pageStage, isBlocked), ...appRows.filter((it) => it.cause !== "")];
}

/** True while Fleet cannot apply the GitRepo's commits. */
function isGitRepoBlocked({ stage: { history } }: PageStage): boolean {
  return history.blocked !== undefined;
}

/** What a commit did in one stage. */
export interface RolloutInStage {
  readonly stage: PageStage;
  /** null if the commit changed nothing there. */
  readonly rollout: PastRollout | null;
  /** True if Fleet's objects describe this rollout, so that the current problems of other apps are shown with it. */
  readonly isCurrent: boolean;
}

/** The summary of a rollout's page: the apps that it changed, and then the other apps that have a problem. */
export function buildRolloutPageSummary(stages: readonly RolloutInStage[]): PageSummary {
  const rows = sortWorstFirst(stages.flatMap(listRolloutRows));
  return groupRowsByError([...rows.filter((it) => !it.isUnchanged), ...rows.filter((it) => it.isUnchanged)]);
}

function listRolloutRows({ stage: pageStage, rollout, isCurrent }: RolloutInStage): readonly PageSummaryRow[] {
  const appRows = pageStage.apps.flatMap((app) => {
    const appRollout = rollout === null ? undefined : findAppRollout(app, rollout, pageStage);
    if (appRollout !== undefined) return buildRolloutRow(app, appRollout);
    return isCurrent ? buildUnchangedAppRow(app) : [];
  });
  if (!hasPerAppHistories(pageStage) || rollout === null) return appRows;
  const isBlocked = isCurrent && isGitRepoBlocked(pageStage) && rollout.failure !== undefined;
  const needsGitRepoRow = isBlocked || hidesRolloutOutcome(appRows, rollout);
  return needsGitRepoRow ? [toGitRepoRow(buildRolloutRow(pageStage, rollout), pageStage, isBlocked), ...appRows] : appRows;
}

/** An app that the rollout did not change has a row only if it has a problem with a known cause. */
function buildUnchangedAppRow(app: AppInStage): PageSummaryRow | [] {
  const row = hasStageProblem(app) ? buildCurrentRow(app) : undefined;
  return row === undefined || row.cause === "" ? [] : { ...row, before: undefined, isUnchanged: true };
}

/** True if the apps' rows would hide that the GitRepo's rollout has failed, or is still in progress. */
function hidesRolloutOutcome(rows: readonly PageSummaryRow[], { outcome, failure, isHeldUp }: PastRollout): boolean {
  if (failure === undefined) return outcome === "deploying" && rows.every((it) => it.isUnchanged);
  // A held-up rollout failed only because of an older problem. That is not about the apps that it changed, so any row is enough.
  return isHeldUp === true ? rows.length === 0 : rows.every((it) => it.cause === "");
}

/** A GitRepo of several apps has no version. If Fleet cannot read some of them, the row names those. */
function toGitRepoRow(row: PageSummaryRow, { stage: { history } }: PageStage, isBlocked: boolean): PageSummaryRow {
  const unreadableApps = isBlocked ? (history.blocked?.apps ?? []) : [];
  return { ...row, name: unreadableApps.join(", ") || row.name, before: undefined, version: undefined };
}

/** The app's own rollout within a rollout of its GitRepo; undefined if that did not change the app. */
function findAppRollout(app: AppInStage, rollout: PastRollout, pageStage: PageStage): PastRollout | undefined {
  const { history } = app.stage;
  const gitRepoHistory = pageStage.stage.history;
  if (history === gitRepoHistory) return rollout;
  // Most apps can be ruled out by their timestamps, which avoids decompressing their rollouts.
  if (history.current.state === "deployed" && history.current.sinceMs < rollout.startedMs) return undefined;
  // A commit that is deployed again has a second rollout, which must not be confused with this one.
  const laterRollout = gitRepoHistory.rollouts.findLast((it) => it.commit === rollout.commit && it.startedMs > rollout.startedMs);
  const appRollout = history.rollouts.find(
    (it) => it.commit === rollout.commit && it.startedMs < (laterRollout?.startedMs ?? Infinity),
  );
  // A rollout with `wasFound` was already running when the app's history began, so it is not a change of the app.
  return appRollout?.wasFound === true ? undefined : appRollout;
}

function sortWorstFirst(rows: readonly PageSummaryRow[]): readonly PageSummaryRow[] {
  return rows.toSorted((one, other) => getRank(one) - getRank(other));
}

function getRank({ state, cause }: PageSummaryRow): number {
  if (state === "failed" || state === "degraded") return 0;
  if (cause !== "") return 1;
  return state === "deployed" ? 3 : 2;
}
