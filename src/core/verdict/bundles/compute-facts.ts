import { isExactVersion } from "../../fleet/helm-op.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../../fleet/bundle-record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import { type Version, normalizeVersions, getByVariant } from "../../fleet/version.ts";
import { limits } from "../../limits.ts";
import { type EvaluatedDeployment, hasOutdatedIds } from "../clusters/evaluate-deployment.ts";
import type { TargetBundle } from "../rollout.ts";
import type { BundleFacts, PartFacts } from "./facts.ts";
import { serializeDigest } from "./bundle-revision.ts";
import { type EvaluatedPart, splitIntoParts } from "./parts.ts";

const optionIdLength = 6;
const optionIdsMax = 8;

/** What the clusters of a target show of one bundle. */
interface DeploymentSummary {
  readonly chartVersions: Set<string>;
  readonly variants: Set<string>;
  /** The variant of each staged deployment id. */
  readonly byId: Map<string, string>;
}

/** What a bundle's own objects do not show. */
type FactsContext = Pick<TargetBundle, "isKnown"> &
  Pick<BundleFacts, "app" | "stages" | "ownFiles"> & { readonly getStage: StageGetter };

/** Describes the content of a bundle that a target should run. `evaluated` are the bundle's BundleDeployments on the target. */
export function computeBundleFacts(
  bundle: BundleRecord,
  evaluated: readonly EvaluatedDeployment[],
  { isKnown, app, stages, ownFiles, getStage }: FactsContext,
): Pick<TargetBundle, "facts" | "values"> {
  const { name, uid, generation, sourceLabels, gitValues } = bundle;
  const summary = summarize(evaluated);
  const { digest, chartVersion, versions, byVariant } = getContent(bundle, summary, evaluated);
  const isMixed = isKnown && (summary.byId.size > 1 || summary.variants.size > 1);
  const parts = isMixed ? splitIntoParts(evaluated, getStage).map((it) => ({ ...it, summary: summarize(it.evaluated) })) : [];
  const keepsResources = bundle.keepsResources ?? (evaluated.length > 0 && evaluated.every((it) => it.deployment.keepsResources));
  const facts: BundleFacts = {
    name,
    ...(app !== undefined && { app }),
    revision: `${uid.slice(-6)}/${generation}`,
    ...(isKnown && { digest }),
    ...(chartVersion !== "" && { chartVersion }),
    ...(versions.length > 0 && { versions }),
    ...(byVariant !== undefined && { byVariant }),
    ...(stages !== undefined && { stages }),
    ...(parts.length > 0 && { parts: parts.map((it) => computePartFacts(bundle, it)) }),
    ...(ownFiles !== undefined && { ownFiles }),
    ...(sourceLabels !== undefined && { sourceLabels }),
    ...(keepsResources && { keepsResources: true }),
  };
  if (gitValues === undefined || evaluated.length === 0) return { facts };
  const partValues = parts.length > 0 && { parts: parts.map((it) => ({ ...it.part, optionIds: listOptionIds(it.summary) })) };
  return { facts, values: { from: gitValues, optionIds: listOptionIds(summary), ...partValues } };
}

type StageGetter = Parameters<typeof splitIntoParts>[1];

function computePartFacts(
  bundle: BundleRecord,
  { part, evaluated, summary }: EvaluatedPart & { readonly summary: DeploymentSummary },
): PartFacts {
  const { digest, chartVersion, versions } = getContent(bundle, summary, evaluated);
  return { digest, ...part, ...(chartVersion !== "" && { chartVersion }), ...(versions.length > 0 && { versions }) };
}

