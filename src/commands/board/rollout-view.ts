import { shortSha } from "../../core/message/sentences/names.ts";
import type { PastRollout, RolloutHistory } from "../../core/history/rollout-history.ts";
import type { Address } from "./address.ts";
import { addressOf, appAddressOf, stageNow } from "./stages-now.ts";
import type { NothingView, RolloutView } from "./views.ts";
import { type RolloutInStage, rolloutLead } from "./lead.ts";
import type { PageStage } from "./page-stage.ts";
import { shownOutcome } from "../../core/history/questions/past-rollouts.ts";
import { objectNameOf } from "../../core/fleet/helm-op.ts";

/**
 * Statuses link here from every commit, also from one that has no rollout of its own. `led` are the stages that the lead is about.
 */
export function rolloutView(own: PageStage, address: Address, led: readonly PageStage[]): RolloutView | NothingView {
  const { name, stage } = own;
  const { history } = stage;
  const { rollouts } = history;
  const found = rolloutOf(history, address);
  if (found === null) {
    return {
      kind: "nothing",
      title: `No rollout found for ${shortSha(address.commit ?? "")}`,
      text: "The commit made no changes in this stage, was deployed with a later commit, has not been picked up by Fleet yet, or is older than the history.",
      link: { text: `All rollouts of ${name}`, address: appAddressOf(history) },
    };
  }
  const { commit, rollout } = found;
  const index = rollout === null ? -1 : rollouts.indexOf(rollout);
  const [newer, older] = [rollouts[index - 1], rollouts[index + 1]];
  const ends = rollouts.slice(0, index + 1).flatMap((it) => [it.removedMs, it === rollout ? undefined : it.deployedMs]);
  const known = ends.filter((it) => it !== undefined);
  return {
    kind: "rollout",
    appName: name,
    stage: stageNow(name, stage),
    lead: rolloutLead(led.flatMap((it) => rolloutIn(it, address))),
    appNames: appNamesIn(own, rollout),
    commit,
    rollout,
    outcome: rollout === null ? stage.state : shownOutcome(rollout, rollouts),
    ranUntilMs: rollout?.deployedMs === undefined || known.length === 0 ? undefined : Math.min(...known),
    isCurrent: isCurrentIn(history, rollout),
    older: older && addressOf(history, older),
    newer: newer && addressOf(history, newer),
  };
}

function rolloutIn(stage: PageStage, address: Address): RolloutInStage | [] {
  const { history } = stage.stage;
  const rollout = rolloutOf(history, address)?.rollout;
  return rollout === undefined ? [] : { stage, rollout, isCurrent: isCurrentIn(history, rollout) };
}

function isCurrentIn({ rollouts, current }: RolloutHistory, rollout: PastRollout | null): boolean {
  return (rollout === null || rollout === rollouts[0]) && current.state !== "removed";
}

/** A GitRepo may have thousands of apps, and the page mentions only those that changed. */
function appNamesIn({ apps }: PageStage, rollout: PastRollout | null): RolloutView["appNames"] {
  const { added = [], changed = [], removed = [] } = rollout?.changes ?? {};
  const bundles = new Set([...added, ...changed, ...removed].map((it) => it.name));
  const named = apps.flatMap(({ name, stage: { history } }) => {
    const bundle = history.bundle?.name;
    return bundle !== undefined && bundles.has(bundle) ? [[bundle, objectNameOf(name)] as const] : [];
  });
  return Object.fromEntries(named);
}

/** The commit's own rollout, or else the one that brought it as a pull request. */
export function rolloutOf(
  { rollouts, current }: RolloutHistory,
  { commit: asked = "", started }: Address,
): { commit: string; rollout: PastRollout | null } | null {
  const isMeant = (commit: string) =>
    commit === asked || (/^[0-9a-f]{4,}$/i.test(asked) && commit.startsWith(asked.toLowerCase()));
  const own = rollouts.find((it) => isMeant(it.commit) && (started === undefined || started === String(it.startedMs)));
  if (started !== undefined && own === undefined) return null;
  if (own !== undefined) return { commit: own.commit, rollout: own };
  if (isMeant(current.commit)) return { commit: current.commit, rollout: null };
  for (const rollout of rollouts) {
    const merged = rollout.pullRequests.find((it) => isMeant(it.mergeCommit));
    if (merged !== undefined) return { commit: merged.mergeCommit, rollout };
  }
  return null;
}
