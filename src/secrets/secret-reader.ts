import type { SecretReference } from "../core/notification/rule.ts";
import { trimTrailingNewlines } from "./trim-trailing-newlines.ts";
import { maskedSecret } from "./masked-secret.ts";
import { UnusableSecretError } from "./unusable-secret-error.ts";

/** Where Secrets are read. */
export interface SecretSource {
  readSecret(reference: SecretReference, signal: AbortSignal): Promise<string>;
}

/** Reads and validates Secrets. The methods throw UnusableSecretError, and any error of the `SecretSource`. */
export class ValidatingSecretReader {
  readonly #io: SecretSource;
  readonly #signal: AbortSignal;
  /** Everything that was read. */
  readonly values = new Set<string>();

  constructor(io: SecretSource, signal: AbortSignal) {
    this.#io = io;
    this.#signal = signal;
  }

  /**
   * Reads a value and passes it to `convert`, which calls `reject` if the value is invalid. If Secrets are masked (`render`,
   * `replay`), returns the mask without calling `convert`.
   */
  async read<Result>(
    reference: SecretReference,
    convert: (value: string, reject: (why: string) => never) => Result,
    options?: { readonly isTrimmed: boolean },
  ): Promise<Result | typeof maskedSecret> {
    const value = await this.readText(reference, options);
    if (value === maskedSecret) return maskedSecret;
    return convert(value, (why) => {
      throw new UnusableSecretError(reference, why);
    });
  }

  /** The value without what editors add: a byte order mark, and trailing newlines. Spaces may be part of a password. */
  async readText(reference: SecretReference, { isTrimmed } = { isTrimmed: false }): Promise<string> {
    const stored = await this.#io.readSecret(reference, this.#signal);
    const value = isTrimmed ? stored.trim() : trimTrailingNewlines(stored.replace(/^\ufeff/, ""));
    this.values.add(value);
    return value;
  }
}
