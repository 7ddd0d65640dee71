import { expect, test } from "vitest";
import { buildBrief } from "./brief.ts";
import { type SampleOverrides, createSampleMessage } from "../sample-message.ts";

const failure = { kind: "cluster", message: "no", clusters: [] } as const;

test.each([
  ["GitRepoDeploying", {}, "⏳ shop is deploying to prod"],
  ["GitRepoWaiting", {}, "⏳ web 2.4.0 → 2.4.1 is waiting to deploy to prod"],
  ["GitRepoReady", { endsFailure: true }, "✅ web 2.4.0 → 2.4.1 is deployed to prod; the failure is resolved"],
  [
    "GitRepoReady",
    { rollout: { clusters: { offline: 1, offlineNames: ["c7"] } } },
    "✅ web 2.4.0 → 2.4.1 is deployed to prod; offline: c7",
  ],
  ["GitRepoReady", { apps: undefined, rollout: { changed: false } }, "➖ shop has no changes in prod"],
  ["GitRepoReady", { apps: undefined, rollout: { clusters: { ready: 0, total: 0 } } }, "🗑️ shop has no clusters in prod"],
  ["GitRepoFailed", { apps: undefined, rollout: { failure: { ...failure, standingSinceMs: 0 } } }, "⚠️ shop is failing in prod"],
  [
    "GitRepoFailed",
    { rollout: { failure: { ...failure, isOnlyModified: true, isDrift: true } } },
    "⚠️ web 2.4.1 was changed outside git in prod",
  ],
  ["GitRepoDegraded", {}, "❌ web 2.4.1 is degraded in prod"],
  ["GitRepoRolledBack", {}, "↩️ shop was rolled back in prod to 1d0c3e2"],
  ["GitRepoReadable", {}, "▶️ Fleet can read acme/shop again"],
] as const)("%s with %j: %s", (event, changes: SampleOverrides, headline) => {
  expect(buildBrief(createSampleMessage(event, { target: "prod", ...changes })).headline).toBe(headline);
});

test("a push links to its commit, and many pull requests to their comparison", () => {
  const sample = createSampleMessage("GitRepoReady");
  const linksOf = (length: number) =>
    buildBrief({ ...sample, pullRequests: Array.from({ length }, () => sample.pullRequests[0]!) }).links;
  expect(linksOf(0)).toMatchObject([{ url: `https://github.com/acme/shop/commit/${sample.commit}`, byline: "by Ada Lovelace" }]);
  expect(linksOf(100).slice(3)).toMatchObject([{ title: "and 97 more", url: expect.stringContaining("/compare/") as string }]);
  expect(buildBrief(sample).apps).toEqual([{ name: "web", before: "2.4.0", after: "2.4.1" }]);
});

test("an app is not reported on the clusters of other apps", () => {
  const apps = { commit: "", listed: [{ name: "web" }], counts: { ready: 2, total: 2 } };
  expect(buildBrief(createSampleMessage("GitRepoReady", { apps })).headline).toBe("✅ web is deployed to 2 clusters (shop)");
});
