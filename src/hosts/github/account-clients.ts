import { hash } from "node:crypto";
import { getAccountKey, type HostAccount } from "../../core/destination/account.ts";
import { evictOldest } from "../../core/git/evict-oldest.ts";
import { type SecretSource, ValidatingSecretReader } from "../../secrets/secret-reader.ts";
import type { GitHubClients } from "./clients.ts";
import { type LoadedCredentials, readAccount } from "../shared/read-account.ts";

/** Accounts of Notifications whose clients are cached. A dropped account connects again at its next use. */
const gitHubAccountsMax = 100;

/** The account to authenticate as, and the GitHub instance to connect to. */
export interface GitHubConnection extends Pick<HostAccount, "isTenantUrl"> {
  readonly apiUrl: string;
  readonly sshHost?: string | undefined;
  /** Trusted CA certificates (PEM); null for the system's. */
  readonly ca: string | null;
  readonly credentials: LoadedCredentials;
  /** The account's name in metrics, next to the owner; "" for Signalman itself. */
  readonly name: string;
}

export type GitHubConnector = (connection: GitHubConnection) => Promise<GitHubClients>;

/**
 * Clients for Signalman itself and for the accounts that Notifications name. An account's Secret is read on every call. Its
 * clients, with their rate limits and tokens, are cached until the Secret changes. Above `gitHubAccountsMax` accounts, the
 * least recently used is evicted.
 */
export class AccountClients {
  readonly #own: GitHubClients;
  readonly #connect: GitHubConnector;
  readonly #source: SecretSource;
  readonly #cache = new Map<string, { readonly secretsHash: string; readonly clients: Promise<GitHubClients> }>();

  constructor({ own, connect, ...source }: { own: GitHubClients; connect: GitHubConnector } & SecretSource) {
    this.#own = own;
    this.#connect = connect;
    this.#source = source;
  }

  /** A null account means Signalman's own. Throws SecretMissingError, UnusableSecretError, and what `readSecret` throws. */
  async getClients(account: HostAccount | null, signal: AbortSignal): Promise<GitHubClients> {
    if (account === null) return this.#own;
    const secrets = await readAccount(account, new ValidatingSecretReader(this.#source, signal));
    // A tenant's override can give the platform's account another CA. Its clients must not replace those of the platform.
    const key = JSON.stringify([getAccountKey(account), account.ca, account.isTenantUrl]);
    const secretsHash = hash("sha256", JSON.stringify(secrets), "hex");
    const cached = this.#cache.get(key);
    const clients = cached?.secretsHash === secretsHash ? cached.clients : this.#connect(toConnection(account, secrets));
    this.#cache.delete(key);
    this.#cache.set(key, { secretsHash, clients });
    evictOldest(this.#cache, gitHubAccountsMax);
    return await clients;
  }
}

function toConnection(
  { credentials, ...account }: HostAccount,
  secrets: Pick<GitHubConnection, "ca" | "credentials">,
): GitHubConnection {
  const { namespace, name } = credentials.kind === "token" ? credentials.token : credentials.privateKey;
  return { ...account, ...secrets, name: `${namespace}/${name}` };
}
