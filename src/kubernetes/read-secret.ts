import type { SecretReference } from "../core/notification/rule.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import type { KubernetesClient } from "./client.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { resourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/**
 * Reads one key of a Secret. Nothing is cached, so a rotated Secret is used from the next call on.
 *
 * Throws SecretMissingError if the Secret or the key does not exist, and KubernetesError for any other failure. A 403 names the
 * missing permission. No error contains a value.
 */
export function readSecret(client: KubernetesClient, reference: SecretReference, signal: AbortSignal): Promise<string> {
  return secretValue(reference, getSecret(client, reference, signal));
}

export function getSecret(
  client: KubernetesClient,
  { namespace, name }: SecretReference,
  signal: AbortSignal,
): Promise<KubernetesObject> {
  return client.get(resourcePath(resources.secrets, { namespace, name }), { signal });
}

/** The value of one key, from the answer to `getSecret`. Throws as `readSecret`. */
export async function secretValue(reference: SecretReference, answer: Promise<KubernetesObject>): Promise<string> {
  const { namespace, name, key } = reference;
  try {
    const { data } = await answer;
    const value = Object.entries((data ?? {}) as Readonly<Record<string, unknown>>).find(([it]) => it === key)?.[1];
    if (typeof value !== "string") throw new SecretMissingError(reference, "key");
    return Buffer.from(value, "base64").toString();
  } catch (error) {
    if (!(error instanceof KubernetesError)) throw error;
    if (error.status === 404) throw new SecretMissingError(reference);
    if (error.status !== 403) throw error;
    const message = `Secret ${namespace}/${name} may not be read. Grant "get" on it to Signalman's ServiceAccount.`;
    throw new KubernetesError({ status: 403, reason: "Forbidden", message });
  }
}
