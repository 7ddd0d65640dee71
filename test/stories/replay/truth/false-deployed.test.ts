import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { announced, falseDeployedTable } from "./false-deployed.ts";

test("README.md shows what `node test/stories/replay/truth/count.ts` prints", async () => {
  expect(readFileSync(new URL("../../../../README.md", import.meta.url), "utf8")).toContain(await falseDeployedTable());
});

test("the hold time continues through an unchanged status, and restarts after a gap or with another commit", () => {
  const shown = Object.entries({ 0: "a", 10: "a", 20: "b", 25: "", 30: "b" }).map(([ms, commit]) => ({ ms: Number(ms), commit }));
  const told = (holdMs: number) => announced(shown, holdMs).map(({ ms, commit }) => `${commit} at ${ms}`);
  expect(told(0)).toEqual(["a at 0", "b at 20", "b at 30"]);
  expect(told(15)).toEqual(["a at 15", "b at 45"]);
});
