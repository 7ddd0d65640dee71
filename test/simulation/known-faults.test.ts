import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { judgeWorld } from "../../simulator/simulation/judge-world.ts";
import { knownFaultOf, knownFaults } from "../../simulator/simulation/known-faults.ts";
import { playScenario } from "../scenarios/player.ts";
import { parseScenario, receivedMark } from "../scenarios/scenario.ts";

test.each(Object.keys(knownFaults))("the scenario %s is expected to fail", async (name) => {
  const file = join(import.meta.dirname, `../scenarios/known-faults/${name}.txt`);
  const played = await playScenario(parseScenario(readFileSync(file, "utf8")));
  const wrong = /^# Wrong: (.+)$/m.exec(played)![1]!;
  const received = played.split("\n").filter((it) => it.startsWith(receivedMark));
  const remedy = "It is fixed. Move its file up a folder, and take it out of known-faults.ts and guarantees-in-detail.md";
  expect(received.join("\n"), remedy).toContain(wrong);
  await expect(played).toMatchFileSnapshot(file);
});

test("replaced-after-a-shared-failure is recognised in a random world, and covers no other promise", async () => {
  const { world, violations } = await judgeWorld({ seed: 3_555 });
  expect(new Set(violations.map((it) => knownFaultOf(it, world!)))).toEqual(new Set(["replaced-after-a-shared-failure"]));
  expect(knownFaultOf({ ...violations[0]!, promise: "truth" }, world!)).toBeNull();
});

test.each(["blamed-behind-a-pause", "fix-blamed-while-offline", "contained-in-an-older-commit"])(
  "%s is recognised in the world of its scenario",
  async (name) => {
    const text = readFileSync(join(import.meta.dirname, `../scenarios/known-faults/${name}.txt`), "utf8");
    const found: (string | null)[] = [];
    await playScenario(parseScenario(text), (world) => {
      const { ms, context, sha, description } = world.ledger
        .of("status")
        .findLast((it) => /( clusters|this commit,) failed/.test(it.description))!;
      for (const promise of [knownFaults[name]!.promise, "truth"])
        found.push(knownFaultOf({ promise, ms, text: `${context} ${sha} ${description}` }, world));
    });
    expect(found).toEqual([name, null]);
  },
);
