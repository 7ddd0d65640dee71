import { sanitizeError } from "../fleet/errors/read-error.ts";
import { type RawObject, isObjectName, toArray, toName, toNumber, toObject } from "../fleet/raw-value.ts";
import type { BundleDeploymentRecord } from "../fleet/bundle-record.ts";
import { type Version, parseImageReference, toImageVersion } from "../fleet/version.ts";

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
export function listWorkloads(resources: unknown): Workload[] {
  return toArray(resources)
    .map(toObject)
    .flatMap((it) => {
      const workload = toWorkload([it["kind"], it["namespace"], it["name"]].map(toName));
      const group = toName(it["apiVersion"]).replace(/\/?\w+$/, "");
      return workload !== undefined && workloadKinds[workload.kind].group === group ? [workload] : [];
    });
}

/** The workload that Fleet's own message is about, as in `Deployment shop/web: Replicas: 0/1`. */
export function findReportedWorkload({ resourceMessage }: BundleDeploymentRecord): Workload | undefined {
  return toWorkload(/^(\w+) (\S+)\/(\S+): /.exec(resourceMessage)?.slice(1) ?? []);
}

function toWorkload([kind = "", namespace = "", name = ""]: readonly string[]): Workload | undefined {
  const isValid = Object.hasOwn(workloadKinds, kind) && isObjectName(namespace) && isObjectName(name);
  return isValid ? { kind: kind as Workload["kind"], namespace, name } : undefined;
}

/** The value at a path such as `spec.template.spec`; undefined if there is none. */
export function getField(object: unknown, path: string): unknown {
  return path.split(".").reduce((value, name) => toObject(value)[name], object);
}

export function getObjectsAt(object: unknown, path: string): readonly RawObject[] {
  return toArray(getField(object, path)).map(toObject);
}

/** The images in a workload's template. A sidecar that is injected into its Pods is not among them. */
export function listWorkloadImages(workload: unknown): readonly Version[] {
  return ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"]
    .flatMap((it) => [...getObjectsAt(workload, `${it}.containers`), ...getObjectsAt(workload, `${it}.initContainers`)])
    .flatMap((it) => toImageVersion(parseImageReference(sanitizeError(it["image"], false))) ?? []);
}

/** False until the workload's controller has observed its spec. The status names the previous revision until then. */
export function isWorkloadObserved(workload: unknown): boolean {
  const observed = getField(workload, "status.observedGeneration");
  return observed === undefined || toNumber(observed) >= toNumber(getField(workload, "metadata.generation"));
}

/** True if some Pods are not from the current template. With `updateStrategy: OnDelete`, Fleet still calls the workload ready. */
export function hasOldPods(workload: unknown): boolean {
  const count = (name: string) => toNumber(getField(workload, `status.${name}`));
  return count("updatedReplicas") < count("replicas") || count("updatedNumberScheduled") < count("currentNumberScheduled");
}
