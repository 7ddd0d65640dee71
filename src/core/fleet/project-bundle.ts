import { conditionOf } from "./condition.ts";
import { sourceOf } from "./errors/error-source.ts";
import { helmOpNameOf, sourceNameOf } from "./helm-op.ts";
import { gitValuesOf } from "./helm-values.ts";
import { readMetadata } from "./metadata.ts";
import { bundleVersionOf } from "./project-helm-op.ts";
import { type RawObject, flagOf, nameOf, numberOf, objectOf, textsOf, timeMsOf } from "./raw-value.ts";
import type { BundleRecord } from "./record.ts";
import { sourceLabelsOf } from "./source-labels.ts";
import { stageTargetsOf } from "./stage-targets.ts";
import { heldBackOf } from "./held-back.ts";

/** What a Bundle's files show. */
export type BundleContent = Pick<
  BundleRecord,
  "versions" | "digests" | "taggedImage" | "isConfiguration" | "below" | "ownFiles" | "jobImages"
>;
export type ContentOf = (bundle: RawObject) => BundleContent;

/** A Bundle that belongs to a GitRepo or a HelmOp; null for other Bundles, which have no commit. */
export function projectBundle(
  object: RawObject,
  { contentOf, hasSecretValues }: { readonly contentOf?: ContentOf | undefined; readonly hasSecretValues: boolean },
): BundleRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const gitRepoName = sourceNameOf(metadata.labels);
  if (gitRepoName === "") return null;
  const spec = objectOf(object["spec"]);
  const status = objectOf(object["status"]);
  const gitValues = gitValuesOf(spec);
  const forceSyncGeneration = numberOf(spec["forceSyncGeneration"]);
  return {
    kind: "Bundle",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    gitRepoName,
    ...(helmOpNameOf(gitRepoName) === null
      ? { commit: nameOf(metadata.labels["fleet.cattle.io/commit"]) }
      : bundleVersionOf(spec)),
    ...writtenLabelsOf(metadata.labels),
    ...sourceLabelsOf(metadata.labels),
    ...contentOf?.(object),
    ...releaseOf(spec),
    ...stageTargetsOf(spec),
    ...(gitValues !== undefined && { gitValues }),
    ...(flagOf(spec["keepResources"]) && { keepsResources: true }),
    deleting: metadata.deleting,
    ...(metadata.deleting && { deletionMs: timeMsOf(objectOf(object["metadata"])["deletionTimestamp"]) }),
    ...(forceSyncGeneration > 0 && { forceSyncGeneration }),
    generation: metadata.generation,
    observedGeneration: numberOf(status["observedGeneration"]),
    paused: flagOf(spec["paused"]),
    heldBack: heldBackOf({ spec, status }),
    desiredReady: numberOf(objectOf(status["summary"])["desiredReady"]),
    correctsDrift: flagOf(objectOf(spec["correctDrift"])["enabled"]),
    ready: conditionOf(status, "Ready", sourceOf("bundle", object, hasSecretValues)),
    shard: metadata.shard,
  };
}

export function releaseOf(spec: RawObject): Pick<BundleRecord, "releaseName" | "releaseNamespace"> {
  const plainName = (value: unknown) => (/^[a-z0-9][a-z0-9.-]{0,62}$/.test(nameOf(value)) ? nameOf(value) : "");
  const releaseName = plainName(objectOf(spec["helm"])["releaseName"]);
  const releaseNamespace = plainName(spec["namespace"] || spec["defaultNamespace"]);
  return { ...(releaseName !== "" && { releaseName }), ...(releaseNamespace !== "" && { releaseNamespace }) };
}

/** The number of a Bundle's labels that are kept. They are stored, so that a filter can read them after the Bundle is deleted. */
const labelsMax = 20;

/** The labels that people wrote. Fleet's and Rancher's labels are left out: one of them changes with every commit. */
function writtenLabelsOf(labels: RawObject): Pick<BundleRecord, "labels"> {
  const written = Object.entries(textsOf(labels)).filter(([name]) => !/(?:^|\.)cattle\.io\//.test(name));
  return written.length === 0 ? {} : { labels: Object.fromEntries(written.slice(0, labelsMax)) };
}
