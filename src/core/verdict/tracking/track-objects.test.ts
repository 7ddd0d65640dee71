import { expect, test } from "vitest";
import { JudgedFleet } from "../../../../test/support/samples/judged-fleet.ts";

test("a cluster that was blocked by an offline cluster gets its full deadline when that cluster leaves", () => {
  const fleet = new JudgedFleet(2);
  fleet.silent.add("c0");
  fleet.tick(1_000);
  fleet.push("second", ["c0"]);
  fleet.set("c1", { stagedDeploymentId: "content:second" });
  expect(fleet.pass(1_800_000).phase).toBe("deploying");
  fleet.set("c0", { deleting: true });
  expect(fleet.pass(1_000).phase).toBe("deploying");
  expect(fleet.pass(1_800_000).phase).toBe("failed");
});
