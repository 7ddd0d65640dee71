import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

test("only the wiring knows the room that reads workloads: no verdict, ledger, gate or message does", () => {
  const cwd = join(import.meta.dirname, "../../src");
  const outside = globSync("**/*.ts", { cwd }).filter((it) => !it.includes("workloads/") && !it.endsWith(".test.ts"));
  expect(outside.filter((it) => /from "[^"]*\/workloads\//.test(readFileSync(join(cwd, it), "utf8"))).sort()).toEqual([
    "commands/explain/read-workloads.ts",
    "commands/replay/replay-recording.ts",
    "commands/run/term.ts",
    "core/reconcile/explain-judgements.ts",
    "core/state/core-effect.ts",
    "core/state/core-state.ts",
    "core/step.ts",
    "engine/actor.ts",
  ]);
});
