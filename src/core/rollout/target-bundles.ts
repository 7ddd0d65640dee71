import type { BundleRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import { type JudgedDeployment, isLabelled } from "./judged.ts";
import type { BundleFacts, TargetBundle, TargetBundles } from "./rollout.ts";
import type { Scope } from "./scope.ts";
import { bringsChange } from "./whose-change.ts";

/** What the clusters of a target show of one bundle. */
interface Sum {
  isChanged: boolean;
  isApplied: boolean;
  keepsResources: boolean;
  readonly versions: Set<string>;
}

/** Sums up a target's BundleDeployments by bundle. `judged` has all of them, also those that `maxOffline` leaves out. */
export function targetBundlesOf(judged: readonly JudgedDeployment[], scope: Scope): TargetBundles {
  const sums = new Map<string, Sum>();
  let areLabelled = true;
  for (const it of judged) {
    const { deployment, assignment } = it;
    areLabelled &&= isLabelled(it);
    if (deployment.deleting) continue;
    let sum = sums.get(deployment.bundleName);
    if (sum === undefined)
      sums.set(deployment.bundleName, (sum = { isChanged: false, isApplied: true, keepsResources: true, versions: new Set() }));
    sum.isChanged ||= bringsChange(it, scope);
    sum.isApplied &&= deployment.appliedDeploymentId === deployment.stagedDeploymentId;
    sum.keepsResources &&= deployment.keepsResources === true;
    // A cluster from which Fleet withholds the change still shows the former version.
    const isWithheld = assignment.health.code === "ContentNotCurrent" || assignment.health.code === "BundlePartitions";
    if (deployment.chartVersion !== undefined && !isWithheld) sum.versions.add(deployment.chartVersion);
  }
  const bundles = [...scope.view.bundles.values()].filter((it) => !it.deleting).map((it) => bundleOf(it, sums.get(it.name)));
  return { byName: new Map(bundles.map((it) => [it.facts.name, it])), isComplete: areLabelled && areAllWritten(scope) };
}

function bundleOf({ name, uid, generation, sourceLabels, keepsResources }: BundleRecord, sum: Sum | undefined): TargetBundle {
  const chartVersion = [...(sum?.versions ?? [])].sort().slice(0, limits.namesInDescriptionMax).join(", ");
  const facts: BundleFacts = {
    name,
    revision: `${uid.slice(-6)}/${generation}`,
    ...(chartVersion !== "" && { chartVersion }),
    ...(sourceLabels !== undefined && { sourceLabels }),
    ...((keepsResources ?? sum?.keepsResources) === true && { keepsResources: true }),
  };
  return { facts, isOnTarget: sum !== undefined, isChanged: sum?.isChanged === true, isApplied: sum?.isApplied === true };
}

/** True once Fleet has written every Bundle of the commit, and made all their BundleDeployments. */
function areAllWritten({ view, memory }: Scope): boolean {
  const commit = memory.key?.commit;
  const bundles = [...view.bundles.values()];
  return (
    memory.appliedMs !== Infinity &&
    bundles.every((it) => (it.commit ?? commit) === commit && it.observedGeneration === it.generation) &&
    bundles.reduce((sum, it) => sum + it.desiredReady, 0) === view.bundleDeployments.size
  );
}
