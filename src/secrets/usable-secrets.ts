import type { SecretReference } from "../core/notification/rule.ts";
import { withoutLastLineEnd } from "./without-last-line-end.ts";
import { maskedSecret } from "./masked-secret.ts";
import { UnusableSecretError } from "./unusable-secret-error.ts";

/** Where Secrets are read. */
export interface SecretSource {
  secret(reference: SecretReference, signal: AbortSignal): Promise<string>;
}

/** Reads and validates Secrets. The methods throw UnusableSecretError, and the errors of `io.secret`. */
export class UsableSecrets {
  readonly #io: SecretSource;
  readonly #signal: AbortSignal;
  /** Everything that was read. */
  readonly values = new Set<string>();

  constructor(io: SecretSource, signal: AbortSignal) {
    this.#io = io;
    this.#signal = signal;
  }

  /**
   * Reads a value and converts it with `make`, which calls `refuse` if the value is invalid. If Secrets are masked (`render`,
   * `replay`), returns the mask without calling `make`.
   */
  async read<Made>(
    reference: SecretReference,
    make: (value: string, refuse: (why: string) => never) => Made,
    options?: { readonly isTrimmed: boolean },
  ): Promise<Made | typeof maskedSecret> {
    const value = await this.text(reference, options);
    if (value === maskedSecret) return maskedSecret;
    return make(value, (why) => {
      throw new UnusableSecretError(reference, why);
    });
  }

  /** The value without what editors add: a byte order mark, and trailing newlines. Spaces may be part of a password. */
  async text(reference: SecretReference, { isTrimmed } = { isTrimmed: false }): Promise<string> {
    const stored = await this.#io.secret(reference, this.#signal);
    const value = isTrimmed ? stored.trim() : withoutLastLineEnd(stored.replace(/^\ufeff/, ""));
    this.values.add(value);
    return value;
  }
}
