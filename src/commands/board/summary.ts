import type { PastRollout } from "../../core/history/rollout-history.ts";
import { groupRowsByError } from "./summary-groups.ts";
import { hasStageProblem, type PageSummaryRow, buildCurrentRow, buildRolloutRow } from "./summary-row.ts";
import { type AppInStage, hasPerAppHistories, type PageStage } from "./page-stage.ts";
import type { PageSummary } from "./views.ts";

// The lead is what a page begins with: which apps, and why. This file chooses its rows, and their order.

/** The lead of an app's page: what is in trouble now, the worst first. */
export function buildAppPageSummary(stages: readonly PageStage[]): PageSummary {
  return groupRowsByError(sortWorstFirst(stages.flatMap(listCurrentRows)));
}

function listCurrentRows(stage: PageStage): readonly PageSummaryRow[] {
  const rows = stage.apps.filter(hasStageProblem).map(buildCurrentRow);
  const isBlocked = stage.stage.history.blocked !== undefined;
  // The apps of a blocked GitRepo may all be behind, and then only the GitRepo has the cause.
  const doAppsExplain = rows.length > 0 && !isBlocked;
  if (!hasPerAppHistories(stage) || !hasStageProblem(stage) || doAppsExplain) return rows;
  return [toGitRepoRow(buildCurrentRow(stage), stage, isBlocked), ...rows.filter((it) => it.cause !== "")];
}

/** What a commit did in one stage. */
export interface RolloutInStage {
  readonly stage: PageStage;
  /** null if the commit changed nothing there. */
  readonly rollout: PastRollout | null;
  /** True if Fleet's objects are about this rollout, so that the present trouble of other apps is beside it. */
  readonly isCurrent: boolean;
}

/** The lead of a rollout's page: the apps that it changed, and then the others that are in trouble. */
export function buildRolloutPageSummary(stages: readonly RolloutInStage[]): PageSummary {
  const rows = sortWorstFirst(stages.flatMap(listRolloutRows));
  return groupRowsByError([...rows.filter((it) => !it.isUnchanged), ...rows.filter((it) => it.isUnchanged)]);
}

function listRolloutRows({ stage, rollout, isCurrent }: RolloutInStage): readonly PageSummaryRow[] {
  const rows = stage.apps.flatMap((app) => {
    const appRollout = rollout === null ? undefined : findAppRollout(app, rollout, stage);
    if (appRollout !== undefined) return buildRolloutRow(app, appRollout);
    return isCurrent ? buildUnchangedAppRow(app) : [];
  });
  if (!hasPerAppHistories(stage) || rollout === null) return rows;
  const isBlocked = isCurrent && stage.stage.history.blocked !== undefined && rollout.failure !== undefined;
  if (!isBlocked && !hidesRolloutOutcome(rows, rollout)) return rows;
  return [toGitRepoRow(buildRolloutRow(stage, rollout), stage, isBlocked), ...rows];
}

/** An app that the rollout did not change has a row only if it is in trouble, and the cause is known. */
function buildUnchangedAppRow(app: AppInStage): PageSummaryRow | [] {
  const row = hasStageProblem(app) ? buildCurrentRow(app) : undefined;
  return row === undefined || row.cause === "" ? [] : { ...row, before: undefined, isUnchanged: true };
}

/** True if the apps' rows would hide that the GitRepo's rollout has failed, or is still on its way. */
function hidesRolloutOutcome(rows: readonly PageSummaryRow[], { outcome, failure, isHeldUp }: PastRollout): boolean {
  if (failure === undefined) return outcome === "deploying" && rows.every((it) => it.isUnchanged);
  // What held up an older rollout says nothing about the apps that it changed.
  return isHeldUp === true ? rows.length === 0 : rows.every((it) => it.cause === "");
}

/** A GitRepo of several apps has no version. If Fleet cannot read some of them, the row names those. */
function toGitRepoRow(row: PageSummaryRow, { stage: { history } }: PageStage, isBlocked: boolean): PageSummaryRow {
  const unreadableApps = isBlocked ? (history.blocked?.apps ?? []) : [];
  return { ...row, name: unreadableApps.join(", ") || row.name, before: undefined, version: undefined };
}

/** The app's own rollout within a rollout of its GitRepo; undefined if that did not change the app. */
function findAppRollout(app: AppInStage, rollout: PastRollout, gitRepo: PageStage): PastRollout | undefined {
  const { history } = app.stage;
  const gitRepoHistory = gitRepo.stage.history;
  if (history === gitRepoHistory) return rollout;
  // Most apps can be told by their times, which saves unpacking their rollouts.
  if (history.current.state === "deployed" && history.current.sinceMs < rollout.startedMs) return undefined;
  // A commit that returns has a second rollout, which must not be taken for this one.
  const laterRollout = gitRepoHistory.rollouts.findLast((it) => it.commit === rollout.commit && it.startedMs > rollout.startedMs);
  const appRollout = history.rollouts.find(
    (it) => it.commit === rollout.commit && it.startedMs < (laterRollout?.startedMs ?? Infinity),
  );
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
