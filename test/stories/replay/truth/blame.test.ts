import { describe, expect, test } from "vitest";
import { shaOf } from "../../../../bench/rollout-objects.ts";
import type { BundleDeploymentRecord } from "../../../../src/core/fleet/bundle-record.ts";
import { errorOf } from "../../../support/samples/fleet-errors.ts";
import { JudgedFleet } from "../../../support/samples/judged-fleet.ts";

const minuteMs = 60_000;
const deadlineMs = 10 * minuteMs;

const crashing = "Deployment shop/web: Deployment does not have minimum availability, Available: 0/3";
const rolling = "Deployment shop/web: new Pods are not ready";

function report(fleet: JudgedFleet, message: string, fields: Partial<BundleDeploymentRecord> = {}): void {
  fleet.set("c0", {
    isReady: message === "",
    resourceMessage: errorOf(message),
    reportedMs: fleet.now,
    otherUnreadyCount: 0,
    ...fields,
  });
}

function blameAfter(fleet: JudgedFleet, ms: number) {
  const { phase, failure } = fleet.pass(ms);
  const { standingSinceMs, causeCommit, beganLater, hasOpenChange } = failure ?? {};
  return { phase, standingSinceMs, causeCommit, beganLater, hasOpenChange };
}

describe.each([false, true])("which change is blamed for a failure (restarts: %s)", (restarts) => {
  const wait = (fleet: JudgedFleet, ms: number) => {
    fleet.pass(ms);
    if (restarts) fleet.restart();
    fleet.tick(0);
  };
  /** "second" is healthy at first, and then crash-loops for two minutes. */
  const crashed = () => {
    const fleet = new JudgedFleet(2);
    fleet.push("second", ["c0"]);
    wait(fleet, 5 * minuteMs);
    report(fleet, crashing);
    const ofSecond = { phase: "failed", standingSinceMs: fleet.now, causeCommit: shaOf("second") };
    wait(fleet, 2 * minuteMs);
    return { fleet, ofSecond };
  };

  test("a commit that does not touch the bundle names the change that was running", () => {
    const { fleet, ofSecond } = crashed();
    fleet.push("third");
    wait(fleet, minuteMs);
    expect(blameAfter(fleet, deadlineMs)).toEqual(ofSecond);
  });

  test("changes of the same bundle that fix nothing get their full deadline, and are not blamed", () => {
    const { fleet, ofSecond } = crashed();
    for (const name of ["third", "fourth"]) {
      fleet.push(name, ["c0"]);
      wait(fleet, minuteMs);
    }
    expect(fleet.pass(deadlineMs - minuteMs - 1).phase).toBe("deploying");
    expect(blameAfter(fleet, 1)).toEqual({ ...ofSecond, hasOpenChange: true });
  });

  test.each<[string, reports: readonly string[], isOwn: boolean]>([
    ["other counts of Pods", [crashing.replace("0/3", "1/3")], false],
    ["a moment of health", ["", crashing], false],
    ["another resource that starts", ["Deployment shop/pay: new Pods are not ready", crashing], false],
    ["another resource", ["Deployment shop/pay: new Pods are not ready"], true],
    ["another problem", [rolling], true],
    ["new Pods that crash too", [rolling, crashing], true],
  ])("a change of the same bundle, and then %s", (_name, reports, isOwn) => {
    const { fleet, ofSecond } = crashed();
    fleet.push("third", ["c0"]);
    wait(fleet, 1_000);
    for (const it of reports) {
      report(fleet, it);
      wait(fleet, 5_000);
    }
    expect(blameAfter(fleet, deadlineMs)).toEqual(isOwn ? { phase: "failed" } : { ...ofSecond, hasOpenChange: true });
  });

  test.each<[string, (fleet: JudgedFleet) => void]>([
    ["a second resource", (fleet) => report(fleet, crashing, { otherUnreadyCount: 1 })],
    ["another cluster", (fleet) => fleet.set("c1", { isReady: false })],
    [
      "the same resource after it has mended it",
      (fleet) => {
        report(fleet, "");
        wait(fleet, minuteMs);
        report(fleet, crashing);
      },
    ],
  ])("a change that breaks %s has its own failure", (_name, breakIt) => {
    const { fleet } = crashed();
    fleet.push("third", ["c0", "c1"]);
    wait(fleet, 1_000);
    breakIt(fleet);
    expect(blameAfter(fleet, deadlineMs)).toEqual({ phase: "failed" });
  });

  test.each([
    [20_000, undefined],
    [2 * minuteMs, shaOf("second")],
  ])("Pods that were never ready, %i ms before the next change", (ms, causeCommit) => {
    const fleet = new JudgedFleet(1);
    fleet.push("second", ["c0"]);
    report(fleet, rolling);
    wait(fleet, ms);
    fleet.push("third", ["c0"]);
    wait(fleet, 8 * minuteMs);
    report(fleet, 'Deployment shop/web: ReplicaSet "web-1" has timed out progressing, Progress deadline exceeded');
    expect(blameAfter(fleet, deadlineMs)).toMatchObject({ phase: "failed", causeCommit });
  });

  test.each([
    ["no", shaOf("second")],
    ["never", undefined],
  ])('after the error "no", a change with the error "%s"', (message, causeCommit) => {
    const fleet = new JudgedFleet(1);
    fleet.push("second", ["c0"]);
    fleet.fail("c0", "no");
    wait(fleet, minuteMs);
    fleet.push("third", ["c0"]);
    fleet.fail("c0", message);
    wait(fleet, minuteMs);
    expect(blameAfter(fleet, deadlineMs)).toMatchObject({ phase: "failed", causeCommit });
  });

  test.each([[[]], [["c1"]]])("a problem that begins after a commit that changed %j", (changed) => {
    const fleet = new JudgedFleet(2);
    for (const [name, clusters] of Object.entries({ second: ["c0"], third: [], fourth: changed })) {
      fleet.push(name, clusters);
      wait(fleet, minuteMs);
    }
    report(fleet, crashing);
    const cleared = { standingSinceMs: fleet.now, causeCommit: shaOf("second"), beganLater: true };
    wait(fleet, minuteMs);
    expect(blameAfter(fleet, deadlineMs)).toEqual({ phase: "failed", ...(changed.length === 0 && cleared) });
  });

  test("a commit that was already running when first seen is not known to be the cause", () => {
    const fleet = new JudgedFleet(1);
    fleet.push("second");
    wait(fleet, minuteMs);
    report(fleet, crashing);
    expect(blameAfter(fleet, deadlineMs)).toMatchObject({ beganLater: true, causeCommit: undefined });
  });
});

test("a restart keeps the causes of the newest 20 changes", () => {
  const causes = [0, 1].map((index) => {
    const fleet = new JudgedFleet(21);
    for (const name of [...fleet.clusters, "readme"]) {
      fleet.push(name, [name]);
      fleet.pass(minuteMs);
      fleet.restart();
      fleet.tick(0);
    }
    fleet.set(`c${index}`, { isReady: false });
    return fleet.pass(deadlineMs).failure?.causeCommit;
  });
  expect(causes).toEqual([undefined, shaOf("c1")]);
});
