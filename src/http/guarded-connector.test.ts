import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { createServer, getCACertificates, setDefaultCACertificates } from "node:tls";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { type ForwardProxyOptions, startForwardProxy } from "../../simulator/faces/forward-proxy.ts";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import { type Authority, createAuthority } from "../../simulator/world/certificates.ts";
import { createReceiverWorld, type ReceiverWorld } from "../../simulator/world/receiver.ts";
import type { HttpRequest, HttpResponse } from "./request.ts";
import type { DnsResolver } from "./resolve.ts";
import { createHttpClient, type HttpClientOptions } from "./client.ts";
import { EgressRefusedError } from "./egress.ts";
import { HttpError } from "./http-error.ts";
import { parseNoProxy } from "./proxy-choice.ts";
import { patienceMs } from "../../test/patience.ts";

const never = new AbortController().signal;
const closers: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function post(url: string, options: Partial<HttpClientOptions> = {}, ca: string | null = null): Promise<HttpResponse> {
  const http = createHttpClient({ egress: { strict: false, allow: ["127.0.0.1"] }, ...options });
  const request: HttpRequest = {
    method: "POST",
    url,
    receiver: new URL(url).host,
    headers: { authorization: "Bearer hunter2" },
    body: "x",
    timeoutMs: patienceMs,
  };
  try {
    return await http.request({ ...request, ...(ca !== null && { tls: { ca, client: null } }) }, never);
  } finally {
    await http.close();
  }
}

async function failure(promise: Promise<unknown>): Promise<HttpError | EgressRefusedError> {
  const error: unknown = await promise.then(
    () => new Error("it was answered"),
    (it: unknown) => it,
  );
  if (error instanceof HttpError || error instanceof EgressRefusedError) return error;
  throw error;
}

async function receiver(tls?: { certificate: string; key: string }): Promise<{ world: ReceiverWorld; port: string }> {
  const world = createReceiverWorld({ now: () => 0 });
  const face = await startWebhookReceiver(world, tls === undefined ? {} : { tls });
  closers.push(() => face.close());
  return { world, port: new URL(face.url).port };
}

const toLoopback: DnsResolver = (_, callback) => callback(null, [{ address: "127.0.0.1", family: 4 }]);
const nothingAllowed = { egress: { strict: false, allow: [] } };

// All addresses here are local, so that a broken guard reaches no other machine. egress.test.ts has the others.
describe("the egress guard checks each connection", () => {
  test.each([
    "http://127.0.0.1",
    "http://2130706433",
    "http://0x7f.1",
    "http://0x7f000001",
    "http://017700000001",
    "http://127.1",
    "http://%31%32%37.0.0.1",
    "http://１２７.0.0.1",
    "http://127。0。0。1",
    "http://127.0.1",
    "http://0",
    "http://①②⑦.⓪.⓪.①",
    "http://[::]",
    "http://[::1]",
    "http://[0:0:0:0:0:0:0:1]",
    "http://[::ffff:127.0.0.1]",
    "http://[::ffff:7f00:1]",
    "https://localhost",
  ])("%s is blocked, both directly and through a proxy", async (url) => {
    const proxy = await startProxy();
    for (const proxies of [{ https: "", http: "", except: [] }, proxy.settings]) {
      const error = await failure(post(url, { ...nothingAllowed, proxies }));
      expect(error).toBeInstanceOf(EgressRefusedError);
      expect(error.message).toMatch(/--allow-egress/);
    }
    expect(proxy.asked).toEqual([]);
  });

  test("a name is blocked if any of its addresses is blocked", async () => {
    const resolve: DnsResolver = (_, callback) =>
      callback(null, [
        { address: "127.0.0.1", family: 4 },
        { address: "::1", family: 6 },
      ]);
    const error = await failure(post("http://two.example", { resolve }));
    expect(error.message).toBe(
      "two.example is blocked: ::1 is a loopback address. Only an administrator can allow it: --allow-egress ::1.",
    );
  });

  test("the connection uses the checked address, so DNS rebinding has no effect", async () => {
    const { port, world } = await receiver();
    let lookups = 0;
    const resolve: DnsResolver = (_, callback) => {
      lookups += 1;
      callback(null, [{ address: lookups === 1 ? "127.0.0.1" : "127.0.0.2", family: 4 }]);
    };
    expect(await post(`http://rebind.example:${port}`, { resolve })).toMatchObject({ status: 204 });
    expect([lookups, world.requests.length]).toEqual([1, 1]);
  });

  test("a name that changes between two requests is blocked at the second one", async () => {
    const { port } = await receiver();
    let address = "127.0.0.1";
    const resolve: DnsResolver = (_, callback) => callback(null, [{ address, family: 4 }]);
    expect(await post(`http://rebind.example:${port}`, { resolve })).toMatchObject({ status: 204 });
    address = "127.0.0.2";
    expect(await failure(post(`http://rebind.example:${port}`, { resolve }))).toBeInstanceOf(EgressRefusedError);
  });

  test("counter-test: with the address allowed, the same request arrives", async () => {
    const { port } = await receiver();
    expect(await failure(post(`http://127.0.0.1:${port}`, nothingAllowed))).toBeInstanceOf(EgressRefusedError);
    expect(await post(`http://127.0.0.1:${port}`)).toMatchObject({ status: 204 });
  });
});

