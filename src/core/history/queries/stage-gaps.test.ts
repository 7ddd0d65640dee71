import { describe, expect, test } from "vitest";
import { sampleCommit, sampleHistory, samplePastRollout as rollout } from "../../../../test/support/samples/rollout-history.ts";
import type { PastRollout, RolloutHistory, Version } from "../rollout-history.ts";
import { type HistoryApp, buildGitRepoApps } from "./apps.ts";
import { listStageGaps } from "./stage-gaps.ts";
import { formatVersion } from "../display-texts.ts";

function lacking(...histories: readonly RolloutHistory[]): readonly string[] {
  return listStageGaps(buildGitRepoApps(histories)[0] as HistoryApp).map(({ from, to, changes, versions = [], isComplete }) => {
    const items = [
      ...changes.map((it) => it.title),
      ...versions.map((it) => `${formatVersion(it.version)} for ${it.instead.join()}`),
    ];
    return `${from.name} > ${to.name}: ${[...items, ...(isComplete ? [] : ["?"])].join(", ")}`;
  });
}

describe("between branches", () => {
  const push = { commit: sampleCommit(50), title: "Bump web to 2.4.1", author: "Image Bot", url: "" };
  const shared = rollout(2, { pushes: [push] });
  const stage = (name: string, ...rollouts: PastRollout[]) =>
    sampleHistory({ gitRepo: name, branch: name, rollouts: [...rollouts, rollout(1)] });

  test.each([
    ["a push that shares a poll with a pull request", [shared], [], "Change 2, Bump web to 2.4.1"],
    ["the same after a hotfix of production", [shared], [rollout(9)], "Change 2, Bump web to 2.4.1"],
    [
      "nothing that production got with another commit",
      [rollout(3), shared],
      [rollout(9, { pushes: [push] })],
      "Change 3, Change 2",
    ],
    [
      "no push that was reverted",
      [rollout(3, { pushesTakenAway: [{ ...push, by: "revert" }] }), shared],
      [],
      "Change 3, Change 2",
    ],
    ["a gap, if an earlier version listed no pushes", [rollout(2, { pushes: undefined })], [], "Change 2, ?"],
  ])("production is missing %s", (_, staging, prod, expected) => {
    expect(lacking(stage("staging", ...staging), stage("prod", ...prod))).toEqual([`staging > prod: ${expected}`]);
  });
});

describe("between folders", () => {
  function stage(name: string, images: string): RolloutHistory {
    const versions = images
      .split(" ")
      .filter(Boolean)
      .map((it): Version => {
        const [image = "", version = ""] = it.split(":");
        return { kind: image === "chart" ? "chart" : "image", name: image, version };
      });
    const running = { commit: sampleCommit(2), title: "", sinceMs: 0, versions };
    const history = sampleHistory({ gitRepo: name, paths: [`shop/${name}`], running });
    return Object.defineProperty(history, "rollouts", { get: () => expect.unreachable() });
  }

  test.each([
    ["web:2 db:1", "web:1 db:1", "web:2 for 1"],
    ["web:2", "web:2", ""],
    ["web:1.0.0", "web:1.1.0", ""],
    ["web:1.10.0", "web:v1.9.0", "web:1.10.0 for v1.9.0"],
    ["web:main-10 db:1", "web:main-9 db:2", "web:main-10 for main-9"],
    ["web:2", "web:1 web:3", "web:2 for 1,3"],
    ["test.example.com/web:2", "example.com/acme/web:1", "web:2 for 1"],
    ["web:2", "web:1 web:2", ""],
    ["web:2 mock:1", "web:1", "web:2 for 1, ?"],
    ["", "", "?"],
    ["chart:1", "chart:1", "?"],
    ["chart:1 web:2", "chart:1 web:2", ""],
  ])("the versions differ, although the commit is the same: %j and %j", (staging, prod, expected) => {
    expect(lacking(stage("staging", staging), stage("prod", prod))).toEqual([`staging > prod: ${expected}`]);
  });

  test("each region of production is compared with staging", () => {
    expect(lacking(stage("staging", "web:2"), stage("prod-eu", "web:1"), stage("prod-us", "web:1"))).toEqual([
      "staging > prod-eu: web:2 for 1",
      "staging > prod-us: web:2 for 1",
    ]);
  });
});

