import { describe, expect, test } from "vitest";
import type { BundleDeploymentRecord, BundleRecord } from "../../../../src/core/fleet/bundle-record.ts";
import type { ConditionRecord } from "../../../../src/core/fleet/condition.ts";
import type { GitRepoRecord } from "../../../../src/core/fleet/record.ts";
import type { EventType } from "../../../../src/core/notification/rule.ts";
import { ShopStory } from "../../../support/samples/shop-story.ts";
import { errorOf } from "../../../support/samples/fleet-errors.ts";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const conditionOf = (status: "True" | "False", message: string): ConditionRecord => ({
  status,
  reason: "",
  message: errorOf(message),
});
const stalled = conditionOf("True", "dial tcp: i/o timeout");
const waits: Partial<BundleDeploymentRecord> = { appliedDeploymentId: "former" };
const fails: Partial<BundleDeploymentRecord> = { ...waits, deployed: conditionOf("False", "field is immutable") };

test("a failed poll neither blocks nor confirms a commit", () => {
  const told = (shown: Partial<GitRepoRecord>) => {
    const story = new ShopStory();
    story.shown = shown;
    story.push("second");
    story.pass(hourMs);
    return story.told;
  };
  expect({
    "all polls succeed": told({}),
    "one failed": told({ stalled }),
    "all fail from now on": told({ stalled, gitPolling: conditionOf("False", stalled.message) }),
  }).toEqual({
    "all polls succeed": ["GitRepoReady second"],
    "one failed": ["GitRepoReady second"],
    "all fail from now on": [],
  });
});

test("a commit that was already deployed is not reported, even if one of its polls had failed", () => {
  const told = (shown: Partial<GitRepoRecord>) => {
    const story = new ShopStory({ shown });
    story.shown = {};
    story.pass(hourMs);
    return story.told;
  };
  expect({ "all polls had succeeded": told({}), "one had failed": told({ stalled }) }).toEqual({
    "all polls had succeeded": [],
    "one had failed": [],
  });
});

test("a commit is deployed if every cluster reports that, regardless of Fleet's partition counts", () => {
  const told = (counts: Partial<BundleRecord>) => {
    const story = new ShopStory();
    story.push("second");
    story.bundle(counts);
    story.pass(hourMs);
    return story.told;
  };
  const counts: Partial<BundleRecord>[] = [
    { heldBack: { partition: "", clusters: [], current: [], missing: [], isComplete: false } },
    { heldBack: { partition: "dev", clusters: [], current: [], missing: [], isComplete: false } },
  ];
  expect(counts.map(told)).toEqual(counts.map(() => ["GitRepoReady second"]));
});

test("a Job's failure is resolved when it is fixed, even if Signalman did not see the fix", () => {
  const told = (isSeen: boolean) => {
    const story = new ShopStory();
    story.shown = { gitJobStatus: "Failed", stalled };
    story.push("second", "failed");
    story.pass(minuteMs);
    story.shown = {};
    story.job("complete", 2);
    story.apply();
    if (!isSeen) story.restart();
    story.pass(hourMs);
    return story.told;
  };
  const both = ["GitRepoFailed second", "GitRepoReady second"];
  expect({ seen: told(true), unseen: told(false) }).toEqual({ seen: both, unseen: both });
});

test("a Job that never ends is a failure, even if Signalman restarts right after the commit", () => {
  const told = (restarts: boolean) => {
    const story = new ShopStory();
    story.push("second", "unfinished");
    story.pass(10_000);
    if (restarts) story.restart();
    story.pass(24 * hourMs);
    return story.told;
  };
  const once = ["GitRepoFailed second"];
  expect({ "one process": told(false), "a restart": told(true) }).toEqual({ "one process": once, "a restart": once });
});

interface CrashLoop {
  readonly times: number;
  readonly illMs: number;
  readonly wellMs: number;
  readonly events: readonly EventType[];
  /** The iteration in which Signalman restarts, while the app is down. */
  readonly restartsIn?: number;
}

