import { expect, test } from "vitest";
import type { HttpResponse } from "../../../src/http/request.ts";
import { plain, shipped } from "../apps/on-call.ts";
import { startTroubledFleet } from "../apps/troubled-fleet.ts";

/** The longest pause of a webhook, and a few seconds to send. */
const resumesMs = 310_000;

/** The chat and the pager give this response for some hours, in which pay fails. */
async function startRejecting(response: Pick<HttpResponse, "status" | "headers">) {
  const it = await startTroubledFleet();
  it.headlines();
  const { receiver } = it.stage;
  let isRejecting = true;
  it.stage.receiver = (request, take) =>
    isRejecting && /\/(slack|pagerduty)$/.test(request.url) ? { ...response, body: "" } : receiver(request, take);
  it.setPods("pay", ["c2"], "0/2");
  await it.minutes(200);
  const readProblems = () => ["slack", "pagerduty"].flatMap((name) => it.stage.reports.get(name)?.failing?.code ?? []);
  expect([it.calls(), readProblems().length]).toEqual([[], 2]);
  return { ...it, readProblems, accept: () => (isRejecting = false) };
}

// A Secret is read for each request and is not watched, so its new value only shows as another response.
test.each([400, 401, 404, 410, 301, 503])("after a %i, messages are sent within five minutes of a new Secret", async (status) => {
  await using it = await startRejecting({ status, headers: {} });
  it.accept();
  await it.pass(resumesMs);
  expect([it.headlines(), it.calls()]).toEqual([[expect.stringMatching(/^❌ pay /)], ["open"]]);
  it.setPods("pay", ["c2"], "all");
  await it.minutes(3);
  expect([it.calls(), it.readProblems()]).toEqual([["ended"], []]);
});

test.each([
  { status: 410, headers: {} },
  { status: 503, headers: {} },
  { status: 429, headers: { "retry-after": "3600" } },
])("after %j, messages are sent within five minutes of a new URL in the spec", async (response) => {
  await using it = await startRejecting(response);
  for (const name of ["slack", "pagerduty"]) {
    const spec = shipped(name, name === "pagerduty" ? { when: "production" } : {});
    spec.destinations[0]!.webhook.url += "?corrected";
    await it.stage.notify(name, plain(spec));
  }
  await it.pass(resumesMs);
  expect([it.headlines(), it.calls()]).toEqual([[expect.stringMatching(/^❌ pay /)], ["open"]]);
  await it.minutes(1);
  expect(it.readProblems()).toEqual([]);
});

test("a receiver that keeps its URL gets the whole pause that it requests", async () => {
  await using it = await startRejecting({ status: 429, headers: { "retry-after": "3600" } });
  it.accept();
  await it.minutes(30);
  expect(it.calls()).toEqual([]);
  await it.minutes(30);
  expect(it.calls()).toEqual(["open"]);
});
