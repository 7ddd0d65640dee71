import { isExact } from "../fleet/helm-op.ts";
import type { BundleRecord } from "../fleet/record.ts";
import { type Version, listedVersions } from "../fleet/version.ts";
import { limits } from "../limits.ts";
import { type JudgedDeployment, isLabelled } from "./judged.ts";
import type { BundleFacts, TargetBundle, TargetBundles } from "./rollout.ts";
import type { Scope } from "./scope.ts";
import { bringsChange } from "./whose-change.ts";

const optionIdLength = 6;
const optionIdsMax = 8;

/** What the clusters of a target show of one bundle. */
interface Sum {
  isChanged: boolean;
  isApplied: boolean;
  keepsResources: boolean;
  readonly chartVersions: Set<string>;
  readonly variants: Set<string>;
  readonly stagedIds: Set<string>;
}

/** Sums up a target's BundleDeployments by bundle. `judged` has all of them, also those that `maxOffline` leaves out. */
export function targetBundlesOf(judged: readonly JudgedDeployment[], scope: Scope): TargetBundles {
  const sums = new Map<string, Sum>();
  const present = [...scope.view.bundles.values()].filter((it) => !it.deleting);
  const hasGitValues = present.some((it) => it.gitValues !== undefined);
  let areLabelled = true;
  for (const it of judged) {
    const { deployment, assignment } = it;
    areLabelled &&= isLabelled(it);
    if (deployment.deleting) continue;
    let sum = sums.get(deployment.bundleName);
    if (sum === undefined) sums.set(deployment.bundleName, (sum = emptySum()));
    sum.isChanged ||= bringsChange(it, scope);
    sum.isApplied &&= deployment.appliedDeploymentId === deployment.stagedDeploymentId;
    sum.keepsResources &&= deployment.keepsResources === true;
    // A cluster from which Fleet withholds the change still shows the former version.
    const isWithheld = assignment.health.code === "ContentNotCurrent" || assignment.health.code === "BundlePartitions";
    if (isWithheld) continue;
    if (deployment.chartVersion !== undefined) sum.chartVersions.add(deployment.chartVersion);
    sum.variants.add(deployment.variant ?? "");
    if (hasGitValues) sum.stagedIds.add(deployment.stagedDeploymentId);
  }
  const bundles = present.map((it) => bundleOf(it, sums.get(it.name)));
  return { byName: new Map(bundles.map((it) => [it.facts.name, it])), isComplete: areLabelled && areAllWritten(scope) };
}

function emptySum(): Sum {
  return {
    isChanged: false,
    isApplied: true,
    keepsResources: true,
    chartVersions: new Set(),
    variants: new Set(),
    stagedIds: new Set(),
  };
}

function bundleOf(bundle: BundleRecord, sum: Sum | undefined): TargetBundle {
  const { name, uid, generation, sourceLabels, keepsResources, gitValues } = bundle;
  const { chartVersion, versions } = sum === undefined ? noVersions : versionsOf(bundle, sum);
  const facts: BundleFacts = {
    name,
    revision: `${uid.slice(-6)}/${generation}`,
    ...(chartVersion !== "" && { chartVersion }),
    ...(versions.length > 0 && { versions }),
    ...(sourceLabels !== undefined && { sourceLabels }),
    ...((keepsResources ?? sum?.keepsResources) === true && { keepsResources: true }),
  };
  const values = sum && gitValues && { from: gitValues, optionIds: optionIdsOf(sum) };
  return {
    facts,
    isOnTarget: sum !== undefined,
    isChanged: sum?.isChanged === true,
    isApplied: sum?.isApplied === true,
    ...(values && { values }),
  };
}

const noVersions = { chartVersion: "", versions: [] };

/** The chart in the Bundle says more than `helm.version`, which may be a range. A Bundle that Fleet keeps in a registry has no files. */
function versionsOf({ versions }: BundleRecord, sum: Sum): { chartVersion: string; versions: readonly Version[] } {
  if (versions === undefined && sum.chartVersions.size === 0) return noVersions;
  const read = [...sum.variants].sort().flatMap((it) => (versions && Object.hasOwn(versions, it) && versions[it]) || []);
  const charts = new Set(read.filter((it) => it.kind === "chart").map((it) => it.version));
  const named = [...(charts.size > 0 ? charts : sum.chartVersions)].sort();
  const asked = charts.size > 0 ? [] : named.filter(isExact).map((version): Version => ({ kind: "chart", name: "", version }));
  return { chartVersion: named.slice(0, limits.namesInDescriptionMax).join(", "), versions: listedVersions([...asked, ...read]) };
}

/** A deployment id is the id of the content, a colon, and a hash of the options. */
function optionIdsOf({ stagedIds }: Sum): readonly string[] {
  return [...new Set([...stagedIds].map((it) => it.slice(-optionIdLength)))].sort().slice(0, optionIdsMax);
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
