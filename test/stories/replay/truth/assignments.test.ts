import { describe, expect, test } from "vitest";
import { shaOf } from "../../../../bench/rollout-objects.ts";
import { JudgedFleet } from "../../../support/samples/judged-fleet.ts";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

describe("a restart changes no count and no deadline", () => {
  const cases = [4, 1_000].flatMap((count) => [
    [count, "errors", 3 * minuteMs] as const,
    [count, "unready Pods", 10 * minuteMs] as const,
  ]);

  test.each(cases)("%i clusters with %s", (count, problem, graceMs) => {
    const fleet = new JudgedFleet(count);
    fleet.push("second", fleet.clusters);
    const dueMs = fleet.now + graceMs;
    for (const it of fleet.clusters) {
      if (problem === "errors") fleet.fail(it);
      else fleet.set(it, { isReady: false });
      fleet.tick(100);
    }
    fleet.pass(40_000);
    // A later report of the same problem hides its start from a new process.
    for (const it of fleet.clusters) fleet.set(it, { reportedMs: fleet.now });
    fleet.restart();
    expect(fleet.pass(dueMs - 1 - fleet.now).phase).toBe("deploying");
    const failed = fleet.pass(1);
    expect(failed.clusters.failed).toBe(count);
    fleet.restart();
    expect(fleet.pass(0)).toMatchObject({ phase: "failed", clusters: failed.clusters, failure: failed.failure });
  });

  test.each([[[]], [["c1"]]])("what a commit changed while no process watched is known: %j", (changed) => {
    const fleet = new JudgedFleet(2);
    fleet.restart();
    fleet.push("second", changed);
    expect(fleet.pass(minuteMs)).toMatchObject({ phase: "ready", changed: changed.length > 0 });
  });
});

describe.each([false, true])("a pre-existing failure (restart: %s)", (restarts) => {
  const broken = (ms: number) => {
    const fleet = new JudgedFleet(2);
    fleet.push("second", ["c0"]);
    fleet.fail("c0");
    const standing = { standingSinceMs: fleet.now, causeCommit: shaOf("second") };
    fleet.pass(ms);
    if (restarts) fleet.restart();
    return { fleet, standing };
  };

  test("keeps its deadline and its cause", () => {
    const { fleet, standing } = broken(minuteMs);
    fleet.push("third");
    expect(fleet.pass(2 * minuteMs - 1)).toMatchObject({ phase: "deploying", isChangeInherited: true });
    expect(fleet.pass(1)).toMatchObject({ changed: false, failure: standing });
  });

  test("is the outcome only when the commit's own change runs", () => {
    const { fleet, standing } = broken(hourMs);
    fleet.push("third", ["c1"]);
    fleet.set("c1", { isReady: false });
    expect(fleet.pass(2 * minuteMs)).toMatchObject({ phase: "deploying", clusters: { failed: 1, updating: 1 } });
    fleet.set("c1", { isReady: true });
    expect(fleet.pass(minuteMs)).toMatchObject({ changed: true, failure: standing });
  });

  test.each(["c0", "c1"])("does not excuse the commit's own failure on %s", (name) => {
    const { fleet } = broken(hourMs);
    fleet.push("third", [name]);
    fleet.fail(name, "another error");
    const { failure } = fleet.pass(3 * minuteMs);
    expect([failure?.clusters[0]?.cluster, failure?.standingSinceMs]).toEqual([name, undefined]);
  });

  test("a Job that fails with the same error is not blamed on the commit, but one with another error is", () => {
    const fleet = new JudgedFleet(1);
    const causes = ["line 3", "line 3", "line 4"].map((cause, index) => {
      if (restarts) fleet.restart();
      fleet.pushUnreadable(`bad${index}`, `time="2026-11-23T12:0${index}:00Z" level=fatal msg="fleet.yaml: ${cause}"`);
      const { changed, failure } = fleet.pass(minuteMs);
      return [changed, failure?.causeCommit];
    });
    expect(causes).toEqual([
      [true, undefined],
      [false, shaOf("bad0")],
      [true, undefined],
    ]);
  });
});

