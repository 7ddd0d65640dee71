import { listStreamsByName } from "../delivery/stream/state.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { compareStageNames } from "../fleet/stage-names.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";
import type { Rule } from "../notification/rule.ts";
import { type CoreState, recheckRules, getStageResolver } from "../state/core-state.ts";
import { isRuleForStream } from "../state/rule-for-deleted-git-repo.ts";
import { type StageResolver, addStageTargets } from "../state/stage-resolver.ts";

// A history is kept for each stage that is derived from the clusters, as if `targets` listed those stages. Other destinations
// cannot be split like this, because their receivers identify a stream by its name, such as the context of a status.

/** Replaces each history of the unnamed target by one for each stage. The view's GitRepo must already have its app names. */
export function splitHistoriesByStage(state: CoreState, view: GitRepoView, rules: readonly Rule[]): readonly Rule[] {
  return rules.flatMap((rule) => (rule.target === "" && isHistoryRule(rule) ? splitByStage(state, view, rule) : rule));
}

function splitByStage(state: CoreState, view: GitRepoView, rule: Rule): readonly Rule[] {
  const resolver = getStageResolver(state, view, rule.targets);
  // The GitRepo's label, name or paths already give all its bundles one stage.
  if (resolver.isNamed) return [rule];
  const existing = listHistoryTargets(state, view.gitRepo, rule);
  const stages = [...resolver.clusterStages, ...findEmptiedStages(existing, resolver)].sort(compareStageNames);

  // An existing unsplit history continues as long as all its clusters have the same stage.
  const hasOneStage = resolver.onlyStage !== undefined && stages.length === 1 && rule.targets.targets.length === 1;
  if (hasOneStage && existing.includes("")) return [rule];
  // A new GitRepo has no clusters yet. If they may have stages, an unsplit history would end right after it began.
  const isNew = existing.length === 0 && view.bundleDeployments.size === 0;
  const awaitsStages = isNew && [...resolver.listNamespaceStages()].some((it) => it !== "");
  if (stages.length === 0 && !awaitsStages) return [rule];

  const targets = addStageTargets(rule.targets, stages);
  const names = resolver.needsUnnamedTarget ? [...stages, ""] : stages;
  return names.map((target) => ({ ...rule, target, targets }));
}

/** The stages with a history but no BundleDeployment. Each history must still get the removal, or the failure that caused it. */
function findEmptiedStages(existing: readonly string[], resolver: StageResolver): readonly string[] {
  return existing.filter((it) => it !== "" && !resolver.clusterStages.includes(it) && resolver.listNamespaceStages().has(it));
}

/** The stages for which the rule's destination currently keeps a history of the GitRepo. "" stands for an unsplit history. */
function listHistoryTargets({ delivery }: CoreState, { namespace, name }: GitRepoRecord, rule: Rule): readonly string[] {
  const isNamedInNotification = (target: string) => target !== "" && rule.targets.targets.some((it) => it.name === target);
  return listStreamsByName(delivery, `${namespace}/${name}`)
    .filter(({ identity, orphanedFor }) => identity.subject === "" && orphanedFor !== "unreported")
    .filter(({ identity }) => isRuleForStream(rule, { ...identity, target: "" }))
    .map(({ identity }) => identity.target)
    .filter((target) => !isNamedInNotification(target));
}

/**
 * Records the stages of the GitRepo's histories. If they have changed, its streams are checked, so that those of previous stages
 * end.
 */
export function recordStageHistories(state: CoreState, gitRepo: GitRepoRecord, rules: readonly Rule[]): void {
  // Only the targets that `splitByStage` has derived have `configured`.
  const stageRules = rules.filter((it) => it.targets.configured !== undefined);
  const stages = stageRules.map((it) => `${it.target}\n`).join("");
  if (stages === (state.historyStages.get(gitRepo.uid) ?? "")) return;
  state.historyStages.set(gitRepo.uid, stages);
  recheckRules(state, gitRepo);
}
