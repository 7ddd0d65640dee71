import type { Octokit } from "@octokit/rest";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest, shopParameters } from "../../../simulator/faces/github-api-under-test.ts";
import { acmeShop as repository, neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { getThrottleConfig, createThrottledFetch } from "./throttled-fetch.ts";
import { GitReader } from "../git-reader.ts";
import { TokenClients } from "./token-clients.ts";
import { onlyGitHub } from "../../../test/modules/github/host-of.ts";

let github: GitHubUnderTest;
let clock: VirtualClock;
beforeEach(async () => {
  github = await gitHubUnderTest();
  clock = new VirtualClock(github.world.now());
});
afterEach(async () => {
  await github.close();
  expect(github.world.violations).toEqual([]);
});

const minuteMs = 60_000;

/** Connects with Signalman's own clients and a user's token. `base` is the API path of a GHES. */
async function connect(base = ""): Promise<{ octokit: Octokit; host: GitReader }> {
  const baseUrl = `${github.url}${base}`;
  const clients = new TokenClients({
    token: "ada-token",
    baseUrl,
    fetch: createThrottledFetch({ clock, fetch, throttle: getThrottleConfig(baseUrl) }),
  });
  const host = new GitReader({ getHost: onlyGitHub(async () => clients), clock });
  return { octokit: await clients.forRepository(), host };
}

function advance(ms: number): void {
  github.advance(ms);
  clock.moveTo(clock.now() + ms);
}

/** Queries until one fails, at most `most` times. Returns the number of successful queries. */
async function askAll(host: GitReader, most: number): Promise<number> {
  for (let answered = 0; answered < most; answered += 1) {
    const { kind } = await host.relation({ repository, base: github.first, head: github.first }, signal);
    if (kind !== "relation") return answered;
  }
  return most;
}

const write = async (octokit: Octokit) =>
  await octokit.rest.repos.createCommitStatus({ ...shopParameters, sha: github.first, state: "success" });

describe("an hourly limit that runs low (github-facts §1.7)", () => {
  test("history queries leave half of a small limit for writes, which continue", async () => {
    github.world.rateLimits.limit = 100;
    const { octokit, host } = await connect();
    expect(await askAll(host, 200)).toBe(50);
    for (let written = 0; written < 50; written += 1) await write(octokit);
    await expect(write(octokit)).rejects.toMatchObject({ status: 403 });
  });

  test("queries are slowed but not blocked, because the reserve for writes shrinks during the hour", async () => {
    github.world.rateLimits.limit = 100;
    const { octokit, host } = await connect();
    const answered: number[] = [];
    for (let minute = 0; minute < 60; minute += 12, advance(12 * minuteMs)) answered.push(await askAll(host, 200));
    expect(answered).toEqual([50, 10, 10, 10, 10]);
    await write(octokit);
  });

  test("1,500 requests of the usual limit are reserved for writes", async () => {
    const { host } = await connect();
    github.world.rateLimits.use("user ada", "core", 3_490);
    expect(await askAll(host, 200)).toBe(10);
  });

  test("a deferred query returns the reason and the retry time", async () => {
    github.world.rateLimits.limit = 100;
    const { host } = await connect();
    await askAll(host, 200);
    expect(await host.relation({ repository, base: github.first, head: github.first }, signal)).toEqual({
      kind: "unavailable",
      // The reserve is 50 requests an hour, so one is released every 72 s.
      retryAtMs: clock.now() + 72_000,
      reason: "GitHub 429: GitHub's rate limit for acme is almost exhausted, and the remaining requests are reserved for writes",
    });
  });

  test("all history queries that use the limit wait, but a destination's reads before a write do not", async () => {
    const second = await github.shop.git.commit({ two: "two" }, { message: "two" });
    github.world.rateLimits.limit = 100;
    const { octokit, host } = await connect();
    await askAll(host, 200);
    const questions = [
      host.relation({ repository, base: github.first, head: second }, signal),
      host.branchHead({ repository, branch: "release/1" }, signal),
      host.pullRequests({ repository, base: github.first, head: second, branch: "main" }, signal),
    ];
    expect((await Promise.all(questions)).map((it) => it.kind)).toEqual(["unavailable", "unavailable", "unavailable"]);
    await octokit.rest.repos.listCommitStatusesForRef({ ...shopParameters, ref: second });
    await octokit.rest.checks.listForRef({ ...shopParameters, ref: second });
    await octokit.rest.repos.listDeployments(shopParameters);
  });

  test("nothing is reserved on a GHES that sends no rate limit headers", async () => {
    const { host } = await connect("/api/v3");
    github.world.rateLimits.limit = 100;
    expect(await askAll(host, 90)).toBe(90);
  });
});

describe("a rate limit that one request hits applies to other requests too", () => {
  const requests = () => github.world.requests.length;

  test.each([
    { kind: "secondaryLimit", retryAfterSeconds: 120 },
    { kind: "secondaryLimit", status: 429 },
    { kind: "primaryLimit", resetInSeconds: 120 },
  ] as const)("%j: nothing else is sent until it is over", async (fault) => {
    const { octokit, host } = await connect();
    github.world.fault({ ...fault, times: 1 });
    await expect(write(octokit)).rejects.toMatchObject({ status: "status" in fault ? 429 : 403 });
    for (let index = 0; index < 5; index += 1) await expect(write(octokit)).rejects.toMatchObject({ status: 429 });
    expect(await askAll(host, 1)).toBe(0);
    expect(requests()).toBe(1);
    advance(2 * minuteMs);
    await write(octokit);
    expect(await askAll(host, 1)).toBe(1);
  });

  test.each([{ kind: "secondaryLimit", retryAfterSeconds: 120 }, { kind: "secondaryLimit" }] as const)(
    "%j: blocks both REST and GraphQL, whichever hit it",
    async (fault) => {
      const { octokit, host } = await connect();
      const askGraphql = async () =>
        (await host.pullRequests({ repository, base: "", head: github.first, branch: "main" }, signal)).kind;
      github.world.fault({ ...fault, times: 1, match: { path: /graphql/ } });
      expect(await askGraphql()).toBe("unavailable");
      await expect(write(octokit)).rejects.toMatchObject({ status: 429 });
      expect(requests()).toBe(1);
      advance(2 * minuteMs);
      github.world.fault({ ...fault, times: 1, match: { path: /statuses/ } });
      await expect(write(octokit)).rejects.toMatchObject({ status: 403 });
      expect(await askGraphql()).toBe("unavailable");
      expect(requests()).toBe(2);
      // The second pause is twice as long.
      advance(4 * minuteMs);
      expect(await askGraphql()).toBe("pullRequests");
    },
  );

  test("the pause doubles with each secondary limit, up to an hour, and resets after a quiet hour", async () => {
    const { octokit } = await connect();
    const rests: number[] = [];
    const meet = async () => {
      github.world.fault({ kind: "secondaryLimit", times: 1 });
      await expect(write(octokit)).rejects.toMatchObject({ status: 403 });
      for (let minutes = 1; ; minutes += 1) {
        advance(minuteMs);
        const isOver = await write(octokit).then(
          () => true,
          () => false,
        );
        if (isOver) return rests.push(minutes);
      }
    };
    for (let time = 0; time < 8; time += 1) await meet();
    advance(61 * minuteMs);
    await meet();
    expect(rests).toEqual([1, 2, 4, 8, 16, 32, 60, 60, 1]);
  });

  test("REST and GraphQL have separate hourly limits", async () => {
    const { octokit, host } = await connect();
    const askGraphql = async () => (await host.commit({ repository, commit: github.first }, signal)).kind;
    github.world.fault({ kind: "primaryLimit", resetInSeconds: 120, times: 1, match: { path: /graphql/ } });
    for (let index = 0; index < 3; index += 1) expect(await askGraphql()).toBe("unavailable");
    expect(requests()).toBe(1);
    await write(octokit);
    github.world.fault({ kind: "primaryLimit", resetInSeconds: 240, times: 1, match: { path: /statuses/ } });
    await expect(write(octokit)).rejects.toMatchObject({ status: 403 });
    advance(2 * minuteMs);
    expect(await askGraphql()).toBe("commit");
    await expect(write(octokit)).rejects.toMatchObject({ status: 429 });
  });

  test("one owner's limit does not block another owner", async () => {
    await github.world.createRepository("other/shop");
    const { octokit } = await connect();
    github.world.fault({ kind: "secondaryLimit", times: 1, retryAfterSeconds: 120 });
    await expect(write(octokit)).rejects.toThrow();
    await octokit.rest.repos.get({ owner: "other", repo: "shop" });
  });
});
