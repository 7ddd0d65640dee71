import { readCondition } from "./condition.ts";
import { newErrorSource, takesValuesFromSecret } from "./errors/error-source.ts";
import { readErrors } from "./errors/unredacted-errors.ts";
import { getHelmOpName, readSourceName } from "./helm-op.ts";
import { readGitValuesScope } from "./helm-values.ts";
import { readMetadata } from "./metadata.ts";
import { readBundleChartVersion } from "./project-helm-op.ts";
import { type RawObject, isTrue, toName, toNumber, toObject, toStringMap, parseTimeMs } from "./raw-value.ts";
import type { BundleRecord } from "./bundle-record.ts";
import { readSourceLabels } from "./source-labels.ts";
import { readStageTargets } from "./stage-targets.ts";
import { readHeldBackClusters } from "./held-back.ts";

/** What a Bundle's files show. */
export type BundleContent = Pick<
  BundleRecord,
  "versions" | "digests" | "taggedImage" | "isConfiguration" | "below" | "ownFiles" | "jobImages" | "secretAccess"
>;
export type BundleContentReader = (bundle: RawObject) => BundleContent;

/** A Bundle that belongs to a GitRepo or a HelmOp; null for other Bundles, which have no commit. */
export function projectBundle(
  object: RawObject,
  { readContent }: { readonly readContent?: BundleContentReader | undefined },
): BundleRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const gitRepoName = readSourceName(metadata.labels);
  if (gitRepoName === "") return null;
  const spec = toObject(object["spec"]);
  const status = toObject(object["status"]);
  const gitValues = readGitValuesScope(spec);
  const forceSyncGeneration = toNumber(spec["forceSyncGeneration"]);
  return {
    kind: "Bundle",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    gitRepoName,
    ...(getHelmOpName(gitRepoName) === null
      ? { commit: toName(metadata.labels["fleet.cattle.io/commit"]) }
      : readBundleChartVersion(spec)),
    ...readUserLabels(metadata.labels),
    ...readSourceLabels(metadata.labels),
    ...readContent?.(object),
    ...readContentId(status, metadata.generation),
    ...readHelmRelease(spec),
    ...readStageTargets(spec),
    ...(gitValues !== undefined && { gitValues }),
    ...(isTrue(spec["keepResources"]) && { keepsResources: true }),
    deleting: metadata.deleting,
    ...(metadata.deleting && { deletionMs: parseTimeMs(toObject(object["metadata"])["deletionTimestamp"]) }),
    ...(forceSyncGeneration > 0 && { forceSyncGeneration }),
    generation: metadata.generation,
    observedGeneration: toNumber(status["observedGeneration"]),
    paused: isTrue(spec["paused"]),
    heldBack: readHeldBackClusters({ spec, status }),
    desiredReady: toNumber(toObject(status["summary"])["desiredReady"]),
    correctsDrift: isTrue(toObject(spec["correctDrift"])["enabled"]),
    ...readErrors((mayQuoteSecret) => ({
      ready: readCondition(status, "Ready", newErrorSource("bundle", object, mayQuoteSecret)),
    })),
    ...(takesValuesFromSecret(spec) && { hasSecretValues: true }),
    shard: metadata.shard,
  };
}

/** The length of a content's name, which Fleet cuts to fit a label. */
const contentIdLength = 63;

/** The status has the hash of earlier files until Fleet has processed the spec. */
function readContentId(status: RawObject, generation: number): Pick<BundleRecord, "contentId"> {
  const sum = toName(status["resourcesSha256Sum"]);
  if (sum === "" || toNumber(status["observedGeneration"]) !== generation) return {};
  return { contentId: `s-${sum}`.slice(0, contentIdLength) };
}

export function readHelmRelease(spec: RawObject): Pick<BundleRecord, "releaseName" | "releaseNamespace"> {
  const toValidName = (value: unknown) => (/^[a-z0-9][a-z0-9.-]{0,62}$/.test(toName(value)) ? toName(value) : "");
  const releaseName = toValidName(toObject(spec["helm"])["releaseName"]);
  const releaseNamespace = toValidName(spec["namespace"] || spec["defaultNamespace"]);
  return { ...(releaseName !== "" && { releaseName }), ...(releaseNamespace !== "" && { releaseNamespace }) };
}

/** The number of a Bundle's labels that are kept. They are stored, so that a filter can read them after the Bundle is deleted. */
const labelsMax = 20;

/** Fleet's and Rancher's labels are omitted, because one of them changes with every commit. */
function readUserLabels(labels: RawObject): Pick<BundleRecord, "labels"> {
  const userLabels = Object.entries(toStringMap(labels)).filter(([name]) => !/(?:^|\.)cattle\.io\//.test(name));
  return userLabels.length === 0 ? {} : { labels: Object.fromEntries(userLabels.slice(0, labelsMax)) };
}
