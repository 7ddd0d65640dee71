import { expect, test } from "vitest";
import { finalStates } from "../../../simulator/checkers/final-state.ts";
import { play } from "../../../simulator/simulation/play.ts";

test("a state may count as old only if its GitRepo existed before the process started", async () => {
  const world = await play({ seed: 1, keeps: () => false });
  const [gitRepo] = world.gitRepos;
  const startMs = world.ledger.of("look").at(-1)?.ms ?? 0;
  const mayBeOld = (addedMs: number) => {
    Object.assign(gitRepo ?? {}, { addedMs });
    return finalStates(world).map((it) => it.mayBeOld);
  };
  expect([mayBeOld(startMs - 1), mayBeOld(startMs + 1)]).toEqual([[true], [false]]);
});
