import { isExact } from "../../fleet/helm-op.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../../fleet/record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { type Version, listedVersions, ofVariant } from "../../fleet/version.ts";
import { limits } from "../../limits.ts";
import { type JudgedDeployment, hasFormerIds } from "../clusters/judged.ts";
import type { BundleFacts, TargetBundle } from "../rollout.ts";
import { writeDigest } from "./stamp.ts";

const optionIdLength = 6;
const optionIdsMax = 8;

/** What the clusters of a target show of one bundle. */
interface Sum {
  readonly chartVersions: Set<string>;
  readonly variants: Set<string>;
  /** One BundleDeployment for each staged deployment id. */
  readonly byId: Map<string, BundleDeploymentRecord>;
}

/** Describes the content of a bundle that a target should run. `judged` are the bundle's BundleDeployments on the target. */
export function factsOf(
  bundle: BundleRecord,
  judged: readonly JudgedDeployment[],
  { isKnown, app }: Pick<TargetBundle, "isKnown"> & Pick<BundleFacts, "app">,
): Pick<TargetBundle, "facts" | "values"> {
  const { name, uid, generation, sourceLabels, gitValues } = bundle;
  const sum = sumOf(judged);
  const { chartVersion, versions } = knownVersionsOf(bundle, sum);
  const byVariant = [...sum.variants].sort().map((it) => [it, ofVariant(bundle.versions, it) ?? []] as const);
  const isKept = bundle.keepsResources ?? (judged.length > 0 && judged.every((it) => it.deployment.keepsResources));
  const facts: BundleFacts = {
    name,
    ...(app !== undefined && { app }),
    revision: `${uid.slice(-6)}/${generation}`,
    ...(isKnown && { digest: digestOf(bundle, sum, judged.some(isBlockedWithoutWork)) }),
    ...(chartVersion !== "" && { chartVersion }),
    ...(versions.length > 0 && { versions }),
    ...(byVariant.some(([, it]) => !isSameValue(it, byVariant[0]?.[1])) && { byVariant: Object.fromEntries(byVariant) }),
    ...(sourceLabels !== undefined && { sourceLabels }),
    ...(isKept && { keepsResources: true }),
  };
  return { facts, ...(gitValues && judged.length > 0 && { values: { from: gitValues, optionIds: optionIdsOf(sum) } }) };
}

function sumOf(judged: readonly JudgedDeployment[]): Sum {
  const sum: Sum = { chartVersions: new Set(), variants: new Set(), byId: new Map() };
  for (const { deployment, assignment } of judged) {
    if (hasFormerIds(assignment)) continue;
    if (deployment.chartVersion !== undefined) sum.chartVersions.add(deployment.chartVersion);
    sum.variants.add(deployment.variant ?? "");
    sum.byId.set(deployment.stagedDeploymentId, deployment);
  }
  return sum;
}

/**
 * The value of `BundleFacts.digest`. A deployment id is the id of the content, a colon, and a hash of the options. The id does
 * not cover `dependsOn`, so `isBlocked` is hashed with the options.
 */
function digestOf({ digests }: BundleRecord, { byId }: Sum, isBlocked: boolean): string {
  const files = [...byId].map(([id, { variant = "" }]) => ofVariant(digests, variant) ?? id.slice(0, id.lastIndexOf(":")));
  const options = [...byId.keys()].map((id) => id.slice(id.lastIndexOf(":") + 1));
  const hashOf = (all: readonly string[]) => shortHash([...new Set(all)].sort().join());
  return writeDigest({ files: hashOf(files), options: hashOf([...options, String(isBlocked)]) });
}

const noVersions = { chartVersion: "", versions: [] };

/** A cache, because each verdict asks for each bundle on each target, and the answer changes only with the Bundle. */
const knownVersions = new WeakMap<BundleRecord, Map<string, ReturnType<typeof versionsOf>>>();

function knownVersionsOf(bundle: BundleRecord, sum: Sum): ReturnType<typeof versionsOf> {
  const key = JSON.stringify([[...sum.variants], [...sum.chartVersions]]);
  const known = knownVersions.get(bundle) ?? new Map<string, ReturnType<typeof versionsOf>>();
  const found = known.get(key) ?? versionsOf(bundle, sum);
  knownVersions.set(bundle, known.set(key, found));
  return found;
}

/**
 * The bundle's chart and image versions on the target. The chart in the Bundle's files is preferred to `helm.version`, which may
 * be a range. `helm.version` is still needed, because a Bundle that Fleet keeps in a registry has no files.
 */
function versionsOf({ versions }: BundleRecord, sum: Sum): { chartVersion: string; versions: readonly Version[] } {
  if (versions === undefined && sum.chartVersions.size === 0) return noVersions;
  const read = [...sum.variants].sort().flatMap((it) => ofVariant(versions, it) ?? []);
  const charts = new Set(read.filter((it) => it.kind === "chart").map((it) => it.version));
  const named = [...(charts.size > 0 ? charts : sum.chartVersions)].sort();
  const asked = charts.size > 0 ? [] : named.filter(isExact).map((version): Version => ({ kind: "chart", name: "", version }));
  return { chartVersion: named.slice(0, limits.namesInDescriptionMax).join(", "), versions: listedVersions([...asked, ...read]) };
}

function optionIdsOf({ byId }: Sum): readonly string[] {
  return [...new Set([...byId.keys()].map((it) => it.slice(-optionIdLength)))].sort().slice(0, optionIdsMax);
}

/** True if the agent has nothing new to apply, and yet waits for another bundle. */
function isBlockedWithoutWork({ assignment, deployment }: JudgedDeployment): boolean {
  return assignment.health.code === "DependencyWait" && deployment.appliedDeploymentId === deployment.stagedDeploymentId;
}
