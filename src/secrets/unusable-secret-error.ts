import type { SecretReference } from "../core/notification/rule.ts";

/** A Secret exists but cannot be used. The message names the Secret and the reason, and never contains a value. */
export class UnusableSecretError extends Error {
  override readonly name = "UnusableSecretError";

  /** `why` fills the gap in "Secret a/b has …, under the key". */
  constructor({ namespace, name, key }: SecretReference, why: string) {
    super(
      `Secret ${namespace}/${name} has ${why}, under the key "${key}". Fix the value; Signalman checks again every 5 minutes.`,
    );
  }
}
