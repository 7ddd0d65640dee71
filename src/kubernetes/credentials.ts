import { hash } from "node:crypto";
import type { KubeConfig } from "@kubernetes/client-node/dist/config.js";
import { Agent, type Dispatcher } from "undici";
import type { Clock } from "../clock/clock.ts";
import { getErrorMessage } from "../core/text/error-message.ts";
import { findClosestMatch } from "../core/text/suggest.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import { readKubeconfig } from "./read-kubeconfig.ts";

/** Tokens and certificates are read again this often (client-go: a minute), and after a 401. */
const credentialsRefreshMs = 30_000;

/** The credentials of one request. */
export interface Authorization {
  readonly headers: Readonly<Record<string, string>>;
  /** Carries the certificates. It is reused until they change, so that connections stay open. */
  readonly dispatcher: Dispatcher;
}

const defaultRemedy = "Set KUBECONFIG to a file that kubectl can use, or run in a pod with a ServiceAccount.";

type RequestContext = Parameters<KubeConfig["applySecurityAuthentication"]>[0];

/**
 * Reads a kubeconfig with client-node, which supports every form of authentication (certificates, tokens, token files, exec
 * plugins, OIDC, proxies). For `paths`, see `readKubeconfig`. Without `contextName`, it uses the current context.
 *
 * Throws KubernetesError "NoCredentials" if no cluster is configured, or the kubeconfig cannot be read.
 */
export async function loadCredentials(paths: string, clock: Clock, contextName = ""): Promise<KubernetesCredentials> {
  let config: KubeConfig;
  try {
    config = await readKubeconfig(paths);
  } catch (error) {
    throw newCredentialsError(`the kubeconfig cannot be read: ${getErrorMessage(error)}`);
  }
  if (contextName !== "") useContext(config, contextName);
  const cluster = config.getCurrentCluster();
  if (cluster === null)
    throw newCredentialsError("the kubeconfig has no current context, or its context does not specify a cluster");
  if (cluster.name === "cluster" && cluster.server === "http://localhost:8080")
    throw newCredentialsError("no kubeconfig or ServiceAccount was found");
  allowLoopback(cluster);
  return new KubernetesCredentials(config, cluster.server, { clock });
}

function useContext(config: KubeConfig, name: string): void {
  const names = config.getContexts().map((it) => it.name);
  if (!names.includes(name)) {
    const suggestion = findClosestMatch(name, names);
    const remedy = suggestion === null ? 'See "kubectl config get-contexts".' : `Did you mean ${suggestion}?`;
    const message = `the kubeconfig has no context ${JSON.stringify(name)}. ${remedy}`;
    throw new KubernetesError({ status: 0, reason: "NoCredentials", message });
  }
  config.setCurrentContext(name);
}

export class KubernetesCredentials {
  /** The base URL of the API server, without a trailing slash. */
  readonly server: string;
  /** The context's namespace; "default" if it has none. */
  readonly namespace: string;
  readonly #config: KubeConfig;
  readonly #clock: Clock;
  readonly #remedy: string;
  /** For plain HTTP, or HTTPS with the system's certificates: client-node creates no dispatcher for those. */
  readonly #defaultDispatcher = new Agent();
  #customDispatcher: Dispatcher | null = null;
  #fingerprint = "";
  #current: { readonly authorization: Promise<Authorization>; readonly atMs: number } | null = null;

  /** `remedy` is appended to the error if the credentials cannot be read. */
  constructor(config: KubeConfig, server: string, { clock, remedy = defaultRemedy }: { clock: Clock; remedy?: string }) {
    this.server = server.replace(/\/+$/, "");
    this.namespace = config.getContextObject(config.getCurrentContext())?.namespace ?? "default";
    this.#config = config;
    this.#clock = clock;
    this.#remedy = remedy;
    this.#reuseDispatcher();
  }

  /** Reads tokens and certificates again at most every `credentialsRefreshMs`. Throws KubernetesError "NoCredentials". */
  authorize(): Promise<Authorization> {
    const now = this.#clock.now();
    if (this.#current !== null && now - this.#current.atMs < credentialsRefreshMs) return this.#current.authorization;
    const authorization = this.#read();
    this.#current = { authorization, atMs: now };
    authorization.catch(() => this.invalidate());
    return authorization;
  }

  /** Makes the next `authorize` read the credentials again. Called after a 401. */
  invalidate(): void {
    this.#current = null;
  }

  async close(): Promise<void> {
    this.invalidate();
    await Promise.all([this.#defaultDispatcher.destroy(), this.#customDispatcher?.destroy()]);
  }

  async #read(): Promise<Authorization> {
    const headers: Record<string, string> = {};
    let created: Dispatcher | null = null;
    // The only methods of RequestContext that client-node calls here. A test with the real library checks this.
    const context = {
      setHeaderParam: (name: string, value: string) => {
        headers[name.toLowerCase()] = value.trim();
      },
      setDispatcher: (dispatcher: Dispatcher) => {
        created = dispatcher;
      },
    };
    try {
      await this.#config.applySecurityAuthentication(context as unknown as RequestContext);
    } catch (error) {
      throw newCredentialsError(getErrorMessage(error), this.#remedy);
    }
    if (created !== null) this.#replaceDispatcher(created);
    return { headers, dispatcher: this.#customDispatcher ?? this.#defaultDispatcher };
  }

  /**
   * client-node creates a dispatcher, with new connections, on every call. This prevents that while the options are unchanged.
   */
  #reuseDispatcher(): void {
    const create = this.#config.createDispatcherOptions.bind(this.#config);
    this.#config.createDispatcherOptions = (cluster, agentOptions) => {
      const options = create(cluster, agentOptions);
      const fingerprint = hash("sha256", JSON.stringify(options));
      if (fingerprint === this.#fingerprint) return { type: "none" };
      this.#fingerprint = fingerprint;
      return options;
    };
  }

  /** The old dispatcher finishes its requests before it closes, so rotating a certificate does not interrupt a watch. */
  #replaceDispatcher(created: Dispatcher): void {
    const old = this.#customDispatcher;
    this.#customDispatcher = created;
    old?.close().catch(() => {});
  }
}

/** client-node rejects plain HTTP by default. Allow it for a server on this machine (`kubectl proxy`, tests). */
export function allowLoopback(cluster: { readonly server: string; skipTLSVerify?: boolean }): void {
  const { protocol, hostname } = new URL(cluster.server);
  if (protocol === "http:" && ["127.0.0.1", "localhost", "[::1]"].includes(hostname)) cluster.skipTLSVerify = true;
}

function newCredentialsError(problem: string, remedy = defaultRemedy): KubernetesError {
  const message = `Cannot authenticate to Kubernetes: ${problem}. ${remedy}`.trim();
  return new KubernetesError({ status: 0, reason: "NoCredentials", message });
}
