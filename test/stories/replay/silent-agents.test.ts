import { expect, test } from "vitest";
import { replayed } from "./replayed.ts";

/** The statuses of a recording, as `commit state: description`, without the settle time and its "verifying". */
async function statusesOf(file: string, timing: object = {}): Promise<readonly string[]> {
  const { statuses } = await replayed(file, { timing });
  return statuses
    .filter((it) => !/Waiting for Fleet|verifying/.test(it.description))
    .map(({ sha, state, description }) => `${sha.slice(0, 7)} ${state}: ${description}`);
}

test("a fix is not reported as failed for the previous commit's error while the agent is offline", async () => {
  expect(await statusesOf("real-pods/0.16.1-01-fixes-while-the-agent-is-away.jsonl.gz")).toMatchInlineSnapshot(`
    [
      "17ec19f success: Deployed to 1/1 clusters",
      "8a72e9b pending: 0/1 clusters ready, 1 updating: local: chart-app: pre-upgrade hooks … not ready. status: Failed, message: Job Failed. failed: 1/1",
      "8a72e9b failure: 1/1 clusters failed: local: chart-app: pre-upgrade hooks … Job/chart/migrate not ready. status: Failed, message: Job Failed. failed: 1/1",
      "9c00841 pending: 0/1 clusters ready, 1 updating: local: last error, from before this commit: … not ready. status: Failed, message: Job Failed. failed: 1/1",
      "9c00841 success: Deployed to 1/1 clusters",
      "8dc5932 failure: 1/1 clusters failed: local: chart-app: Deployment.apps "chartweb": spec.selector: field is immutable",
      "24e2395 pending: 0/1 clusters ready, 1 updating: local: last error, from before this commit: Deployment.apps "chartweb": spec.selector: field is immutable",
      "24e2395 pending: 0/1 clusters ready, 1 updating: local: chart-app: Deployment chart/chartweb: new Pods are not ready",
      "24e2395 success: Deployed to 1/1 clusters",
    ]
  `);
});

test("Pods that were not ready at their agent's last report do not count as failed", async () => {
  const timing = { errorGrace: "30s", notReadyDeadline: "1m" };
  expect(await statusesOf("real-pods/0.16.1-02-agent-away-while-pods-start.jsonl.gz", timing)).toMatchInlineSnapshot(`
    [
      "041ec39 success: Deployed to 1/1 clusters",
      "fc4a24c pending: 0/1 clusters ready, 1 updating: local: slow-db: Deployment slow/db: new Pods are not ready",
      "fc4a24c pending: 0/1 clusters ready, 1 updating: local: waiting for slow-db",
      "fc4a24c success: Deployed to 1/1 clusters",
    ]
  `);
});
