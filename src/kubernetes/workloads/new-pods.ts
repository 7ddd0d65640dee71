import { type RawObject, toName, toObject } from "../../core/fleet/raw-value.ts";
import { type Workload, getField, isWorkloadObserved, getObjectsAt, workloadKinds } from "../../core/workloads/workload.ts";
import type { KubernetesClient, RequestOptions } from "../client.ts";
import { type KubernetesResource, toResourcePath } from "../resource-path.ts";

/** A DaemonSet can have thousands of Pods. One page shows what is wrong with a new revision. */
const listedMax = 200;
const replicaSets = { group: "apps", version: "v1", plural: "replicasets" };

export type ClusterClient = Pick<KubernetesClient, "get" | "list">;

export interface WorkloadRequestContext {
  readonly client: ClusterClient;
  readonly options: RequestOptions;
}

export function getWorkload(workload: Workload, { client, options }: WorkloadRequestContext): Promise<unknown> {
  return client.get(toResourcePath(workloadKinds[workload.kind], workload), options);
}

/** The Pods of a workload's newest revision. Older Pods may still have the problem that the commit fixes. */
export async function listNewestPods(workload: Workload, context: WorkloadRequestContext): Promise<readonly unknown[]> {
  const object = await getWorkload(workload, context);
  if (workload.kind === "Pod") return [object];
  if (workload.kind === "CronJob" || !isWorkloadObserved(object)) return [];
  const listOwned = async (resource: KubernetesResource, owner: unknown, labels: RawObject = {}) => {
    const selected = Object.entries({ ...toObject(getField(owner, "spec.selector.matchLabels")), ...labels });
    const query = { limit: listedMax, labelSelector: selected.map(([name, value]) => `${name}=${toName(value)}`).join() };
    const items: unknown[] = [];
    const path = toResourcePath(resource, { namespace: workload.namespace });
    await context.client.list(path, { ...context.options, query, onItem: (it) => items.push(it) });
    // A selector can match the Pods of another app.
    return items.filter((it) =>
      getObjectsAt(it, "metadata.ownerReferences").some(({ uid }) => uid === getField(owner, "metadata.uid")),
    );
  };
  switch (workload.kind) {
    case "Deployment": {
      // A paused Deployment creates no ReplicaSet for its new template.
      if (getField(object, "spec.paused") === true) return [];
      const getRevision = (it: unknown) => getAnnotation(it, "deployment.kubernetes.io/revision");
      const newest = (await listOwned(replicaSets, object)).find((it) => getRevision(it) === getRevision(object));
      return newest === undefined ? [] : await listOwned(workloadKinds.Pod, newest);
    }
    case "StatefulSet":
      return await listOwned(workloadKinds.Pod, object, {
        "controller-revision-hash": getField(object, "status.updateRevision"),
      });
    case "DaemonSet":
      return await listOwned(workloadKinds.Pod, object, {
        "pod-template-generation": getAnnotation(object, "deprecated.daemonset.template.generation"),
      });
    case "Job":
      return await listOwned(workloadKinds.Pod, object);
  }
}

function getAnnotation(object: unknown, name: string): unknown {
  return toObject(getField(object, "metadata.annotations"))[name];
}
