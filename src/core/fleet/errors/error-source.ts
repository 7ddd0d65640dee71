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
