import type { Judgement } from "../verdict/judge.ts";
import type { BundleFacts, Rollout, TargetBundle } from "../verdict/rollout.ts";
import { type UnreadyWorkload, unreadyWorkloadsOf, withCauses, podTroubleOf } from "./causes.ts";
import { runningImagesOf } from "./images.ts";
import type { Sampling } from "./sample.ts";
import { withRunning } from "../verdict/bundles/running-images.ts";

// This folder adds to a finished verdict what the workloads on its clusters show: why Pods are not ready, and which images run.
// It runs after the judge and never waits, so it cannot change a rollout's phase or its time. A fault of Pods counts as trouble,
// which keeps a change that is then replaced from sharing the success of its correction. kubernetes/workloads makes the requests.

/** Adds the Pods' causes and the running images to a rollout. `stored` are the bundles that the target's streams keep. */
export function withWorkloads(
  { rollout, judged }: Pick<Judgement, "rollout" | "judged">,
  sampling: Sampling,
  stored: readonly BundleFacts[] = [],
): Rollout {
  const { targetBundles, gitRepo } = rollout;
  const { reads, alarm } = sampling;
  reads.startedMs = Math.min(reads.startedMs, alarm.now);
  if (targetBundles === undefined || !reads.access.workspaces.includes(gitRepo.namespace)) return rollout;
  const byBundle = Map.groupBy(
    judged.filter((it) => !it.deployment.deleting),
    (it) => it.deployment.bundleName,
  );
  const storedByName = Map.groupBy(
    stored.filter((it) => it.running !== undefined),
    (it) => it.name,
  );
  const allTroubles: UnreadyWorkload[] = [];
  const byName = new Map<string, TargetBundle>();
  for (const [name, bundle] of targetBundles.byName) {
    const own = byBundle.get(name) ?? [];
    const troubles = unreadyWorkloadsOf({ bundle, own, rollout }, sampling);
    const running = reads.access.covers && runningImagesOf({ bundle, own, stored: storedByName.get(name) ?? [] }, sampling);
    const facts = running === undefined ? bundle.facts : withRunning(bundle, running);
    const [alone, failed] = [bundle.alone, bundle.failed].map((it) => it && withCauses(it, troubles, sampling));
    byName.set(name, { ...bundle, facts, alone, failed, trouble: podTroubleOf(troubles, rollout) ?? bundle.trouble });
    allTroubles.push(...troubles);
  }
  return { ...withCauses(rollout, allTroubles, sampling), targetBundles: { ...targetBundles, byName } };
}
