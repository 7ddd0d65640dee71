import { describe, expect, test } from "vitest";
import { sampleCommit, sampleHistory, samplePastRollout as rollout } from "../../../../test/samples/rollout-history.ts";
import type { PastRollout, RolloutHistory, Version } from "../rollout-history.ts";
import { type App, appsOf } from "./apps.ts";
import { lackingIn } from "./lacking.ts";
import { versionText } from "../recognised.ts";

function lacking(...histories: readonly RolloutHistory[]): readonly string[] {
  return lackingIn(appsOf(histories)[0] as App).map(({ from, to, changes, versions = [], isComplete }) => {
    const items = [
      ...changes.map((it) => it.title),
      ...versions.map((it) => `${versionText(it.version)} for ${it.instead.join()}`),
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
  ])("production lacks %s", (_, staging, prod, expected) => {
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
