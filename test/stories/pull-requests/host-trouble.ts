import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { TroubledHost } from "./troubled-host.ts";
import type { StartHost } from "./play-virtually.ts";
import type { HostName } from "./story.ts";

const minuteMs = 60_000;

/** Each kind of request that queries a host's history. Without those marked `true`, no pull request can be identified. */
const questions: Readonly<Record<HostName, readonly (readonly [name: string, request: RegExp, isNeeded: boolean])[]>> = {
  github: [
    ["the commits of a range", /compare.*per_page=100/, false],
    ["every comparison", /\/compare\//, false],
    ["the pull requests of commits", /associatedPullRequests/, true],
    ["the commits of pull requests", /commits\(last/, true],
    ["diffs", /\/commits\/[0-9a-f]{40} /, false],
    ["the branch's head", /\/commits\/heads/, false],
  ],
  gitea: [
    ["every comparison", /[?&]not=/, false],
    ["the pull requests of commits", /\/pull /, true],
    ["the list of pull requests", /\/pulls\?/, true],
    ["diffs", /\.diff /, false],
    ["the branch's head", /\/branches\//, false],
  ],
  gitlab: [
    ["the commits of a range", /ref_name=/, false],
    ["every comparison", /ref_name=|merge_base/, false],
    ["the merge requests of commits", /[0-9a-f]{40}\/merge_requests/, true],
    ["diffs", /\/diff\b/, false],
    ["the branch's head", /\/branches\//, false],
  ],
};

async function start(host: StartHost): Promise<TroubledHost> {
  const world = await TroubledHost.start(host);
  onTestFinished(() => world.close());
  return world;
}

/** Returns the requests that were rejected. */
function fail(world: TroubledHost, request: RegExp, { status = 502, forMs = Infinity } = {}): readonly string[] {
  const refused: string[] = [];
  world.stage.front = async ({ url, body }, pass) => {
    if (world.elapsedMs >= forMs || !request.test(`${url.href} ${body}`)) return await pass();
    refused.push(url.href);
    return Response.json({ message: "Not now" }, { status });
  };
  return refused;
}

/** A change, a broken one, and its fix, in 12 minutes. */
async function breakAndFix(world: TroubledHost): Promise<void> {
  for (const [image, minutes] of [
    ["one", 3],
    ["broken-two", 6],
    ["three", 3],
  ] as const) {
    await world.merge(image);
    await world.pass(minutes * minuteMs);
  }
}

const listedIn = (world: TroubledHost) =>
  world.hooks("hook").flatMap(({ type, data }) => (type === "GitRepoReady" ? data.pullRequests.map((it) => it.number) : []));

/** The tests of a host that fails in one way at a time. */
export function testHostTrouble(name: HostName, host: StartHost): void {
  testFailingQuestions(name, host);
  testLateAnswers(host);
}

function testFailingQuestions(name: HostName, host: StartHost): void {
  let calmMs: ReadonlyMap<string, number>;
  beforeAll(async () => {
    const world = await TroubledHost.start(host);
    await breakAndFix(world);
    calmMs = world.shownMs;
    await world.close();
  });

  /** The outcomes that come over `withinMs` later than in the same story without faults, or never. */
  function lateIn({ shownMs }: TroubledHost, withinMs = minuteMs): readonly string[] {
    expect(calmMs.size).toBe(11);
    return [...calmMs].filter(([shown, ms]) => (shownMs.get(shown) ?? Infinity) > ms + withinMs).map(([shown]) => shown);
  }

  describe.each(questions[name])("without %s", (_, request, isNeeded) => {
    test.each([
      [403, 12 * minuteMs],
      [502, Infinity],
    ])("(%i for %d ms), outcomes are at most a minute late, and the rest catches up", async (status, forMs) => {
      const world = await start(host);
      const refused = fail(world, request, { status, forMs });
      await breakAndFix(world);
      await world.pass(6 * minuteMs);
      expect(refused).not.toEqual([]);
      expect(lateIn(world)).toEqual([]);
      expect([...world.shownMs.keys()].filter((it) => !calmMs.has(it))).toEqual([]);
      expect(world.hooks("pager").map((it) => it.type)).toEqual(["GitRepoFailed", "GitRepoReady"]);
      if (isNeeded && forMs === Infinity) {
        expect(world.hooks("hook")[0]?.data).toMatchObject({
          pullRequestsPending: true,
          summary: expect.stringContaining("not known yet"),
        });
        await world.stage.pass(60 * minuteMs);
        const before = world.stage.requests;
        await world.stage.pass(60 * minuteMs);
        expect(world.stage.requests - before).toBeLessThanOrEqual(120);
        fail(world, request, { forMs: 0 });
        await world.stage.pass(65 * minuteMs);
      }
      const words = ["Deployed", expect.stringMatching(/Superseded|Not confirmed/), "Deployed"];
      expect(await world.told()).toEqual({ words, listed: ["+#1", "+#2", "+#3"] });
      if (forMs !== Infinity) expect(listedIn(world)).toEqual([1, 3]);
      await world.merge("four");
      await world.pass(2 * minuteMs);
      expect(listedIn(world).toSorted((one, other) => one - other)).toEqual([1, 3, 4]);
    });
  });

  test("with a revoked token, the page and the resolve are in time, and the outage is waited for once", async () => {
    const world = await start(host);
    fail(world, /./, { status: 401 });
    await breakAndFix(world);
    expect(lateIn(world).filter((it) => it.startsWith("pager"))).toEqual([]);
    expect(world.shownMs.get("hook #3 GitRepoReady")).toBeGreaterThanOrEqual(10 * minuteMs);
    await world.merge("four");
    await world.pass(minuteMs);
    expect(world.shownMs.has("hook #4 GitRepoReady")).toBe(true);
  });
}

/** For a while, the host has the commits but returns no pull request for them. */
function lag(world: TroubledHost, forMs: number): void {
  world.stage.front = async ({ url }, pass) => {
    const answer = await pass();
    if (world.elapsedMs >= forMs || !/graphql|merge_requests$|\/pulls?$/.test(url.pathname)) return answer;
    if (url.pathname.endsWith("/pull")) return Response.json({ message: "pull request does not exist" }, { status: 404 });
    if (url.pathname.endsWith("/pulls")) return Response.json([]);
    const text = (await answer.text())
      .replaceAll('"merged":true', '"merged":false')
      .replaceAll('"state":"merged"', '"state":"locked"');
    return Response.json(JSON.parse(text));
  };
}

function testLateAnswers(host: StartHost): void {
  test.each([401, 403, 404])("after 20 s of %i to every request, everything is told", async (status) => {
    const world = await start(host);
    fail(world, /./, { status, forMs: 20_000 });
    await world.merge("one");
    await world.pass(90_000);
    expect([await world.told(), listedIn(world)]).toEqual([{ words: ["Deployed"], listed: ["+#1"] }, [1]]);
    expect(world.shownMs.has("status #1 success")).toBe(true);
  });

  test.each([
    ["merge", 20_000],
    ["squash", 120_000],
    ["rebase", 20_000],
    ["rebase", 120_000],
  ] as const)("a %s whose pull request is named after %i ms is told and listed", async (method, forMs) => {
    const world = await start(host);
    lag(world, forMs);
    await world.team.perform({ kind: "change", name: "lists", folder: "cart", commits: 2, method });
    await world.pass(4 * minuteMs);
    expect(await world.told()).toEqual({ words: ["Deployed"], listed: ["+#1"] });
    await world.merge("two");
    await world.pass(minuteMs);
    expect(listedIn(world)).toEqual([1, 2]);
  });

  test("a pull request that is named after a restart is told", async () => {
    const world = await start(host);
    lag(world, minuteMs);
    await world.merge("one");
    await world.pass(minuteMs);
    await world.stage.restart();
    expect(await world.told()).toEqual({ words: ["Deployed"], listed: ["+#1"] });
  });

  test("a commit that the host cannot describe does not silence the later ones", async () => {
    const world = await start(host);
    await world.merge("one");
    fail(world, new RegExp(`oid:\\W+${world.team.merged[0]?.commit}|${world.team.merged[0]?.commit}/(?:merge_requests|pull)`));
    await world.pass(minuteMs);
    await world.merge("two");
    await world.pass(5 * minuteMs);
    expect((await world.told()).words).toEqual(["", "Deployed"]);
  });

  test("a push is asked about five times, and then no more", async () => {
    const world = await start(host);
    const before = world.stage.requests;
    await world.merge("one", "push");
    await world.stage.pass(180 * minuteMs);
    const count = (request: RegExp) => world.stage.requested.slice(before).filter((it) => request.test(it)).length;
    expect([count(/graphql|merge_requests$|\/pull$/), count(/compare|\/commits$/)]).toEqual([5, 1]);
  });
}