describe("maxOffline", () => {
  const away = (maxOffline: number | string, offline: number) => {
    const fleet = new JudgedFleet(10, { maxOffline });
    for (const it of fleet.clusters.slice(0, offline)) fleet.silent.add(it);
    fleet.pass(hourMs);
    return fleet;
  };

  test.each([
    [0, 1, "deploying"],
    [1, 1, "ready"],
    [1, 2, "deploying"],
    ["20%", 2, "ready"],
    ["19%", 2, "deploying"],
    [10, 10, "deploying"],
  ])("%s with %i of 10 clusters offline: %s", (maxOffline, offline, phase) => {
    const fleet = away(maxOffline, offline);
    fleet.push("second", fleet.clusters);
    expect(fleet.pass(minuteMs)).toMatchObject({ phase, clusters: { ready: 10 - offline, offline } });
  });

  test("a skipped change does not count for the next commit, and a failure when the cluster returns is new", () => {
    const fleet = away(1, 1);
    fleet.push("second", fleet.clusters);
    fleet.pass(minuteMs);
    fleet.push("third");
    expect(fleet.pass(minuteMs)).toMatchObject({ phase: "ready", changed: false });
    fleet.silent.clear();
    fleet.fail("c0");
    const { phase, failure } = fleet.pass(3 * minuteMs);
    expect([phase, failure?.standingSinceMs]).toEqual(["failed", undefined]);
  });

  test("a cluster that failed and then went offline is not skipped", () => {
    const fleet = away(1, 0);
    fleet.push("second", fleet.clusters);
    fleet.fail("c0");
    fleet.silent.add("c0");
    expect(fleet.pass(hourMs)).toMatchObject({ phase: "deploying", clusters: { offline: 1 } });
  });

  test("a change for the offline cluster alone is not deployed", () => {
    const fleet = away(1, 1);
    fleet.push("second", ["c0"]);
    expect(fleet.pass(minuteMs).phase).toBe("deploying");
  });
});

test("a new attempt at a commit keeps the record of what the commit changed", () => {
  const fleet = new JudgedFleet(2);
  fleet.push("second", ["c0"]);
  fleet.pass(1_000);
  fleet.editGitRepo();
  expect(fleet.pass(minuteMs)).toMatchObject({ phase: "ready", key: { generation: 2 }, changed: true });
});

test("a new revision does not inherit the running commit's change, although it starts as an attempt at that commit", () => {
  const fleet = new JudgedFleet(2);
  fleet.editGitRepo({ observedGeneration: 1 });
  fleet.pass(100);
  fleet.push("second");
  expect(fleet.pass(minuteMs)).toMatchObject({ phase: "ready", changed: false });
});

test.each([
  [false, "failed"],
  [true, "deploying"],
])("an invalid manifest fails early, unless it may be a newer commit's (branch moved: %s)", (hasMoved, phase) => {
  const fleet = new JudgedFleet(1);
  fleet.push("second", ["c0"]);
  fleet.fail("c0", "spec.selector: field is immutable");
  fleet.tick(1_000);
  if (hasMoved) fleet.moveBranch();
  expect(fleet.pass(10_000).phase).toBe(phase);
});

test("what a Job named after the old commit wrote is the new revision's change, even if it is seen late", () => {
  const fleet = new JudgedFleet(2);
  fleet.editGitRepo({ observedGeneration: 1 });
  fleet.pass(100);
  fleet.push("second");
  const id = "content:second";
  fleet.set("c0", { commit: shaOf("first"), deploymentId: id, stagedDeploymentId: id, appliedDeploymentId: id });
  fleet.tick(100);
  fleet.set("c0", { commit: shaOf("second") });
  const { phase, changed, isChangeInherited } = fleet.pass(minuteMs);
  expect({ phase, changed, isChangeInherited }).toEqual({ phase: "ready", changed: true, isChangeInherited: undefined });
});

describe("a change counts for the next commit if the watch of GitRepos never shows the commit that brought it", () => {
  const id = "content:skipped";
  const ofSkipped = { commit: shaOf("skipped"), deploymentId: id, stagedDeploymentId: id, appliedDeploymentId: id };

  test.each(["before", "together with"])("seen %s the next commit", (when) => {
    const fleet = new JudgedFleet(2);
    if (when === "before") {
      fleet.set("c0", ofSkipped);
      fleet.pass(minuteMs);
    }
    fleet.push("third");
    fleet.set("c0", ofSkipped);
    fleet.tick(100);
    fleet.set("c0", { commit: shaOf("third") });
    const { phase, changed, isChangeInherited } = fleet.pass(minuteMs);
    expect({ phase, changed, isChangeInherited }).toEqual({ phase: "ready", changed: true, isChangeInherited: undefined });
  });
});
