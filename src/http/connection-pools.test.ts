import { afterEach, beforeEach, expect, test } from "vitest";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import { createAuthority } from "../../simulator/world/certificates.ts";
import { createReceiverWorld, type ReceiverWorld } from "../../simulator/world/receiver.ts";
import { limits } from "../core/limits.ts";
import { tlsIdentitiesMax } from "./connection-pools.ts";
import { createHttpClient, type HttpClient } from "./client.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";

const never = new AbortController().signal;
const authority = createAuthority("receivers");
let world: ReceiverWorld;
let face: { readonly url: string; close(): Promise<void> };
let http: HttpClient;
beforeEach(async () => {
  world = createReceiverWorld({ now: () => 0 });
  face = await startWebhookReceiver(world, { tls: authority.issue("x", { hosts: ["127.0.0.1"] }) });
  http = createHttpClient({ clock: new VirtualClock(0), egress: { strict: false, allow: ["127.0.0.1"] } });
});
afterEach(async () => {
  await http.close();
  await face.close();
});

/** Each number is a separate identity that trusts the same CA. */
async function post(identity: number, owner?: string): Promise<number> {
  const tls = { ca: authority.certificate + "\n".repeat(identity), client: null };
  const request = {
    method: "POST",
    url: `${face.url}/${identity}`,
    receiver: "it",
    headers: {},
    body: "x",
    timeoutMs: 10_000,
    tls,
    ...(owner !== undefined && { owner }),
  };
  return (await http.request(request, never)).status;
}

test("with too many TLS identities the oldest is evicted, finishes its requests, and can be used again", async () => {
  world.behaveNext({ kind: "slow", latencyMs: 300 });
  const slow = post(0);
  await expect.poll(() => world.requests.length).toBe(1);
  for (let identity = 1; identity <= tlsIdentitiesMax + 5; identity += 1) expect(await post(identity)).toBe(204);
  expect(await slow).toBe(204);
  expect(await post(0)).toBe(204);
  expect(world.accepted()).toHaveLength(tlsIdentitiesMax + 7);
});

test("a tenant whose requests hang on every connection to a host takes none from the platform", async () => {
  for (let index = 0; index < limits.hostInFlightMax; index += 1) {
    world.behaveNext({ kind: "hang" });
    post(0, "team-a").catch(() => {});
  }
  await expect.poll(() => world.requests.length).toBe(limits.hostInFlightMax);
  expect(await post(0)).toBe(204);
});
