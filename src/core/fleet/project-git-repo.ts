import { annotationsOf } from "./annotations.ts";
import { conditionMs, conditionOf } from "./condition.ts";
import { sourceOf } from "./errors/error-source.ts";
import { readMetadata } from "./metadata.ts";
import { pathsOf } from "./project-paths.ts";
import { type RawObject, durationMsOf, flagOf, nameOf, numberOf, objectOf, textsOf, timeMsOf, urlOf } from "./raw-value.ts";
import type { GitRepoRecord } from "./record.ts";

/** Fleet's default (fleet-facts §1.1). */
const pollingIntervalDefaultMs = 15_000;
const secretFields = ["clientSecretName", "helmSecretName", "helmSecretNameForPaths", "ociRegistrySecret", "webhookSecret"];

/** A GitRepo of `fleet.cattle.io/v1alpha1`; null if it has no identity. */
export function projectGitRepo(object: RawObject, resource = "gitrepo"): GitRepoRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const spec = objectOf(object["spec"]);
  const status = objectOf(object["status"]);
  const pollingMs = durationMsOf(spec["pollingInterval"]);
  // Only an agent reads `valuesFrom`, so neither a poll nor a Job can quote it.
  const source = sourceOf(resource, object, false);
  const paths = pathsOf(spec);
  const secretNames = secretFields.flatMap((it) => nameOf(spec[it]) || []);
  return {
    kind: "GitRepo",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    labels: textsOf(metadata.labels),
    annotations: annotationsOf(metadata),
    suspended: metadata.annotations["signalman.dev/suspend"] === "true",
    creationMs: metadata.creationMs,
    deleting: metadata.deleting,
    generation: metadata.generation,
    repo: urlOf(spec["repo"]),
    branch: nameOf(spec["branch"]),
    revision: nameOf(spec["revision"]),
    ...(paths.length > 0 && { paths }),
    ...(secretNames.length > 0 && { secretNames }),
    paused: flagOf(spec["paused"]),
    pollingDisabled: flagOf(spec["disablePolling"]),
    pollingIntervalMs: pollingMs > 0 ? pollingMs : pollingIntervalDefaultMs,
    forceSyncGeneration: numberOf(spec["forceSyncGeneration"]),
    shard: metadata.shard,
    hasDeployments: numberOf(objectOf(status["summary"])["desiredReady"]) > 0,
    commit: nameOf(status["commit"]),
    observedGeneration: numberOf(status["observedGeneration"]),
    updateGeneration: numberOf(status["updateGeneration"]),
    gitJobStatus: nameOf(status["gitJobStatus"]),
    pollingCommit: nameOf(status["pollingCommit"]),
    webhookCommit: nameOf(status["webhookCommit"]),
    lastPollingMs: timeMsOf(status["lastPollingTriggered"]),
    lastWebhookMs: timeMsOf(status["lastWebhookTime"]),
    accepted: conditionOf(status, "Accepted", source),
    stalled: conditionOf(status, "Stalled", source),
    gitPolling: conditionOf(status, "GitPolling", source),
    gitPollingMs: conditionMs(status, "GitPolling"),
    // `Ready` repeats the errors of the GitRepo's bundles, and any of them may use a Secret.
    ready: conditionOf(status, "Ready", { ...source, mayQuoteSecret: true }),
  };
}
