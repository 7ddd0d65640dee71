import { describe, expect, test } from "vitest";
import { toWebhookOutcome } from "./webhook-outcome.ts";

const now = Date.parse("2026-11-23T12:02:30.700Z");

function answered(status: number, headers: Record<string, string> = {}) {
  return toWebhookOutcome({ status, headers, body: "@everyone" }, { receiver: "hooks.example.com", now });
}

describe("the outcome of a response", () => {
  test.each([200, 201, 202, 203, 204, 299])("%i is delivered", (status) => {
    expect(answered(status)).toEqual({ kind: "delivered" });
  });

  test("a web page is a rejection with 203, and only with 203", () => {
    const page = { "content-type": "text/html; charset=utf-8" };
    const reason = expect.stringMatching(
      /^hooks.example.com returned 203 .* sign-in page: the token is invalid or has expired/,
    ) as string;
    expect(answered(203, page)).toEqual({ kind: "park", code: "Unauthorized", reason });
    expect(answered(200, page)).toEqual({ kind: "delivered" });
  });

  test.each([408, 425, 500, 501, 502, 503, 504, 599])("%i is retried", (status) => {
    const reason = `hooks.example.com returned ${status}`;
    expect(answered(status)).toEqual({ kind: "retry", reason, notBeforeMs: 0, endpointUntilMs: 0 });
  });

  test("429 slows the endpoint down, and 409 delays only its message", () => {
    expect(answered(429)).toMatchObject({ kind: "retry", isTooFast: true });
    expect(answered(409)).toMatchObject({ kind: "retry", endpoint: "answered", endpointUntilMs: 0 });
  });

  test("Retry-After pauses the whole endpoint", () => {
    const until = now + 30_000;
    expect(answered(429, { "retry-after": "30" })).toMatchObject({ kind: "retry", notBeforeMs: until, endpointUntilMs: until });
  });

  const reset = (seconds: number) => String(Math.floor(now / 1_000) + seconds);
  test.each([
    [403, { "x-ratelimit-remaining": "0", "x-ratelimit-reset": reset(4) }, "", now + 3_300],
    [429, { "x-ratelimit-remaining": "0", "x-ratelimit-reset": reset(4) }, "", now + 3_300],
    [403, { "ratelimit-remaining": "0", "ratelimit-reset": "5" }, "", now + 5_000],
    [403, { "x-ratelimit-remaining": "0", "x-ratelimit-reset": reset(86_400) }, "", now + 3_600_000],
    [403, { "x-ratelimit-remaining": "0", "x-ratelimit-reset": reset(-4) }, "", 0],
    [403, { "x-ratelimit-remaining": "0", "x-ratelimit-reset": "soon" }, "", 0],
    [403, { "retry-after": "3", "x-ratelimit-remaining": "4990" }, "", now + 3_000],
    [403, { "x-ratelimit-remaining": "4990" }, '{"message": "You have exceeded a secondary rate limit."}', now + 60_000],
  ])("%i with %j and %j is a rate limit, and is retried when it ends", (status, headers, body, until) => {
    const outcome = toWebhookOutcome({ status, headers, body }, { receiver: "hooks.example.com", now });
    expect(outcome).toMatchObject({ kind: "retry", notBeforeMs: until, endpointUntilMs: until, isTooFast: true });
  });

  test("403 with requests left is parked", () => {
    expect(answered(403, { "x-ratelimit-remaining": "4990", "x-ratelimit-reset": reset(4) }).kind).toBe("park");
  });

  test.each([
    [400, "Refused"],
    [401, "Unauthorized"],
    [403, "Unauthorized"],
    [404, "NotFound"],
    [405, "Refused"],
    [410, "Gone"],
    [413, "Refused"],
    [422, "Refused"],
    [301, "Refused"],
    [302, "Refused"],
    [307, "Refused"],
  ])("%i cannot be fixed by a retry: parked as %s, with a remedy and without the response body", (status, code) => {
    const outcome = answered(status, { location: "https://elsewhere.example/@everyone" });
    expect(outcome).toMatchObject({ kind: "park", code });
    expect(JSON.stringify(outcome)).toMatch(new RegExp(`hooks\\.example\\.com returned ${status}[.:] [A-Z]?[a-z]+`));
    expect(JSON.stringify(outcome)).not.toMatch(/@everyone|elsewhere/);
  });
});
