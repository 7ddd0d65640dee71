import { hash } from "node:crypto";
import { accountKey, type HostAccount } from "../../core/destination/account.ts";
import { forgetOldest } from "../../core/git/forget-oldest.ts";
import { type SecretSource, UsableSecrets } from "../../secrets/usable-secrets.ts";
import type { GitHubClients } from "./clients.ts";
import { type ReadCredentials, readAccount } from "../shared/read-account.ts";

/** Accounts of Notifications whose clients are cached. A dropped account connects again at its next use. */
const gitHubAccountsMax = 100;

/** The account to authenticate as, and the GitHub instance to connect to. */
export interface Connection {
  readonly apiUrl: string;
  readonly sshHost?: string | undefined;
  /** Trusted CA certificates (PEM); null for the system's. */
  readonly ca: string | null;
  readonly credentials: ReadCredentials;
  /** The account's name in metrics, next to the owner; "" for Signalman itself. */
  readonly name: string;
}

export type Connect = (connection: Connection) => Promise<GitHubClients>;

/**
 * Clients for Signalman itself and for the accounts that Notifications name. An account's Secret is read on every call. Its
 * clients, with their rate limits and tokens, are cached until the Secret changes. Above `gitHubAccountsMax` accounts, the
 * least recently used is evicted.
 */
export class AccountClients {
  readonly #own: GitHubClients;
  readonly #connect: Connect;
  readonly #source: SecretSource;
  readonly #known = new Map<string, { readonly content: string; readonly clients: Promise<GitHubClients> }>();

  constructor({ own, connect, ...source }: { own: GitHubClients; connect: Connect } & SecretSource) {
    this.#own = own;
    this.#connect = connect;
    this.#source = source;
  }

  /** null: Signalman itself. Throws SecretMissingError, UnusableSecretError, and what `secret` throws. */
  async of(account: HostAccount | null, signal: AbortSignal): Promise<GitHubClients> {
    if (account === null) return this.#own;
    const read = await readAccount(account, new UsableSecrets(this.#source, signal));
    // A tenant's override can give the platform's account another CA. Its clients must not replace those of the platform.
    const key = JSON.stringify([accountKey(account), account.ca]);
    const content = hash("sha256", JSON.stringify(read), "hex");
    const known = this.#known.get(key);
    const clients = known?.content === content ? known.clients : this.#connect(connectionOf(account, read));
    this.#known.delete(key);
    this.#known.set(key, { content, clients });
    forgetOldest(this.#known, gitHubAccountsMax);
    return await clients;
  }
}

function connectionOf({ apiUrl, sshHost, credentials }: HostAccount, read: Pick<Connection, "ca" | "credentials">): Connection {
  const { namespace, name } = credentials.kind === "token" ? credentials.token : credentials.privateKey;
  return { apiUrl, sshHost, ...read, name: `${namespace}/${name}` };
}
