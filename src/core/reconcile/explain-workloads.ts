import { buildStreamIdentity, toStreamKey } from "../delivery/stream/stream.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { toShortHash } from "../fleet/short-hash.ts";
import type { Rule } from "../notification/rule.ts";
import { WakeTimer } from "../verdict/wake-timer.ts";
import type { RolloutEvaluation } from "../verdict/evaluate.ts";
import type { CoreState } from "../state/core-state.ts";
import { applyWorkloadReads } from "../workloads/apply-workload-reads.ts";
import type { WorkloadResult, WorkloadRead } from "../workloads/workload-reads.ts";

/** The pause after a workload read, so that one evaluation covers all results that arrive together. */
const debounceMs = 250;

/** `key` identifies the partition of the clusters. */
export type WorkloadExplainer = (
  evaluation: RolloutEvaluation,
  scope: Pick<Rule, "targets" | "target"> & { readonly key: string },
) => RolloutEvaluation;

/** Returns a function that adds workload diagnostics to a verdict, once for each target in this evaluation. */
export function createWorkloadExplainer(
  { workloads: reads, inventory, delivery }: CoreState,
  { view, rules }: { view: GitRepoView; rules: readonly Rule[] },
  now: number,
): WorkloadExplainer {
  if (reads === undefined) return (evaluation) => evaluation;
  const explained = new Map<RolloutEvaluation, RolloutEvaluation>();
  return (evaluation, { targets, target, key }) => {
    const cached = explained.get(evaluation);
    if (cached !== undefined) return cached;
    const sameTarget = rules.filter((it) => it.targets.key === targets.key && it.target === target);
    const streams = sameTarget.flatMap(
      (it) => delivery.streams.get(toStreamKey(buildStreamIdentity(it, view.gitRepo, ""))) ?? [],
    );
    const stored = streams.flatMap(({ journal, ledger }) => [...(journal.lastRun?.bundles ?? []), ...(ledger.bundles ?? [])]);
    const timer = new WakeTimer(now);
    const targetKey = `${toShortHash(key)} ${target}`;
    const rollout = applyWorkloadReads(evaluation, { reads, view, inventory, targetKey, timer }, stored);
    const result = { ...evaluation, rollout, wakeAtMs: Math.min(evaluation.wakeAtMs, timer.nextMs) };
    explained.set(evaluation, result);
    return result;
  };
}

export function handleWorkloadResult(
  state: CoreState,
  { read, answer }: { read: WorkloadRead; answer: WorkloadResult },
  now: number,
): [] {
  state.workloads?.handleResult(read, answer, now);
  state.wakes.setSooner(read.gitRepoUid, now + debounceMs);
  return [];
}
