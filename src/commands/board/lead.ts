import type { PastRollout } from "../../core/history/rollout-history.ts";
import { groupedByFault } from "./lead-groups.ts";
import { isTroubled, type LeadRow, presentRow, rolloutRow } from "./lead-row.ts";
import { type AppInStage, isDivided, type PageStage } from "./page-stage.ts";
import type { Lead } from "./views.ts";

// The lead is what a page begins with: which apps, and why. This file chooses its rows, and their order.

/** The lead of an app's page: what is in trouble now, the worst first. */
export function presentLead(stages: readonly PageStage[]): Lead {
  return groupedByFault(worstFirst(stages.flatMap(presentRows)));
}

function presentRows(stage: PageStage): readonly LeadRow[] {
  const rows = stage.apps.filter(isTroubled).map(presentRow);
  const isBlocked = stage.stage.history.blocked !== undefined;
  // The apps of a blocked GitRepo may all be behind, and then only the GitRepo has the cause.
  const doAppsExplain = rows.length > 0 && !isBlocked;
  if (!isDivided(stage) || !isTroubled(stage) || doAppsExplain) return rows;
  return [asRowOfGitRepo(presentRow(stage), stage, isBlocked), ...rows.filter((it) => it.cause !== "")];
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
export function rolloutLead(stages: readonly RolloutInStage[]): Lead {
  const rows = worstFirst(stages.flatMap(rolloutRows));
  return groupedByFault([...rows.filter((it) => !it.isUnchanged), ...rows.filter((it) => it.isUnchanged)]);
}

function rolloutRows({ stage, rollout, isCurrent }: RolloutInStage): readonly LeadRow[] {
  const rows = stage.apps.flatMap((app) => {
    const own = rollout === null ? undefined : ownRolloutOf(app, rollout, stage);
    if (own !== undefined) return rolloutRow(app, own);
    return isCurrent ? sickNeighbourRow(app) : [];
  });
  if (!isDivided(stage) || rollout === null) return rows;
  const isBlocked = isCurrent && stage.stage.history.blocked !== undefined && rollout.failure !== undefined;
  if (!isBlocked && !isHiddenBy(rows, rollout)) return rows;
  return [asRowOfGitRepo(rolloutRow(stage, rollout), stage, isBlocked), ...rows];
}

/** An app that the rollout did not change has a row only if it is in trouble, and the cause is known. */
function sickNeighbourRow(app: AppInStage): LeadRow | [] {
  const row = isTroubled(app) ? presentRow(app) : undefined;
  return row === undefined || row.cause === "" ? [] : { ...row, before: undefined, isUnchanged: true };
}

/** True if the apps' rows would hide that the GitRepo's rollout has failed, or is still on its way. */
function isHiddenBy(rows: readonly LeadRow[], { outcome, failure, isHeldUp }: PastRollout): boolean {
  if (failure === undefined) return outcome === "deploying" && rows.every((it) => it.isUnchanged);
  // What held up an older rollout says nothing about the apps that it changed.
  return isHeldUp === true ? rows.length === 0 : rows.every((it) => it.cause === "");
}

/** A GitRepo of several apps has no version. If Fleet cannot read some of them, the row names those. */
function asRowOfGitRepo(row: LeadRow, { stage: { history } }: PageStage, isBlocked: boolean): LeadRow {
  const unread = isBlocked ? (history.blocked?.apps ?? []) : [];
  return { ...row, name: unread.join(", ") || row.name, before: undefined, version: undefined };
}

/** The app's own rollout within a rollout of its GitRepo; undefined if that did not change the app. */
function ownRolloutOf(app: AppInStage, rollout: PastRollout, gitRepo: PageStage): PastRollout | undefined {
  const { history } = app.stage;
  const whole = gitRepo.stage.history;
  if (history === whole) return rollout;
  // Most apps can be told by their times, which saves unpacking their rollouts.
  if (history.current.state === "deployed" && history.current.sinceMs < rollout.startedMs) return undefined;
  // A commit that returns has a second rollout, which must not be taken for this one.
  const again = whole.rollouts.findLast((it) => it.commit === rollout.commit && it.startedMs > rollout.startedMs);
  const own = history.rollouts.find((it) => it.commit === rollout.commit && it.startedMs < (again?.startedMs ?? Infinity));
  return own?.wasFound === true ? undefined : own;
}

function worstFirst(rows: readonly LeadRow[]): readonly LeadRow[] {
  return rows.toSorted((one, other) => rankOf(one) - rankOf(other));
}

function rankOf({ state, cause }: LeadRow): number {
  if (state === "failed" || state === "degraded") return 0;
  if (cause !== "") return 1;
  return state === "deployed" ? 3 : 2;
}
