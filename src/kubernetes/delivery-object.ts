import type { DeliveryDocument, DeliverySpec } from "../core/delivery/stream/delivery-document.ts";
import { toObject } from "../core/fleet/raw-value.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";

/** Holds the nonce of the write that produced the stored object. */
const writeAnnotation = "signalman.dev/write";
const shardLabel = "signalman.dev/shard";
const installationLabel = "signalman.dev/installation";

/** Selects the Deliveries of one shard. */
export function getShardSelector(shard: string): string {
  return `${shardLabel}=${shard}`;
}

/** Selects the Deliveries of all other shards. */
export function getOtherShardsSelector(shard: string): string {
  return `${shardLabel}!=${shard}`;
}

export interface DeliveryWrite {
  /** Unique for each write. If the response is lost, the nonce shows whether the write took effect. */
  readonly nonce: string;
  /** The version that is to be replaced; "" for a new object. */
  readonly resourceVersion: string;
  /** `Installation.id`. */
  readonly installation: string;
}

/** Converts a document to an object of the CRD `deliveries.signalman.dev`. */
export function toDeliveryObject({ namespace, name, spec }: DeliveryDocument, write: DeliveryWrite) {
  const { nonce, resourceVersion, installation } = write;
  return {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Delivery",
    metadata: {
      namespace,
      name,
      labels: { [shardLabel]: spec.shard, [installationLabel]: installation },
      annotations: { [writeAnnotation]: nonce },
      ...(resourceVersion === "" ? {} : { resourceVersion }),
    },
    spec,
  };
}

/** The id of the installation that wrote the object; "" if it was written by a release that stored none. */
export function getInstallationId({ metadata }: KubernetesObject): string {
  return metadata.labels?.[installationLabel] ?? "";
}

export function getWriteNonce({ metadata }: KubernetesObject): string {
  return metadata.annotations?.[writeAnnotation] ?? "";
}

/**
 * Reads the document from an object. Invalid fields, for example after a manual edit, count as empty. A Delivery is only
 * bookkeeping: an unreadable Delivery resets the baseline of its streams, as deleting it would.
 */
export function fromDeliveryObject({ metadata, spec }: KubernetesObject): DeliveryDocument {
  const fields = toObject(spec);
  const notification = toObject(fields["notification"]);
  const { streams } = fields;
  const document: DeliverySpec = {
    notification: {
      kind: notification["kind"] === "ClusterNotification" ? "ClusterNotification" : "Notification",
      namespace: toText(notification["namespace"]),
      name: toText(notification["name"]),
    },
    destination: toText(fields["destination"]),
    shard: toText(fields["shard"]),
    part: toNumber(fields["part"]),
    pending: toNumber(fields["pending"]),
    failing: toNumber(fields["failing"]),
    abandoned: toNumber(fields["abandoned"]),
    streamCount: toNumber(fields["streamCount"]),
    lastSentTime: toText(fields["lastSentTime"]),
    lastError: toText(fields["lastError"]),
    streams: Array.isArray(streams) ? streams.filter((it) => typeof it === "string") : [],
  };
  return { namespace: metadata.namespace ?? "", name: metadata.name, spec: document };
}

function toText(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function toNumber(value: unknown): number {
  return typeof value === "number" && Number.isFinite(value) ? value : 0;
}
