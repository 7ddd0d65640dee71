import { safeText } from "../fleet/errors/read-error.ts";
import { type RawObject, isObjectName, listOf, nameOf, numberOf, objectOf } from "../fleet/raw-value.ts";
import type { BundleDeploymentRecord } from "../fleet/record.ts";
import { type Version, imageParts, imageVersion } from "../fleet/version.ts";

/** The kinds that run Pods. deploy/workload-reader.yaml allows reading these. */
export const workloadKinds = {
  Deployment: { group: "apps", version: "v1", plural: "deployments" },
  StatefulSet: { group: "apps", version: "v1", plural: "statefulsets" },
  DaemonSet: { group: "apps", version: "v1", plural: "daemonsets" },
  Job: { group: "batch", version: "v1", plural: "jobs" },
  CronJob: { group: "batch", version: "v1", plural: "cronjobs" },
  Pod: { group: "", version: "v1", plural: "pods" },
} as const;

/** A workload on a downstream cluster. Its names are valid, and so are safe in the path of a URL. */
export interface Workload {
  readonly kind: keyof typeof workloadKinds;
  readonly namespace: string;
  readonly name: string;
}

/** The workloads in a BundleDeployment's `status.resources` or `status.nonReadyStatus`. */
export function workloadsIn(resources: unknown): Workload[] {
  return listOf(resources)
    .map(objectOf)
    .flatMap((it) => {
      const workload = workloadOf([it["kind"], it["namespace"], it["name"]].map(nameOf));
      const group = nameOf(it["apiVersion"]).replace(/\/?\w+$/, "");
      return workload !== undefined && workloadKinds[workload.kind].group === group ? [workload] : [];
    });
}

/** The workload that Fleet's own message is about, as in `Deployment shop/web: Replicas: 0/1`. */
export function workloadNamedBy({ resourceMessage }: BundleDeploymentRecord): Workload | undefined {
  return workloadOf(/^(\w+) (\S+)\/(\S+): /.exec(resourceMessage)?.slice(1) ?? []);
}

function workloadOf([kind = "", namespace = "", name = ""]: readonly string[]): Workload | undefined {
  const isValid = Object.hasOwn(workloadKinds, kind) && isObjectName(namespace) && isObjectName(name);
  return isValid ? { kind: kind as Workload["kind"], namespace, name } : undefined;
}

/** The value at a path such as `spec.template.spec`; undefined if there is none. */
export function fieldOf(object: unknown, path: string): unknown {
  return path.split(".").reduce((value, name) => objectOf(value)[name], object);
}

export function objectsAt(object: unknown, path: string): readonly RawObject[] {
  return listOf(fieldOf(object, path)).map(objectOf);
}

/** The images in a workload's template. A sidecar that is injected into its Pods is not among them. */
export function imagesOf(workload: unknown): readonly Version[] {
  return ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"]
    .flatMap((it) => [...objectsAt(workload, `${it}.containers`), ...objectsAt(workload, `${it}.initContainers`)])
    .flatMap((it) => imageVersion(imageParts(safeText(it["image"], false))) ?? []);
}

/** False until the workload's controller has seen its spec. The status names the former revision until then. */
export function isObserved(workload: unknown): boolean {
  const observed = fieldOf(workload, "status.observedGeneration");
  return observed === undefined || numberOf(observed) >= numberOf(fieldOf(workload, "metadata.generation"));
}

/** True if some Pods are not from the current template. With `updateStrategy: OnDelete`, Fleet still calls the workload ready. */
export function hasOldPods(workload: unknown): boolean {
  const count = (name: string) => numberOf(fieldOf(workload, `status.${name}`));
  return count("updatedReplicas") < count("replicas") || count("updatedNumberScheduled") < count("currentNumberScheduled");
}
