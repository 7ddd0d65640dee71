import type { GitHubAccount } from "../../src/core/notification/git-hub-account.ts";
import type { SecretReference } from "../../src/core/notification/rule.ts";
import { SecretMissingError } from "../../src/secrets/secret-missing-error.ts";
import { NotInstalledError } from "../../src/github/not-installed-error.ts";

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
  /** "" where the Secret is gone. */
  secret = "token-1";
  readonly #revoked = new Set<string>();
  #rotations = 1;
  /** The token that the receiver accepts. It is rotated together with the Secret. */
  #token = "token-1";
  /** Nobody is behind the receivers' addresses any more. */
  isReceiverGone = false;
  /** Somebody was turned away: what he had to say, or to ask, is parked and tried again hourly. */
  hasParked = false;
  /** Somebody looked for the Secret when it was gone. */
  isMissed = false;

  rotate(): void {
    this.#rotations += 1;
    this.#token = `token-${this.#rotations}`;
    this.secret = this.#token;
  }

  restore(): void {
    this.secret = this.#token;
  }

  /** Throws as `readSecret` where it is gone. */
  read(reference: SecretReference): string {
    if (this.secret !== "") return this.secret;
    this.isMissed = true;
    throw new SecretMissingError(reference);
  }

  /** GitHub takes this token no more. */
  revoke(token: string): void {
    this.#revoked.add(token);
  }

  /** Throws where the App is not installed, or as Octokit where the token is revoked that somebody speaks with in its place. */
  enter(account: GitHubAccount | null = null): void {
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
