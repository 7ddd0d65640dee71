import { expect, test } from "vitest";
import { stringify } from "yaml";
import { type Layout, layoutNames, makeOverrides } from "../../../bench/many-overrides.ts";
import { cluster } from "../../../bench/rollout-objects.ts";
import { checkCommand } from "../../../src/commands/check.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { LookingAhead, notified } from "../../support/samples/looking-ahead.ts";
import { put } from "../../support/samples/rollout-inputs.ts";
import { countWork } from "../bundles/count-work.ts";

const [few, many] = [40, 400];
const when = 'stage == "prod" || target.name == "prod"';

/** The functions that resolve, check or evaluate one Notification or one GitRepo. */
const costly = [
  "decideGitRepo",
  "resolveForGitRepo",
  "buildChainRules",
  "findSpecProblems",
  "findWithheldSecrets",
  "checkValues",
  "StageResolver",
];

/** Counts the calls of all our functions during an action, callbacks included. */
async function countCalls(act: () => unknown) {
  await using work = await countWork();
  await act();
  const calls = (await work.takeCalls()).filter((it) => /\/src\/(core|commands)\//.test(it.place));
  const sumOf = (ending: string) => calls.reduce((sum, it) => sum + (it.place.endsWith(ending) ? it.count : 0), 0);
  return { all: sumOf(""), costly: Object.fromEntries(costly.map((it) => [it, sumOf(` ${it}`)])) };
}

function inputOf({ metadata, spec }: { metadata: { name: string; namespace?: string }; spec: object }) {
  return notified(`${metadata.namespace ?? ""}/${metadata.name}`, spec);
}

async function countRun(count: number, layout: Layout) {
  const { top, overrides, gitRepos } = makeOverrides(count, { layout, when });
  const fleet = [...gitRepos.flatMap((it) => put(it, it.metadata.name)), ...put(cluster("c0"), "c0")];
  const player = new LookingAhead();
  const start = await countCalls(() => {
    player.restart(inputOf(top), ...overrides.map(inputOf), ...fleet);
    player.pass(600_000);
  });
  expect(new Set(player.reports.map((it) => it.uid)).size).toBe(count + 1);
  const edits = overrides.map((it) => inputOf({ ...it, spec: { ...it.spec, modified: "ignore" } }));
  const edit = await countCalls(() => player.pass(20_000, ...edits.slice(7, 8)));
  const editAll = await countCalls(() => player.pass(20_000, ...edits));
  return { start, edit, editAll };
}

test.each(layoutNames)("ten times the overrides by %s cost `run` at most twelve times the calls", async (layout) => {
  const [small, large] = [await countRun(few, layout), await countRun(many, layout)];
  for (const phase of ["start", "edit", "editAll"] as const) expect(large[phase].all / small[phase].all, phase).toBeLessThan(12);
  expect(Object.values(small.start.costly)).not.toContain(0);
  // The first rules of an override without a GitRepo are resolved for each report.
  const { resolveForGitRepo: _resolveForGitRepo, ...others } = small.edit.costly;
  expect(large.edit.costly).toMatchObject(layout === "missing GitRepo" ? others : small.edit.costly);
});

test("the first statuses of many overrides are spread over several steps", () => {
  const { top, overrides } = makeOverrides(600);
  const player = new LookingAhead();
  player.now += 60_000;
  player.turn(inputOf(top), ...overrides.map(inputOf));
  expect(player.reports).toHaveLength(500);
  player.pass(6_000);
  expect(player.reports).toHaveLength(601);
});

test.each(layoutNames)("ten times the overrides by %s cost `check` at most twelve times the calls", async (layout) => {
  const countCheck = async (count: number) => {
    const { top, overrides } = makeOverrides(count, { layout });
    const text = [top, ...overrides].map((it) => stringify(it)).join("---\n");
    return (await countCalls(async () => expect((await runCommand(checkCommand, ["-"], text)).exitCode).toBe(0))).all;
  };
  const small = await countCheck(few);
  expect((await countCheck(many)) / small).toBeLessThan(12);
});
