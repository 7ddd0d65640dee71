import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { demoNames, startDemoWorld, type DemoWorld } from "../demo-world.ts";
import { kinds } from "../world/kubernetes-kind.ts";
import { demoNotification, demoWaits } from "./demo-notification.ts";
import { demoStory } from "./demo-story.ts";
import { gateContext } from "./gate-step.ts";
import { expectClusters, expectStatus, shownByFleet, statusContext } from "./expectation.ts";
import { Narrator } from "./narrator.ts";
import { playStory, usualReadingMs } from "./play-story.ts";
import { Promises } from "./promises.ts";
import { patienceMs } from "../../test/patience.ts";
import { readmeInstall } from "../../test/support/samples/readme-install.ts";

let world: DemoWorld;
beforeEach(async () => {
  world = await startDemoWorld();
});
afterEach(() => world.close());

const never = new AbortController().signal;

function addGitRepo(): void {
  world.act((fleet) => fleet.addGitRepo({ name: demoNames.gitRepo, repo: demoNames.repo, pollingIntervalMs: 200 }));
}

function head(): string {
  return world.repository.git.head("main")!;
}

/** Posts a status as Signalman would, and notifies GitHub's request listeners. */
function postStatus(sha: string, state: "success" | "pending", context = statusContext): void {
  const writer = { account: world.gitHub.account("signalman[bot]"), appId: 1 };
  world.repository.postStatus(sha, { state, context, description: "said" }, writer);
  const path = `/repos/acme/shop/statuses/${sha}`;
  world.gitHub.arrived({ atMs: 0, method: "POST", path, query: "", body: { state, context, description: "said" }, from: "app" })(
    201,
  );
}

/** Records a webhook that the receiver accepted. */
function deliver(id: string, sequence: number, stream = "s"): void {
  const body = JSON.stringify({ type: "GitRepoReady", stream, sequence, data: { commit: head(), summary: "told" } });
  world.receiver.arrived({ atMs: 0, method: "POST", path: "/", headers: { "webhook-id": id }, body })(204);
}

describe("the demo world", () => {
  test("Fleet runs in real time, and deploys the first commit and then a pushed commit to all clusters", async () => {
    const titles: string[] = [];
    await playStory(
      world,
      [
        { title: "one", act: async () => (addGitRepo(), [expectClusters(head(), 3)]) },
        { title: "two", act: async () => [expectClusters(await world.push({ "web/x.yaml": "x" }, { message: "x" }), 3)] },
      ],
      { onStep: (title) => titles.push(title), patienceMs, signal: never },
    );
    expect(titles).toEqual(["one", "two"]);
    expect(shownByFleet(world)?.commit).toBe(head());
  });

  test("the narrator shows the moment when Fleet reports Ready and no cluster runs the commit", async () => {
    const lines: string[] = [];
    const narrator = new Narrator(world, { print: (line) => lines.push(line), colours: false, now: () => 0 });
    addGitRepo();
    await playStory(world, [{ title: "", act: async () => [expectClusters(head(), 3)] }], {
      onStep: () => {},
      patienceMs,
      signal: never,
    });
    postStatus(head(), "success");
    narrator.tellRequests();
    narrator.stop();
    expect(lines.join("\n")).toContain(`${head().slice(0, 7)} Ready; actually running on 0 of 3 clusters`);
    expect(lines.join("\n")).toContain(`Signalman  ${head().slice(0, 7)} success: said`);
    expect(lines.join("\n")).toContain(`201 POST /repos/acme/shop/statuses/${head()}`);
  });
});

test("the demo has the README's destinations and Slack preset, has no targets, and writes nothing else to GitHub", () => {
  demoNotification(world);
  const specs = world.objects.list(kinds.notification).items.map((it) => it.spec as { destinations: object[] });
  expect(specs).not.toContainEqual(expect.objectContaining({ targets: expect.anything() as unknown }));
  const destinations = specs.flatMap((it) => it.destinations);
  const same = destinations.filter((it) => /"(?:github|history)":/.test(JSON.stringify(it)));
  expect(same).toEqual(readmeInstall().spec.destinations);
  const recipe = parse(readFileSync(join(import.meta.dirname, "../../docs/recipes/slack.yaml"), "utf8")) as {
    spec: { destinations: object[] };
  };
  expect(destinations).toEqual(expect.arrayContaining(recipe.spec.destinations));
});

test("the story plans to show the failure within 45 s, leaving 15 s of the first minute for Fleet and Signalman", () => {
  const steps = demoStory(null);
  const breaking = steps.findIndex(({ title }) => title.includes("breaks"));
  const before = steps.slice(0, breaking);
  expect(before.map(({ title }) => /reaches (\w+)/.exec(title)?.[1])).toEqual([undefined, "staging", "production"]);
  const waitsMs = before.reduce<number>(
    (sum, { readingMs = usualReadingMs }) => sum + demoWaits.settleMs + readingMs,
    demoWaits.errorGraceMs,
  );
  expect(waitsMs).toBeLessThanOrEqual(45_000);
});

