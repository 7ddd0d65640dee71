import { getGitRepoApp } from "../app/name.ts";
import { listDistinctStages, resolveStage } from "../app/stage.ts";
import { isPlatformNamespace } from "../fleet/platform-namespace.ts";
import { getBaseStage } from "../fleet/stage-names.ts";
import { type KnownStages, comparesStage, findUnknownStages } from "../notification/resolving/unknown-stages.ts";
import { createIndex } from "../notification/resolving/lookup.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { Problem } from "../notification/rule.ts";
import type { Notification } from "../notification/schema/notification.ts";
import { addAppNames } from "../state/app-names.ts";
import { type CoreState, getStageResolver } from "../state/core-state.ts";
import { getFamilyName } from "../notification/resolving/chains.ts";

/**
 * Returns a function that compares a Notification's filters with the stages of the GitRepos that its family reports. Use it for
 * only one round of status updates. It costs O(their bundles) once for each family whose filters mention a stage.
 */
export function createStageWarningFinder(state: CoreState): (own: Notification) => readonly Problem[] {
  const gitRepos = [...state.inventory.gitRepos()];
  // A ClusterNotification has the namespace "", so "/NAME" finds its GitRepos in all namespaces.
  const findReported = createIndex((gitRepo: GitRepoRecord) => {
    const { rules } = state.notifications.resolution.getRules(gitRepo);
    return rules.flatMap(({ notification: { name } }) => [`/${name}`, `${gitRepo.namespace}/${name}`]);
  });
  const byFamily = new Map<string, KnownStages | null>();
  return (own) => {
    if (!comparesStage(own)) return [];
    const key = `${own.identity.namespace}/${getFamilyName(own)}`;
    const known = byFamily.get(key) ?? collectKnownStages(state, own, findReported(gitRepos, [key]));
    byFamily.set(key, known);
    return known === null ? [] : findUnknownStages(own, known);
  };
}

/** null if the family reports no GitRepo yet, so that its filters cannot miss a stage. */
function collectKnownStages(state: CoreState, own: Notification, gitRepos: readonly GitRepoRecord[]): KnownStages | null {
  const found = listReportedStages(state, own, gitRepos);
  if (found.length === 0) return null;
  // The status of a ClusterNotification may have readers in many tenants, so it omits names that a tenant has chosen.
  const isVisible = (namespace: string) => namespace === own.identity.namespace || isPlatformNamespace(namespace);
  const visible = new Set(found.flatMap((it) => (isVisible(it.namespace) ? it.stages.map(({ name }) => name) : [])));
  return {
    stages: listDistinctStages(found.flatMap((it) => it.stages)),
    isComplete: state.gitReposElsewhere.size === 0,
    // A well-known word such as "prod" reveals nothing about a tenant.
    mayDisclose: (it) => visible.has(it) || getBaseStage(it) === it.toLowerCase(),
  };
}

function listReportedStages(state: CoreState, own: Notification, gitRepos: readonly GitRepoRecord[]) {
  return gitRepos.flatMap((gitRepo) => {
    const { namespace, uid } = gitRepo;
    const rule = state.notifications.resolution.getRules(gitRepo).rules.find((it) => it.notification.name === getFamilyName(own));
    if (rule === undefined) return [];
    const unnamedView = state.inventory.view(uid);
    if (unnamedView === null) return [];
    const view = addAppNames(state, unnamedView);
    const stages = getStageResolver(state, view, rule.targets).listAll();
    return {
      namespace,
      stages: stages.length > 0 ? stages : [resolveStage({ target: "", named: getGitRepoApp(view.gitRepo).stage })],
    };
  });
}
