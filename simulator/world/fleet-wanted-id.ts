import { manifestId, releaseOn, sha256 } from "./fleet-content.ts";
import type { BundleState, ClusterState } from "./fleet-model.ts";

/** `manifestID:hash of the cluster's options`. The options include forceSync, so a forced sync changes every ID. */
export function wantedId(bundle: BundleState, { labels }: ClusterState): string {
  const { manifest, forceSyncGeneration, gitRepo, spec } = bundle;
  const values = `${(spec["valuesHash"] as string | undefined) ?? ""}${releaseOn(bundle, labels).values}`;
  return `${manifestId(manifest)}:${sha256(`${gitRepo.name}/${forceSyncGeneration}${values}`)}`;
}
