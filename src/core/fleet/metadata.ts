import { type RawObject, toName, toNumber, toObject, parseTimeMs } from "./raw-value.ts";

/** The part of `metadata` that every kind shares. */
export interface Metadata {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly generation: number;
  readonly creationMs: number;
  readonly deleting: boolean;
  readonly labels: RawObject;
  readonly annotations: RawObject;
  readonly ownerReferences: unknown;
  /** Fleet's label `fleet.cattle.io/shard-ref`. */
  readonly shard: string;
}

/** null if the object has no identity: its uid, name or namespace is missing. */
export function readMetadata(object: RawObject): Metadata | null {
  const metadata = toObject(object["metadata"]);
  const uid = toName(metadata["uid"]);
  const namespace = toName(metadata["namespace"]);
  const name = toName(metadata["name"]);
  if (uid === "" || namespace === "" || name === "") return null;
  const labels = toObject(metadata["labels"]);
  return {
    uid,
    namespace,
    name,
    generation: toNumber(metadata["generation"]),
    creationMs: parseTimeMs(metadata["creationTimestamp"]),
    deleting: metadata["deletionTimestamp"] !== undefined && metadata["deletionTimestamp"] !== null,
    labels,
    annotations: toObject(metadata["annotations"]),
    ownerReferences: metadata["ownerReferences"],
    shard: toName(labels["fleet.cattle.io/shard-ref"]),
  };
}
