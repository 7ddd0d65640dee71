import { describe, expect, test } from "vitest";
import { VirtualClock } from "../../src/clock/virtual-clock.ts";
import { desired } from "../../simulator/checkers/desired.ts";
import { order } from "../../simulator/checkers/order.ts";
import { Life } from "../../simulator/simulation/life.ts";
import { startMs } from "../../simulator/simulation/simulated-world.ts";
import { doctoredWorld, tell } from "./doctored-world.ts";

/** The findings of both checkers if commit c is reported first, and then a message with `fields`. */
function said(fields: Omit<Parameters<typeof tell>[1], "sequence">): readonly string[] {
  const world = doctoredWorld();
  tell(world, { commit: "c", sequence: 1, at: 130 });
  tell(world, { sequence: 2, at: 200, ...fields });
  return [...order(world), ...desired(world)].map(({ promise, text }) => `${promise}: ${text.replace(/.* was told /, "")}`);
}

test("what diverged and is wanted is let through", () => {
  expect(said({ commit: "d", relation: "diverged" })).toEqual([]);
});

test("a step back that git and Fleet confirm is let through", () => {
  const back = { type: "GitRepoRolledBack", commit: "c", relation: "rolledBack" };
  expect(said({ ...back, rolledBackTo: "b", at: 140 })).toEqual([]);
});

test("a newer commit that is said to have diverged is found", () => {
  const world = doctoredWorld();
  tell(world, { commit: "b", sequence: 1, at: 70 });
  tell(world, { commit: "c", relation: "diverged", sequence: 2, at: 130 });
  expect(order(world)).toMatchObject([{ text: expect.stringContaining("of c as diverged: git denies it") as string }]);
});

test("a step back that is none is found", () => {
  const back = { type: "GitRepoRolledBack", commit: "c", relation: "rolledBack" };
  expect(said({ ...back, rolledBackTo: "d" })).toEqual(["order: GitRepoRolledBack of d as rolledBack: git denies it"]);
});

test("a step back that Fleet was not to take any more is found", () => {
  const back = { type: "GitRepoRolledBack", commit: "c", relation: "rolledBack" };
  expect(said({ ...back, rolledBackTo: "a", at: 220 })).toEqual([
    "desired: GitRepoRolledBack of a (rolledBack), which nobody wanted",
  ]);
});

describe("that nobody can tell how two commits stand", () => {
  const life = new Life(new VirtualClock(startMs), () => {});
  const question = { life, repository: "repo0", text: "relation c a" };

  /** The checker's findings if an unknown relation is reported at 200 s, and GitHub was asked `forMs` earlier. */
  function unknown(forMs: number, answer: "known" | "notYet" | "refused"): readonly string[] {
    const world = doctoredWorld();
    const toldMs = startMs + 200_000;
    world.questions.ask(question, toldMs - forMs);
    world.questions.answer(question, answer, toldMs - forMs + 10);
    tell(world, { commit: "c", sequence: 1, at: 130 });
    tell(world, { commit: "a", relation: "unknown", sequence: 2, at: 200 });
    return order(world).map(({ text }) => text.replace(/.* was told /, ""));
  }

  const { maxHoldMs } = doctoredWorld().notification;
  const found = ["GitRepoReady of a as unknown: GitHub had told"];

  test.each([
    ["is let through once that was waited for long enough", maxHoldMs, "notYet", []],
    ["is found where it was not", maxHoldMs - 1, "notYet", found],
    ["is let through where GitHub has no such repository", 1_000, "refused", []],
    ["is found where GitHub had answered", maxHoldMs, "known", found],
  ] as const)("%s", (_, forMs, answer, said) => {
    expect(unknown(forMs, answer)).toEqual(said);
  });
});
