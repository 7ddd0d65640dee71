import { afterEach, describe, expect, test } from "vitest";
import { startForwardProxy } from "../../simulator/faces/forward-proxy.ts";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import { createReceiverWorld } from "../../simulator/world/receiver.ts";
import { createHttpClient, type HttpClient } from "./client.ts";
import { patienceMs } from "../../test/patience.ts";

const closers: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

const post = { method: "POST", body: "{}" } as const;
const never = new AbortController().signal;
const ways: Record<string, (http: HttpClient, url: string) => Promise<{ status: number }>> = {
  "a webhook": (http, url) => http.request({ ...post, url, receiver: "receiver", headers: {}, timeoutMs: patienceMs }, never),
  "a request to the own GitHub": (http, url) => http.unguardedFetch(url, post),
  "a request to a Notification's host": (http, url) => http.createGuardedFetch(null)(url, post),
};

/** A client that may send only while `lease.isHeld`, its receiver, and a proxy. */
async function underTest({ isProxied }: { isProxied: boolean }) {
  const world = createReceiverWorld({ now: () => 0 });
  const [receiver, proxy] = [await startWebhookReceiver(world), await startForwardProxy()];
  const lease = { isHeld: true };
  const http = createHttpClient({
    egress: { strict: false, allow: ["127.0.0.1"] },
    proxies: { https: "", http: isProxied ? proxy.url : "", except: [] },
    beforeSend() {
      if (!lease.isHeld) throw new Error("the Lease is lost");
    },
  });
  closers.push(...[receiver, proxy, http].map((it) => () => it.close()));
  return { http, lease, url: receiver.url, seen: () => ({ requests: world.requests.length, tunnels: proxy.asked.length }) };
}

describe.each(Object.entries(ways))("%s", (_, send) => {
  test.each([false, true])("is not sent if the Lease is lost while it waits for a connection (proxy: %s)", async (isProxied) => {
    const { http, lease, url, seen } = await underTest({ isProxied });
    const sending = send(http, url);
    lease.isHeld = false;
    await expect(sending).rejects.toThrow();
    expect(seen()).toEqual({ requests: 0, tunnels: 0 });
    lease.isHeld = true;
    expect(await send(http, url)).toMatchObject({ status: 204 });
    expect(seen()).toEqual({ requests: 1, tunnels: isProxied ? 1 : 0 });
  });

  test("is not sent on an open connection once the Lease is lost", async () => {
    const { http, lease, url, seen } = await underTest({ isProxied: true });
    await send(http, url);
    // The connection returns to its pool a moment after the response.
    await new Promise((resolve) => setImmediate(resolve));
    lease.isHeld = false;
    await expect(send(http, url)).rejects.toThrow();
    expect(seen()).toEqual({ requests: 1, tunnels: 1 });
  });
});
