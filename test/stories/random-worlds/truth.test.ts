import { describe, expect, test } from "vitest";
import { readyRule } from "../../../src/core/verdict/ready-rule/ready-rule.ts";
import { playTruthStory, type TruthReport, type TruthWorldOptions } from "./truth-world.ts";

/** 1,500 stories of each of the first four kinds gave the same result (2026-11-23). */
const stories = 60;

function play(options: Omit<TruthWorldOptions, "seed">, count = stories): (TruthReport & { readonly seed: number })[] {
  return Array.from({ length: count }, (_, index) => ({ seed: index + 1, ...playTruthStory({ seed: index + 1, ...options }) }));
}

function liars(reports: readonly (TruthReport & { readonly seed: number })[]): { seed: number; lies: readonly string[] }[] {
  return reports.filter(({ lies }) => lies.length > 0).map(({ seed, lies }) => ({ seed, lies }));
}

describe("random stories in simulated Fleet: bad commits, reverts, force-pushes, pins, pauses, webhooks, offline agents", () => {
  test.each([
    ["polling every 2 s", {}],
    ["with GitHub confirming the branch's head", { hasGitHub: true }],
    ["polling every 45 s", { pollingIntervalMs: 45_000 }],
    ["webhooks and a poll every hour", { pollingIntervalMs: 3_600_000, hasGitHub: true }],
    ["Jobs and agents that take up to 40 s", { isSlow: true }],
    ["slow, polling every 45 s", { isSlow: true, pollingIntervalMs: 45_000, hasGitHub: true }],
  ] satisfies [string, Omit<TruthWorldOptions, "seed">][])(
    "%s: no false success, and the final verdict is correct",
    (_, options) => {
      const reports = play(options);
      expect(liars(reports)).toEqual([]);
      for (const { seed, last, head, isTrue } of reports) {
        // At the end, every cluster runs the head, or (after the revert of a partly applied commit) Fleet itself reports that it
        // does not.
        expect({ seed, isReady: last.commit === head && last.phase === "ready" }).toEqual({ seed, isReady: isTrue });
      }
      expect(reports.filter(({ isTrue }) => isTrue).length).toBeGreaterThan(stories * 0.9);
      expect(reports.reduce((sum, { successes }) => sum + successes, 0)).toBeGreaterThan(stories);
    },
  );

  test("counter-test: without the settle time, a commit that becomes unhealthy late is reported as ready", () => {
    expect(liars(play({ settleMs: 0 })).length).toBeGreaterThan(0);
  });

  test("counter-test: without B and C, which Fleet's Job does not cover, still empty clusters are reported as ready", () => {
    const rule = { ...readyRule, bundle: {}, cluster: {} };
    expect(liars(play({ isSlow: true, rule }, 20)).length).toBeGreaterThan(10);
  });

  test("counter-test: without C, a false success needs a stale Bundle status, which is rare", () => {
    const rule = { ...readyRule, cluster: {} };
    for (const seed of [19, 41, 46]) expect(playTruthStory({ seed, isSlow: true, rule }).lies).not.toEqual([]);
  });

  test("counter-test: trusting Fleet's commit gives a false success in nearly every story", () => {
    const rule = { applied: {}, confirmed: {}, bundle: {}, cluster: {} };
    expect(liars(play({ isSlow: true, rule }, 50)).length).toBeGreaterThan(40);
  });
});
