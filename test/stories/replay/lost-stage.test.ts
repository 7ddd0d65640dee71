import { expect, test } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { statusCommand } from "../../../src/commands/status.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { historyTerminal } from "../../support/samples/history-terminal.ts";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";
import { recordedMoment } from "./recorded-moment.ts";

const [move, drop] = [await besideGitea("move", "divided", "pager"), await besideGitea("drop", "divided")];
const stages = ["dev", "test", "prod"];

/** Each write shows only its newest rollout, so the older ones are taken from the writes before it. */
function historiesAt({ requests }: BesideGitea, second: number): readonly RolloutHistory[] {
  const histories = new Map<string, RolloutHistory>();
  for (const { ms, destination, target, request } of requests) {
    if (destination !== "history" || ms > second * 1_000) continue;
    const { spec } = request.body as { spec: RolloutHistory };
    const older = histories.get(target)?.rollouts.filter((it) => it.commit !== spec.rollouts[0]?.commit) ?? [];
    histories.set(target, { ...spec, target, namespace: "fleet-default", rollouts: [...spec.rollouts, ...older] });
  }
  return [...histories.values()];
}

test("move: each stage fails and recovers, production pages, and an open alert stays open", () => {
  const pages = move.requests.filter((it) => it.destination === "pagerduty").map((it) => `${it.event} ${it.commit.slice(0, 7)}`);
  expect(pages).toEqual([
    "GitRepoFailed e3dd29b",
    "GitRepoReady e3dd29b",
    "GitRepoFailed 15808a7",
    "GitRepoFailed 9b14e8a",
    "GitRepoReady 9b14e8a",
  ]);
  expect(move.versions[3]?.[0]).toEqual(stages.map((it) => `move | ${it} | ❌ Failed | e3dd29b | 0/1`));
  expect(move.rows[3]).toEqual(stages.map((it) => `move | ${it} | ✅ Deployed | e3dd29b | 1/1`));
  expect(move.rows[2]).toEqual(stages.map((it) => `move | ${it} | ✅ Deployed | afd7cb8 | 1/1`));
  expect(new Set(move.requests.map((it) => it.target))).toEqual(new Set(stages));
  expect(historiesAt(move, 1_650).map((it) => [it.current.state, it.current.clusters.failed])).toEqual(
    stages.map(() => ["failed", 1]),
  );
});

test("drop: the pull request that removes the app from production reports that, and the previous one keeps its rows", async () => {
  expect(drop.versions[2]?.[0]).toEqual(["drop | prod | 🗑️ Removed | 43cd1f2 | 0/0"]);
  expect(drop.rows[1]).toEqual(stages.map((it) => `drop | ${it} | ✅ Deployed | 7e5352a | 1/1`));
  expect(
    drop.requests.filter((it) => it.destination === "status" && it.commit.startsWith("43cd1f2") && it.event === "GitRepoReady"),
  ).toEqual([]);
  const [during, after] = [await historyTerminal(historiesAt(drop, 1_900)), await historyTerminal(historiesAt(drop, Infinity))];
  expect((await during.run(statusCommand, "--pull-request=2")).stdout).toMatch(
    /prod +removed .* removed from this stage by 43cd1f2/,
  );
  expect((await after.run(statusCommand, "--pull-request=1", "-o=wide")).stdout).toMatch(/prod +deployed  /);
});

/** The output of `status` if the histories stopped at one second of the recording, and Fleet is at another. */
async function shownBehind(
  [stoppedSecond, fleetSecond]: readonly [number, number],
  edit: object = {},
  ...args: readonly string[]
) {
  const { objects, run } = await historyTerminal(historiesAt(move, stoppedSecond));
  const options = { nowMs: 0, namespace: "fleet-default" };
  const created = objects.create(kinds.gitRepo, { metadata: { name: "move" } }, options);
  const { gitRepos } = await recordedMoment("move", fleetSecond);
  objects.replace(
    kinds.gitRepo,
    { ...created, status: { ...gitRepos.get("move"), ...edit } },
    { ...options, subresource: "status" },
  );
  return (await run(statusCommand, "-o=wide", ...args)).stdout;
}

test.each([
  ["no cluster can apply the next commit", [1_705, 1_850], {}, /not ready +0\/1 .*\n.*behind Fleet, which is at 15808a7/],
  ["some cluster cannot apply it", [1_705, 1_850], { readyClusters: 2 }, /not up to date .*\n.*Fleet reports 2\/3 clusters/],
  ["the app is uninstalled", [1_570, 1_650], {}, /not up to date .*\n.*cannot apply its commit: no resource found/],
] as const)("a history that has stopped shows no green while %s", async (_, seconds, edit, text) => {
  const shown = await shownBehind(seconds, edit);
  expect(shown).toMatch(text);
  expect(shown).not.toMatch(/ deployed /);
  expect(await shownBehind(seconds, edit, "--pull-request=2")).toContain("The history is behind Fleet");
});

test("an up-to-date history has no note, unless Fleet cannot read the repository", async () => {
  expect(await shownBehind([1_705, 1_705])).not.toMatch(/Fleet|not /);
  const conditions = [{ type: "GitPolling", status: "False", message: "authentication required: https://bot:pw@example.com/a" }];
  expect(await shownBehind([1_705, 1_705], { conditions })).toContain(
    "Fleet cannot read the repository to detect new commits: authentication required: https://example.com/a",
  );
});

test("a problem that one stage's history explains leaves the other stages green", async () => {
  expect(await shownBehind([1_570, 1_570], { readyClusters: 2 })).not.toMatch(/ deployed /);
  expect(await shownBehind([1_564, 1_570], { readyClusters: 2 })).toMatch(/dev .* deployed /);
});
