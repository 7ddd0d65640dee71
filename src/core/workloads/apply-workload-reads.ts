import type { RolloutEvaluation } from "../verdict/evaluate.ts";
import type { Rollout, TargetBundle } from "../verdict/rollout.ts";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import { type UnreadyWorkload, listUnreadyWorkloads, applyPodCauses, findPodProblem } from "./causes.ts";
import { sampleRunningImages } from "./images.ts";
import type { SamplingContext } from "./sample.ts";
import { addRunningImages } from "../verdict/bundles/running-images.ts";

// This folder adds to a finished verdict what the workloads on its clusters show: why Pods are not ready, and which images run.
// It runs after the evaluation and never waits, so it cannot change a rollout's phase or its time. A Pod failure counts as a
// `BundleProblem`, which keeps a change that is then replaced from sharing the success of its correction. kubernetes/workloads
// makes the requests.

/** Adds the Pods' causes and the running images to a rollout. `stored` are the bundles that the target's streams keep. */
export function applyWorkloadReads(
  { rollout, evaluated }: Pick<RolloutEvaluation, "rollout" | "evaluated">,
  context: SamplingContext,
  stored: readonly BundleFacts[] = [],
): Rollout {
  const { targetBundles, gitRepo } = rollout;
  const { reads, timer } = context;
  reads.startedMs = Math.min(reads.startedMs, timer.now);
  if (targetBundles === undefined || !reads.access.workspaces.includes(gitRepo.namespace)) return rollout;
  const byBundle = Map.groupBy(
    evaluated.filter((it) => !it.deployment.deleting),
    (it) => it.deployment.bundleName,
  );
  const storedByName = Map.groupBy(
    stored.filter((it) => it.running !== undefined),
    (it) => it.name,
  );
  const allUnready: UnreadyWorkload[] = [];
  const byName = new Map<string, TargetBundle>();
  for (const [name, bundle] of targetBundles.byName) {
    const own = byBundle.get(name) ?? [];
    const unready = listUnreadyWorkloads({ bundle, own, rollout }, context);
    const running = reads.access.covers && sampleRunningImages({ bundle, own, stored: storedByName.get(name) ?? [] }, context);
    const facts = running === undefined ? bundle.facts : addRunningImages(bundle, running);
    const [alone, failed] = [bundle.alone, bundle.failed].map((it) => it && applyPodCauses(it, unready, context));
    byName.set(name, { ...bundle, facts, alone, failed, problem: findPodProblem(unready, rollout) ?? bundle.problem });
    allUnready.push(...unready);
  }
  return { ...applyPodCauses(rollout, allUnready, context), targetBundles: { ...targetBundles, byName } };
}
