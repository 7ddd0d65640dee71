import type { SecretReference } from "../core/notification/rule.ts";

/** A Secret or a key that a destination needs does not exist. The message names it, and never contains a value. */
export class SecretMissingError extends Error {
  override readonly name = "SecretMissingError";
  readonly code = "SecretMissing";

  constructor({ namespace, name, key }: SecretReference, what: "secret" | "key" = "secret") {
    super(
      what === "secret"
        ? `Secret ${namespace}/${name} does not exist. Create it with the key "${key}"; Signalman checks again every 5 minutes.`
        : `Secret ${namespace}/${name} has no key "${key}". Add the key; Signalman checks again every 5 minutes.`,
    );
  }
}
