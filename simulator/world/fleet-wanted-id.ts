import { manifestId, sha256 } from "./fleet-content.ts";
import type { BundleState } from "./fleet-model.ts";

/** `manifestID:hash of the options`. The options include forceSync, so a forced sync changes every ID. */
export function wantedId({ manifest, forceSyncGeneration, gitRepo }: BundleState): string {
  return `${manifestId(manifest)}:${sha256(`${gitRepo.name}/${forceSyncGeneration}`)}`;
}
