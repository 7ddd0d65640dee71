import type { SecretReference } from "../core/notification/rule.ts";
import type { KubernetesClient } from "./client.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { getSecret, secretValue } from "./read-secret.ts";

/**
 * Reads Secrets for many messages at once. Concurrent reads of one Secret share a request, so a burst of a thousand messages
 * needs only a few requests. Nothing is cached, so a rotated Secret is used from the next message on.
 */
export class SecretReader {
  readonly #client: KubernetesClient;
  /** Aborts all reads. */
  readonly #signal: AbortSignal;
  /** The requests in flight; at most one for each Secret that a destination names. */
  readonly #underWay = new Map<string, Promise<KubernetesObject>>();

  constructor({ client, signal }: { client: KubernetesClient; signal: AbortSignal }) {
    this.#client = client;
    this.#signal = signal;
  }

  /** As `readSecret`. */
  read(reference: SecretReference): Promise<string> {
    const name = `${reference.namespace}/${reference.name}`;
    return secretValue(reference, this.#underWay.get(name) ?? this.#get(name, reference));
  }

  #get(name: string, reference: SecretReference): Promise<KubernetesObject> {
    const answer = getSecret(this.#client, reference, this.#signal);
    this.#underWay.set(name, answer);
    const forget = () => this.#underWay.delete(name);
    answer.then(forget, forget);
    return answer;
  }
}
