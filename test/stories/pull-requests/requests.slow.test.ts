import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { type Cost, LongHistory } from "./long-history.ts";
import { simulatedHosts } from "./play-virtually.ts";

const performance = readFileSync(new URL("../../../docs/reference/performance.md", import.meta.url), "utf8");

async function start(host: "github" | "gitlab", unchanged: "skip" | "report"): Promise<LongHistory> {
  const history = await LongHistory.start(simulatedHosts[host], unchanged);
  onTestFinished(() => history.close());
  return history;
}

/** Alternates between merge commits and squashes. */
async function merge(history: LongHistory, count: number): Promise<readonly Cost[]> {
  const costs: Cost[] = [];
  for (let index = 0; index < count; index += 1) costs.push(await history.merge(index % 2 === 0 ? "merge" : "squash"));
  return costs;
}

const mostRequests = (costs: readonly Cost[]) => Math.max(...costs.map((it) => it.requests.length));
const visited = (costs: readonly Cost[]) => costs.reduce((sum, it) => sum + it.visited, 0);
const comparisons = ({ requests }: Cost) => requests.filter((it) => it.includes("/compare/")).length;

test("the last of 160 pull requests cost as much as the first, a restart skips old history, and a rollback finds it", async () => {
  const history = await start("github", "skip");
  const before = await merge(history, 128);
  const restart = await history.restart();
  const last = await merge(history, 32);
  // The first merges have no earlier commits to look at.
  const first = before.slice(4, 36);

  // Sometimes a periodic check of the branch's head falls within a merge's minute, or a new process looks up its own login.
  expect(mostRequests([...before.slice(1), ...last])).toBeLessThanOrEqual(14);
  expect(performance).toMatch(/^\| GitHub \| 12 to 14 \|/m);
  expect(new Set([...first, ...last].map(comparisons))).toEqual(new Set([1]));
  expect(visited(before.slice(-32))).toBeLessThanOrEqual(1.05 * visited(first));
  expect(visited(last)).toBeLessThanOrEqual(1.05 * visited(first));
  expect(visited(first) / first.length).toBeLessThanOrEqual(200);
  // The last commit did not change three of the GitRepos, so they may not have stored it. Each repeats the comparison and reads
  // its range again.
  expect(restart.requests.length).toBeLessThanOrEqual(3 * (1 + 4));
  expect(restart.visited).toBeLessThanOrEqual(100);

  expect(await history.rollBack(120)).toEqual(Array(30).fill(expect.stringMatching(/^Rolled back to/)));
});

test("with `unchanged: report` the other GitRepos add no comparison, and a restart makes no requests", async () => {
  const history = await start("github", "report");
  const costs = await merge(history, 12);
  expect(mostRequests(costs)).toBeLessThanOrEqual(26);
  expect(new Set(costs.map(comparisons))).toEqual(new Set([1]));
  expect((await history.restart()).requests).toEqual([]);
});

test("on GitLab a pull request costs at most 14 requests", async () => {
  const history = await start("gitlab", "skip");
  expect(mostRequests(await merge(history, 12))).toBeLessThanOrEqual(14);
  expect(performance).toMatch(/^\| GitLab \| 13 to 14 \|/m);
});
