import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sampleRule } from "../../../../test/support/samples/rollout.ts";
import { sampleWebhook } from "../../../../test/support/samples/webhook.ts";
import type { Rule, WebhookConfig } from "../../notification/rule.ts";
import { limits } from "../../limits.ts";
import {
  type EndpointAddress,
  Endpoints,
  getRuleAddress,
  unknownHostInFlightMax,
  breakerFailures,
  breakerPauseMaxMs,
  endpointsMax,
} from "./endpoint.ts";
import type { SendOutcome } from "./outcome.ts";

const secret = { namespace: "fleet-default", name: "hook", key: "url" };

const addressOfWebhook = (fields: Partial<WebhookConfig>) =>
  getRuleAddress(sampleRule("webhook", { config: { ...sampleWebhook, ...fields } }), "");

test.each([
  ["https://hooks.example.com/a/b?c#d", "host https://hooks.example.com"],
  ["https://hooks.example.com:8443/{{commit}}", "host https://hooks.example.com:8443"],
  ["http://hooks.example.com?c={{commit}}", "host http://hooks.example.com"],
  ["https://hooks.example.com", "host https://hooks.example.com"],
])("a webhook's endpoint is its configured URL, and its host is shared: %s", (url, host) => {
  expect(addressOfWebhook({ url })).toMatchObject({ endpoint: `webhook ${url}`, host });
});

test("connections with their own CA or certificate fail separately, and block no others to that host", () => {
  const ca = { ...secret, key: "ca.crt" };
  const client = { certificate: { ...secret, key: "tls.crt" }, key: { ...secret, key: "tls.key" } };
  const all = [null, { ca, client: null }, { ca: null, client }, { ca, client }].map((tls) => addressOfWebhook({ tls }));
  expect(new Set(all.map((it) => it.endpoint)).size).toBe(4);
  expect(new Set(all.map((it) => it.host)).size).toBe(1);
  expect(addressOfWebhook({ tls: { ca, client: null } })).toEqual(all[1]);
});

test("each token at one URL has its own pauses and failures, and all share the host", () => {
  const [a, b] = [secret, { ...secret, name: "other" }];
  const auths: readonly WebhookConfig["auth"][] = [
    { kind: "none" },
    { kind: "bearer", secret: a },
    { kind: "basic", username: a, password: b },
    { kind: "header", name: "x-key", secret: { ...a, key: "key" } },
  ];
  const all = auths.map((auth) => addressOfWebhook({ auth }));
  expect([new Set(all.map((it) => it.endpoint)).size, new Set(all.map((it) => it.host)).size]).toEqual([4, 1]);
});

test("a tenant's webhooks share neither pauses nor request slots with the platform's, whatever their URLs", () => {
  const ofTenant = (url: string) =>
    getRuleAddress(sampleRule("webhook", { config: { ...sampleWebhook, url }, owner: "team-a" }), "");
  const endpoints = new Endpoints();
  const same = ofTenant(sampleWebhook.url);
  endpoints.begin(same);
  endpoints.finish(same, { kind: "retry", reason: "429", notBeforeMs: 600_000, endpointUntilMs: 600_000 }, 0);
  for (let index = 0; index < limits.hostInFlightMax; index += 1) endpoints.begin(ofTenant(`${sampleWebhook.url}/${index}`));
  expect([same, addressOfWebhook({})].map((it) => endpoints.getAvailableMs(it))).toEqual([Infinity, 0]);
});

test("if the URL is in a Secret, the Secret identifies the endpoint and the host", () => {
  const name = "webhook Secret fleet-default/hook/url";
  expect(addressOfWebhook({ url: "", urlSecret: secret })).toMatchObject({ endpoint: name, host: name });
});

test("a GitHub account at its rate limit blocks no other account", () => {
  const repo = "https://github.com/Acme/shop";
  const endpointOf = (account: Rule["account"], of = repo) =>
    getRuleAddress(sampleRule("commitStatus", { account }), of).endpoint;
  const account = (name: string): Rule["account"] => ({ apiUrl: "", credentials: { kind: "token", token: { ...secret, name } } });
  expect(endpointOf(null)).toBe("github github.com/acme");
  expect(endpointOf(account("a"))).toBe(endpointOf(account("a"), "git@github.com:acme/web.git"));
  expect(new Set([endpointOf(null), endpointOf(account("a")), endpointOf(account("b"))]).size).toBe(3);
  expect(endpointOf({ ...account("a")!, ca: secret })).not.toBe(endpointOf(account("a")));
});

