import { expect, test } from "vitest";
import { presetNames } from "../../../src/core/notification/presets/presets.ts";
import { bundles } from "../bundles/estate.ts";
import { apps, failsMs, plain, shipped, startOnCall } from "./on-call.ts";

// As the README installs it: without a board, and without an address for Rancher.

async function start() {
  const estate = { files: apps("cart", "pay"), hasStages: false, hasLabels: true, status: { scope: "apps" } };
  const it = await startOnCall(estate, Object.fromEntries(presetNames.map((name) => [name, plain(shipped(name))])));
  await it.pass();
  const linksOf = (name: string) => {
    const path = name === "slack-one-message" ? "/api/chat.postMessage" : `/${name}`;
    const { body } = it.posts.findLast((post) => post.path.startsWith(path)) ?? {};
    return [...new Set(JSON.stringify(name === "pagerduty" ? body?.["links"] : body).match(/https:\/\/github\.com[^")>]*/g))];
  };
  return { ...it, linksOf };
}

test("a failed change links to its pull request in its statuses, its page and every chat", async () => {
  await using it = await start();
  const { sha, headSha } = await it.merge('Say "yes"', bundles({ "apps/pay": "acme/pay:2.l" }), failsMs);
  const link = `${it.host.url}/pull/1`;
  for (const commit of [sha, headSha])
    expect([...it.gitHub.latestStatuses(it.host.fullName, commit).values()]).toMatchObject([
      { state: "failure", targetUrl: `${link}#:~:signalman=b5cbb993` },
    ]);
  for (const name of presetNames) expect(it.linksOf(name), name).toEqual([link]);
});

test("an outage without a change links to the current commit, and cites no change", async () => {
  await using it = await start();
  const { sha } = await it.merge("Round the totals", bundles({ "apps/cart": "acme/cart:2" }), failsMs);
  it.deleteWorkload("pay", "c2");
  await it.pass();
  const href = `${it.host.url}/commit/${sha}`;
  for (const name of presetNames) expect(it.linksOf(name), name).toEqual([href]);
  expect(it.newPosts("/pagerduty")).toMatchObject([{ links: [{ href, text: "Current commit of house" }] }]);
  expect(it.chat()).toContain("❌ pay 1 is degraded in prod");
});
