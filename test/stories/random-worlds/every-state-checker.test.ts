import { expect, test } from "vitest";
import { everyState } from "../../../simulator/checkers/every-state.ts";
import { Life } from "../../../simulator/simulation/life.ts";
import { type SimulatedWorld, startMs } from "../../../simulator/simulation/simulated-world.ts";
import type { Fleet } from "../../../simulator/world/fleet.ts";
import { doctoredWorld, addHook } from "./doctored-world.ts";

interface Asked {
  readonly destination: Destination;
  readonly seconds: number;
  readonly begunAt?: number;
}

/** The checker's findings for `log` or `chat`, `seconds` after the start. One process has watched since `begunAt`. */
function findings(world: SimulatedWorld, { destination, seconds, begunAt = -1 }: Asked): readonly string[] {
  world.shards[0]?.terms.push({ fromMs: startMs + begunAt * 1_000, toMs: Infinity });
  world.clock.moveTo(startMs + seconds * 1_000);
  const violations = everyState(world).filter(({ text }) => text.includes(`/${destination}:`));
  return violations.map(({ text }) => text.split(" was never told ")[1] ?? text);
}

type Destination = "log" | "chat";

/** a, b and c, a minute each; `log` received the start of the given commits. */
function begun(commits: readonly string[]): SimulatedWorld {
  const world = doctoredWorld({ a: [], b: ["a"], c: ["b"] });
  for (const [index, commit] of commits.entries())
    addHook(world, { commit, type: "GitRepoDeploying", at: "abc".indexOf(commit) * 60 + 20, sequence: index + 1 }, "log");
  return world;
}

test("finds a replaced commit whose start was never reported", () => {
  expect(findings(begun(["a", "b", "c"]), { destination: "log", seconds: 180 })).toEqual([]);
  expect(findings(begun(["a", "c"]), { destination: "log", seconds: 180 })).toEqual(["that b begins"]);
});

test("accepts an unreported start if GitHub did not have the commit until it was replaced", () => {
  const world = begun(["a", "c"]);
  const life = new Life(world.clock, () => {});
  world.questions.ask({ life, repository: "repo0", text: "relation a b" }, startMs + 70_000);
  expect(findings(world, { destination: "log", seconds: 180 })).toEqual([]);
});

/** One commit that runs, and after 200 s becomes unhealthy for the given time. */
function ill({ destination, seconds, isTold }: { destination: Destination; seconds: number; isTold: boolean }): SimulatedWorld {
  const world = doctoredWorld({ a: [] });
  addHook(world, { commit: "a", at: 50, sequence: 1 }, destination);
  if (isTold) addHook(world, { commit: "a", type: "GitRepoDegraded", at: 400, sequence: 2 }, destination);
  addHook(world, { commit: "a", at: 700, sequence: 3 }, destination);
  look(world, { at: 10, isHealthy: true });
  look(world, { at: 200, isHealthy: false });
  look(world, { at: 200 + seconds, isHealthy: true });
  return world;
}

test.each(["log", "chat"] as const)(
  "finds an unhealthy period that was not reported to %s, unless it was short",
  (destination) => {
    const at900 = { destination, seconds: 900 };
    expect(findings(ill({ destination, seconds: 400, isTold: true }), at900)).toEqual([]);
    expect(findings(ill({ destination, seconds: 400, isTold: false }), at900)).toEqual(["that a fails"]);
    expect(findings(ill({ destination, seconds: 30, isTold: false }), at900)).toEqual([]);
  },
);

test("finds a state missed during a receiver's outage, only under `every`", () => {
  const missed = (destination: Destination) => {
    const world = ill({ destination, seconds: 400, isTold: false });
    world.faults.places.add("hook");
    return findings(world, { destination, seconds: 900 });
  };
  expect(missed("log")).toEqual(["that a fails"]);
  expect(missed("chat")).toEqual([]);
});

test.each([
  { storedAt: 60, missed: ["that a runs"] },
  { storedAt: 110, missed: [] },
])("a new process must take over its predecessor's message if it was stored before the load ($storedAt s)", (it) => {
  const world = doctoredWorld({ a: [] });
  addHook(world, { commit: "a", type: "GitRepoDeploying", at: 50, sequence: 1 }, "log");
  look(world, { at: 10, isHealthy: true });
  const { name } = world.notification;
  const stored = {
    identity: { notification: { name }, destination: "log", gitRepoName: "shop0" },
    acknowledged: null,
    possible: [{}],
  };
  const ms = startMs + it.storedAt * 1_000;
  const save = {
    kind: "save",
    shard: "",
    name: "log",
    bytes: 0,
    isLate: it.storedAt > 100,
    streams: [JSON.stringify(stored)],
  } as const;
  world.ledger.add({ ...save, ms, sinceMs: ms });
  world.shards[0]?.terms.push({ fromMs: startMs - 1, toMs: startMs + 100_000 });
  expect(findings(world, { destination: "log", seconds: 900, begunAt: 110 })).toEqual(it.missed);
});

/** Two clusters that run the (empty) commit; one also has an unhealthy resource. */
function look(world: SimulatedWorld, { at, isHealthy }: { at: number; isHealthy: boolean }): void {
  const ill = new Map([["web", { manifest: "web", isHealthy: false, isWhole: true }]]);
  const runs = (cluster: string) => (cluster === "c1" && !isHealthy ? ill : new Map());
  const fleet = { gitRepoNames: ["shop0"], targets: () => ["c1", "c2"], runs } as unknown as Fleet;
  world.truth.look(fleet, { gitRepos: new Set(["shop0"]), offline: new Set() }, startMs + at * 1_000);
}
