import { sumUtf8Bytes } from "../../../src/core/delivery/storage/delivery-write.ts";
import { fromDeliveryObject } from "../../../src/kubernetes/delivery-object.ts";
import type { KubernetesObject } from "../../../src/kubernetes/kubernetes-object.ts";
import type { Save } from "../../../simulator/simulation/ledger.ts";

/** Converts a Delivery that was just observed on the API server into the entry that the checkers read. */
export function toSave(delivery: KubernetesObject): Save {
  const { name, spec } = fromDeliveryObject(delivery);
  const ms = Date.now();
  return {
    kind: "save",
    ms,
    sinceMs: ms,
    isLate: false,
    shard: "",
    name,
    bytes: sumUtf8Bytes(spec.streams),
    streams: spec.streams,
  };
}
