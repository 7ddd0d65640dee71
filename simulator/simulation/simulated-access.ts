import type { HostAccount } from "../../src/core/destination/account.ts";
import type { SecretReference } from "../../src/core/notification/rule.ts";
import { SecretMissingError } from "../../src/secrets/secret-missing-error.ts";
import { NotInstalledError } from "../../src/hosts/shared/not-installed-error.ts";

/** The Secret with a destination's own token for GitHub; each new one has a higher number. */
export function tokenName(destination: string, token: number): string {
  return `${destination}-token-${token}`;
}

/**
 * The product's access: its App's installation, the receivers, and the Secret with the token that one receiver requires. This
 * state outlives every process.
 */
export class SimulatedAccess {
  isInstalled = true;
  /** "" if the Secret is gone. */
  secret = "token-1";
  readonly #revoked = new Set<string>();
  #rotations = 1;
  /** The token that the receiver accepts. It is rotated together with the Secret. */
  #token = "token-1";
  /** True while the receivers respond with 410. */
  isReceiverGone = false;
  /** True once a request was rejected. Its message or query is parked and retried hourly. */
  hasParked = false;
  /** True once the product tried to read the Secret while it was missing. */
  isMissed = false;

  rotate(): void {
    this.#rotations += 1;
    this.#token = `token-${this.#rotations}`;
    this.secret = this.#token;
  }

  restore(): void {
    this.secret = this.#token;
  }

  /** Throws like `SecretReader` if the Secret is missing. */
  read(reference: SecretReference): string {
    if (this.secret !== "") return this.secret;
    this.isMissed = true;
    throw new SecretMissingError(reference);
  }

  /** Makes GitHub reject this token. */
  revoke(token: string): void {
    this.#revoked.add(token);
  }

  /** Throws like Octokit if the account's token is revoked. Without a token, throws if the App is not installed. */
  enter(account: HostAccount | null = null): void {
    if (account?.credentials.kind === "token") {
      if (!this.#revoked.has(account.credentials.token.name)) return;
      this.hasParked = true;
      throw Object.assign(new Error("Bad credentials"), { status: 401, response: { headers: {} } });
    }
    if (this.isInstalled) return;
    this.hasParked = true;
    throw new NotInstalledError("the App is not installed");
  }

  /** A receiver's status code for these credentials. A request without credentials needs none. */
  answerTo(authorization: string | undefined): 204 | 401 | 410 {
    const isLetIn = authorization === undefined || authorization === `Bearer ${this.#token}`;
    if (isLetIn && !this.isReceiverGone) return 204;
    this.hasParked = true;
    return this.isReceiverGone ? 410 : 401;
  }
}
