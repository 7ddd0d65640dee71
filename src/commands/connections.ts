import { systemClock } from "../clock/system-clock.ts";
import type { SecretReference } from "../core/notification/rule.ts";
import type { AccountClients } from "../hosts/github/account-clients.ts";
import type { GitHubService } from "../hosts/github/start-github.ts";
import { type HostWrite, observeWrites } from "../hosts/shared/observed-fetch.ts";
import type { HttpClient } from "../http/client.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import type { KubernetesCredentials } from "../kubernetes/credentials.ts";
import type { Settings } from "../settings/settings.ts";
import type { HostResolver } from "../hosts/connect-hosts.ts";

/**
 * The connections of a short-lived command. Each connection is opened, and its libraries are loaded, on first use, because
 * rendering a sample needs none.
 */
export class Connections {
  readonly #settings: Settings;
  #credentials: Promise<KubernetesCredentials> | null = null;
  #http: Promise<HttpClient> | null = null;
  #accounts: Promise<AccountClients> | null = null;
  /** Called for every write to a git host, after its response. */
  onHostWrite: (write: HostWrite) => void = () => {};

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Rejects if there are no credentials. */
  async kubernetes(): Promise<KubernetesClient> {
    this.#credentials ??= this.#loadCredentials();
    // Await both together. A credentials error during the import would otherwise be an unhandled rejection.
    const [credentials, { KubernetesClient }] = await Promise.all([this.#credentials, import("../kubernetes/client.ts")]);
    return new KubernetesClient({ credentials, clock: systemClock });
  }

  /** The git hosts that destinations use. An account's Secrets are read from the cluster. */
  async hosts(signal: AbortSignal): Promise<HostResolver> {
    const { connectHosts } = await import("../hosts/connect-hosts.ts");
    const http = await this.http();
    const readSecret = (reference: SecretReference) => this.secret(reference, signal);
    return connectHosts({
      gitHubClients: async (account, abort) =>
        (await (this.#accounts ??= this.#connectAccounts(readSecret))).getClients(account, abort),
      fetchTrusting: (ca, account) => observeWrites(http.createGuardedFetch(ca, account), (write) => this.onHostWrite(write)),
      readSecret,
      now: () => systemClock.now(),
    });
  }

  /** Reads a Secret of the cluster. */
  async secret(reference: SecretReference, signal: AbortSignal): Promise<string> {
    const { readUserSecret } = await import("../kubernetes/read-user-secret.ts");
    return await readUserSecret(await this.kubernetes(), reference, signal);
  }

  http(): Promise<HttpClient> {
    this.#http ??= import("./start-http-client.ts").then((it) =>
      it.createConfiguredHttpClient({ ...this.#settings, isInteractive: true }),
    );
    return this.#http;
  }

  /** Never rejects. */
  async close(): Promise<void> {
    const closable = [this.#credentials, this.#http].filter((it) => it !== null);
    await Promise.allSettled(closable.map(async (it) => (await it).close()));
  }

  async #loadCredentials(): Promise<KubernetesCredentials> {
    const { loadCredentials } = await import("../kubernetes/credentials.ts");
    return await loadCredentials(this.#settings.kubeconfig, systemClock, this.#settings.kubeContext);
  }

  async #connectAccounts(readSecret: (reference: SecretReference) => Promise<string>): Promise<AccountClients> {
    const { AccountClients } = await import("../hosts/github/account-clients.ts");
    const { clients, connect } = await this.gitHub();
    return new AccountClients({ own: clients, connect, readSecret });
  }

  /** GitHub access by App or by token. Without either, every request fails. Never listens for webhooks. */
  async gitHub(): Promise<GitHubService> {
    const { startGitHub } = await import("../hosts/github/start-github.ts");
    const { createLog } = await import("../telemetry/log.ts");
    const { createMetrics } = await import("../telemetry/metrics.ts");
    const http = await this.http();
    const onWrite = (write: HostWrite) => this.onHostWrite(write);
    return await startGitHub({
      settings: { ...this.#settings, app: false },
      clock: systemClock,
      log: createLog({ level: "fatal" }),
      metrics: await createMetrics(),
      onPushed: () => {},
      onInstalled: () => {},
      fetch: observeWrites(http.unguardedFetch, onWrite),
      guardedFetch: (ca, account) => observeWrites(http.createGuardedFetch(ca, account), onWrite),
    });
  }
}
