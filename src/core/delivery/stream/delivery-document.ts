import type { NotificationIdentity } from "../../notification/rule.ts";

/**
 * A stored `Delivery`: streams of one Notification × destination × GitRepo namespace × shard, up to `deliveryBytesMax`.
 * The columns of `kubectl get deliveries` are separate fields. Only core/delivery reads `streams`.
 */
export interface DeliveryDocument {
  readonly namespace: string;
  /** `<notification>-<destination>-<8 hex of a hash>-<part>`, ≤ 63 characters. */
  readonly name: string;
  readonly spec: DeliverySpec;
}

export interface DeliverySpec {
  readonly notification: NotificationIdentity;
  readonly destination: string;
  readonly shard: string;
  readonly part: number;
  readonly pending: number;
  readonly failing: number;
  /** The number of messages that were abandoned: retried for too long, or dropped from a full queue. */
  readonly abandoned: number;
  readonly streamCount: number;
  /** ISO 8601; "" if nothing was sent. */
  readonly lastSentTime: string;
  readonly lastError: string;
  /** One JSON text per stream, opaque to the store and the schema. See storage/stored-stream.ts. */
  readonly streams: readonly string[];
}
