import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { startWebhookReceiver } from "../../../simulator/faces/webhook-receiver.ts";
import { createAuthority } from "../../../simulator/world/certificates.ts";
import { createReceiverWorld, type ReceiverBehaviour, type ReceiverWorld } from "../../../simulator/world/receiver.ts";
import { DeliveryUnderTest } from "./delivery-under-test.ts";

const hourMs = 3_600_000;

let delivery: DeliveryUnderTest;
let receiver: ReceiverWorld;
let face: { readonly url: string; close(): Promise<void> };
beforeEach(async () => {
  delivery = new DeliveryUnderTest();
  receiver = createReceiverWorld({ now: () => delivery.clock.now() });
  face = await startWebhookReceiver(receiver);
});
afterEach(async () => {
  await delivery.stop();
  await face.close();
});

const host = () => new URL(face.url).host;
const isTried = () => delivery.notes.length > 0;
const isDelivered = () => delivery.notes.some((it) => it.kind === "delivered");

interface Expected {
  /** The metric's label of the first attempt; the second one is delivered. */
  readonly outcome: "retried" | "unknown" | "parked";
  readonly reason: string;
  /** The range of the delay between the first and the second attempt. */
  readonly againMs: readonly [min: number, max: number];
  /** How many of the two attempts reached the receiver. */
  readonly requests: number;
}

const backoff = [500, 1_000] as const;
const afterUnknown = [10_000, 12_000] as const;
const parked = [15_000, 16_000] as const;

