import { expect, test } from "vitest";
import { sampleCommit, sampleHistory, samplePastRollout as rollout } from "../../../../test/support/samples/rollout-history.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { buildGitRepoApps } from "./apps.ts";
import type { FleetCounts, LiveStatus } from "./live-status.ts";
import { type HistoryLags, markSettlingTargets } from "./settling.ts";

const mergedMs = rollout(3).startedMs;
const dev = sampleHistory({ target: "dev", lease: "signalman/signalman" });
const deploying = [rollout(3, { outcome: "deploying" }), rollout(2)];
const prod = sampleHistory({ target: "prod", targetIndex: 1, rollouts: deploying });
const announced = { announcedMs: mergedMs };
const behind = "deployed, behind";

/**
 * A reader that keeps its lags between polls. Each call returns how dev is shown, so many seconds after the merge of change 3.
 */
function reader(histories: readonly RolloutHistory[], stoppedWriters: LiveStatus["stoppedWriters"] = []) {
  let before: HistoryLags = new Map();
  return (seconds: number, more: Partial<FleetCounts> = {}) => {
    const fleet = { ready: 3, total: 3, isReadyOn: new Map(), commit: sampleCommit(3), ...more };
    const counts = new Map([["fleet-default/shop", fleet]]);
    const { present, lags } = markSettlingTargets(
      { counts, stoppedWriters },
      { histories, now: mergedMs + seconds * 1_000, before },
    );
    before = lags;
    const stage = buildGitRepoApps(histories, present).flatMap((it) =>
      it.stages.filter(({ history }) => history.target === "dev"),
    )[0];
    return `${stage?.state}${stage?.problem?.includes("behind Fleet") === true ? ", behind" : ""}`;
  };
}

test.each([
  ["another stage rolls it out", [dev, prod], {}],
  ["another GitRepo rolls it out", [dev, { ...prod, gitRepo: "pay" }], {}],
  ["a webhook announced it", [dev], announced],
])("a history may be behind Fleet's commit for two minutes after %s", (_, histories, fleet) => {
  expect([25, 119, 120].map((seconds) => reader(histories)(seconds, fleet))).toEqual(["deployed", "deployed", behind]);
});

test("a longer settle time gives it more", () => {
  const look = reader([{ ...dev, settleMs: 300_000 }, prod]);
  expect([look(400), look(405)]).toEqual(["deployed", behind]);
});

test("a lag behind a commit of unknown age is not tolerated, unless the reader has just seen the previous commit", () => {
  expect(reader([dev])(25)).toBe(behind);
  const [watching, returning] = [reader([dev]), reader([dev])];
  watching(-2, { commit: sampleCommit(2) });
  returning(-600, { commit: sampleCommit(2) });
  expect([watching(25), watching(125), returning(25)]).toEqual(["deployed", behind, behind]);
});

test("a history that is ahead of the reader's last look at Fleet is not behind", () => {
  const histories = [dev];
  const look = reader(histories);
  look(-2, { commit: sampleCommit(2) });
  histories[0] = { ...dev, current: { ...dev.current, commit: sampleCommit(3) } };
  expect(look(25, { commit: sampleCommit(2) })).toBe("deployed");
});

test("further commits do not hide a history that is stuck", () => {
  const look = reader([dev]);
  expect([look(25, announced), look(125, { commit: sampleCommit(4), announcedMs: mergedMs + 100_000 })]).toEqual([
    "deployed",
    behind,
  ]);
});

test("no lag is tolerated while Signalman is not running, or Fleet contradicts the history", () => {
  expect(reader([dev], [{ lease: "signalman/signalman", lastSeenMs: null }])(25, announced)).toBe(behind);
  expect(reader([dev])(25, { ...announced, applyError: "no resource found" })).toBe("behind, behind");
  expect(reader([{ ...dev, clusters: [{ name: "c1" }] }])(25, { ...announced, ready: 0 })).toBe("unready, behind");
});
