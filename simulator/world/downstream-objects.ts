import type { Fleet } from "./fleet.ts";
import { parseLabelSelector } from "./kubernetes-label-selector.ts";
import { isMissingImage, manifestWorkloads } from "./manifest-workloads.ts";

/** An object on a downstream cluster. */
export interface DownstreamObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
}

/** The response to a GET from an API server that has these objects in the namespace; undefined for a 404. */
export function downstreamAnswer(
  { pathname, searchParams }: URL,
  objectsIn: (namespace: string) => readonly DownstreamObject[],
): object | undefined {
  const [, namespace = "", plural, name] = /\/namespaces\/([^/]+)\/([^/]+)(?:\/([^/]+))?$/.exec(pathname) ?? [];
  const ofKind = objectsIn(namespace).filter((it) => `${it.kind.toLowerCase()}s` === plural);
  const matches = parseLabelSelector(searchParams.get("labelSelector") ?? "");
  return name === undefined
    ? { items: ofKind.filter((it) => matches(it.metadata.labels)) }
    : ofKind.find((it) => it.metadata.name === name);
}

/**
 * A Deployment, a ReplicaSet and a Pod for each workload that a GitRepo has on a cluster. They are modelled on
 * test/support/workloads/recorded.jsonl.
 */
export function downstreamObjects(fleet: Fleet, cluster: string, gitRepo: string): readonly DownstreamObject[] {
  return [...fleet.runs(cluster, gitRepo).values()].flatMap(({ manifest, isHealthy }) =>
    manifestWorkloads(manifest).flatMap(({ name, image }) => {
      const [labels, annotations] = [{ app: name }, { "deployment.kubernetes.io/revision": "1" }];
      const pod = { containers: [{ name, image }] };
      const spec = { selector: { matchLabels: labels }, template: { spec: pod } };
      const ownedBy = (uid: string) => ({ name: `${uid}-1`, uid: `${uid}-1`, labels, annotations, ownerReferences: [{ uid }] });
      const message = `rpc error: code = NotFound desc = failed to pull and unpack image "${image}": ${image}: not found`;
      const state = isMissingImage(image) ? { waiting: { reason: "ErrImagePull", message } } : { running: {} };
      const conditions = [{ type: "Ready", status: isHealthy ? "True" : "False" }];
      const status = { conditions, containerStatuses: [{ name, state, ready: isHealthy, restartCount: 0 }] };
      return [
        { kind: "Deployment", metadata: { name, uid: name, annotations }, spec },
        { kind: "ReplicaSet", metadata: ownedBy(name), spec },
        { kind: "Pod", metadata: ownedBy(`${name}-1`), spec: pod, status },
      ];
    }),
  );
}
