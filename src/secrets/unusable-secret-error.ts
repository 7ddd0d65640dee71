import type { SecretReference } from "../core/notification/rule.ts";

/** A Secret exists but cannot be used. The message names the Secret and the reason, and never contains a value. */
export class UnusableSecretError extends Error {
  override readonly name = "UnusableSecretError";
  readonly reference: SecretReference;
  /** Completes "Secret a/b has …", for example with "an empty value". */
  readonly why: string;

  constructor(reference: SecretReference, why: string) {
    const { namespace, name, key } = reference;
    super(`Secret ${namespace}/${name} has ${why} (key "${key}"). Fix the value; Signalman checks again within a minute.`);
    this.reference = reference;
    this.why = why;
  }
}
