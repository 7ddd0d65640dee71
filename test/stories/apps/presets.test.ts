import { expect, test } from "vitest";
import { apps, copied, shipped, startOnCall } from "./on-call.ts";

const files = apps("cart", "pay");

test("`when` restricts the pager, which gets nothing for another stage, not even a resolve", async () => {
  await using it = await startOnCall({ files }, { pagerduty: shipped("pagerduty", { when: 'stage == "prod"' }) });
  await it.pass();
  for (const isHealthy of [false, true]) {
    for (const cluster of ["c1", "c2"]) it.setHealthy("pay", cluster, isHealthy);
    it.setWhole("cart", "c2", isHealthy);
    await it.pass();
  }
  const key = "fleet/fleet-default/house/prod/house-apps-pay";
  expect(it.newPosts("/pagerduty")).toMatchObject([
    { event_action: "trigger", dedup_key: key },
    { event_action: "resolve", dedup_key: key },
  ]);
});

test.each(["rollout.clusters.failed > 0", 'type == "AppFailed"', "!endsFailure"])(
  "the resolve of an alert passes `when: %s`",
  async (when) => {
    await using it = await startOnCall({ files }, { pagerduty: shipped("pagerduty", { when }) });
    await it.pass();
    it.setHealthy("pay", "c2", false);
    await it.pass();
    expect(it.openAlerts()).toEqual(["prod/pay"]);
    it.setHealthy("pay", "c2", true);
    await it.pass();
    expect(it.openAlerts()).toEqual([]);
  },
);

test("a preset continues the issue and the Slack message that a copied recipe began", async () => {
  const names = ["issue", "slack-one-message"];
  await using it = await startOnCall({ files }, Object.fromEntries(names.map((name) => [name, copied(name)])));
  await it.pass();
  it.setHealthy("pay", "c2", false);
  await it.pass();
  const count = it.posts.length;
  for (const name of names) await it.stage.notify(name, shipped(name));
  await it.pass();
  expect(it.posts).toHaveLength(count);
  it.setHealthy("pay", "c2", true);
  await it.pass();
  const paths = it.posts.slice(count).map(({ path }) => path.replace(/\d+/, "N"));
  expect(paths.toSorted()).toEqual(["/api/chat.update", "/issue/N", "/issue/N/comments", "/pagerduty", "/slack"]);
});

test("a channel's template gives each channel only its own apps of a shared change", async () => {
  const webhook = { preset: "slack-api", url: "https://slack.com/api/chat.postMessage", channel: "#deploys-{{app.name}}" };
  await using it = await startOnCall({ files, hasStages: false }, { routed: { destinations: [{ name: "slack", webhook }] } });
  await it.pass();
  it.newPosts("/api/chat.postMessage");
  await it.merge("Add a policy", { "apps/cart/policy.yaml": "kind: ConfigMap\n", "apps/pay/policy.yaml": "kind: ConfigMap\n" });
  await it.pass();
  const posts = it.newPosts("/api/chat.postMessage").map(({ channel, text }) => [channel, String(text).match(/cart|pay/g)]);
  expect(Object.fromEntries(posts)).toEqual({ "#deploys-cart": ["cart"], "#deploys-pay": ["pay"] });
});