test("a short outage causes a short pause, however many messages were in flight", () => {
  const endpoints = new Endpoints();
  const address = addressOfWebhook({});
  let sent = 0;
  for (; endpoints.getAvailableMs(address) === 0; sent += 1) endpoints.begin(address);
  for (let left = sent; left > 0; left -= 1) endpoints.finish(address, outcomeOf("failed", 0), 0);
  expect(sent).toBeGreaterThan(4 * breakerFailures);
  expect(endpoints.getAvailableMs(address)).toBeLessThanOrEqual(2 * limits.retryMinMs);
});

test("a failing endpoint that is never used again is eventually evicted", () => {
  const endpoints = new Endpoints();
  const of = (index: number) => ({
    endpoint: String(index),
    host: "host",
    hostInFlightMax: limits.hostInFlightMax,
    repository: "",
  });
  for (let index = 0; index < endpointsMax + 10; index += 1) {
    endpoints.begin(of(index));
    endpoints.finish(of(index), outcomeOf("failed", 1e12), 0);
  }
  expect(endpoints.size).toBe(endpointsMax);
  expect([endpoints.getAvailableMs(of(0)), endpoints.getAvailableMs(of(10))]).toEqual([0, 1e12]);
});

type AnswerKind = "delivered" | "answered" | "unasked" | "parked" | "neverLeft" | "failed" | "lost";

function outcomeOf(answerKind: AnswerKind, untilMs: number): SendOutcome {
  const retry = { kind: "retry", reason: "", notBeforeMs: 0 } as const;
  switch (answerKind) {
    case "delivered":
      return { kind: "delivered" };
    case "parked":
      return { kind: "park", code: "NotFound", reason: "" };
    case "neverLeft":
      return { kind: "park", code: "SecretMissing", reason: "" };
    case "lost":
      return { kind: "unknown", reason: "" };
    case "failed":
      return { ...retry, endpointUntilMs: untilMs };
    default:
      return { ...retry, endpointUntilMs: 0, endpoint: answerKind };
  }
}

const withoutRequest = new Set<AnswerKind>(["unasked", "neverLeft"]);
const failures = new Set<AnswerKind>(["failed", "lost"]);

const times = fc.constantFrom(1, 1, 10, 100);

/** An event at one of the endpoints: requests are sent while there is capacity, responses arrive, or time passes. */
const happening = fc.record({
  at: fc.nat({ max: 2 }),
  what: fc.oneof(
    { weight: 5, arbitrary: fc.record({ kind: fc.constant("send" as const), times }) },
    {
      weight: 5,
      arbitrary: fc.record({
        kind: fc.constant("answer" as const),
        times,
        answerKind: fc.oneof(
          { weight: 5, arbitrary: fc.constantFrom<AnswerKind[]>("failed", "lost") },
          { weight: 1, arbitrary: fc.constantFrom<AnswerKind[]>("delivered", "answered", "parked", "unasked", "neverLeft") },
        ),
        restMs: fc.constantFrom(0, 0, 5_000),
      }),
    },
    { weight: 3, arbitrary: fc.record({ kind: fc.constant("wait" as const), ms: fc.integer({ min: 1, max: 70_000 }) }) },
  ),
});

/** A reference model of an endpoint: requests in flight, consecutive failures, and the end of a requested pause. */
class Twin {
  readonly address: EndpointAddress;
  inFlight = 0;
  failed = 0;
  pausedUntilMs = 0;
  lastFailureMs = 0;

  constructor(address: EndpointAddress) {
    this.address = address;
  }

  send(now: number): void {
    this.inFlight += 1;
    expect(now).toBeGreaterThanOrEqual(this.pausedUntilMs);
    if (this.failed < breakerFailures) return;
    expect(this.inFlight).toBe(1);
    expect(now - this.lastFailureMs).toBeGreaterThanOrEqual(limits.retryMinMs / 2);
  }

