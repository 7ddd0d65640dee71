import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

import { knownFaults, sortOutKnown } from "../../../simulator/simulation/known-faults.ts";
import { playScenario } from "../scenarios/player.ts";
import { parseScenario, receivedMark } from "../scenarios/scenario.ts";

test.each(Object.keys(knownFaults))("the scenario %s is expected to fail", async (name) => {
  const file = join(import.meta.dirname, `../scenarios/known-faults/${name}.txt`);
  const played = await playScenario(parseScenario(readFileSync(file, "utf8")));
  const wrong = /^# Wrong: (.+)$/m.exec(played)![1]!;
  const received = played.split("\n").filter((it) => it.startsWith(receivedMark));
  const remedy = "It is fixed. Move its file up a folder, and take it out of known-faults.ts, and README.md or the manual";
  expect(received.join("\n"), remedy).toContain(wrong);
  await expect(played).toMatchFileSnapshot(file);
});

test.each(Object.keys(knownFaults))("%s is recognised in the world of its scenario", async (name) => {
  const text = readFileSync(join(import.meta.dirname, `../scenarios/known-faults/${name}.txt`), "utf8");
  const found: unknown[] = [];
  const isPending = knownFaults[name]!.promise === "pendings";
  await playScenario(parseScenario(text), (world) => {
    const heads = new Set([...world.repositories[0]!.commits.values()].map((it) => it.pullRequest?.headSha));
    const { ms, context, sha, description } = world.ledger
      .of("status")
      .filter((it) => !it.description.startsWith("Failed, then") || heads.has(it.sha))
      .findLast((it) =>
        (isPending ? /cannot apply a later commit/ : /( clusters|this commit,) failed|^Failed, then/).test(it.description),
      )!;
    const quote = isPending
      ? `${context} of ${sha} is left pending: "${description}"`
      : `${context} ${sha} says "${description}"`;
    const violations = [knownFaults[name]!.promise, "truth"].map((promise) => ({ promise, ms, text: quote }));
    found.push(sortOutKnown(violations, world));
  });
  expect(found).toEqual([{ known: [name], others: [expect.objectContaining({ promise: "truth" })] }]);
});
