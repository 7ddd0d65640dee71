import { expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { apps, copied, failsMs, shipped, startOnCall } from "./on-call.ts";

const owned = (app: string, team: string) => ({ [`apps/${app}/fleet.yaml`]: `labels: { team: ${team} }\n` });
const files = {
  ...apps("cart", "checkout", "pay", "wiki"),
  ...owned("cart", "shop"),
  ...owned("checkout", "shop"),
  ...owned("pay", "pay"),
};
const shared = Object.fromEntries(["cart", "checkout", "pay"].map((it) => [`apps/${it}/limits.yaml`, "limit: 2\n"]));
const to = (path: string, changes: object = {}) =>
  copied("slack", {
    webhook: { url: `https://receiver.example.com/${path}`, format: "template", body: '{"text": {{json brief.text}} }' },
    ...changes,
  });
const options = { files, hasStages: false };

test.each(['app.name == "pay"', 'app.labels["team"] == "pay"', 'app.namespace == "house" && app.bundle.endsWith("-pay")'])(
  "the filter %s gets one app's changes, failures, recoveries and uninstall",
  async (when) => {
    await using it = await startOnCall(options, { pay: to("pay", { when }) });
    await it.merge("Break", { "apps/pay/odd.yaml": "kind: Nothing\n" }, failsMs);
    await it.merge("Mend", { "apps/pay/odd.yaml": "kind: ConfigMap\n" });
    await it.merge("Shared", shared, 2 * failsMs);
    for (const app of ["cart", "pay"]) it.setHealthy(app, "c1", false);
    await it.pass();
    await it.stage.restart();
    await it.merge("Drop", Object.fromEntries(["fleet", "main", "odd", "limits"].map((name) => [`apps/pay/${name}.yaml`, null])));
    expect(it.newPosts("/pay").map(({ text }) => String(text).replace(/(?<=^❌[^·]*) · .*?(?= · |$)/, ""))).toEqual([
      "❌ A change to pay failed on c1 and c2 · Break by author1",
      "✅ A change to pay (version 1) is deployed to c1 and c2; the failure is resolved · Mend by author2",
      "✅ A change to pay (version 1) is deployed to c1 and c2 · Shared by author3",
      "❌ pay 1 is degraded on 1 of 2 clusters (house)",
      "🗑️ pay is uninstalled from the clusters of house; the failure is resolved · Drop by author4",
    ]);
  },
);

test("a template that chooses the channel by the app gives each team its part of a shared change", async () => {
  await using it = await startOnCall(options, { routed: to("team-{{app.labels.team}}") });
  await it.merge("Shared", shared, 120_000);
  expect([it.chat("/team-shop"), it.chat("/team-pay"), it.chat()]).toEqual([
    ["✅ A change to cart and checkout is deployed to c1 and c2 · Shared by author1"],
    ["✅ A change to pay (version 1) is deployed to c1 and c2 · Shared by author1"],
    ["✅ A change to cart, checkout and pay is deployed to c1 and c2 · Shared by author1"],
  ]);
});

test("a channel that does not exist blocks no other team", async () => {
  await using it = await startOnCall(options, { routed: to("team-{{app.labels.team}}") });
  it.stage.receiver = (request) => (request.url.endsWith("shop") ? { status: 404, headers: {}, body: "" } : it.carryOut(request));
  await it.merge("Cart", { "apps/cart/limits.yaml": "limit: 2\n" });
  it.setHealthy("pay", "c1", false);
  await it.pass();
  expect(it.chat("/team-pay")).toEqual(["❌ pay 1 is degraded on 1 of 2 clusters (house)"]);
});

test("muting an app leaves no alert open, and its failure is reported once it is unmuted", async () => {
  const muted = shipped("pagerduty", { when: 'app.name != "wiki"' });
  await using it = await startOnCall(options);
  it.deleteWorkload("wiki", "c1");
  await it.pass();
  await it.stage.notify("pagerduty", muted);
  it.setWhole("wiki", "c1", true);
  await it.pass();
  it.deleteWorkload("wiki", "c1");
  await it.merge("Pay", bundles({ "apps/pay": "acme/pay:2.l" }), failsMs);
  expect([it.alerts.length, it.openAlerts()]).toEqual([2, ["/pay"]]);
  await it.stage.notify("pagerduty", shipped("pagerduty"));
  expect(it.openAlerts()).toEqual(["/pay", "/wiki"]);
});
