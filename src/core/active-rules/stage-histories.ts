import { streamsNamed } from "../delivery/stream/state.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { byStageOrder } from "../fleet/stage-words.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";
import type { Rule } from "../notification/rule.ts";
import { type CoreState, recheckRules, stagingOf } from "../state/core-state.ts";
import { isRuleOf } from "../state/rule-for-deleted-git-repo.ts";
import { withStageTargets } from "../state/staging.ts";

// No receiver knows the key of a history, so each stage that clusters give gets one, as if `targets` listed that stage.

/** Replaces each history of the unnamed target by one for each stage. The view's GitRepo has the names of its apps. */
export function withStageHistories(state: CoreState, view: GitRepoView, rules: readonly Rule[]): readonly Rule[] {
  return rules.flatMap((rule) => (rule.target === "" && isHistory(rule) ? byStage(state, view, rule) : rule));
}

function byStage(state: CoreState, view: GitRepoView, rule: Rule): readonly Rule[] {
  const staging = stagingOf(state, view, rule.targets);
  if (staging.isNamed) return [rule];
  const kept = keptTargets(state, view.gitRepo, rule);
  // A stage that has lost its last BundleDeployment must still get its removal, or the failure that took it away.
  const vacant = kept.filter((it) => it !== "" && !staging.clusterStages.includes(it) && staging.namespaceStages().has(it));
  const stages = [...staging.clusterStages, ...vacant].sort(byStageOrder);
  // A history that exists goes on for as long as it has only one stage.
  const goesOn = kept.includes("") && staging.onlyStage !== undefined && stages.length === 1 && rule.targets.targets.length === 1;
  // A new GitRepo's history waits for its first clusters, or it would end a moment after it began.
  const isNew = kept.length === 0 && view.bundleDeployments.size === 0 && [...staging.namespaceStages()].some(Boolean);
  if (goesOn || (stages.length === 0 && !isNew)) return [rule];
  const targets = withStageTargets(rule.targets, stages);
  return [...stages, ...(staging.needsUnnamedTarget ? [""] : [])].map((target) => ({ ...rule, target, targets }));
}

/** The targets for which the rule's destination keeps a history of the GitRepo, without those that the Notification names. */
function keptTargets({ delivery }: CoreState, { namespace, name }: GitRepoRecord, rule: Rule): readonly string[] {
  return streamsNamed(delivery, `${namespace}/${name}`).flatMap(({ identity, orphanedFor }) => {
    const { target, subject } = identity;
    const isKept = subject === "" && orphanedFor !== "unreported" && isRuleOf(rule, { ...identity, target: "" });
    return isKept && (target === "" || rule.targets.targets.every((it) => it.name !== target)) ? target : [];
  });
}

/** Has the GitRepo's streams checked if its histories have other stages than before. */
export function noteStageHistories(state: CoreState, gitRepo: GitRepoRecord, rules: readonly Rule[]): void {
  const text = rules.flatMap((it) => (it.targets.written === undefined ? [] : `${it.target}\n`)).join("");
  if (text === (state.historyStages.get(gitRepo.uid) ?? "")) return;
  state.historyStages.set(gitRepo.uid, text);
  recheckRules(state, gitRepo);
}
