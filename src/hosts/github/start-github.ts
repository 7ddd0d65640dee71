import type { Clock } from "../../clock/clock.ts";
import { getOwnGitHubUrls, getGitHubUrlsByApi } from "../../core/destination/hosts/github-urls.ts";
import type { Fetch, GuardedFetchFactory } from "../../http/guarded-fetch.ts";
import type { HookHandler } from "../../http/server.ts";
import type { Settings } from "../../settings/settings.ts";
import type { Metrics } from "../../telemetry/metrics.ts";
import type { GitHubConnector, GitHubConnection } from "./account-clients.ts";
import { AppClients } from "./app-clients.ts";
import type { GitHubClients } from "./clients.ts";
import { createProbot } from "./create-probot.ts";
import { followRenames } from "./follow-renames.ts";
import { classifyGitHubError } from "./failure.ts";
import { pollMissedHooks } from "./missed-hooks.ts";
import type { HookHandlers } from "./hooks.ts";
import { MissingInstallations } from "./missing-installations.ts";
import { noGitHubClients } from "./no-clients.ts";
import { restrictToHosts } from "./allowed-hosts.ts";
import { parseRepoOwner, getThrottleConfig, type ThrottledFetchOptions, createThrottledFetch } from "./throttled-fetch.ts";
import { RerunSupport } from "./rerun-support.ts";
import { loadOwnPrivateKey } from "../../secrets/private-key.ts";
import { TokenClients } from "./token-clients.ts";
import type { IsOwnHost } from "../../core/destination/account.ts";
import { addSshHost } from "../../core/destination/host.ts";

export interface GitHubService {
  /** The clients of Signalman's own account. */
  readonly clients: GitHubClients;
  /** True for hosts whose repositories `clients` can write to. */
  readonly isOwnHost: IsOwnHost;
  /** For accounts that Notifications name. */
  readonly connect: GitHubConnector;
  /** null if the webhook endpoint is disabled. */
  readonly hooks: HookHandler | null;
}

export interface StartGitHubOptions extends HookHandlers {
  readonly settings: Settings;
  readonly clock: Clock;
  readonly metrics: Metrics;
  /** For the GitHub instance in the settings; the global fetch by default. */
  readonly fetch?: Fetch;
  /** For a GitHub instance that a Notification names. It may block addresses (http/client). */
  readonly guardedFetch: GuardedFetchFactory;
}

export const hooksPath = "/api/github/webhooks";

/** Connects to GitHub as configured: with an App (Probot is loaded only then), with a token, or not at all. */
export async function startGitHub(options: StartGitHubOptions): Promise<GitHubService> {
  const { settings } = options;
  const connect: GitHubConnector = (connection) => connectAccount(connection, options);
  const { hosts } = getOwnGitHubUrls(settings);
  const isOwnHost = (host: string) => hosts.has(host);
  if (settings.appId !== 0) return { ...(await startApp(options)), isOwnHost, connect };
  const { gitHubToken: token } = settings;
  if (token === "") return { clients: noGitHubClients, isOwnHost: () => false, connect, hooks: null };
  const own = { apiUrl: "", ca: null, credentials: { kind: "token", token }, name: "" } as const;
  return { clients: await connect(own), isOwnHost, connect, hooks: null };
}

type TransportParams = Omit<GitHubConnection, "credentials"> & Required<Pick<ThrottledFetchOptions, "limitScope">>;

/** The base URL, hosts and `fetch` of a connection. Each account is throttled separately, because it has its own rate limits. */
function createTransport(connection: TransportParams, options: StartGitHubOptions) {
  const { apiUrl, sshHost, ca, name, limitScope } = connection;
  const { settings, clock, metrics, fetch = globalThis.fetch, guardedFetch } = options;
  const isOwn = apiUrl === "";
  const { apiUrl: baseUrl, hosts } = isOwn ? getOwnGitHubUrls(settings) : addSshHost(getGitHubUrlsByApi(apiUrl), sshHost);
  const followingFetch = followRenames({ clock, fetch: isOwn ? fetch : guardedFetch(ca, connection) });
  const onResponse = (response: Response) => countResponse(metrics, { response, name });
  return {
    baseUrl,
    hosts,
    fetch: createThrottledFetch({ clock, fetch: followingFetch, throttle: getThrottleConfig(baseUrl), limitScope, onResponse }),
  };
}

async function connectAccount(
  { credentials, ...connection }: GitHubConnection,
  options: StartGitHubOptions,
): Promise<GitHubClients> {
  const limitScope = credentials.kind === "token" ? "token" : "owner";
  const { baseUrl, hosts, fetch } = createTransport({ ...connection, limitScope }, options);
  if (credentials.kind === "token") return restrictToHosts(new TokenClients({ token: credentials.token, baseUrl, fetch }), hosts);
  const { appId, privateKey } = credentials;
  const probot = await createProbot({ appId, privateKey, webhookSecret: "", baseUrl, fetch, log: options.log });
  return restrictToHosts(new AppClients(probot, { clock: options.clock, baseUrl, fetch }), hosts);
}

function countResponse(metrics: Metrics, { response, name }: { response: Response; name: string }): void {
  const { status, headers, url } = response;
  metrics.count("signalman_github_requests_total", { status: `${Math.floor(status / 100)}xx` });
  const remaining = headers.get("x-ratelimit-remaining");
  const owner = parseRepoOwner(url);
  if (remaining === null || owner === null) return;
  const installation = name === "" ? owner : `${owner} as ${name}`;
  metrics.set("signalman_github_rate_remaining", { installation }, Number(remaining));
}

/** Signalman's own App, which may listen to GitHub's webhooks. */
async function startApp(options: StartGitHubOptions): Promise<Pick<GitHubService, "clients" | "hooks">> {
  const { settings, log, clock, isLeader } = options;
  const { appId, app, webhookSecret } = settings;
  // Without a secret, Probot would use its default secret, which is public.
  if (app && webhookSecret === "") throw new Error("WEBHOOK_SECRET is empty. Set it, or start with --no-app");
  const { baseUrl, hosts, fetch } = createTransport({ apiUrl: "", ca: null, name: "", limitScope: "owner" }, options);
  const probot = await createProbot({ appId, privateKey: loadOwnPrivateKey(settings), webhookSecret, baseUrl, fetch, log });
  const reruns = new RerunSupport(clock);
  const own = new AppClients(probot, {
    clock,
    baseUrl,
    fetch: reruns.wrapFetch(fetch),
    onMissing: (it) => missing.recordMiss(it),
  });
  const onInstalled = () => {
    own.clear();
    options.onInstalled();
  };
  const missing = new MissingInstallations({
    clock,
    find: async (repository, signal) => await own.findInstallation(repository, signal),
    onFound: onInstalled,
  });
  const { listenToHooks } = await import("./hooks.ts");
  listenToHooks(probot, { ...options, onInstalled });
  const onProblem = (error: unknown) =>
    log.debug({ reason: classifyGitHubError(error, clock.now()).reason }, "cannot read webhook deliveries from GitHub");
  if (isLeader !== undefined) pollMissedHooks({ probot, clock, reruns, isLeader, onProblem });
  const middleware = app ? await probot.getNodeMiddleware({ path: hooksPath }) : null;
  return {
    clients: restrictToHosts(own, hosts),
    hooks: middleware === null ? null : async (incoming, outgoing) => Boolean(await middleware(incoming, outgoing)),
  };
}
