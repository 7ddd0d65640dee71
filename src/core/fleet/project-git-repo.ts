import { getUserAnnotations } from "./annotations.ts";
import { readConditionMs, readCondition } from "./condition.ts";
import { newErrorSource } from "./errors/error-source.ts";
import { readMetadata } from "./metadata.ts";
import { readGitRepoFolders } from "./project-paths.ts";
import {
  type RawObject,
  parseGoDurationMs,
  isTrue,
  toName,
  toNumber,
  toObject,
  toStringMap,
  parseTimeMs,
  toSafeUrl,
} from "./raw-value.ts";
import type { GitRepoRecord } from "./record.ts";

/** Fleet's default (fleet-facts §1.1). */
const pollingIntervalDefaultMs = 15_000;
const secretFields = ["clientSecretName", "helmSecretName", "helmSecretNameForPaths", "ociRegistrySecret", "webhookSecret"];

/** A GitRepo of `fleet.cattle.io/v1alpha1`; null if it has no identity. */
export function projectGitRepo(object: RawObject, resource = "gitrepo"): GitRepoRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const spec = toObject(object["spec"]);
  const status = toObject(object["status"]);
  const pollingMs = parseGoDurationMs(spec["pollingInterval"]);
  // Only an agent reads `valuesFrom`, so neither a poll nor a Job can quote it.
  const source = newErrorSource(resource, object, false);
  const folders = readGitRepoFolders(spec);
  const secretNames = secretFields.flatMap((it) => toName(spec[it]) || []);
  return {
    kind: "GitRepo",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    labels: toStringMap(metadata.labels),
    annotations: getUserAnnotations(metadata),
    suspended: metadata.annotations["signalman.dev/suspend"] === "true",
    creationMs: metadata.creationMs,
    deleting: metadata.deleting,
    generation: metadata.generation,
    repo: toSafeUrl(spec["repo"]),
    branch: toName(spec["branch"]),
    revision: toName(spec["revision"]),
    ...(folders.length > 0 && { folders }),
    ...(secretNames.length > 0 && { secretNames }),
    paused: isTrue(spec["paused"]),
    pollingDisabled: isTrue(spec["disablePolling"]),
    pollingIntervalMs: pollingMs > 0 ? pollingMs : pollingIntervalDefaultMs,
    forceSyncGeneration: toNumber(spec["forceSyncGeneration"]),
    shard: metadata.shard,
    hasDeployments: toNumber(toObject(status["summary"])["desiredReady"]) > 0,
    commit: toName(status["commit"]),
    observedGeneration: toNumber(status["observedGeneration"]),
    updateGeneration: toNumber(status["updateGeneration"]),
    gitJobStatus: toName(status["gitJobStatus"]),
    pollingCommit: toName(status["pollingCommit"]),
    webhookCommit: toName(status["webhookCommit"]),
    lastPollingMs: parseTimeMs(status["lastPollingTriggered"]),
    lastWebhookMs: parseTimeMs(status["lastWebhookTime"]),
    accepted: readCondition(status, "Accepted", source),
    stalled: readCondition(status, "Stalled", source),
    gitPolling: readCondition(status, "GitPolling", source),
    gitPollingMs: readConditionMs(status, "GitPolling"),
    // `Ready` repeats the errors of the GitRepo's bundles, and any of them may use a Secret.
    ready: readCondition(status, "Ready", { ...source, mayQuoteSecret: true }),
  };
}
