import { type RawObject, listOf, nameOf, objectOf } from "../raw-value.ts";
import type { ErrorSource } from "./read-error.ts";

/** The source of the errors of an object whose kind is `resource` to kubectl. */
export function sourceOf(resource: string, object: RawObject, mayQuoteSecret: boolean): ErrorSource {
  const { namespace, name } = objectOf(object["metadata"]);
  return { mayQuoteSecret, object: `${resource} -n ${plainName(namespace)} ${plainName(name)}` };
}

/** A BundleDeployment has the name of its Bundle, in a namespace for each cluster. */
export function deploymentSourceOf(object: RawObject, mayQuoteSecret: boolean): ErrorSource {
  const name = plainName(objectOf(object["metadata"])["name"]);
  return { mayQuoteSecret, object: `bundledeployments -A --field-selector metadata.name=${name}` };
}

/** Somebody will paste the command into a shell. */
function plainName(value: unknown): string {
  const name = nameOf(value);
  return /^[a-z0-9][-a-z0-9.]{0,252}$/.test(name) ? name : "NAME";
}

/** True if the spec of a Bundle or a BundleDeployment names a Secret for any cluster, also one that is only staged. */
export function isFedBySecret(spec: RawObject): boolean {
  return [spec, spec["options"], spec["stagedOptions"], ...listOf(spec["targets"])].some((it) => namesSecret(objectOf(it)));
}

/** Fleet copies `downstreamResources` to the cluster, where a chart can look them up. */
function namesSecret(options: RawObject): boolean {
  return (
    listOf(objectOf(options["helm"])["valuesFrom"]).some((it) => (objectOf(it)["secretKeyRef"] ?? null) !== null) ||
    listOf(options["downstreamResources"]).some((it) => nameOf(objectOf(it)["kind"]).toLowerCase() === "secret")
  );
}

/**
 * Remembers the BundleDeployments that a Secret has fed. When a commit removes `valuesFrom`, the spec changes first. The old error
 * stays until the agent answers, and the live resources keep the values until it has applied the commit.
 */
export class FedDeployments {
  readonly #uids = new Set<string>();

  /** Takes each version of a BundleDeployment in order. Returns true if its errors may quote a Secret. */
  follow(object: RawObject): boolean {
    const uid = nameOf(objectOf(object["metadata"])["uid"]);
    const spec = objectOf(object["spec"]);
    if (isFedBySecret(spec)) this.#uids.add(uid);
    else if (this.#uids.has(uid) && runsWell(spec, objectOf(object["status"]))) this.#uids.delete(uid);
    return this.#uids.has(uid);
  }

  forget(uid: string): void {
    this.#uids.delete(uid);
  }
}

function runsWell(spec: RawObject, status: RawObject): boolean {
  const isApplied = spec["deploymentID"] === status["appliedDeploymentID"];
  return isApplied && listOf(status["conditions"]).every((it) => objectOf(it)["status"] === "True");
}
