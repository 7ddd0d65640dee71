import { projectObject } from "../../core/fleet/project.ts";
import type { RawObject } from "../../core/fleet/raw-value.ts";
import type { FleetObjectKind, FleetRecord } from "../../core/fleet/record.ts";
import type { DeliveryDocument } from "../../core/delivery/stream/delivery-document.ts";
import { fromDeliveryObject } from "../../kubernetes/delivery-object.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import type { KubernetesObject } from "../../kubernetes/kubernetes-object.ts";
import type { KubernetesResource } from "../../kubernetes/resource-path.ts";
import { resources } from "../../kubernetes/resources.ts";
import { readSecretAccess } from "../../kubernetes/versions/secret-access.ts";
import { listFleetKinds } from "../../kubernetes/watch-fleet.ts";

export type ReadKind = FleetObjectKind | "Notification" | "ClusterNotification" | "Delivery";

/** Fleet's objects and Signalman's, as far as the user may read them. */
export interface FleetObjects {
  /** The Clusters come first. */
  readonly records: readonly FleetRecord[];
  readonly notifications: readonly RawObject[];
  readonly deliveries: readonly DeliveryDocument[];
  /** The kinds that the user may not list at all. */
  readonly forbiddenKinds: ReadonlySet<ReadKind>;
  /** True if a kind could be listed only in the user's own namespace. */
  readonly isNamespaceOnly: boolean;
}

interface ReadOptions {
  /** Where a kind is listed if the user may not list it in all namespaces. */
  readonly namespace: string;
  /** False if the cluster does not have Signalman's CRDs. */
  readonly hasOwnKinds: boolean;
  /** Called with the number of objects read so far, after each `progressEvery` of them. */
  readonly onProgress: (count: number) => void;
}

/** A typical fleet has fewer objects, and shows no progress. */
const progressEvery = 5_000;

/** These kinds are not in the namespaces of the GitRepos. */
const nonWorkspaceKinds: ReadonlySet<ReadKind> = new Set(["BundleDeployment", "ClusterNotification"]);

/**
 * Reads each kind once. Fleet's objects are reduced to records as they arrive. Throws KubernetesError, except if access is
 * denied.
 */
export async function readFleetObjects(
  reader: UserReader,
  { namespace, hasOwnKinds, onProgress }: ReadOptions,
): Promise<FleetObjects> {
  const read = { records: [] as FleetRecord[], notifications: [] as RawObject[], deliveries: [] as DeliveryDocument[] };
  const forbiddenKinds = new Set<ReadKind>();
  let count = 0;
  let isNamespaceOnly = false;
  const list = async (kind: ReadKind, resource: KubernetesResource, onObject: (object: RawObject) => unknown) => {
    if (!hasOwnKinds && resource.group === resources.notifications.group) return;
    // The filter passes on each object and keeps none, so that no list is held in memory.
    const filter = (object: RawObject) => {
      onObject(object);
      count += 1;
      if (count % progressEvery === 0) onProgress(count);
      return false;
    };
    if ((await reader.list(resource, { filter })) !== forbidden) return;
    if (nonWorkspaceKinds.has(kind) || (await reader.list(resource, { namespace, filter })) === forbidden)
      forbiddenKinds.add(kind);
    else isNamespaceOnly = true;
  };
  const listFleetKind = ({ kind, resource }: ReturnType<typeof listFleetKinds>[number]) =>
    list(kind, resource, (object) => {
      const record = projectObject(object, { kind, readContent: readSecretAccess });
      if (record !== null) read.records.push(record);
    });
  // The first kind is Cluster, whose records must come before the others.
  const [first, ...others] = listFleetKinds();
  if (first !== undefined) await listFleetKind(first);
  await Promise.all([
    ...others.map(listFleetKind),
    list("Notification", resources.notifications, (it) => read.notifications.push({ ...it, kind: "Notification" })),
    list("ClusterNotification", resources.clusterNotifications, (it) =>
      read.notifications.push({ ...it, kind: "ClusterNotification" }),
    ),
    list("Delivery", resources.deliveries, (it) => read.deliveries.push(fromDeliveryObject(it as unknown as KubernetesObject))),
  ]);
  return { ...read, forbiddenKinds, isNamespaceOnly };
}
