import { identityOf, streamKey } from "../delivery/stream/stream.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import { shortHash } from "../fleet/short-hash.ts";
import type { Rule } from "../notification/rule.ts";
import { Alarm } from "../verdict/alarm.ts";
import type { Judgement } from "../verdict/judge.ts";
import type { CoreState } from "../state/core-state.ts";
import { withWorkloads } from "../workloads/with-workloads.ts";
import type { WorkloadAnswer, WorkloadRead } from "../workloads/workload-reads.ts";

/** The pause after an answer about workloads, so that one verdict covers all answers that arrive together. */
const answersGatheredMs = 250;

/** `key` tells apart the ways in which the clusters are divided. */
export type Explain = (judgement: Judgement, place: Pick<Rule, "targets" | "target"> & { readonly key: string }) => Judgement;

/** Returns a function that adds what the workloads show to a verdict, once for each target in this pass. */
export function explaining(
  { workloads: reads, inventory, delivery }: CoreState,
  { view, rules }: { view: GitRepoView; rules: readonly Rule[] },
  now: number,
): Explain {
  if (reads === undefined) return (judgement) => judgement;
  const explained = new Map<Judgement, Judgement>();
  return (judgement, { targets, target, key }) => {
    const known = explained.get(judgement);
    if (known !== undefined) return known;
    const alike = rules.filter((it) => it.targets.key === targets.key && it.target === target);
    const streams = alike.flatMap((it) => delivery.streams.get(streamKey(identityOf(it, view.gitRepo, ""))) ?? []);
    const stored = streams.flatMap(({ journal, ledger }) => [...(journal.lastRun?.bundles ?? []), ...(ledger.bundles ?? [])]);
    const alarm = new Alarm(now);
    const targetKey = `${shortHash(key)} ${target}`;
    const rollout = withWorkloads(judgement, { reads, view, inventory, targetKey, alarm }, stored);
    const result = { ...judgement, rollout, wakeAtMs: Math.min(judgement.wakeAtMs, alarm.nextMs) };
    explained.set(judgement, result);
    return result;
  };
}

export function takeWorkloadAnswer(
  state: CoreState,
  { read, answer }: { read: WorkloadRead; answer: WorkloadAnswer },
  now: number,
): [] {
  state.workloads?.answer(read, answer, now);
  state.wakes.setSooner(read.gitRepoUid, now + answersGatheredMs);
  return [];
}
