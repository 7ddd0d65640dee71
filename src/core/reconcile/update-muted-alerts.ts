import { hasPaged } from "../delivery/stream/alerted-receivers.ts";
import { listStreamsByName } from "../delivery/stream/state.ts";
import { isAppStream } from "../delivery/stream/reported-apps.ts";
import { isPager } from "../destination/receiver.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { Rule } from "../notification/rule.ts";
import { resolveMutedAlerts } from "../reports/apps/muted-alerts.ts";
import type { CoreState } from "../state/core-state.ts";
import { findResolveRule } from "../state/previous-rule.ts";
import { isRuleForStream } from "../state/rule-for-deleted-git-repo.ts";
import type { GitRepoEvaluator } from "./git-repo-evaluator.ts";

interface EvaluatedGitRepo {
  readonly gitRepo: GitRepoRecord;
  readonly rules: readonly Rule[];
  readonly muted: readonly Rule[];
  readonly evaluator: GitRepoEvaluator;
}

/**
 * Evaluates the GitRepo for the open alerts of pagers that are muted, or whose Notification is deleted. Returns the next wake
 * time.
 */
export function updateMutedAlerts(state: CoreState, { gitRepo, rules, muted, evaluator }: EvaluatedGitRepo, now: number): number {
  let wakeAtMs = Infinity;
  for (const stream of listStreamsByName(state.delivery, `${gitRepo.namespace}/${gitRepo.name}`)) {
    const { identity } = stream;
    if (!isAppStream(identity) || !hasPaged(stream)) continue;
    const hasActiveRule = rules.some((it) => isRuleForStream(it, identity));
    if (hasActiveRule) continue;
    const rule = muted.find((it) => isRuleForStream(it, identity)) ?? findResolveRule(state, stream);
    if (rule === undefined || !isPager(rule.config)) continue;
    // The rule of a deleted Notification counts as suspended (`rebuildPreviousRule`).
    if (!rule.suspended && !muted.includes(rule)) continue;
    const { rollout } = evaluator.evaluate({ targets: rule.targets, target: rule.target, readsWorkloads: false });
    wakeAtMs = Math.min(wakeAtMs, resolveMutedAlerts(state.delivery, { stream, rule, rollout }, now));
  }
  return wakeAtMs;
}
