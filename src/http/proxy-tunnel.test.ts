import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { type ForwardProxyOptions, startForwardProxy } from "../../simulator/faces/forward-proxy.ts";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import { createReceiverWorld } from "../../simulator/world/receiver.ts";
import { patienceMs } from "../../test/patience.ts";
import { classifyGitHubError } from "../hosts/github/failure.ts";
import { newOctokit } from "../hosts/github/new-octokit.ts";
import { listErrorCauses, formatHostError } from "../hosts/shared/request-errors.ts";
import { redactSecrets } from "../secrets/redact-secrets.ts";
import { createHttpClient, type HttpClient } from "./client.ts";
import { openTunnel } from "./proxy-tunnel.ts";
import type { DnsResolver } from "./resolve.ts";

const resolve: DnsResolver = (name, callback) =>
  name.startsWith("unknown") ? callback(new Error(name), []) : callback(null, [{ address: "127.0.0.1", family: 4 }]);

async function startProxy(options: ForwardProxyOptions | "down"): Promise<string> {
  const proxy = await startForwardProxy(options === "down" ? {} : options);
  if (options === "down") await proxy.close();
  else onTestFinished(() => proxy.close());
  return proxy.url;
}

function connectThrough(proxy: string, allow: readonly string[] = []): HttpClient {
  const egress = { strict: false, allow: ["127.0.0.1", "named.example", ...allow] };
  const http = createHttpClient({ egress, proxies: { https: proxy, http: proxy, except: [] }, resolve });
  onTestFinished(() => http.close());
  return http;
}

function post(http: HttpClient, url: string) {
  const request = {
    method: "POST",
    url,
    receiver: "the URL in Secret chat",
    headers: {},
    body: "x",
    timeoutMs: patienceMs,
  } as const;
  return http.request(request, new AbortController().signal);
}

const readErrors: Readonly<Record<string, (http: HttpClient, url: string) => Promise<string>>> = {
  "a webhook": (http, url) => post(http, url).then(String, (error: Error) => error.message),
  GitHub: async (http, url) => {
    const octokit = await newOctokit({ baseUrl: url, fetch: http.createGuardedFetch(null) });
    return await octokit.rest.rateLimit.get().then(String, (error: unknown) => classifyGitHubError(error, 0).reason);
  },
  "Gitea and GitLab": (http, url) =>
    http
      .createGuardedFetch(null)(url)
      .then(String, (error: unknown) => formatHostError(listErrorCauses(error).at(-1))),
};

const [allow, exclude] = ["--allow-egress (the chart's egress.allow)", "NO_PROXY (the chart's proxy.exclude)"];
const [https, http] = ["HTTPS_PROXY (the chart's proxy.https)", "HTTP_PROXY (the chart's proxy.http)"];

describe.each(Object.entries(readErrors))("for %s, the error names the setting and no secret", (_, readError) => {
  test.each([
    ["refuses an address", { status: 403 }, "https://hooks.example", [allow, exclude]],
    ["refuses a name", { status: 403 }, "https://named.example", [exclude]],
    ["cannot reach the host", { status: 502 }, "https://named.example", [exclude]],
    ["asks for a password", { status: 407 }, "https://hooks.example", [https]],
    ["for http asks for a password", { status: 407 }, "http://hooks.example", [http]],
    ["redirects", { status: 302 }, "https://hooks.example", [https]],
    ["is down", "down", "https://hooks.example", [exclude, https]],
    ["alone can resolve the name", {}, "https://unknown.example", [allow]],
  ] as const)("if the proxy %s", async (_name, options, origin, settings) => {
    const text = redactSecrets(await readError(connectThrough(await startProxy(options)), `${origin}/hunter2`));
    expect([allow, exclude, https, http].filter((it) => text.includes(it))).toEqual(settings);
    expect(text).not.toMatch(/\bann\b|p@ss|p%40ss|hunter2|\.example|127\.0/);
  });
});

test("a proxy that allows the receiver by name passes the message once the advised setting is made", async () => {
  const world = createReceiverWorld({ now: () => 0 });
  const receiver = await startWebhookReceiver(world);
  onTestFinished(() => receiver.close());
  const host = `hooks.example:${new URL(receiver.url).port}`;
  const proxy = await startProxy({ allowed: [host] });
  await expect(post(connectThrough(proxy), `http://${host}`)).rejects.toThrow(
    `failed to connect to the URL in Secret chat: the proxy returned 403 for the host's IP address. To send it the host name instead, add the host to ${allow}.`,
  );
  expect(await post(connectThrough(proxy, ["hooks.example"]), `http://${host}`)).toMatchObject({ status: 204 });
});

test("the error for a proxy that never responds names its setting", async () => {
  const silent = createServer((socket) => socket.resume().on("error", () => {})).listen(0, "127.0.0.1");
  await once(silent, "listening");
  onTestFinished(() => void silent.close());
  const proxy = new URL(`http://127.0.0.1:${(silent.address() as AddressInfo).port}`);
  const tunnel = { proxy, protocol: "https:", host: "hooks.example", isResolved: false, port: "443", timeoutMs: 5_000 };
  const callback = vi.fn<(error: Error | null) => void>();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  openTunnel({ ...tunnel, beforeSend: () => {} }, callback);
  vi.advanceTimersByTime(tunnel.timeoutMs);
  expect(callback.mock.calls[0]?.[0]?.message).toContain(`the proxy did not respond in time. Check ${https}`);
});
