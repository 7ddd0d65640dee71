import { createNameShortener } from "../../../src/core/app/folder.ts";
import { computeBundleName } from "../../../src/core/fleet/bundle-name.ts";
import type { BundleNames } from "../../../src/core/message/history/bundles-report.ts";
import type { BundleHistory, RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { sampleHistory, samplePastRollout } from "./rollout-history.ts";

export interface SampleBundle extends Partial<BundleNames> {
  readonly folder: string;
  /** The number and title of its last pull request, and the tag that the pull request set. */
  readonly last?: readonly [number: number, title: string, tag: string];
}

/** The history of a GitRepo with these bundles, on a cluster of its own name unless `changes` has others. */
export function bundledHistory(
  gitRepo: string,
  parts: readonly SampleBundle[],
  changes: Partial<RolloutHistory> = {},
): RolloutHistory {
  const newest = Math.max(...parts.map((it) => it.last?.[0] ?? 1));
  const clusters = [{ name: gitRepo }];
  const whole = sampleHistory({ gitRepo, clusters, rollouts: [samplePastRollout(newest)], ...changes });
  const bundles = parts.map(({ folder, last: [number, title, version] = [1, "Begin", "1.0.0"], ...names }): BundleHistory => {
    const plain = samplePastRollout(number);
    const pullRequest = { ...plain.pullRequests[0]!, title };
    const lastChange = { number, commit: plain.commit, title, author: "mona", url: pullRequest.url };
    const known = { versions: [{ kind: "image", name: folder.split("/").at(-1)!, version }] as const, lastChange };
    const rollouts = [{ ...plain, ...known, pullRequests: [pullRequest] }];
    const running = { ...sampleHistory({ rollouts }).running!, ...known, commit: whole.current.commit };
    const name = computeBundleName(gitRepo, folder);
    const shortName = createNameShortener({ name: gitRepo, folders: whole.paths ?? [] })(name);
    return {
      bundle: { name, shortName, ...names },
      knownSinceMs: 0,
      current: { ...whole.current, ...running },
      running,
      rollouts,
    };
  });
  return { ...whole, bundleCount: bundles.length, bundles };
}

/** The common layout: one GitRepo, and a folder for each app. */
export const platformHistory = bundledHistory(
  "platform",
  [
    { folder: "apps/cart", last: [11, "Keep the basket for a week", "1.7.2"] },
    { folder: "apps/gateway", last: [3, "Run a second replica", "30.0.1"] },
    { folder: "apps/wiki", last: [12, "Update the wiki to 2.4.0", "2.4.0"] },
  ],
  { paths: ["apps"] },
);
