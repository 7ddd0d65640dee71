import { type RawObject, nameOf, objectOf } from "../../core/fleet/raw-value.ts";
import { type Workload, fieldOf, isObserved, objectsAt, workloadKinds } from "../../core/workloads/workload.ts";
import type { KubernetesClient, RequestOptions } from "../client.ts";
import { type KubernetesResource, resourcePath } from "../resource-path.ts";

/** A DaemonSet can have thousands of Pods. One page shows what is wrong with a new revision. */
const listedMax = 200;
const replicaSets = { group: "apps", version: "v1", plural: "replicasets" };

export type ClusterClient = Pick<KubernetesClient, "get" | "list">;

export interface Reading {
  readonly client: ClusterClient;
  readonly options: RequestOptions;
}

export function getWorkload(workload: Workload, { client, options }: Reading): Promise<unknown> {
  return client.get(resourcePath(workloadKinds[workload.kind], workload), options);
}

/** The Pods of a workload's newest revision. The old ones may still have the fault that the commit fixes. */
export async function newPods(workload: Workload, reading: Reading): Promise<readonly unknown[]> {
  const object = await getWorkload(workload, reading);
  if (workload.kind === "Pod") return [object];
  if (workload.kind === "CronJob" || !isObserved(object)) return [];
  const owned = async (resource: KubernetesResource, owner: unknown, labels: RawObject = {}) => {
    const selected = Object.entries({ ...objectOf(fieldOf(owner, "spec.selector.matchLabels")), ...labels });
    const query = { limit: listedMax, labelSelector: selected.map(([name, value]) => `${name}=${nameOf(value)}`).join() };
    const items: unknown[] = [];
    const path = resourcePath(resource, { namespace: workload.namespace });
    await reading.client.list(path, { ...reading.options, query, onItem: (it) => items.push(it) });
    // A selector can match the Pods of another app.
    return items.filter((it) =>
      objectsAt(it, "metadata.ownerReferences").some(({ uid }) => uid === fieldOf(owner, "metadata.uid")),
    );
  };
  switch (workload.kind) {
    case "Deployment": {
      // A paused Deployment makes no ReplicaSet for its new template.
      if (fieldOf(object, "spec.paused") === true) return [];
      const revisionOf = (it: unknown) => annotationOf(it, "deployment.kubernetes.io/revision");
      const newest = (await owned(replicaSets, object)).find((it) => revisionOf(it) === revisionOf(object));
      return newest === undefined ? [] : await owned(workloadKinds.Pod, newest);
    }
    case "StatefulSet":
      return await owned(workloadKinds.Pod, object, { "controller-revision-hash": fieldOf(object, "status.updateRevision") });
    case "DaemonSet":
      return await owned(workloadKinds.Pod, object, {
        "pod-template-generation": annotationOf(object, "deprecated.daemonset.template.generation"),
      });
    case "Job":
      return await owned(workloadKinds.Pod, object);
  }
}

function annotationOf(object: unknown, name: string): unknown {
  return objectOf(fieldOf(object, "metadata.annotations"))[name];
}
