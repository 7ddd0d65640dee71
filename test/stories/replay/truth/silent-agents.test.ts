import { describe, expect, test } from "vitest";
import type { BundleDeploymentRecord } from "../../../../src/core/fleet/bundle-record.ts";
import type { ConditionRecord } from "../../../../src/core/fleet/condition.ts";
import { ShopStory } from "../../../support/samples/shop-story.ts";
import { errorOf } from "../../../support/samples/fleet-errors.ts";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const events = ["GitRepoReady", "GitRepoFailed", "GitRepoDegraded"] as const;
const conditionOf = (status: "True" | "False", message: string): ConditionRecord => ({
  status,
  reason: "",
  message: errorOf(message),
});
const immutable: Partial<BundleDeploymentRecord> = {
  appliedDeploymentId: "former",
  deployed: conditionOf("False", "field is immutable"),
};

/**
 * c1 failed at "broken". The fix is pushed `absentMs` after its agent went offline. The agent then returns, and behaves as
 * `after` specifies.
 */
function fixed({ absentMs, restarts = false, after }: { absentMs: number; restarts?: boolean; after: "works" | "fails again" }) {
  const story = new ShopStory({ events });
  story.push("broken");
  story.deployment("c1", immutable);
  story.pass(10 * minuteMs);
  if (absentMs > 0) story.silent.add("c1");
  story.push("fix");
  story.deployment("c1", { ...immutable, ...(absentMs === 0 && { reportedMs: story.reportedMs("c1") }) });
  story.pass(absentMs / 2);
  if (restarts) story.restart();
  story.pass(absentMs / 2);
  story.silent.clear();
  if (after === "works") {
    story.pass(minuteMs);
    story.deployment("c1");
  }
  story.pass(2 * hourMs);
  return story.told;
}

describe("an error from before the fix was distributed", () => {
  const failed = ["GitRepoFailed broken"];

  test.each([
    ["for some minutes", { absentMs: 8 * minuteMs }],
    ["for hours", { absentMs: 5 * hourMs }],
    ["over a restart", { absentMs: 5 * hourMs, restarts: true }],
  ])("does not count against the fix if the agent is offline %s", (_, away) => {
    expect(fixed({ ...away, after: "works" })).toEqual([...failed, "GitRepoReady fix"]);
  });

  test.each([
    ["was there all the time", 0],
    ["has just come back", 5 * hourMs],
  ])("does not count at a check-in while Helm works, if the agent %s", (_, absentMs) => {
    const played = (after: "works" | "fails again", restarts = false) => {
      const story = new ShopStory({ events });
      story.push("broken");
      story.deployment("c1", immutable);
      story.pass(10 * minuteMs);
      story.silent.add("c1");
      story.push("fix");
      story.deployment("c1", immutable);
      story.pass(absentMs + 1_000);
      story.silent.clear();
      story.checkIn();
      story.pass(20_000);
      if (restarts) story.restart();
      story.pass(30_000);
      if (after === "works") story.deployment("c1");
      story.pass(30_000);
      return story.told;
    };
    for (const restarts of [false, true]) {
      expect(played("works", restarts)).toEqual([...failed, "GitRepoReady fix"]);
      expect(played("fails again", restarts)).toEqual([...failed, "GitRepoFailed fix"]);
    }
  });

  test("counts against the fix if it remains after the agent reports", () => {
    expect(fixed({ absentMs: 0, after: "fails again" })).toEqual([...failed, "GitRepoFailed fix"]);
    expect(fixed({ absentMs: 5 * hourMs, after: "fails again" })).toEqual([...failed, "GitRepoFailed fix"]);
  });
});

describe("the time spent unhealthy is counted across restarts", () => {
  const illnesses: Readonly<Record<string, Partial<BundleDeploymentRecord>>> = {
    "Pods are not ready": { isReady: false, ready: conditionOf("False", "") },
    "a resource has failed": { isReady: false, ready: conditionOf("False", ""), resourceError: true },
    "live resources differ": { nonModified: false },
    "the agent cannot apply it": { deployed: conditionOf("False", "") },
    "the agent does not look": { monitored: conditionOf("False", "") },
  };

  test.each(Object.entries(illnesses))("%s", (_, fields) => {
    const minutesUntilTold = (restarts: boolean) => {
      const story = new ShopStory({ events: ["GitRepoDegraded"] });
      story.pass(20 * minuteMs);
      story.deployment("c0", fields);
      let minutes = 0;
      for (; minutes < 30 && story.told.length === 0; minutes += 1) {
        if (restarts && minutes > 0) story.restart();
        story.pass(minuteMs);
      }
      return minutes;
    };
    const whole = minutesUntilTold(false);
    expect(whole).toBeLessThan(16);
    expect(minutesUntilTold(true)).toBeLessThanOrEqual(whole);
  });

  test("a returning agent gets the full deadline, even across a restart", () => {
    const story = new ShopStory({ events });
    story.silent.add("c1");
    story.push("second");
    story.deployment("c1", { appliedDeploymentId: "former" });
    story.pass(8 * hourMs);
    story.silent.clear();
    story.pass(20 * minuteMs);
    story.restart();
    story.pass(minuteMs);
    story.deployment("c1");
    story.pass(minuteMs);
    expect(story.told).toEqual(["GitRepoReady second"]);
  });
});
