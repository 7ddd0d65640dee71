import { sanitizeLegacySentence } from "../core/legacy/error-texts.ts";
import { shortenSha } from "../core/message/sentences/names.ts";
import { type StoredHistory, toHistoryName, toReaderHistory } from "../core/history/stored-history.ts";
import { type KubernetesObject, toKubernetesTime } from "./kubernetes-object.ts";
import { type UnpackedRollouts, packRollouts, unpackRollouts } from "./packed-rollouts.ts";
import { rolloutHistorySpecSchema } from "./rollout-history-schema.ts";
import { packBundleHistories, unpackBundleHistories } from "./packed-bundles.ts";

/** With these three, a metadata-only list shows which histories a shard must read. */
export const historyShardLabel = "signalman.dev/shard";
export const historyEndAnnotation = "signalman.dev/ended";
export const historyGrantAnnotation = "signalman.dev/granted";
/** NAMESPACE/NAME of the writer's Lease. Readers use it to check whether the history is still updated. */
export const historyLeaseAnnotation = "signalman.dev/lease";
/** A history without this has an earlier version's raw errors, which `kubectl get` shows until it is written again. */
export const errorsReadAnnotation = "signalman.dev/errors-read";

/**
 * Converts a history to an object of the CRD `rollouthistories.signalman.dev`. The rollouts are one compressed text: as fields,
 * they would make the API server decode, check and send ten times the bytes for each list.
 */
export function toHistoryObject(stored: StoredHistory, shard = "") {
  const { namespace, rollouts, bundles, isGranted, lease, ...fields } = stored.history;
  const { last, unkeptMs } = stored;
  const { running, current } = toReaderHistory(stored);
  const summary = {
    runs: running === undefined ? "" : shortenSha(running.commit),
    state: current.state,
    clusters: `${current.clusters.ready}/${current.clusters.total}`,
    since: toKubernetesTime(current.sinceMs),
    cause: current.cause,
  };
  const endedMs = fields.deletedMs ?? unkeptMs;
  return {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "RolloutHistory",
    metadata: {
      namespace,
      name: toHistoryName(fields),
      labels: { [historyShardLabel]: shard },
      annotations: {
        ...(endedMs !== undefined && { [historyEndAnnotation]: toKubernetesTime(endedMs) }),
        ...(isGranted && { [historyGrantAnnotation]: "true" }),
        ...(lease !== undefined && { [historyLeaseAnnotation]: lease }),
        [errorsReadAnnotation]: "true",
      },
    },
    spec: {
      ...fields,
      summary,
      last,
      unkeptMs,
      rollouts: packRollouts(rollouts),
      bundles: bundles && packBundleHistories(bundles),
    },
  };
}

/**
 * Reads an object; null if it is not a valid history, for example after a manual edit. Its rollouts are unpacked on first access,
 * because the status table does not need them. If they cannot be unpacked, there are none.
 */
export function fromHistoryObject({ metadata, spec }: Pick<KubernetesObject, "spec"> & WithMetadata): StoredHistory | null {
  const { data } = rolloutHistorySpecSchema.safeParse(spec);
  if (data === undefined) return null;
  const { rollouts: packed, bundles, summary: _summary, last, unkeptMs, ...fields } = data;
  let unpacked: UnpackedRollouts | undefined;
  const unpack = () => (unpacked ??= unpackRollouts(packed));
  const { current } = fields;
  const history = {
    namespace: metadata.namespace ?? "",
    ...fields,
    ...(metadata.annotations?.[historyGrantAnnotation] === "true" && { isGranted: true as const }),
    current: current.cause === "" || unpack().errorsRead ? current : { ...current, cause: sanitizeLegacySentence(current.cause) },
    ...(bundles !== undefined && { bundles: unpackBundleHistories(bundles) }),
    get rollouts() {
      return unpack().rollouts;
    },
  };
  return { history, last, unkeptMs };
}

interface WithMetadata {
  readonly metadata: { readonly namespace?: string; readonly annotations?: Readonly<Record<string, string>> };
}
