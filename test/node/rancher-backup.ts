import { join } from "node:path";
import { type Manifest, readManifests } from "../e2e/servers/control-plane/apply.ts";
import { get, root, shell } from "./cluster.ts";

/** The fields that Signalman's ResourceSet uses. This file simulates rancher-backup, which reads them. */
interface ResourceSet {
  readonly resourceSelectors: readonly Selector[];
  readonly controllerReferences: readonly { readonly resource: string; readonly namespace: string; readonly name: string }[];
}

interface Selector {
  readonly kinds: readonly string[];
  readonly namespaces?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly labelSelectors?: { readonly matchLabels: Readonly<Record<string, string>> };
}

const [resourceSet] = (await readManifests(join(root, "deploy/rancher-backup.yaml"))) as unknown as [ResourceSet];

/** The objects that the ResourceSet selects, without the fields that are specific to this cluster. */
export async function backUp(): Promise<readonly Manifest[]> {
  const objects = (await Promise.all(resourceSet.resourceSelectors.map(select))).flat();
  const dropped = { uid: undefined, resourceVersion: undefined, creationTimestamp: undefined };
  for (const { metadata } of objects) Object.assign(metadata, dropped);
  return objects;
}

async function select({ kinds, namespaces, resourceNames, labelSelectors }: Selector): Promise<readonly Manifest[]> {
  const labels = Object.entries(labelSelectors?.matchLabels ?? {}).map((it) => it.join("="));
  const { items } = await get<{ items: readonly Manifest[] }>(`${kinds.join()} --all-namespaces --selector=${labels.join()}`);
  return items
    .filter(({ metadata }) => namespaces?.includes(metadata.namespace ?? "") ?? true)
    .filter(({ metadata }) => resourceNames?.includes(metadata.name) ?? true);
}

/** Creates or replaces each object. Like rancher-backup, it scales the Deployments down and does not wait for their Pods. */
export async function restore(objects: readonly Manifest[]): Promise<void> {
  await scale(0);
  for (const object of objects) {
    const input = JSON.stringify(object);
    await shell("kubectl create --filename=-", { input }).catch(() => shell("kubectl replace --filename=-", { input }));
  }
  await scale(2);
}

async function scale(replicas: number): Promise<void> {
  for (const { resource, namespace, name } of resourceSet.controllerReferences) {
    await shell(`kubectl scale ${resource}/${name} --namespace=${namespace} --replicas=${replicas}`);
  }
}
