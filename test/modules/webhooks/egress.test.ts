import { describe, expect, onTestFinished, test } from "vitest";
import { startForwardProxy } from "../../../simulator/faces/forward-proxy.ts";
import { startWebhookReceiver } from "../../../simulator/faces/webhook-receiver.ts";
import { createReceiverWorld } from "../../../simulator/world/receiver.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import type { HostAccount } from "../../../src/core/destination/account.ts";
import type { WebhookConfig } from "../../../src/core/notification/rule.ts";
import type { DestinationIo } from "../../../src/destinations/destination.ts";
import { webhookDestination } from "../../../src/destinations/webhook.ts";
import { connectHosts } from "../../../src/hosts/connect-hosts.ts";
import { AccountClients } from "../../../src/hosts/github/account-clients.ts";
import { startGitHub } from "../../../src/hosts/github/start-github.ts";
import { findEgressBlock } from "../../../src/http/check-egress.ts";
import { createHttpClient } from "../../../src/http/client.ts";
import type { DnsResolver } from "../../../src/http/resolve.ts";
import { readRunSettings } from "../../../src/settings/settings.ts";
import { createLog } from "../../../src/telemetry/log.ts";
import { createMetrics } from "../../../src/telemetry/metrics.ts";
import { attemptWith, never, now, token } from "./webhook-under-test.ts";

// Every connection goes to a proxy on this machine, which connects only to loopback, whatever address it is given.

const [privateAddress, publicAddress] = ["10.1.2.3", "93.184.216.34"];
const resolve: DnsResolver = (name, callback) =>
  callback(null, [{ address: name.startsWith("private.") ? privateAddress : publicAddress, family: 4 }]);
const bearer = { auth: { kind: "bearer", secret: token } } as const;
const blocked = (why: string) => ({ code: "EgressRefused", reason: expect.stringMatching(`${why}.*egress\\.allow`) as unknown });

async function start(allow: readonly string[] = []) {
  const world = createReceiverWorld({ now: () => 0 });
  const [receiver, proxy] = await Promise.all([startWebhookReceiver(world), startForwardProxy()]);
  const proxies = { https: proxy.url, http: proxy.url, except: [] };
  const http = createHttpClient({ egress: { strict: false, allow }, proxies, resolve });
  onTestFinished(async () => void (await Promise.all([http.close(), receiver.close(), proxy.close()])));
  const toUrl = (host: string) => `http://${host}:${new URL(receiver.url).port}`;

  async function post(host: string, config: Partial<WebhookConfig>, rule: { isTenantUrl?: true } = {}) {
    const attempt = attemptWith({ url: toUrl(host), ...config });
    const readSecret = async () => (config.urlSecret ? toUrl(host) : "hunter2");
    const io: Partial<DestinationIo> = { now: () => now, readSecret, http: (request, signal) => http.request(request, signal) };
    return await webhookDestination.apply({ ...attempt, rule: { ...attempt.rule, ...rule } }, io as DestinationIo, never);
  }

  /** Reads from a git host. Without `server`, it is the GitHub in the settings. */
  async function read(host: string, server?: Pick<HostAccount, "host" | "isTenantUrl">) {
    const settings = readRunSettings({ args: [], env: { GITHUB_TOKEN: "hunter2", GITHUB_API_URL: toUrl(host) } });
    const { clients, connect } = await startGitHub({
      settings,
      clock: systemClock,
      log: createLog({ level: "fatal" }),
      metrics: await createMetrics(),
      onPushed: () => {},
      onInstalled: () => {},
      fetch: http.unguardedFetch,
      guardedFetch: http.createGuardedFetch,
    });
    const readSecret = async () => "hunter2";
    const accounts = new AccountClients({ own: clients, connect, readSecret });
    const gitHost = connectHosts({
      gitHubClients: (account, signal) => accounts.getClients(account, signal),
      fetchTrusting: http.createGuardedFetch,
      readSecret,
      now: () => now,
    })(server === undefined ? null : { ...server, apiUrl: toUrl(host), credentials: { kind: "token", token } });
    const reading = gitHost.open({ host, owner: "acme", name: "shop" }, never).then((it) => it.git.defaultBranch());
    return await reading.catch((error: unknown) => gitHost.classifyError(error, now));
  }
  return { post, read, requests: world.requests };
}

const servers = [{}, { host: "gitea" }, { host: "gitlab" }] as const;

describe.each(["private.example", privateAddress])("the private host %s", (host) => {
  test("is blocked for a tenant's URL, even while the platform has a connection to it", async () => {
    const { post, requests } = await start();
    expect(await post(host, bearer)).toEqual({ kind: "delivered" });
    expect(await post(host, bearer, { isTenantUrl: true })).toMatchObject({ kind: "park", ...blocked("tenant") });
    expect(requests).toHaveLength(1);
  });

  test.each([host, "10.1.0.0/16"])("is open to a tenant if %s is allowed", async (entry) => {
    expect(await (await start([entry])).post(host, {}, { isTenantUrl: true })).toEqual({ kind: "delivered" });
  });

  test.each(servers)("is blocked for a tenant's git host %j, but not for the platform's", async (server) => {
    const { read, requests } = await start();
    await read(host, server);
    const count = requests.length;
    expect(await read(host, { ...server, isTenantUrl: true })).toMatchObject(blocked("tenant"));
    expect([count > 0, requests.length]).toEqual([true, count]);
  });
});

describe.each(["public.example", publicAddress])("the public host %s over http", (host) => {
  test.each([bearer, { url: "", urlSecret: token }])("gets a message without credentials, but none with %j", async (config) => {
    const { post, requests } = await start();
    expect(await post(host, {})).toEqual({ kind: "delivered" });
    expect(await post(host, config)).toMatchObject({ kind: "park", ...blocked("https://") });
    expect(requests).toHaveLength(1);
  });

  test.each([...servers, undefined])("gets no token of the git host %j", async (server) => {
    const { read, requests } = await start();
    expect(await read(host, server)).toMatchObject(blocked("https://"));
    expect(requests).toEqual([]);
  });

  test("gets credentials if it is allowed", async () => {
    const { post, read, requests } = await start([host]);
    expect(await post(host, bearer)).toEqual({ kind: "delivered" });
    await read(host);
    expect(requests.length).toBeGreaterThan(1);
  });
});

test.each([
  ["http://public.example", true],
  ["https://public.example", false],
  ["https://private.example", true],
  [`https://${privateAddress}`, true],
])("without a request, a tenant's %s with credentials is found to be blocked: %s", async (url, isBlocked) => {
  const target = { url, use: { isTenantUrl: true, hasCredentials: true } };
  expect((await findEgressBlock(target, { strict: false, allow: [] }, resolve)) !== null).toBe(isBlocked);
});
