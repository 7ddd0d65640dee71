import { expect, test } from "vitest";
import { gate } from "../../../simulator/checkers/gate.ts";
import { gateTimesIn, playWithGate } from "../../../simulator/simulation/gate-world.ts";

test("gates open in random worlds, and none early", async () => {
  let opened = 0;
  for (let seed = 10; seed <= 100; seed += 10) {
    const world = await playWithGate({ seed });
    expect(gate(world, gateTimesIn(seed)), `seed ${seed}`).toEqual([]);
    opened += world.ledger.of("status").filter((it) => it.state === "success").length;
  }
  expect(opened).toBeGreaterThan(5);
});