function summarize(evaluated: readonly EvaluatedDeployment[]): DeploymentSummary {
  const summary: DeploymentSummary = { chartVersions: new Set(), variants: new Set(), byId: new Map() };
  let last: BundleDeploymentRecord | undefined;
  for (const { deployment, assignment } of evaluated) {
    // A cluster that Fleet holds back may still show the previous content.
    if (hasOutdatedIds(assignment)) continue;
    // A repetition of the last content would add nothing to the summary.
    if (last !== undefined && isSameContent(last, deployment)) continue;
    last = deployment;
    if (deployment.chartVersion !== undefined) summary.chartVersions.add(deployment.chartVersion);
    summary.variants.add(deployment.variant ?? "");
    summary.byId.set(deployment.stagedDeploymentId, deployment.variant ?? "");
  }
  return summary;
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
function computeDigest({ digests }: BundleRecord, { byId }: DeploymentSummary, isBlocked: boolean): string {
  const files = [...byId].map(([id, variant]) => getByVariant(digests, variant) ?? id.slice(0, id.lastIndexOf(":")));
  const options = [...byId.keys()].map((id) => id.slice(id.lastIndexOf(":") + 1));
  const hashAll = (all: readonly string[]) => toShortHash([...new Set(all)].sort().join());
  return serializeDigest({ files: hashAll(files), options: hashAll([...options, String(isBlocked)]) });
}

const noVersions = { chartVersion: "", versions: [] };

type Content = ReturnType<typeof computeVersions> & Pick<BundleFacts, "byVariant"> & { readonly digest: string };

/** Each verdict needs the content of each bundle in each stage, and few of the results change during a rollout. */
const contentCache = new WeakMap<BundleRecord, { summary: DeploymentSummary; isBlocked: boolean; content: Content }[]>();
const contentCacheMax = 24;

function getContent(bundle: BundleRecord, summary: DeploymentSummary, evaluated: readonly EvaluatedDeployment[]): Content {
  const isBlocked = evaluated.some(isBlockedWithoutWork);
  const cached = contentCache.get(bundle) ?? [];
  const found = cached.find((it) => it.isBlocked === isBlocked && isSameSummary(it.summary, summary));
  if (found !== undefined) return found.content;
  const entries = [...summary.variants].sort().map((it) => [it, getByVariant(bundle.versions, it) ?? []] as const);
  const variantsDiffer = entries.some(([, it]) => !isSameValue(it, entries[0]?.[1]));
  const byVariant = variantsDiffer ? { byVariant: Object.fromEntries(entries) } : {};
  const content = { digest: computeDigest(bundle, summary, isBlocked), ...computeVersions(bundle, summary), ...byVariant };
  // A template can give each cluster an id of its own. Such summaries are too large to cache.
  if (summary.byId.size <= contentCacheMax)
    contentCache.set(bundle, [{ summary, isBlocked, content }, ...cached.slice(0, contentCacheMax)]);
  return content;
}

function isSameSummary(one: DeploymentSummary, other: DeploymentSummary): boolean {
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
function computeVersions(
  { versions }: BundleRecord,
  summary: DeploymentSummary,
): { chartVersion: string; versions: readonly Version[] } {
  if (versions === undefined && summary.chartVersions.size === 0) return noVersions;
  const read = [...summary.variants].sort().flatMap((it) => getByVariant(versions, it) ?? []);
  const charts = new Set(read.filter((it) => it.kind === "chart").map((it) => it.version));
  const named = [...(charts.size > 0 ? charts : summary.chartVersions)].sort();
  const requested =
    charts.size > 0 ? [] : named.filter(isExactVersion).map((version): Version => ({ kind: "chart", name: "", version }));
  return {
    chartVersion: named.slice(0, limits.namesInDescriptionMax).join(", "),
    versions: normalizeVersions([...requested, ...read]),
  };
}

function listOptionIds({ byId }: DeploymentSummary): readonly string[] {
  return [...new Set([...byId.keys()].map((it) => it.slice(-optionIdLength)))].sort().slice(0, optionIdsMax);
}

/** True if the agent has nothing new to apply, and yet waits for another bundle. */
function isBlockedWithoutWork({ assignment, deployment }: EvaluatedDeployment): boolean {
  return assignment.health.code === "DependencyWait" && deployment.appliedDeploymentId === deployment.stagedDeploymentId;
}
