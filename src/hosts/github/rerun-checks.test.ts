import { expect, test } from "vitest";
import { acmeShop, attemptOf, destinationUnderTest, neverAborted } from "../../../test/modules/github/destination-under-test.ts";
import { createSampleMessage } from "../../core/message/sample-message.ts";
import { hostKinds } from "../../core/destination/kinds.ts";
import { checkRunDestination } from "./check-run.ts";
import { rerunChecks } from "./rerun-checks.ts";

test('"Re-run" writes our check runs as they are, in place, and nobody else\'s', async () => {
  const under = await destinationUnderTest({ asApp: true });
  const { github } = under;
  const sha = github.first;
  const message = createSampleMessage("GitRepoFailed", {
    commit: sha,
    epoch: 0,
    pullRequests: [],
    createdMs: github.world.now(),
  });
  const report = async () =>
    await checkRunDestination.apply(attemptOf(hostKinds.checkRun.config({}), message), under.io(), neverAborted);
  await report();
  const before = github.shop.checkRuns.list(sha);
  await rerunChecks({ repository: acmeShop, sha }, under.io(), neverAborted);
  const writes = github.world.requests.filter((it) => it.method !== "GET" && it.path.includes("check-runs"));
  expect(writes.map((it) => `${it.method} ${it.status}`)).toEqual(["POST 201", "PATCH 200"]);
  const withoutTime = (runs: typeof before) => runs.map(({ completedMs: _completedMs, ...run }) => run);
  expect(withoutTime(github.shop.checkRuns.list(sha))).toEqual(withoutTime(before));
  await report();
  expect(github.world.requests.filter((it) => it.method === "PATCH")).toHaveLength(1);
  await under.close();
  expect(github.world.violations).toEqual([]);
});

test("our run is found after 150 runs of another App, and `stale` is not written back", async () => {
  const under = await destinationUnderTest({ asApp: true });
  const { first: sha, shop, world } = under.github;
  for (let id = 1; id <= 151; id += 1) shop.checkRuns.add(sha, { name: `run ${id}` }, { id, nowMs: world.now() });
  const { octokit } = await under.io().host.open(acmeShop, neverAborted);
  const written: object[] = [];
  // The simulated GitHub has one App, and never marks a run as stale.
  octokit.hook.after("request", ({ data }, options) => {
    if (options.method === "PATCH") written.push(options);
    const { check_runs: listed = [] } = data as { check_runs?: { id: number }[] };
    for (const run of listed) Object.assign(run, run.id === 1 ? { conclusion: "stale" } : { app: { slug: "github-actions" } });
  });
  await rerunChecks({ repository: acmeShop, sha }, under.io({ github: async () => octokit }), neverAborted);
  await under.close();
  expect(written).toMatchObject([{ check_run_id: 1 }]);
  expect(written[0]).not.toHaveProperty("conclusion");
  expect(world.violations).toEqual([]);
});
