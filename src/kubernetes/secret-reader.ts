import { type RawObject, toObject } from "../core/fleet/raw-value.ts";
import type { SecretReference } from "../core/notification/rule.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { checkSecretPolicy } from "../secrets/secret-policy.ts";
import type { KubernetesClient } from "./client.ts";
import { nullIfNotFound } from "./kubernetes-error.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/**
 * Reads Secrets for many messages at once. Concurrent reads of one Secret share a request, so a burst of a thousand messages
 * needs only a few requests. Nothing is cached, so a rotated Secret is used from the next message on.
 */
export class SecretReader {
  readonly #client: KubernetesClient;
  /** Aborts all reads. */
  readonly #signal: AbortSignal;
  /** The requests in flight; at most one for each Secret that a destination names. */
  readonly #inFlight = new Map<string, Promise<KubernetesObject>>();

  constructor({ client, signal }: { client: KubernetesClient; signal: AbortSignal }) {
    this.#client = client;
    this.#signal = signal;
  }

  /**
   * Reads one key of a Secret. Throws SecretMissingError if the Secret or the key does not exist, or if it has no label,
   * and KubernetesError for any other failure. No error contains a value.
   */
  async read(reference: SecretReference): Promise<string> {
    const secret = await this.#get(toResourcePath(resources.secrets, reference)).catch(nullIfNotFound);
    return getSecretValue(secret && toObject(secret), reference);
  }

  #get(path: string): Promise<KubernetesObject> {
    const inFlight = this.#inFlight.get(path);
    if (inFlight !== undefined) return inFlight;
    const request = this.#client.get(path, { signal: this.#signal });
    this.#inFlight.set(path, request);
    const remove = () => this.#inFlight.delete(path);
    request.then(remove, remove);
    return request;
  }
}

/** The value of a key. `secret` is null if it does not exist. Throws SecretMissingError. */
export function getSecretValue(secret: RawObject | null, reference: SecretReference): string {
  if (secret === null) throw new SecretMissingError(reference);
  const rejection = checkSecretPolicy(secret);
  if (rejection !== null) throw new SecretMissingError(reference, rejection);
  const { key } = reference;
  const value = toObject(secret["data"])[key];
  if (typeof value !== "string")
    throw new SecretMissingError(reference, { problem: "noKey", text: `has no key "${key}". Add the key` });
  return Buffer.from(value, "base64").toString();
}