  answer(answerKind: AnswerKind, { now, untilMs }: { now: number; untilMs: number }): void {
    this.inFlight -= 1;
    if (withoutRequest.has(answerKind)) return;
    // Of the requests in flight when probing began, only the last counts.
    const isLate = this.failed >= breakerFailures && this.inFlight > 0;
    if (!isLate || !failures.has(answerKind)) this.failed = failures.has(answerKind) ? this.failed + 1 : 0;
    if (failures.has(answerKind)) this.lastFailureMs = now;
    if (answerKind === "failed") this.pausedUntilMs = Math.max(this.pausedUntilMs, untilMs);
  }
}

describe("the limits of endpoints that share a host, whatever happens", () => {
  const hooks = [1, 2, 3].map((it) => addressOfWebhook({ url: `https://hooks.example.com/${it}` }));
  const fourth = addressOfWebhook({ url: "https://hooks.example.com/4" });

  test.each([
    ["three webhooks", hooks, limits.hostInFlightMax],
    ["a webhook whose URL is in a Secret", [addressOfWebhook({ url: "", urlSecret: secret })], unknownHostInFlightMax],
    ["a GitHub owner", [getRuleAddress(sampleRule("commitStatus"), "https://github.com/acme/shop")], limits.ownerInFlightMax],
  ])("%s", (_, addresses, most) => {
    const property = fc.property(fc.array(happening, { maxLength: 300 }), (happenings) => {
      const endpoints = new Endpoints();
      const twins = addresses.map((it) => new Twin(it));
      let now = 0;
      for (const { at, what } of happenings) {
        const twin = twins[at % twins.length]!;
        switch (what.kind) {
          case "wait":
            now += what.ms;
            break;
          case "send":
            for (let left = what.times; left > 0 && endpoints.getAvailableMs(twin.address) <= now; left -= 1) {
              endpoints.begin(twin.address);
              twin.send(now);
            }
            break;
          case "answer":
            for (let left = what.times; left > 0 && twin.inFlight > 0; left -= 1) {
              const untilMs = what.restMs === 0 ? 0 : now + what.restMs;
              endpoints.finish(twin.address, outcomeOf(what.answerKind, untilMs), now);
              twin.answer(what.answerKind, { now, untilMs });
            }
        }
        expect(twins.reduce((sum, { inFlight }) => sum + inFlight, 0)).toBeLessThanOrEqual(most);
        expect(endpoints.countFailures(twin.address)).toBe(twin.failed < breakerFailures ? null : twin.failed);
        // Three endpoints can never block a fourth.
        if (addresses === hooks) expect(endpoints.getAvailableMs(fourth)).toBe(0);
      }
      // A dead endpoint is probed again in time, an idle one always has room.
      for (const { address, inFlight, pausedUntilMs } of twins) {
        for (let left = inFlight; left > 0; left -= 1) endpoints.finish(address, outcomeOf("unasked", 0), now);
        expect(endpoints.getAvailableMs(address)).toBeLessThanOrEqual(Math.max(now + breakerPauseMaxMs, pausedUntilMs));
      }
    });
    fc.assert(property, { numRuns: 300 });
  });
});

test("after a 429 an endpoint gets one request a second, then more and more, and all again after ten quiet minutes", () => {
  const endpoints = new Endpoints();
  const address = addressOfWebhook({});
  /** Sends as many requests as have room at this second, and returns their number. */
  const round = (second: number, outcome: SendOutcome = { kind: "delivered" }) => {
    let count = 0;
    for (; endpoints.getAvailableMs(address) <= second * 1_000; count += 1) endpoints.begin(address);
    for (let left = count; left > 0; left -= 1) endpoints.finish(address, outcome, second * 1_000);
    return count;
  };
  const all = round(0, { kind: "retry", reason: "429", notBeforeMs: 2_000, endpointUntilMs: 2_000, isTooFast: true });
  expect([1, 2, 2, 3, 4, 5, 6].map((it) => round(it))).toEqual([0, 1, 0, 1, 1, 1, 1]);
  expect(Array.from({ length: 11 }, () => round(6))).toEqual([1, 1, 1, 1, 1, 2, 2, 2, 3, 3, 4]);
  expect([round(602), round(602)]).toEqual([5, all]);
});
