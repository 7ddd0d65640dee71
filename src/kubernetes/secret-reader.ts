import { objectOf } from "../core/fleet/raw-value.ts";
import type { SecretReference } from "../core/notification/rule.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { type SecretPolicy, refusalOf } from "../secrets/secret-refusal.ts";
import type { KubernetesClient } from "./client.ts";
import { KubernetesError, hasStatus } from "./kubernetes-error.ts";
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
   * KubernetesError for any other failure. A 403 names the missing permission. No error contains a value.
   */
  async read(reference: SecretReference): Promise<string> {
    const { namespace, name, key } = reference;
    try {
      const secret = objectOf(await this.#get(resourcePath(resources.secrets, { namespace, name })));
      const refusal = await refusalOf(secret, this.#policy);
      if (refusal !== "") throw new SecretMissingError(reference, refusal);
      const value = objectOf(secret["data"])[key];
      if (typeof value !== "string") throw new SecretMissingError(reference, `has no key "${key}". Add the key`);
      return Buffer.from(value, "base64").toString();
    } catch (error) {
      if (hasStatus(error, 404)) throw new SecretMissingError(reference);
      if (!hasStatus(error, 403)) throw error;
      const message = `Secret ${namespace}/${name} may not be read. Grant "get" on it to Signalman's ServiceAccount: with Helm, add ${namespace} to secrets.namespaces.`;
      throw new KubernetesError({ status: 403, reason: "Forbidden", message });
    }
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