test("a crash loop is reported once as failed, and as deployed when it recovers", () => {
  const told = ({ times, illMs, wellMs, events, restartsIn }: CrashLoop) => {
    const story = new ShopStory({ events });
    story.push("second");
    story.pass(minuteMs);
    const before = story.told.length;
    for (let time = 0; time < times; time += 1) {
      story.deployment("c0", {}, "applied");
      story.pass(illMs);
      if (time === restartsIn) story.restart();
      story.deployment("c0");
      story.pass(wellMs);
    }
    story.pass(hourMs);
    return story.told.slice(before);
  };
  const loop = { times: 12, illMs: 5 * minuteMs, wellMs: 20_000 };
  const [ofGitRepo, ofBundle] = [
    ["GitRepoReady", "GitRepoDegraded"],
    ["BundleDeployed", "BundleFailed"],
  ] as const;
  expect({
    "up for 20 s": told({ ...loop, events: ofGitRepo }),
    "up for 20 s, by bundle": told({ ...loop, events: ofBundle }),
    "and a restart": told({ ...loop, events: ofGitRepo, restartsIn: 5 }),
    "well a little longer than ill": told({ ...loop, wellMs: 6 * minuteMs, events: ofGitRepo }),
    "well for over twice as long": told({ ...loop, wellMs: 11 * minuteMs, events: ofGitRepo }),
    "ill for 8 min in all": told({ times: 2, illMs: 4 * minuteMs, wellMs: 3 * minuteMs, events: ofGitRepo }),
  }).toEqual({
    "up for 20 s": ["GitRepoDegraded second", "GitRepoReady second"],
    "up for 20 s, by bundle": ["BundleFailed second c0", "BundleDeployed second c0"],
    "and a restart": ["GitRepoDegraded second", "GitRepoReady second"],
    "well a little longer than ill": ["GitRepoDegraded second", "GitRepoReady second"],
    "well for over twice as long": [],
    "ill for 8 min in all": [],
  });
});

test("a failure in another target does not fail this target, however the content is stored", () => {
  const targets = [
    { name: "prod", match: { clusterName: "c0" } },
    { name: "dev", match: { clusterName: "c1" } },
  ];
  const inRegistry = { contentIsManifest: false };
  const unchanged = { ...inRegistry, deploymentId: "same", stagedDeploymentId: "same", appliedDeploymentId: "same" };
  const told = (prod: Partial<BundleDeploymentRecord>, dev: Partial<BundleDeploymentRecord>) => {
    const story = new ShopStory({ spec: { targets } });
    story.deployment("c0", prod);
    story.pass(minuteMs);
    story.push("second");
    story.bundle({
      heldBack: "deployed" in dev ? { partition: "dev", clusters: [], current: [], missing: [], isComplete: false } : null,
    });
    story.deployment("c0", prod);
    story.deployment("c1", dev);
    story.pass(hourMs);
    return story.told;
  };
  expect({
    "all are well": told(inRegistry, inRegistry),
    "dev is ill": told({}, fails),
    "dev is ill, in a registry": told(inRegistry, { ...inRegistry, ...fails }),
    "dev is ill, and nothing is new in prod": told(unchanged, { ...inRegistry, ...fails }),
    "nothing is new in prod": told(unchanged, inRegistry),
  }).toEqual({
    "all are well": ["prod: GitRepoReady second", "dev: GitRepoReady second"],
    "dev is ill": ["dev: GitRepoFailed second", "prod: GitRepoReady second"],
    "dev is ill, in a registry": ["dev: GitRepoFailed second", "prod: GitRepoReady second"],
    "dev is ill, and nothing is new in prod": ["dev: GitRepoFailed second"],
    "nothing is new in prod": ["dev: GitRepoReady second", "prod: GitRepoReady second"],
  });
});

test("a cluster that went offline before the commit has not failed", () => {
  const told = (isSilent: boolean) => {
    const story = new ShopStory();
    if (isSilent) story.silent.add("c1");
    story.push("second");
    story.deployment("c1", waits);
    story.pass(3 * hourMs);
    return story.told;
  };
  expect({ offline: told(true), "checks in": told(false) }).toEqual({ offline: [], "checks in": ["GitRepoFailed second"] });
});

