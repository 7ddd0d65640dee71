import { isPlatformNamespace } from "../platform-namespace.ts";
import { type RawObject, listOf, nameOf, objectOf, isObjectName } from "../raw-value.ts";
import type { ErrorSource } from "./read-error.ts";

/** Describes an object for `readError`. `resource` is the object's kind as kubectl names it, such as "bundle". */
export function sourceOf(resource: string, object: RawObject, mayQuoteSecret: boolean): ErrorSource {
  const { namespace, name } = objectOf(object["metadata"]);
  return { mayQuoteSecret, object: [resource, { "-n": plainName(namespace) }, plainName(name)] };
}

/** Like `sourceOf`, for a BundleDeployment. The command searches all namespaces, because each cluster has one of this name. */
export function deploymentSourceOf(object: RawObject, mayQuoteSecret: boolean): ErrorSource {
  const name = plainName(objectOf(object["metadata"])["name"]);
  return { mayQuoteSecret, object: ["bundledeployments", { "-A": true, "--field-selector": `metadata.name=${name}` }] };
}

/** The name if it is valid, else a placeholder. The command is shown in chats and comments, which may change quotes. */
function plainName(value: unknown): string {
  const name = nameOf(value);
  return isObjectName(name) ? name : "NAME";
}

/** True if the spec of a Bundle or a BundleDeployment names a Secret for any cluster, even if only in staged options. */
export function takesValuesFromSecret(spec: RawObject): boolean {
  return [spec, spec["options"], spec["stagedOptions"], ...listOf(spec["targets"])].some((it) => namesSecret(objectOf(it)));
}

/**
 * True if `valuesFrom` or `downstreamResources` names a Secret. Fleet copies downstream resources to the cluster, where a chart
 * can look them up.
 */
function namesSecret(options: RawObject): boolean {
  return (
    listOf(objectOf(options["helm"])["valuesFrom"]).some((it) => (objectOf(it)["secretKeyRef"] ?? null) !== null) ||
    listOf(options["downstreamResources"]).some((it) => nameOf(objectOf(it)["kind"]).toLowerCase() === "secret")
  );
}

export function hasTemplateValues(clusterSpec: RawObject): boolean {
  return Object.keys(objectOf(clusterSpec["templateValues"])).length > 0;
}

/**
 * Finds the objects that get secret values, which their errors may quote. The values come from a Secret, or from a
 * Cluster's `templateValues`. Fleet does not show which bundles use `templateValues`, so they count for every bundle on the
 * cluster. `follow` must get the Clusters before the other kinds.
 */
export class SecretValueUsers {
  /**
   * The uids of the BundleDeployments that get such values, or did until recently. When a commit removes `valuesFrom`, the spec changes
   * first. The old error stays until the agent answers, and the live resources keep the values until it has applied the commit.
   */
  readonly #deployments = new Set<string>();
  /** The names of the Clusters that have `templateValues`, by namespace. A deleted Cluster stays, as its errors outlive it. */
  readonly #clusters = new Map<string, Set<string>>();

  /** Takes each version of an object in order. Returns true if its errors may quote a secret value. */
  follow(kind: string, object: RawObject): boolean {
    const [metadata, spec] = [objectOf(object["metadata"]), objectOf(object["spec"])];
    if (kind === "BundleDeployment") return this.#followDeployment(metadata, spec, objectOf(object["status"]));
    const namespace = nameOf(metadata["namespace"]);
    if (kind === "Cluster") this.#followCluster(namespace, nameOf(metadata["name"]), spec);
    // Fleet renders a Bundle's values for each cluster, and puts the error on the Bundle.
    return (
      kind === "Bundle" &&
      (takesValuesFromSecret(spec) || [...this.#clusters.keys()].some((it) => it === namespace || isPlatformNamespace(it)))
    );
  }

  forget(uid: string): void {
    this.#deployments.delete(uid);
  }

  #followCluster(namespace: string, name: string, spec: RawObject): void {
    const names = this.#clusters.get(namespace) ?? new Set<string>();
    if (hasTemplateValues(spec)) this.#clusters.set(namespace, names.add(name));
    else if (names.delete(name) && names.size === 0) this.#clusters.delete(namespace);
  }

  #followDeployment(metadata: RawObject, spec: RawObject, status: RawObject): boolean {
    const [uid, labels] = [nameOf(metadata["uid"]), objectOf(metadata["labels"])];
    const clusters = this.#clusters.get(nameOf(labels["fleet.cattle.io/cluster-namespace"]));
    if (takesValuesFromSecret(spec) || clusters?.has(nameOf(labels["fleet.cattle.io/cluster"]))) this.#deployments.add(uid);
    else if (this.#deployments.has(uid) && runsWell(spec, status)) this.#deployments.delete(uid);
    return this.#deployments.has(uid);
  }
}

function runsWell(spec: RawObject, status: RawObject): boolean {
  const isApplied = spec["deploymentID"] === status["appliedDeploymentID"];
  return isApplied && listOf(status["conditions"]).every((it) => objectOf(it)["status"] === "True");
}
