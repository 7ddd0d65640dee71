import { conditionOf } from "./condition.ts";
import { sourceOf } from "./errors/error-source.ts";
import { helmOpNameOf, sourceNameOf } from "./helm-op.ts";
import { gitValuesOf } from "./helm-values.ts";
import { readMetadata } from "./metadata.ts";
import { bundleVersionOf } from "./project-helm-op.ts";
import { type RawObject, flagOf, nameOf, numberOf, objectOf } from "./raw-value.ts";
import type { BundleRecord } from "./record.ts";
import { sourceLabelsOf } from "./source-labels.ts";
import type { BundleVersions } from "./version.ts";
import { withheldOf } from "./withheld.ts";

export type VersionsOf = (bundle: RawObject) => BundleVersions | undefined;

/** A Bundle that belongs to a GitRepo or a HelmOp; null for other Bundles, which have no commit. */
export function projectBundle(
  object: RawObject,
  { versionsOf, isFed }: { readonly versionsOf?: VersionsOf | undefined; readonly isFed: boolean },
): BundleRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const gitRepoName = sourceNameOf(metadata.labels);
  if (gitRepoName === "") return null;
  const spec = objectOf(object["spec"]);
  const status = objectOf(object["status"]);
  const [versions, gitValues] = [versionsOf?.(object), gitValuesOf(spec)];
  return {
    kind: "Bundle",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    gitRepoName,
    ...(helmOpNameOf(gitRepoName) === null
      ? { commit: nameOf(metadata.labels["fleet.cattle.io/commit"]) }
      : bundleVersionOf(spec)),
    ...sourceLabelsOf(metadata.labels),
    ...(versions !== undefined && { versions }),
    ...(gitValues !== undefined && { gitValues }),
    ...(flagOf(spec["keepResources"]) && { keepsResources: true }),
    deleting: metadata.deleting,
    generation: metadata.generation,
    observedGeneration: numberOf(status["observedGeneration"]),
    paused: flagOf(spec["paused"]),
    withheld: withheldOf({ spec, status }),
    desiredReady: numberOf(objectOf(status["summary"])["desiredReady"]),
    correctsDrift: flagOf(objectOf(spec["correctDrift"])["enabled"]),
    ready: conditionOf(status, "Ready", sourceOf("bundle", object, isFed)),
    shard: metadata.shard,
  };
}
