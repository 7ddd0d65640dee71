import { describe, expect, test } from "vitest";
import { limits } from "../../core/limits.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import {
  toOwnerHeaders,
  getThrottleConfig,
  createThrottledFetch,
  type ThrottleConfig,
  toPriorityHeaders,
} from "./throttled-fetch.ts";
import type { WritePriority } from "../../ports/git-host.ts";

const url = (owner: string) => `https://api.github.com/repos/${owner}/shop/statuses/1`;

const noPace = { writeGapMs: 0, queryGapMs: 0 };

function underTest(throttle: ThrottleConfig = noPace) {
  const clock = new VirtualClock(0);
  const sent: string[] = [];
  const fetch = createThrottledFetch({
    clock,
    throttle,
    fetch: async (input, init) => {
      if (init?.signal?.aborted === true) throw init.signal.reason;
      const headers = init?.headers === undefined ? "" : ` ${JSON.stringify(init.headers)}`;
      sent.push(`${clock.now()} ${init?.method ?? "GET"} ${input as string}${headers}`);
      return new Response(null);
    },
  });
  return { clock, sent, fetch };
}

/** Runs all pending work that does not wait for the clock. */
const settle = async () => await new Promise((resolve) => setImmediate(resolve));

describe("throttling of GitHub requests (github-facts §1.7)", () => {
  test("a second between two writes for one owner; other owners and reads do not wait", async () => {
    const { clock, sent, fetch } = underTest(getThrottleConfig("https://api.github.com"));
    clock.moveTo(5_000);
    const first = fetch(url("acme"), { method: "POST" });
    const second = fetch(url("Acme"), { method: "PATCH" });
    const other = fetch(url("other"), { method: "POST" });
    const reading = fetch(url("acme"));
    await Promise.all([first, other, reading]);
    await settle();
    expect(sent.toSorted()).toEqual([`5000 GET ${url("acme")}`, `5000 POST ${url("acme")}`, `5000 POST ${url("other")}`]);
    clock.moveTo(5_999);
    await settle();
    expect(sent).toHaveLength(3);
    clock.moveTo(6_000);
    await second;
    expect(sent.at(-1)).toBe(`6000 PATCH ${url("Acme")}`);
  });

  test("a token has one rate limit for the repositories of all owners", async () => {
    const clock = new VirtualClock(0);
    let sent = 0;
    const fetch = createThrottledFetch({
      clock,
      throttle: noPace,
      limitScope: "token",
      fetch: async () => {
        sent += 1;
        const body = { message: "You have exceeded a secondary rate limit" };
        return Response.json(body, { status: 403, headers: { "retry-after": "600" } });
      },
    });
    const answers = [await fetch(url("one"), { method: "POST" }), await fetch(url("other"), { method: "POST" })];
    // The second response is generated locally.
    expect(answers.map(({ status }) => status)).toEqual([403, 429]);
    expect(sent).toBe(1);
  });

  test.each([
    ["https://api.github.com", 1_000],
    ["https://api.acme.ghe.com", 1_000],
    ["https://github.acme.com/api/v3", 0],
    ["https://notgithub.com", 0],
    ["http://127.0.0.1:3000", 0],
  ])("%o: writes are a second apart only on github.com and ghe.com", (baseUrl, gapMs) => {
    expect(getThrottleConfig(baseUrl).writeGapMs).toBe(gapMs);
  });

  test("history queries are spaced out, and delay neither writes nor the reads before writes", async () => {
    const { clock, sent, fetch } = underTest(getThrottleConfig("https://api.github.com"));
    const path = (rest: string) => `https://api.github.com/repos/acme/shop/${rest}`;
    const asked = ["compare/a...b?per_page=1", "commits/heads%2Fmain", "compare/b...c"].map((it) => fetch(path(it)));
    await Promise.all([fetch(path("commits/a/statuses?per_page=100")), fetch(path("statuses/a"), { method: "POST" }), asked[0]]);
    expect(sent).toHaveLength(3);
    for (const ms of [125, 250]) {
      await settle();
      clock.moveTo(ms);
    }
    await Promise.all(asked);
    expect(sent.slice(3)).toEqual([`125 GET ${path("commits/heads%2Fmain")}`, `250 GET ${path("compare/b...c")}`]);
  });

  test("GraphQL queries are throttled separately for each owner, and the internal owner header is not sent", async () => {
    const { clock, sent, fetch } = underTest(getThrottleConfig("https://api.github.com"));
    const graphql = "https://api.github.com/graphql";
    const ask = async (owner: string) => await fetch(graphql, { method: "POST", headers: { a: "b", ...toOwnerHeaders(owner) } });
    const asked = [ask("acme"), ask("Acme"), ask("other"), fetch("https://api.github.com/repos/acme/shop/compare/a...b")];
    await Promise.all([asked[0], asked[2], asked[3]]);
    await settle();
    expect(sent).toHaveLength(3);
    clock.moveTo(125);
    await Promise.all(asked);
    expect(sent.filter((it) => it.includes("graphql"))).toEqual([
      `0 POST ${graphql} {"a":"b"}`,
      `0 POST ${graphql} {"a":"b"}`,
      `125 POST ${graphql} {"a":"b"}`,
    ]);
  });

  test("a secondary limit that GraphQL reports with 200 also blocks REST", async () => {
    const sent: string[] = [];
    const fetch = createThrottledFetch({
      clock: new VirtualClock(0),
      throttle: noPace,
      fetch: async (input) => {
        sent.push(input as string);
        return Response.json({ errors: [{ message: "You have exceeded a secondary rate limit." }] });
      },
    });
    const answer = await fetch("https://api.github.com/graphql", { method: "POST", headers: toOwnerHeaders("acme") });
    expect(await answer.json()).toHaveProperty("errors");
    expect((await fetch(url("acme"), { method: "POST" })).status).toBe(429);
    expect(sent).toHaveLength(1);
  });

  test("token requests and GraphQL queries are not throttled as writes", async () => {
    const { sent, fetch } = underTest(getThrottleConfig("https://api.github.com"));
    for (const path of ["/app/installations/7/access_tokens", "/graphql", "/graphql"])
      await fetch(`https://api.github.com${path}`, { method: "POST" });
    expect(sent).toHaveLength(3);
  });

  test("without a gap writes still go one at a time", async () => {
    const running: number[] = [];
    let open = 0;
    const fetch = createThrottledFetch({
      clock: new VirtualClock(0),
      throttle: noPace,
      fetch: async () => {
        open += 1;
        running.push(open);
        await settle();
        open -= 1;
        return new Response(null);
      },
    });
    await Promise.all([1, 2, 3].map(() => fetch(url("acme"), { method: "POST" })));
    expect(running).toEqual([1, 1, 1]);
  });

  test.each([undefined, new AbortController().signal])(
    "every request times out after 10 s, with or without a caller's signal",
    async (signal) => {
      const clock = new VirtualClock(0);
      const fetch = createThrottledFetch({
        clock,
        throttle: noPace,
        fetch: async (_, init) => await new Promise((_resolve, reject) => init?.signal?.addEventListener("abort", reject)),
      });
      const hanging = fetch(url("acme"), signal === undefined ? {} : { signal });
      clock.moveTo(limits.gitHubRequestMs);
      await expect(hanging).rejects.toThrow("no response within 10 s");
    },
  );

  test("a waiting write is aborted when the Lease is lost, and is not sent", async () => {
    const { sent, fetch } = underTest(getThrottleConfig("https://api.github.com"));
    await fetch(url("acme"), { method: "POST" });
    const abort = new AbortController();
    const waiting = fetch(url("acme"), { method: "POST", signal: abort.signal });
    await settle();
    abort.abort();
    await expect(waiting).rejects.toThrow();
    expect(sent).toHaveLength(1);
  });
});

test("part of the hourly writes is reserved for outcomes: a pending write gets a retry time and blocks nothing", async () => {
  const { clock, sent, fetch } = underTest({ ...noPace, writesHourly: 10 });
  const write = async (of: WritePriority) => await fetch(url("acme"), { method: "POST", headers: toPriorityHeaders(of) });
  for (let count = 0; count < 6; count += 1) expect((await write("pending")).status).toBe(200);
  const refused = await write("pending");
  expect([refused.status, refused.headers.get("retry-after")]).toEqual([429, "60"]);
  expect([(await write("outcome")).status, sent.length]).toEqual([200, 7]);
  expect(sent.join()).not.toContain("x-signalman");
  clock.moveTo(3_600_000);
  expect((await write("pending")).status).toBe(200);
});
