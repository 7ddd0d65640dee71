import { isExact } from "../../fleet/helm-op.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../../fleet/record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { type Version, listedVersions, ofVariant } from "../../fleet/version.ts";
import { limits } from "../../limits.ts";
import { type JudgedDeployment, hasFormerIds } from "../clusters/judged.ts";
import type { BundleFacts, PartFacts, TargetBundle } from "../rollout.ts";
import { writeDigest } from "./stamp.ts";
import { type JudgedPart, partsAmong } from "./parts.ts";

const optionIdLength = 6;
const optionIdsMax = 8;

/** What the clusters of a target show of one bundle. */
interface Sum {
  readonly chartVersions: Set<string>;
  readonly variants: Set<string>;
  /** The variant of each staged deployment id. */
  readonly byId: Map<string, string>;
}

/** What a bundle's own objects do not show. */
type Known = Pick<TargetBundle, "isKnown"> & Pick<BundleFacts, "app" | "stages" | "ownFiles"> & { readonly stageOf: StageOf };

/** Describes the content of a bundle that a target should run. `judged` are the bundle's BundleDeployments on the target. */
export function factsOf(
  bundle: BundleRecord,
  judged: readonly JudgedDeployment[],
  { isKnown, app, stages, ownFiles, stageOf }: Known,
): Pick<TargetBundle, "facts" | "values"> {
  const { name, uid, generation, sourceLabels, gitValues } = bundle;
  const sum = sumOf(judged);
  const { digest, chartVersion, versions, byVariant } = contentOf(bundle, sum, judged);
  const isMixed = isKnown && (sum.byId.size > 1 || sum.variants.size > 1);
  const parts = isMixed ? partsAmong(judged, stageOf).map((it) => ({ ...it, sum: sumOf(it.judged) })) : [];
  const isKept = bundle.keepsResources ?? (judged.length > 0 && judged.every((it) => it.deployment.keepsResources));
  const facts: BundleFacts = {
    name,
    ...(app !== undefined && { app }),
    revision: `${uid.slice(-6)}/${generation}`,
    ...(isKnown && { digest }),
    ...(chartVersion !== "" && { chartVersion }),
    ...(versions.length > 0 && { versions }),
    ...(byVariant !== undefined && { byVariant }),
    ...(stages !== undefined && { stages }),
    ...(parts.length > 0 && { parts: parts.map((it) => factsOfPart(bundle, it)) }),
    ...(ownFiles !== undefined && { ownFiles }),
    ...(sourceLabels !== undefined && { sourceLabels }),
    ...(isKept && { keepsResources: true }),
  };
  if (gitValues === undefined || judged.length === 0) return { facts };
  const ofParts = parts.length > 0 && { parts: parts.map((it) => ({ ...it.part, optionIds: optionIdsOf(it.sum) })) };
  return { facts, values: { from: gitValues, optionIds: optionIdsOf(sum), ...ofParts } };
}

type StageOf = Parameters<typeof partsAmong>[1];

function factsOfPart(bundle: BundleRecord, { part, judged, sum }: JudgedPart & { readonly sum: Sum }): PartFacts {
  const { digest, chartVersion, versions } = contentOf(bundle, sum, judged);
  return { digest, ...part, ...(chartVersion !== "" && { chartVersion }), ...(versions.length > 0 && { versions }) };
}

function sumOf(judged: readonly JudgedDeployment[]): Sum {
  const sum: Sum = { chartVersions: new Set(), variants: new Set(), byId: new Map() };
  let last: BundleDeploymentRecord | undefined;
  for (const { deployment, assignment } of judged) {
    if (hasFormerIds(assignment) || (last !== undefined && isSameContent(last, deployment))) continue;
    last = deployment;
    if (deployment.chartVersion !== undefined) sum.chartVersions.add(deployment.chartVersion);
    sum.variants.add(deployment.variant ?? "");
    sum.byId.set(deployment.stagedDeploymentId, deployment.variant ?? "");
  }
  return sum;
}

function isSameContent(one: BundleDeploymentRecord, other: BundleDeploymentRecord): boolean {
  return (
    one.stagedDeploymentId === other.stagedDeploymentId &&
    one.variant === other.variant &&
    one.chartVersion === other.chartVersion
  );
}

/**
 * The value of `BundleFacts.digest`. A deployment id is the id of the content, a colon, and a hash of the options. The id does
 * not cover `dependsOn`, so `isBlocked` is hashed with the options.
 */
function digestOf({ digests }: BundleRecord, { byId }: Sum, isBlocked: boolean): string {
  const files = [...byId].map(([id, variant]) => ofVariant(digests, variant) ?? id.slice(0, id.lastIndexOf(":")));
  const options = [...byId.keys()].map((id) => id.slice(id.lastIndexOf(":") + 1));
  const hashOf = (all: readonly string[]) => shortHash([...new Set(all)].sort().join());
  return writeDigest({ files: hashOf(files), options: hashOf([...options, String(isBlocked)]) });
}

const noVersions = { chartVersion: "", versions: [] };

type Content = ReturnType<typeof versionsOf> & Pick<BundleFacts, "byVariant"> & { readonly digest: string };

/** A cache, because each verdict asks for each bundle in each stage, and few answers change during a rollout. */
const knownContents = new WeakMap<BundleRecord, { sum: Sum; isBlocked: boolean; content: Content }[]>();
const knownContentsMax = 24;

function contentOf(bundle: BundleRecord, sum: Sum, judged: readonly JudgedDeployment[]): Content {
  const isBlocked = judged.some(isBlockedWithoutWork);
  const known = knownContents.get(bundle) ?? [];
  const found = known.find((it) => it.isBlocked === isBlocked && isSameSum(it.sum, sum));
  if (found !== undefined) return found.content;
  const each = [...sum.variants].sort().map((it) => [it, ofVariant(bundle.versions, it) ?? []] as const);
  const differs = each.some(([, it]) => !isSameValue(it, each[0]?.[1]));
  const byVariant = differs ? { byVariant: Object.fromEntries(each) } : {};
  const content = { digest: digestOf(bundle, sum, isBlocked), ...versionsOf(bundle, sum), ...byVariant };
  // A template can give each cluster an id of its own. Such sums are too large to keep.
  if (sum.byId.size <= knownContentsMax)
    knownContents.set(bundle, [{ sum, isBlocked, content }, ...known.slice(0, knownContentsMax)]);
  return content;
}

function isSameSum(one: Sum, other: Sum): boolean {
  if (one.byId.size !== other.byId.size) return false;
  for (const [id, variant] of one.byId) if (other.byId.get(id) !== variant) return false;
  return isSameSet(one.variants, other.variants) && isSameSet(one.chartVersions, other.chartVersions);
}

function isSameSet(one: ReadonlySet<string>, other: ReadonlySet<string>): boolean {
  for (const it of one) if (!other.has(it)) return false;
  return one.size === other.size;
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