describe("a story", () => {
  test("pauses after every step for long enough to read it", async () => {
    const pauses: number[] = [];
    const steps = demoStory(async () => {}).map((it) => ({ ...it, act: async () => [] }));
    const read = async (ms: number) => void pauses.push(ms);
    await playStory(world, steps, { onStep: () => {}, read, patienceMs: 1_000, signal: new AbortController().signal });
    expect(pauses).toHaveLength(steps.length);
    expect(Math.min(...pauses)).toBeGreaterThanOrEqual(5_000);
  });

  test("that times out fails, and names the step and the unmet expectation", async () => {
    const step = { title: "Something", act: async () => [expectStatus(head(), "success", /Deployed/)] };
    const playing = playStory(world, [step], { onStep: () => {}, patienceMs: 20, signal: never });
    await expect(playing).rejects.toThrow(/"Something" did not finish within 20 ms[^]*the status of .* is success, Deployed/);
  });

  test("that is aborted ends at once", async () => {
    const stop = new AbortController();
    const step = { title: "Something", act: async () => [expectStatus(head(), "success", /./)] };
    const playing = playStory(world, [step], { onStep: () => {}, patienceMs, signal: stop.signal });
    stop.abort(new Error("Enough."));
    await expect(playing).rejects.toThrow("Enough.");
  });
});

describe("the demo's guarantees are violated by", () => {
  test("a success while the clusters run something else", () => {
    const promises = new Promises(world);
    addGitRepo();
    postStatus(head(), "success");
    expect(promises.broken()).toEqual([expect.stringMatching(/^success was reported while 0 clusters ran/)]);
  });

  test("a success that excludes a cluster without naming it, or names one that is online", async () => {
    world.act((fleet) => fleet.setClusterOnline("tokyo", false));
    addGitRepo();
    await expect.poll(() => world.clustersWith(head())).toBe(2);
    const texts = ["Deployed", "Deployed; offline: berlin", "Deployed; offline: tokyo"];
    expect(texts.map((it) => world.bearsOut(head(), it))).toEqual([false, false, true]);
  });

  test("a success for a change to an unhealthy app, or a gate's success, but not one for a change to another app", async () => {
    addGitRepo();
    const ofCart = await world.mergeChange("Cart", { "cart/x.yaml": "x" });
    const ofWeb = await world.mergeChange("Web", { "web/x.yaml": "x" });
    await expect.poll(() => shownByFleet(world)?.commit === head() && world.clustersWith(head())).toBe(3);
    world.act((fleet) => fleet.setHealthy({ gitRepo: demoNames.gitRepo, path: "cart", cluster: "tokyo" }, false));
    const brokenBy = (sha: string, context?: string) => {
      const promises = new Promises(world);
      postStatus(sha, "success", context);
      return promises.broken().length;
    };
    expect([ofWeb.sha, ofWeb.headSha].map((it) => brokenBy(it))).toEqual([0, 0]);
    expect([brokenBy(ofCart.sha), brokenBy(ofCart.headSha), brokenBy(ofWeb.sha, gateContext)]).toEqual([1, 1, 1]);
  });

  test("a success for a change whose lines were replaced, unless its description states that", async () => {
    addGitRepo();
    const older = await world.push({ "web/x.yaml": "tea: 1" }, { message: "One" });
    const newer = await world.push({ "web/x.yaml": "tea: 2" }, { message: "Two" });
    await expect.poll(() => world.clustersWith(newer)).toBe(3);
    expect([older, newer].map((it) => world.bearsOut(newer, "Deployed", it))).toEqual([false, true]);
    expect(world.bearsOut(newer, "Superseded by 1234567; web deployed", older)).toBe(true);
  });

  test("a success for a commit that no cluster has yet, but not for the one that still runs", async () => {
    addGitRepo();
    const older = head();
    await expect.poll(() => world.clustersWith(older)).toBe(3);
    for (const name of demoNames.clusters) world.act((fleet) => fleet.setClusterOnline(name, false));
    const newer = await world.push({ "web/x.yaml": "x" }, { message: "x" });
    expect([older, newer].map((it) => world.bearsOut(newer, "Deployed", it))).toEqual([true, false]);
  });

  test("a message that is accepted twice, or after a later one", () => {
    const promises = new Promises(world);
    deliver("a", 1);
    deliver("b", 3);
    deliver("b", 3);
    deliver("c", 2);
    expect(promises.broken()).toEqual(["b was accepted twice", "sequence 3 arrived after 3", "sequence 2 arrived after 3"]);
  });

  test("a status that is left pending", () => {
    const promises = new Promises(world);
    postStatus(head(), "pending");
    expect(promises.broken()).toEqual([`${head().slice(0, 7)} is still pending: said`]);
  });

  test("nothing in a correct run", async () => {
    const promises = new Promises(world);
    addGitRepo();
    await playStory(world, [{ title: "", act: async () => [expectClusters(head(), 3)] }], {
      onStep: () => {},
      patienceMs,
      signal: never,
    });
    postStatus(head(), "pending");
    postStatus(head(), "success");
    deliver("a", 1);
    deliver("b", 2);
    deliver("c", 1, "another");
    expect(promises.broken()).toEqual([]);
  });
});
