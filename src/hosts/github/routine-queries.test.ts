import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest, shopParameters } from "../../../simulator/faces/github-api-under-test.ts";
import { acmeShop as repository, neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { GitReader } from "../git-reader.ts";
import { createGitHubHost } from "./github-host.ts";
import { getThrottleConfig, createThrottledFetch, routineQueryHeaders } from "./throttled-fetch.ts";
import { TokenClients } from "./token-clients.ts";

describe("routine queries and the hourly limit", () => {
  let github: GitHubUnderTest;
  let clock: VirtualClock;
  let clients: TokenClients;
  let reader: GitReader;
  beforeEach(async () => {
    github = await gitHubUnderTest();
    github.world.rateLimits.limit = 20;
    clock = new VirtualClock(github.world.now());
    const baseUrl = github.url;
    clients = new TokenClients({
      token: "ada-token",
      baseUrl,
      fetch: createThrottledFetch({ clock, fetch, throttle: getThrottleConfig(baseUrl) }),
    });
    const host = createGitHubHost(async () => clients);
    reader = new GitReader({ getHost: () => host, clock });
  });
  afterEach(async () => await github.close());

  const ask = async (isRoutine: boolean) => await reader.branchHead({ repository, branch: "main", isRoutine }, signal);

  /** Moves the branch before each query, so that none gets a free 304. Returns the number of successful queries. */
  async function askAll(isRoutine: boolean): Promise<number> {
    for (let answered = 0; ; answered += 1) {
      await github.shop.git.commit({ "fleet.yaml": `${isRoutine} ${answered}` }, { message: "Move" });
      if ((await ask(isRoutine)).kind !== "head") return answered;
    }
  }

  test("they stop at a tenth of it and resume in the next hour, while other queries and writes continue", async () => {
    expect(await askAll(true)).toBe(2);
    expect(await ask(true)).toMatchObject({
      kind: "unavailable",
      reason: expect.stringContaining("reserved for outcomes") as unknown,
    });
    expect(await askAll(false)).toBe(8);
    const octokit = await clients.forRepository();
    for (let written = 0; written < 10; written += 1)
      await octokit.rest.repos.createCommitStatus({ ...shopParameters, sha: github.first, state: "success" });
    github.advance(4_200_000);
    clock.moveTo(clock.now() + 4_200_000);
    expect((await ask(true)).kind).toBe("head");
  });

  test("they also stop once other requests have used a fifth of it", async () => {
    for (let asked = 0; asked < 4; asked += 1) {
      await github.shop.git.commit({ "fleet.yaml": String(asked) }, { message: "Move" });
      await ask(false);
    }
    expect(await askAll(true)).toBe(0);
  });

  test("they are conditional, so a branch that does not move costs none of it", async () => {
    for (let asked = 0; asked < 25; asked += 1) expect(await ask(true)).toEqual({ kind: "head", sha: github.first });
  });
});

test("routine queries delay no other query: they run once a second, while the queue is idle", async () => {
  const clock = new VirtualClock(0);
  const sent: string[] = [];
  const fetch = createThrottledFetch({
    clock,
    throttle: getThrottleConfig("https://api.github.com"),
    fetch: async (input, init) => {
      sent.push(`${clock.now()} ${(input as string).split("/").at(-1)} ${JSON.stringify(init?.headers)}`);
      return new Response(null);
    },
  });
  const ask = (name: string, headers = {}) => fetch(`https://api.github.com/repos/acme/shop/commits/${name}`, { headers });
  const settle = async () => await new Promise((resolve) => setImmediate(resolve));
  await ask("first");
  const asked = [ask("routine-1", routineQueryHeaders), ask("routine-2", routineQueryHeaders), ask("second"), ask("third")];
  for (let ms = 125; ms <= 2_000; ms += 125) {
    await settle();
    clock.moveTo(ms);
  }
  await Promise.all(asked);
  expect(sent).toEqual(["0 first {}", "125 second {}", "250 third {}", "500 routine-1 {}", "1500 routine-2 {}"]);
});
