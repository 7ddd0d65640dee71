import { appOfGitRepo } from "../app/name.ts";
import { distinctStages, stageOf } from "../app/stage.ts";
import { isPlatformNamespace } from "../fleet/platform-namespace.ts";
import { bareStageOf } from "../fleet/stage-words.ts";
import { comparesStage, unknownStagesOf } from "../notification/resolving/unknown-stages.ts";
import type { Problem } from "../notification/rule.ts";
import type { Notification } from "../notification/schema/notification.ts";
import { withAppNames } from "../state/app-names.ts";
import { type CoreState, stagingOf } from "../state/core-state.ts";
import type { Stage } from "../verdict/stage.ts";
import { familyNameOf } from "../notification/resolving/chains.ts";

/** Compares a Notification's filters with the stages of the GitRepos that it reports. Costs O(their bundles) if it names a stage. */
export function stageWarningsOf(state: CoreState, own: Notification): readonly Problem[] {
  if (!comparesStage(own)) return [];
  const found = stagesReportedBy(state, own);
  // A Notification that reports no GitRepo yet misses nothing.
  if (found.length === 0) return [];
  // The status of a ClusterNotification may have readers in many tenants, so it has no name that a tenant has chosen.
  const isOpen = (namespace: string) => namespace === own.identity.namespace || isPlatformNamespace(namespace);
  const open = new Set(found.flatMap((it) => (isOpen(it.namespace) ? it.stages.map(({ name }) => name) : [])));
  return unknownStagesOf(own, {
    stages: distinctStages(found.flatMap((it) => it.stages)),
    isComplete: state.gitReposElsewhere.size === 0,
    mayName: (it) => open.has(it) || bareStageOf(it) === it.toLowerCase(),
  });
}

function stagesReportedBy(state: CoreState, own: Notification): readonly { namespace: string; stages: readonly Stage[] }[] {
  const { identity } = own;
  return [...state.inventory.gitRepos()].flatMap((gitRepo) => {
    const { namespace, uid } = gitRepo;
    if (identity.kind === "Notification" && identity.namespace !== namespace) return [];
    const rule = state.notifications.resolution.rulesOf(gitRepo).rules.find((it) => it.notification.name === familyNameOf(own));
    const seen = rule && state.inventory.view(uid);
    if (rule === undefined || !seen) return [];
    const view = withAppNames(state, seen);
    const stages = stagingOf(state, view, rule.targets).all();
    return { namespace, stages: stages.length > 0 ? stages : [stageOf({ target: "", named: appOfGitRepo(view.gitRepo).stage })] };
  });
}