test("a bundle is reported as deployed once, even if the commit's Job runs again", () => {
  const told = (runsAgain: boolean) => {
    const story = new ShopStory({ events: ["BundleDeployed"] });
    story.push("second");
    story.pass(10 * minuteMs);
    if (runsAgain) {
      story.job("unfinished", 2);
      story.pass(5_000);
      story.job("complete", 2);
    }
    story.pass(10 * minuteMs);
    return story.told;
  };
  const once = ["BundleDeployed second c0", "BundleDeployed second c1"];
  expect({ "one Job": told(false), "two Jobs": told(true) }).toEqual({ "one Job": once, "two Jobs": once });
});

test("a bundle that was running when first seen is not reported after a brief unhealthy period", () => {
  const story = new ShopStory({ events: ["BundleDeployed", "BundleFailed"] });
  story.deployment("c0", {}, "applied");
  story.pass(2 * minuteMs);
  story.deployment("c0");
  story.pass(10 * minuteMs);
  expect(story.told).toEqual([]);
});

test("a removed GitRepo is reported, however its Notification selects it and its clusters", () => {
  const all = { clusterSelector: { matchExpressions: [{ key: "name", operator: "Exists" }] } };
  const targets = [{ name: "prod", match: all }];
  const gitRepos = { selector: { matchLabels: { team: "shop" } } };
  const told = (spec: object) => {
    const story = new ShopStory({ events: ["GitRepoRemoved"], spec, shown: { labels: { team: "shop" } } });
    story.remove("GitRepo", "shop");
    story.pass(minuteMs);
    return story.told;
  };
  for (const spec of [{}, { gitRepos }, { targets }, { gitRepos, targets }]) {
    expect(told(spec), JSON.stringify(spec)).toEqual(["GitRepoRemoved first"]);
  }
});

test("while Fleet rejects a commit, the previous commit is not reported again, even after a restart", () => {
  const told = (restarts: boolean) => {
    const story = new ShopStory({ events: ["GitRepoDeploying", "GitRepoFailed"] });
    story.shown = { pollingCommit: story.commit("second"), accepted: conditionOf("False", "secret not found") };
    story.pass(10 * minuteMs);
    if (restarts) story.restart();
    story.pass(10 * minuteMs);
    return story.told;
  };
  const once = ["GitRepoDeploying second", "GitRepoFailed second"];
  expect({ "one process": told(false), "a restart": told(true) }).toEqual({ "one process": once, "a restart": once });
});

describe("earlier waiting does not count towards a failure deadline", () => {
  const events = ["GitRepoReady", "GitRepoFailed", "GitRepoDegraded"] as const;
  const waits = conditionOf("False", "dependent bundle(s) are not ready: [db]");
  const waitsAnew = conditionOf(
    "False",
    "waiting for dependent bundle(s) to reach an accepted state: db (state: Pending, accepted: Ready)",
  );

  test.each([
    ["waited for another bundle", { appliedDeploymentId: "former", deployed: waits }],
    ["waited for another bundle, in Fleet's newer words,", { appliedDeploymentId: "former", deployed: waitsAnew }],
    ["was paused", { paused: true }],
  ] as const)("a cluster that %s for a long time still gets the full deadline", (_, fields) => {
    const story = new ShopStory({ events });
    story.push("second");
    story.deployment("c1", fields);
    story.pass(2 * hourMs);
    story.deployment("c1", {}, "applied");
    story.pass(5 * minuteMs);
    story.deployment("c1");
    story.pass(minuteMs);
    expect(story.told).toEqual(["GitRepoReady second"]);
  });

  test.each([false, true])(
    "a brief problem after a slow start, or days after another, is not a failure (restart: %s)",
    (restarts) => {
      const story = new ShopStory({ events });
      story.push("second");
      for (const illMs of [9.5 * minuteMs, 40_000, 40_000]) {
        story.deployment("c1", {}, "applied");
        story.pass(illMs);
        story.deployment("c1");
        story.pass(20_000);
      }
      story.pass(72 * hourMs);
      if (restarts) story.restart();
      story.deployment("c1", {}, "applied");
      story.pass(40_000);
      expect(story.told).toEqual(["GitRepoReady second"]);
    },
  );
});
