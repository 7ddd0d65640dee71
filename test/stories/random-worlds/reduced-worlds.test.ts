import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { containment } from "../../../simulator/checkers/containment.ts";
import { nothingLost } from "../../../simulator/checkers/nothing-lost.ts";
import { statusesByApp } from "../../../simulator/checkers/statuses-by-app.ts";
import { webhookIdentity } from "../../../simulator/checkers/webhook-identity.ts";
import { Dice } from "../../../simulator/simulation/dice.ts";
import { push } from "../../../simulator/simulation/git-acts.ts";
import { RepositoryTruth } from "../../../simulator/simulation/repository-truth.ts";
import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import { playScenario } from "../scenarios/player.ts";
import { parseScenario } from "../scenarios/scenario.ts";
import { doctoredWorld } from "./doctored-world.ts";

async function inspectScenario(name: string, inspect: (world: SimulatedWorld) => void): Promise<void> {
  await playScenario(parseScenario(readFileSync(join(import.meta.dirname, `../scenarios/${name}.txt`), "utf8")), inspect);
}

function findMissingStatuses(world: SimulatedWorld): readonly string[] {
  // A scenario keeps no timeline of what ran. These end with a healthy commit.
  vi.spyOn(world.truth, "wasTrue").mockReturnValue(true);
  return [...statusesByApp(world), ...nothingLost(world)].map((it) => it.text).filter((it) => it.includes("shows nothing"));
}

test("a change and its revert need no status, unless Fleet has cloned the change alone", async () => {
  expect.assertions(2);
  await inspectScenario("reverted-in-one-poll", (world) => {
    expect(findMissingStatuses(world)).toEqual([]);
    vi.spyOn(world.fleet, "hasCloned").mockReturnValue(true);
    expect(findMissingStatuses(world)).toHaveLength(2);
  });
});

test("a commit of a merge's side branch needs no status, unless that merge has none", async () => {
  expect.assertions(2);
  await inspectScenario("side-branch-becomes-main", (world) => {
    expect(findMissingStatuses(world)).toEqual([]);
    const merge = [...world.repositories[0]!.commits.values()].find((it) => it.parents.length === 2)!;
    const entriesOf = world.ledger.of.bind(world.ledger);
    vi.spyOn(world.ledger, "of").mockImplementation((kind) =>
      entriesOf(kind).filter((it) => !("sha" in it && it.sha === merge.sha)),
    );
    expect(findMissingStatuses(world)).toHaveLength(1);
  });
});

test("a bundle's failure after the Job's failure is not a duplicate, and counts the bundle's clusters", async () => {
  expect.assertions(2);
  await inspectScenario("app-fails-after-the-job", (world) => {
    expect(webhookIdentity(world)).toEqual([]);
    expect(world.ledger.of("hook").at(-1)?.body).toContain("2/2 clusters failed");
  });
});

test("the diff of a random world's revert removes the reverted lines", () => {
  const scene = { world: doctoredWorld(), dice: new Dice(1), repository: new RepositoryTruth("repo1") };
  const first = push(scene, { outcome: { kind: "ok" }, from: [] });
  const change = push(scene, { outcome: { kind: "ok" } });
  const revert = push(scene, { outcome: null, treeOf: first.sha });
  expect(scene.repository.lines.diff(revert.sha)[0]?.patch).toBe(`-${change.sha} one\n-${change.sha} two`);
});

test("a pull request may be reported as reverted only if its lines are gone", async () => {
  const story = [
    "destinations apps pr",
    "push a",
    "start",
    "add shop",
    "wait 2m",
    "merge b as 1 neverReady",
    "wait 2m",
    "push c reverts b",
  ];
  expect.assertions(2);
  await playScenario(parseScenario(story.join("\n")), (world) => {
    vi.spyOn(world.truth, "wasTrue").mockReturnValue(true);
    expect(containment(world)).toEqual([]);
    vi.spyOn(world.repositories[0]!.lines, "isWholeIn").mockReturnValue(true);
    expect(containment(world).map((it) => it.text)).toEqual([
      expect.stringContaining("Reverted"),
      expect.stringContaining("Reverted"),
    ]);
  });
});