describe("the egress guard also applies through a proxy (src/http/why-a-proxy-is-given-addresses.md)", () => {
  let authority: Authority;
  beforeAll(() => {
    authority = createAuthority("receivers");
  });

  test("https: the proxy gets the address that was checked, the receiver the name", async () => {
    const { port, world } = await receiver(authority.issue("x", { hosts: ["hooks.example"] }));
    const proxy = await startProxy();
    const options = { proxies: proxy.settings, resolve: toLoopback };
    expect(await post(`https://hooks.example:${port}/a`, options, authority.certificate)).toMatchObject({ status: 204 });
    expect(proxy.asked).toEqual([`127.0.0.1:${port}`]);
    expect(world.requests).toMatchObject([{ path: "/a", headers: { host: `hooks.example:${port}` } }]);
    expect(JSON.stringify(proxy.headers)).not.toContain("hunter2");
    // Another name fails, because the certificate behind the proxy must match the receiver's name.
    expect(await failure(post(`https://other.example:${port}`, options, authority.certificate))).toMatchObject({
      code: "ConnectFailed",
      message: expect.stringContaining("does not match the host name") as string,
    });
  });

  test("a proxy that is itself reached by https works if the system trusts its certificate", async () => {
    const { port } = await receiver();
    const proxyPort = Number(new URL((await startProxy()).url).port);
    const { certificate: cert, key } = authority.issue("proxy", { hosts: ["127.0.0.1"] });
    const front = createServer({ cert, key }, (socket) => {
      const behind = connect(proxyPort, "127.0.0.1").on("error", () => socket.destroy());
      socket.on("error", () => behind.destroy());
      socket.pipe(behind).pipe(socket);
    }).listen(0, "127.0.0.1");
    await once(front, "listening");
    const trusted = getCACertificates();
    closers.push(async () => {
      front.close();
      setDefaultCACertificates(trusted);
    });
    const proxies = { https: "", http: `https://127.0.0.1:${(front.address() as AddressInfo).port}`, except: [] };
    expect(await failure(post(`http://127.0.0.1:${port}`, { proxies }))).toMatchObject({ code: "ConnectFailed" });
    setDefaultCACertificates([authority.certificate]);
    expect(await post(`http://127.0.0.1:${port}`, { proxies })).toMatchObject({ status: 204 });
  });

  test("http: the request is tunnelled too", async () => {
    const { port, world } = await receiver();
    const proxy = await startProxy();
    expect(await post(`http://hooks.example:${port}`, { proxies: proxy.settings, resolve: toLoopback })).toMatchObject({
      status: 204,
    });
    expect([proxy.asked, world.requests.length]).toEqual([[`127.0.0.1:${port}`], 1]);
  });

  test("a name that resolves to a forbidden address is blocked without contacting the proxy", async () => {
    const proxy = await startProxy();
    const resolve: DnsResolver = (_, callback) => callback(null, [{ address: "127.0.0.2", family: 4 }]);
    expect(await failure(post("https://meta.example", { proxies: proxy.settings, resolve }))).toBeInstanceOf(EgressRefusedError);
    expect(proxy.asked).toEqual([]);
  });

  test("an explicitly allowed name is resolved by the proxy, because local DNS may not have it", async () => {
    const { port, world } = await receiver();
    const proxy = await startProxy();
    const unknown: DnsResolver = (_, callback) => callback(Object.assign(new Error("no"), { code: "ENOTFOUND" }), []);
    const options = { proxies: proxy.settings, resolve: unknown };
    expect(await failure(post(`http://hooks.corp.example:${port}`, options))).toMatchObject({
      code: "ConnectFailed",
      mayHaveArrived: false,
      message: expect.stringContaining("resolve it, add the host to --allow-egress (the chart's egress.allow)") as string,
    });
    const allowed = { ...options, egress: { strict: true, allow: ["corp.example"] } };
    expect(await post(`http://hooks.corp.example:${port}`, allowed)).toMatchObject({ status: 204 });
    expect([proxy.asked, world.requests.length]).toEqual([[`hooks.corp.example:${port}`], 1]);
  });

  test("a NO_PROXY host is reached directly, and the guard still applies", async () => {
    const { port } = await receiver();
    const proxy = await startProxy();
    const proxies = { ...proxy.settings, except: parseNoProxy("hooks.example") };
    expect(await post(`http://hooks.example:${port}`, { proxies, resolve: toLoopback })).toMatchObject({ status: 204 });
    expect(await failure(post("http://hooks.example", { ...nothingAllowed, proxies, resolve: toLoopback }))).toBeInstanceOf(
      EgressRefusedError,
    );
    expect(proxy.asked).toEqual([]);
  });

  test("the proxy's credentials do not appear in the error", async () => {
    const proxy = await startProxy({ status: 407 });
    const error = await failure(post("http://127.0.0.1:9", { proxies: proxy.settings }));
    expect(proxy.headers).toMatchObject([{ "proxy-authorization": `Basic ${Buffer.from("ann:p@ss").toString("base64")}` }]);
    expect(error).toMatchObject({ code: "ConnectFailed", mayHaveArrived: false });
    expect(error.message).not.toMatch(/ann|p@ss|p%40ss/);
  });

  test("nothing is sent if the proxy is down or sends unexpected data first", async () => {
    const { port } = await receiver();
    const down = { https: "", http: "http://127.0.0.1:1", except: [] };
    expect(await failure(post(`http://127.0.0.1:${port}`, { proxies: down }))).toMatchObject({
      mayHaveArrived: false,
      message: expect.stringContaining("(ERR_PROXY_UNREACHABLE)") as string,
    });
    const chatty = await startProxy({ head: "HTTP/1.1 200 OK\r\n\r\n" });
    expect(await failure(post(`http://127.0.0.1:${port}`, { proxies: chatty.settings }))).toMatchObject({
      mayHaveArrived: false,
    });
  });
});

async function startProxy(options: ForwardProxyOptions = {}) {
  const proxy = await startForwardProxy(options);
  closers.push(() => proxy.close());
  return { ...proxy, settings: { https: proxy.url, http: proxy.url, except: [] } };
}
