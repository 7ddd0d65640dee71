import { appOfGitRepo } from "../app/name.ts";
import { distinctStages, stageOf } from "../app/stage.ts";
import { isPlatformNamespace } from "../fleet/platform-namespace.ts";
import { bareStageOf } from "../fleet/stage-words.ts";
import { type KnownStages, comparesStage, unknownStagesOf } from "../notification/resolving/unknown-stages.ts";
import { indexBy } from "../notification/resolving/lookup.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { Problem } from "../notification/rule.ts";
import type { Notification } from "../notification/schema/notification.ts";
import { withAppNames } from "../state/app-names.ts";
import { type CoreState, stagingOf } from "../state/core-state.ts";
import { familyNameOf } from "../notification/resolving/chains.ts";

/**
 * Returns a function that compares a Notification's filters with the stages of the GitRepos that its family reports. It is for one
 * report, and costs O(their bundles) once for each family that names a stage.
 */
export function findingStageWarnings(state: CoreState): (own: Notification) => readonly Problem[] {
  const gitRepos = [...state.inventory.gitRepos()];
  const findReported = indexBy((gitRepo: GitRepoRecord) => {
    const { rules } = state.notifications.resolution.rulesOf(gitRepo);
    return rules.flatMap(({ notification: { name } }) => [`/${name}`, `${gitRepo.namespace}/${name}`]);
  });
  const byFamily = new Map<string, KnownStages | null>();
  return (own) => {
    if (!comparesStage(own)) return [];
    const key = `${own.identity.namespace}/${familyNameOf(own)}`;
    const known = byFamily.get(key) ?? knownStagesOf(state, own, findReported(gitRepos, [key]));
    byFamily.set(key, known);
    return known === null ? [] : unknownStagesOf(own, known);
  };
}

/** null if the family reports no GitRepo yet, and so misses nothing. */
function knownStagesOf(state: CoreState, own: Notification, gitRepos: readonly GitRepoRecord[]): KnownStages | null {
  const found = stagesReportedBy(state, own, gitRepos);
  if (found.length === 0) return null;
  // The status of a ClusterNotification may have readers in many tenants, so it has no name that a tenant has chosen.
  const isOpen = (namespace: string) => namespace === own.identity.namespace || isPlatformNamespace(namespace);
  const open = new Set(found.flatMap((it) => (isOpen(it.namespace) ? it.stages.map(({ name }) => name) : [])));
  return {
    stages: distinctStages(found.flatMap((it) => it.stages)),
    isComplete: state.gitReposElsewhere.size === 0,
    mayName: (it) => open.has(it) || bareStageOf(it) === it.toLowerCase(),
  };
}

function stagesReportedBy(state: CoreState, own: Notification, gitRepos: readonly GitRepoRecord[]) {
  return gitRepos.flatMap((gitRepo) => {
    const { namespace, uid } = gitRepo;
    const rule = state.notifications.resolution.rulesOf(gitRepo).rules.find((it) => it.notification.name === familyNameOf(own));
    const seen = rule && state.inventory.view(uid);
    if (rule === undefined || !seen) return [];
    const view = withAppNames(state, seen);
    const stages = stagingOf(state, view, rule.targets).all();
    return { namespace, stages: stages.length > 0 ? stages : [stageOf({ target: "", named: appOfGitRepo(view.gitRepo).stage })] };
  });
}
