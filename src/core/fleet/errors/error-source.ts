import { isPlatformNamespace } from "../platform-namespace.ts";
import { type RawObject, toArray, toName, toObject, isObjectName } from "../raw-value.ts";
import type { ErrorSource } from "./read-error.ts";

/** Describes an object for `readError`. `resource` is the object's kind as kubectl names it, such as "bundle". */
export function newErrorSource(resource: string, object: RawObject, mayQuoteSecret: boolean): ErrorSource {
  const { namespace, name } = toObject(object["metadata"]);
  return { mayQuoteSecret, object: [resource, { "-n": toSafeName(namespace) }, toSafeName(name)] };
}

/**
 * Like `newErrorSource`, for a BundleDeployment. The command searches all namespaces, because each cluster has one of this name.
 */
export function newDeploymentErrorSource(object: RawObject, mayQuoteSecret: boolean): ErrorSource {
  const name = toSafeName(toObject(object["metadata"])["name"]);
  return { mayQuoteSecret, object: ["bundledeployments", { "-A": true, "--field-selector": `metadata.name=${name}` }] };
}

/** The name if it is valid, else a placeholder. The command is shown in chats and comments, which may change quotes. */
function toSafeName(value: unknown): string {
  const name = toName(value);
  return isObjectName(name) ? name : "NAME";
}

/** True if the spec of a Bundle or a BundleDeployment names a Secret for any cluster, even if only in staged options. */
export function takesValuesFromSecret(spec: RawObject): boolean {
  return [spec, spec["options"], spec["stagedOptions"], ...toArray(spec["targets"])].some((it) => referencesSecret(toObject(it)));
}

/**
 * True if `valuesFrom` or `downstreamResources` names a Secret. Fleet copies downstream resources to the cluster, where a chart
 * can look them up.
 */
function referencesSecret(options: RawObject): boolean {
  return (
    toArray(toObject(options["helm"])["valuesFrom"]).some((it) => (toObject(it)["secretKeyRef"] ?? null) !== null) ||
    toArray(options["downstreamResources"]).some((it) => toName(toObject(it)["kind"]).toLowerCase() === "secret")
  );
}

export function hasTemplateValues(clusterSpec: RawObject): boolean {
  return Object.keys(toObject(clusterSpec["templateValues"])).length > 0;
}

/**
 * Tracks the objects that get secret values, which their errors may quote. The values come from a Secret, or from a Cluster's
 * `templateValues`. Fleet does not show which bundles use `templateValues`, so they count for every bundle on the cluster. Call
 * `observe` for the Clusters before the other kinds.
 */
export class SecretValueTracker {
  /**
   * The uids of the BundleDeployments that get such values, or did until recently. When a commit removes `valuesFrom`, the spec
   * changes first. The old error stays until the agent updates the status, and the live resources keep the values until it has
   * applied the commit.
   */
  readonly #deployments = new Set<string>();
  /** The names of the Clusters that have `templateValues`, by namespace. A deleted Cluster stays, as its errors outlive it. */
  readonly #clusters = new Map<string, Set<string>>();

  /** Call this for each version of an object, in order. Returns true if the object's errors may quote a secret value. */
  observe(kind: string, object: RawObject): boolean {
    const [metadata, spec] = [toObject(object["metadata"]), toObject(object["spec"])];
    if (kind === "BundleDeployment") return this.#observeDeployment(metadata, spec, toObject(object["status"]));
    const namespace = toName(metadata["namespace"]);
    if (kind === "Cluster") this.#observeCluster(namespace, toName(metadata["name"]), spec);
    // Fleet renders a Bundle's values for each cluster, and puts the error on the Bundle.
    return (
      kind === "Bundle" &&
      (takesValuesFromSecret(spec) || [...this.#clusters.keys()].some((it) => it === namespace || isPlatformNamespace(it)))
    );
  }

  delete(uid: string): void {
    this.#deployments.delete(uid);
  }

  #observeCluster(namespace: string, name: string, spec: RawObject): void {
    const names = this.#clusters.get(namespace) ?? new Set<string>();
    if (hasTemplateValues(spec)) this.#clusters.set(namespace, names.add(name));
    else if (names.delete(name) && names.size === 0) this.#clusters.delete(namespace);
  }

  #observeDeployment(metadata: RawObject, spec: RawObject, status: RawObject): boolean {
    const [uid, labels] = [toName(metadata["uid"]), toObject(metadata["labels"])];
    const clusters = this.#clusters.get(toName(labels["fleet.cattle.io/cluster-namespace"]));
    if (takesValuesFromSecret(spec) || clusters?.has(toName(labels["fleet.cattle.io/cluster"]))) this.#deployments.add(uid);
    else if (this.#deployments.has(uid) && isAppliedAndHealthy(spec, status)) this.#deployments.delete(uid);
    return this.#deployments.has(uid);
  }
}

function isAppliedAndHealthy(spec: RawObject, status: RawObject): boolean {
  const isApplied = spec["deploymentID"] === status["appliedDeploymentID"];
  return isApplied && toArray(status["conditions"]).every((it) => toObject(it)["status"] === "True");
}
