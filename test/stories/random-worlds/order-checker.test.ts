import { describe, expect, test } from "vitest";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { desired } from "../../../simulator/checkers/desired.ts";
import { order } from "../../../simulator/checkers/order.ts";
import { Life } from "../../../simulator/simulation/life.ts";
import { startMs } from "../../../simulator/simulation/simulated-world.ts";
import { doctoredWorld, addHook } from "./doctored-world.ts";

/** The findings of both checkers if commit c is reported first, and then a message with `fields`. */
function findings(fields: Omit<Parameters<typeof addHook>[1], "sequence">): readonly string[] {
  const world = doctoredWorld();
  addHook(world, { commit: "c", sequence: 1, at: 130 });
  addHook(world, { sequence: 2, at: 200, ...fields });
  return [...order(world), ...desired(world)].map(({ promise, text }) => `${promise}: ${text.replace(/.* was told /, "")}`);
}

test("accepts a diverged commit that Fleet wants", () => {
  expect(findings({ commit: "d", relation: "diverged" })).toEqual([]);
});

test("accepts a rollback that git and Fleet confirm", () => {
  const back = { type: "GitRepoRolledBack", commit: "c", relation: "rolledBack" };
  expect(findings({ ...back, rolledBackTo: "b", at: 140 })).toEqual([]);
});

test("finds a newer commit that is reported as diverged", () => {
  const world = doctoredWorld();
  addHook(world, { commit: "b", sequence: 1, at: 70 });
  addHook(world, { commit: "c", relation: "diverged", sequence: 2, at: 130 });
  expect(order(world)).toMatchObject([{ text: expect.stringContaining("of c as diverged: git denies it") as string }]);
});

test("finds a rollback that git contradicts", () => {
  const back = { type: "GitRepoRolledBack", commit: "c", relation: "rolledBack" };
  expect(findings({ ...back, rolledBackTo: "d" })).toEqual(["order: GitRepoRolledBack of d as rolledBack: git denies it"]);
});

test("finds a rollback to a commit that Fleet no longer wants", () => {
  const back = { type: "GitRepoRolledBack", commit: "c", relation: "rolledBack" };
  expect(findings({ ...back, rolledBackTo: "a", at: 220 })).toEqual([
    "desired: GitRepoRolledBack of a (rolledBack), which nobody wanted",
  ]);
});

describe("Fleet wants c, then the diverged d, and at 240 s c again", () => {
  function returned(fields: Omit<Parameters<typeof addHook>[1], "sequence">): readonly string[] {
    const world = doctoredWorld();
    world.find("shop0").repository.moveHead("c", startMs + 240_000);
    world.wanted.look(world.gitRepos, startMs + 240_000);
    addHook(world, { commit: "c", sequence: 1, at: 150 });
    addHook(world, { commit: "d", relation: "diverged", sequence: 2, at: 210 });
    addHook(world, { sequence: 3, at: 300, previousCommit: "d", ...fields });
    return order(world).map(({ text }) => text.replace(/.* was told /, ""));
  }

  test("finds a return that is not reported as a rollback", () => {
    expect(returned({ commit: "c", relation: "diverged" })).toEqual(["GitRepoReady of c as diverged: it is a return from d"]);
  });

  test("finds a rollback, because no cluster of this world ever ran c", () => {
    const back = { type: "GitRepoRolledBack", commit: "d", relation: "rolledBack", rolledBackTo: "c" };
    expect(returned(back)).toEqual(["GitRepoRolledBack of c as rolledBack: git denies it"]);
  });
});

describe("an unknown relation between two commits", () => {
  const life = new Life(new VirtualClock(startMs), () => {});
  const question = { life, repository: "repo0", text: "relation c a" };

  /** The checker's findings if an unknown relation is reported at 200 s, and GitHub was queried `forMs` earlier. */
  function unknown(forMs: number, answer: "known" | "notYet" | "refused"): readonly string[] {
    const world = doctoredWorld();
    const toldMs = startMs + 200_000;
    world.questions.ask(question, toldMs - forMs);
    world.questions.answer(question, answer, toldMs - forMs + 10);
    addHook(world, { commit: "c", sequence: 1, at: 130 });
    addHook(world, { commit: "a", relation: "unknown", sequence: 2, at: 200 });
    return order(world).map(({ text }) => text.replace(/.* was told /, ""));
  }

  const { maxHoldMs } = doctoredWorld().notification;
  const found = ["GitRepoReady of a as unknown: GitHub had told"];

  test.each([
    ["is accepted after maxHold", maxHoldMs, "notYet", []],
    ["is found before maxHold", maxHoldMs - 1, "notYet", found],
    ["is accepted if GitHub has no such repository", 1_000, "refused", []],
    ["is found if GitHub had answered", maxHoldMs, "known", found],
  ] as const)("%s", (_, forMs, answer, said) => {
    expect(unknown(forMs, answer)).toEqual(said);
  });
});
