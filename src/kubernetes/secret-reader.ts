import { type RawObject, objectOf } from "../core/fleet/raw-value.ts";
import type { SecretReference } from "../core/notification/rule.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { type SecretPolicy, refusalOf } from "../secrets/secret-refusal.ts";
import type { KubernetesClient } from "./client.ts";
import { nullIfNotFound } from "./kubernetes-error.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { resourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/**
 * Reads Secrets for many messages at once. Concurrent reads of one Secret share a request, so a burst of a thousand messages
 * needs only a few requests. Nothing is cached, so a rotated Secret is used from the next message on.
 */
export class SecretReader {
  readonly #client: KubernetesClient;
  readonly #policy: SecretPolicy;
  /** Aborts all reads. */
  readonly #signal: AbortSignal;
  /** The requests in flight; at most one for each Secret that a destination names. */
  readonly #underWay = new Map<string, Promise<KubernetesObject>>();

  constructor({ client, policy, signal }: { client: KubernetesClient; policy: SecretPolicy; signal: AbortSignal }) {
    this.#policy = policy;
    this.#client = client;
    this.#signal = signal;
  }

  /**
   * Reads one key of a Secret. Throws SecretMissingError if the Secret or the key does not exist, or if the policy refuses it, and
   * KubernetesError for any other failure. No error contains a value.
   */
  async read(reference: SecretReference): Promise<string> {
    const secret = await this.#get(resourcePath(resources.secrets, reference)).catch(nullIfNotFound);
    return await valueIn(secret && objectOf(secret), reference, this.#policy);
  }

  #get(path: string): Promise<KubernetesObject> {
    const underWay = this.#underWay.get(path);
    if (underWay !== undefined) return underWay;
    const answer = this.#client.get(path, { signal: this.#signal });
    this.#underWay.set(path, answer);
    const forget = () => this.#underWay.delete(path);
    answer.then(forget, forget);
    return answer;
  }
}

/** The value of a key. `secret` is null if it does not exist. Throws SecretMissingError. */
export async function valueIn(secret: RawObject | null, reference: SecretReference, policy: SecretPolicy): Promise<string> {
  if (secret === null) throw new SecretMissingError(reference);
  const refusal = await refusalOf(secret, policy);
  if (refusal !== null) throw new SecretMissingError(reference, refusal);
  const { key } = reference;
  const value = objectOf(secret["data"])[key];
  if (typeof value !== "string")
    throw new SecretMissingError(reference, { fault: "noKey", text: `has no key "${key}". Add the key` });
  return Buffer.from(value, "base64").toString();
}
