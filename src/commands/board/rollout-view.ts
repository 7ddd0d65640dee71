import { shortenSha } from "../../core/message/sentences/names.ts";
import type { PastRollout, RolloutHistory } from "../../core/history/rollout-history.ts";
import type { BoardAddress } from "./address.ts";
import { getRolloutAddress, getAppAddress, buildStageView } from "./stage-views.ts";
import type { EmptyView, RolloutView } from "./views.ts";
import { type RolloutInStage, buildRolloutPageSummary } from "./summary.ts";
import type { PageStage } from "./page-stage.ts";
import { getShownOutcome } from "../../core/history/queries/past-rollouts.ts";
import { getObjectName } from "../../core/fleet/helm-op.ts";

/**
 * Builds the page of one commit in one stage. Statuses link here from every commit, even one that has no rollout of its own.
 * `summaryStages` are the stages that the summary covers.
 */
export function buildRolloutView(
  pageStage: PageStage,
  address: BoardAddress,
  summaryStages: readonly PageStage[],
): RolloutView | EmptyView {
  const { name, stage } = pageStage;
  const { history } = stage;
  const { rollouts } = history;
  const found = findRolloutByAddress(history, address);
  if (found === null) {
    return {
      kind: "nothing",
      title: `No rollout found for ${shortenSha(address.commit ?? "")}`,
      text: "The commit made no changes in this stage, was deployed with a later commit, has not been picked up by Fleet yet, or is older than the history.",
      link: { text: `All rollouts of ${name}`, address: getAppAddress(history) },
    };
  }
  const { commit, rollout } = found;
  // A current commit without a rollout comes before the whole list, so its `older` is the newest rollout.
  const index = rollout === null ? -1 : rollouts.indexOf(rollout);
  // The rollouts are newest first. A rollout runs until the app is removed or a newer rollout is deployed.
  const newer = rollouts[index - 1];
  const older = rollouts[index + 1];
  const endTimes = rollouts
    .slice(0, index + 1)
    .flatMap((it) => [it.removedMs, it === rollout ? undefined : it.deployedMs])
    .filter((it) => it !== undefined);
  return {
    kind: "rollout",
    appName: name,
    stage: buildStageView(name, stage),
    lead: buildRolloutPageSummary(summaryStages.flatMap((it) => findRolloutInStage(it, address))),
    appNames: getChangedAppNames(pageStage, rollout),
    commit,
    rollout,
    outcome: rollout === null ? stage.state : getShownOutcome(rollout, rollouts),
    ranUntilMs: rollout?.deployedMs === undefined || endTimes.length === 0 ? undefined : Math.min(...endTimes),
    isCurrent: isCurrentRollout(history, rollout),
    older: older && getRolloutAddress(history, older),
    newer: newer && getRolloutAddress(history, newer),
  };
}

function findRolloutInStage(pageStage: PageStage, address: BoardAddress): RolloutInStage | [] {
  const { history } = pageStage.stage;
  const rollout = findRolloutByAddress(history, address)?.rollout;
  return rollout === undefined ? [] : { stage: pageStage, rollout, isCurrent: isCurrentRollout(history, rollout) };
}

function isCurrentRollout({ rollouts, current }: RolloutHistory, rollout: PastRollout | null): boolean {
  return (rollout === null || rollout === rollouts[0]) && current.state !== "removed";
}

/** A GitRepo may have thousands of apps, and the page mentions only those that changed. */
function getChangedAppNames({ apps }: PageStage, rollout: PastRollout | null): RolloutView["appNames"] {
  const { added = [], changed = [], removed = [] } = rollout?.changes ?? {};
  const bundles = new Set([...added, ...changed, ...removed].map((it) => it.name));
  const named = apps.flatMap(({ name, stage: { history } }) => {
    const bundle = history.bundle?.name;
    return bundle !== undefined && bundles.has(bundle) ? [[bundle, getObjectName(name)] as const] : [];
  });
  return Object.fromEntries(named);
}

/**
 * The commit's own rollout, or else the rollout that included it as the merge commit of a pull request. `rollout` is null for
 * Fleet's current commit if it has no rollout. The result is null if the history does not have the commit.
 */
export function findRolloutByAddress(
  { rollouts, current }: RolloutHistory,
  { commit: requested = "", started }: BoardAddress,
): { commit: string; rollout: PastRollout | null } | null {
  const isRequested = (commit: string) =>
    commit === requested || (/^[0-9a-f]{4,}$/i.test(requested) && commit.startsWith(requested.toLowerCase()));
  const own = rollouts.find((it) => isRequested(it.commit) && (started === undefined || started === String(it.startedMs)));
  if (started !== undefined && own === undefined) return null;
  if (own !== undefined) return { commit: own.commit, rollout: own };
  if (isRequested(current.commit)) return { commit: current.commit, rollout: null };
  for (const rollout of rollouts) {
    const merged = rollout.pullRequests.find((it) => isRequested(it.mergeCommit));
    if (merged !== undefined) return { commit: merged.mergeCommit, rollout };
  }
  return null;
}