describe("the outcome of each receiver behaviour (docs/reference/webhooks.md)", () => {
  test.each<[string, ReceiverBehaviour, Expected]>([
    [
      "it hangs",
      { kind: "hang" },
      { outcome: "unknown", reason: "HOST did not respond within 1000 ms", againMs: afterUnknown, requests: 2 },
    ],
    [
      "it is too slow",
      { kind: "slow", latencyMs: hourMs },
      { outcome: "unknown", reason: "HOST did not respond within 1000 ms", againMs: afterUnknown, requests: 2 },
    ],
    [
      "it cuts the connection after reading",
      { kind: "resetAfter" },
      { outcome: "unknown", reason: "lost the connection to HOST", againMs: afterUnknown, requests: 2 },
    ],
    [
      "it cuts the connection before reading",
      { kind: "resetBefore" },
      { outcome: "unknown", reason: "lost the connection to HOST", againMs: afterUnknown, requests: 1 },
    ],
    [
      "its response is not HTTP",
      { kind: "garbage" },
      { outcome: "unknown", reason: "HOST sent a response that is not valid HTTP", againMs: afterUnknown, requests: 2 },
    ],
    [
      "nothing listens",
      { kind: "refuse" },
      { outcome: "retried", reason: "HOST refused the connection", againMs: backoff, requests: 1 },
    ],
    [
      "429 with Retry-After",
      { kind: "status", status: 429, retryAfterSeconds: 77 },
      { outcome: "retried", reason: "HOST returned 429", againMs: [77_000, 80_000], requests: 2 },
    ],
    [
      "429 with Retry-After of a day",
      { kind: "status", status: 429, retryAfterSeconds: 86_400 },
      { outcome: "retried", reason: "HOST returned 429", againMs: [hourMs, hourMs + 1_000], requests: 2 },
    ],
    ["503", { kind: "status", status: 503 }, { outcome: "retried", reason: "HOST returned 503", againMs: backoff, requests: 2 }],
    [
      "503 with Retry-After",
      { kind: "status", status: 503, retryAfterSeconds: 30 },
      { outcome: "retried", reason: "HOST returned 503", againMs: [30_000, 33_000], requests: 2 },
    ],
    [
      "410",
      { kind: "status", status: 410 },
      {
        outcome: "parked",
        reason: "HOST returned 410. The receiver is permanently gone: remove the destination or change its URL.",
        againMs: [300_000, 301_000],
        requests: 2,
      },
    ],
    [
      "401",
      { kind: "status", status: 401 },
      { outcome: "parked", reason: "HOST returned 401. Check auth and its Secret.", againMs: parked, requests: 2 },
    ],
    [
      "a redirect",
      { kind: "status", status: 302, location: "http://127.0.0.1:1/" },
      {
        outcome: "parked",
        reason: "HOST returned 302: redirects are not followed. Use the URL that the receiver redirects to.",
        againMs: parked,
        requests: 2,
      },
    ],
  ])("%s", async (_, behaviour, expected) => {
    await delivery.start({ hook: { url: `${face.url}/secret-path`, timeout: "1s" } });
    receiver.behave(behaviour);
    const tried = delivery.until(isTried, hourMs);
    if (behaviour.kind === "hang" || behaviour.kind === "slow") {
      await expect.poll(() => receiver.requests).toHaveLength(1);
      delivery.timeoutClock.moveTo(1_000);
    }
    await tried;
    const firstMs = delivery.clock.now();
    expect(delivery.notes).toMatchObject([{ kind: expected.outcome }]);
    expect(delivery.notes[0]?.reason.replace(host(), "HOST").replace(/ \([A-Z_]+\)$/, "")).toBe(expected.reason);
    receiver.behave({ kind: "ok" });
    await delivery.until(isDelivered, 2 * hourMs);
    expect(await delivery.outcomes()).toEqual({ [expected.outcome]: 1, delivered: 1 });
    const againMs = delivery.clock.now() - firstMs;
    expect(againMs).toBeGreaterThanOrEqual(expected.againMs[0]);
    expect(againMs).toBeLessThanOrEqual(expected.againMs[1]);
    // A duplicate can be recognised: it has the same id, body and sequence number.
    expect(receiver.requests).toHaveLength(expected.requests);
    const said = receiver.requests.map(({ headers, body }) => [headers["webhook-id"], headers["signalman-sequence"], body]);
    expect(new Set(said.map((it) => JSON.stringify(it))).size).toBe(1);
    // A message stays parked long enough to be reported, so the condition contains the reason.
    if (expected.outcome === "parked")
      expect(JSON.stringify(delivery.reports)).toContain(expected.reason.replace("HOST", host()));
    expect(delivery.log.filter((line) => line.includes("secret-path"))).toEqual([]);
  });

  test("an endless response body is read up to the limit and counts as delivered", async () => {
    await delivery.start({ hook: { url: face.url, timeout: "5s" } });
    receiver.behave({ kind: "endless" });
    await delivery.until(isTried, hourMs);
    expect(await delivery.outcomes()).toEqual({ delivered: 1 });
  });

  test("an untrusted certificate is retried with growing pauses, and nothing is sent", async () => {
    const tls = createAuthority("others").issue("x", { hosts: ["127.0.0.1"] });
    const untrusted = await startWebhookReceiver(receiver, { tls });
    try {
      await delivery.start({ hook: { url: untrusted.url } });
      await delivery.until(() => false, hourMs);
      expect(new Set(delivery.notes.map((it) => it.kind))).toEqual(new Set(["retried"]));
      expect(delivery.notes[0]?.reason).toContain("is not trusted; set its CA in tls.caSecretRef");
      expect(delivery.notes.length).toBeLessThan(30);
      expect(receiver.requests).toEqual([]);
    } finally {
      await untrusted.close();
    }
  });

  test("a receiver's request for a pause applies to all its streams, but not to other receivers", async () => {
    const otherWorld = createReceiverWorld({ now: () => delivery.clock.now() });
    const other = await startWebhookReceiver(otherWorld);
    try {
      receiver.behave({ kind: "status", status: 429, retryAfterSeconds: 300 });
      await delivery.start({ a: { url: `${face.url}/a` }, b: { url: `${face.url}/b` }, c: { url: other.url } });
      await delivery.until(() => otherWorld.accepted().length === 1 && isTried(), hourMs);
      const early = receiver.requests.length;
      const askedMs = delivery.clock.now();
      receiver.behave({ kind: "ok" });
      await delivery.until(() => receiver.requests.length > early, hourMs);
      expect(delivery.clock.now() - askedMs).toBeGreaterThanOrEqual(300_000);
      await delivery.until(() => receiver.accepted().length === 2, hourMs);
      expect(
        receiver
          .accepted()
          .map((it) => it.path)
          .toSorted(),
      ).toEqual(["/a", "/b"]);
    } finally {
      await other.close();
    }
  });
});

test("under `every`, a message that fails for 72 h is dropped, and its Notification gets a warning", async () => {
  receiver.behave({ kind: "status", status: 400 });
  await delivery.start({ hook: { url: face.url } }, "every");
  await delivery.until(() => delivery.warnings.length > 0, 80 * hourMs);
  const abandoned = delivery.notes.filter((it) => it.kind === "abandoned");
  expect(abandoned).toHaveLength(1);
  expect(delivery.warnings).toEqual([
    {
      notification: { kind: "Notification", namespace: "fleet-default", name: "d" },
      uid: "n",
      code: "Abandoned",
      message: `Destination "hook" did not accept a message for 72 h, so the message was dropped: ${abandoned[0]?.reason}`,
    },
  ]);
  await delivery.until(() => false, 60_000);
  const [stored] = await delivery.store.load();
  expect(stored?.spec).toMatchObject({ abandoned: 1 });
});
