import type { SecretReference } from "../core/notification/rule.ts";

/** A Secret or a key that a destination needs does not exist, or is not for Signalman. The message never contains a value. */
export class SecretMissingError extends Error {
  override readonly name = "SecretMissingError";
  readonly code = "SecretMissing";

  /** `finding` follows the Secret's name, and ends with the remedy. */
  constructor({ namespace, name, key }: SecretReference, finding = `does not exist. Create it with the key "${key}"`) {
    super(`Secret ${namespace}/${name} ${finding}; Signalman checks again every 5 minutes.`);
  }
}