const web = (version: string): readonly Version[] => [{ kind: "image", name: "web", version }];

/** A stage whose rollouts are given as the version that each change brings, and which has got as far as the commit `at`. */
function staged(place: Partial<RolloutHistory>, brought: Readonly<Record<number, string>>, at: number): RolloutHistory {
  const rollouts = Object.entries(brought).map(([number, version]) => rollout(Number(number), { versions: web(version) }));
  const history = sampleHistory({ ...place, rollouts: rollouts.toReversed() });
  const reached = { commit: sampleCommit(at), versions: rollouts.at(-1)?.versions };
  return { ...history, current: { ...history.current, ...reached }, running: { title: "", sinceMs: 0, ...reached } };
}

describe.each([
  ["targets of one GitRepo", { target: "staging" }, { target: "prod", targetIndex: 1 }],
  ["GitRepos of one branch", { gitRepo: "staging" }, { gitRepo: "prod" }],
])("between %s, with values for each", (_, staging, prod) => {
  test.each([
    ["nothing after its promotion, while staging settles", { 1: "1.0", 3: "1.1" }, ""],
    ["nothing if it is ahead", { 1: "1.0", 3: "1.2" }, ""],
    ["the version, if its own change was another", { 1: "1.0", 3: "1.0" }, "web:1.1 for 1.0"],
  ])("production is missing %s", (_, brought, expected) => {
    const stages = [staged(staging, { 1: "1.0", 2: "1.1" }, 2), staged(prod, brought, 3)];
    expect(lacking(...stages)).toEqual([`staging > prod: ${expected}`]);
  });

  test("production is missing nothing if a revert has reached it first", () => {
    const before = staged(staging, { 1: "1.0", 2: "1.1" }, 2);
    const current = { ...before.current, state: "deploying", commit: sampleCommit(3), versions: web("1.0") } as const;
    expect(lacking({ ...before, current }, staged(prod, { 1: "1.0", 2: "1.1", 3: "1.0" }, 3))).toEqual(["staging > prod: "]);
  });

  test("production is missing a change that it waits for, but none that was only for staging", () => {
    const before = staged(prod, { 1: "1.0" }, 1);
    const rollouts = [rollout(3, { outcome: "failed" }), ...before.rollouts];
    const failing = { ...sampleHistory({ ...prod, rollouts }), running: before.running };
    expect(lacking(staged(staging, { 1: "1.0", 2: "1.0", 3: "1.0" }, 3), failing)).toEqual(["staging > prod: Change 3"]);
  });
});

test("a target is not missing a change that was for another, while each is at a commit that changed nothing", () => {
  const stages = [
    staged({ target: "staging" }, { 1: "1.0", 2: "1.0" }, 4),
    staged({ target: "prod", targetIndex: 1 }, { 1: "1.0" }, 3),
  ];
  expect(lacking(...stages)).toEqual(["staging > prod: "]);
});

test("a GitRepo that no longer gets the commits of its branch is missing their changes", () => {
  const stages = [staged({ gitRepo: "staging" }, { 1: "1.0", 2: "1.0" }, 2), staged({ gitRepo: "prod" }, { 1: "1.0" }, 1)];
  expect(lacking(...stages)).toEqual(["staging > prod: Change 2"]);
});

test.each([
  ["came after production's", { 1: "9f2c", 2: "41ab" }, { 1: "9f2c" }, "web:41ab for 9f2c"],
  ["was rolled back on production", { 1: "9f2c", 2: "41ab" }, { 1: "9f2c", 3: "41ab", 4: "9f2c" }, "web:41ab for 9f2c"],
  ["came before production's", { 1: "9f2c" }, { 1: "9f2c", 2: "41ab" }, "?"],
  ["came with production's", { 1: "9f2c" }, { 1: "41ab" }, "?"],
])("a tag without an order is missing only if it is seen to be newer: staging's %s", (_, staging, prod, expected) => {
  const stages = [staged({ target: "staging" }, staging, 5), staged({ target: "prod", targetIndex: 1 }, prod, 5)];
  expect(lacking(...stages)).toEqual([`staging > prod: ${expected}`]);
});
