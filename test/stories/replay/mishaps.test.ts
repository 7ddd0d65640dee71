import { expect, test } from "vitest";
import { heardIn } from "./heard.ts";

// Problems that no commit caused, recorded on a real Fleet. test/stories/mishaps has the same cases on the simulators.

const heard = (name: string) => heardIn(name, undefined, { hasTargets: false });
const headlines = (texts: readonly string[]) => texts.map((it) => it.split(/ · | ⏎ /)[0]);
const verdicts = (texts: readonly string[]) => texts.filter((it) => !/^(?:pending|⏳)/.test(it));

test("chart: the server of cache's chart is down, so cache fails and blocks two changes", async () => {
  const { all, texts } = await heard("chart");
  expect(headlines(texts("slack")).slice(1)).toEqual([
    "✅ cart 1.0.0 → 1.1.0 is deployed to prod",
    "❌ Deployments of cache are blocked in prod",
    "▶️ Deployments of cache are no longer blocked in prod",
    "✅ cart 1.1.0 → 1.2.0 is deployed to prod",
    "✅ pay 1.0.0 → 1.1.0 is deployed to prod",
  ]);
  expect(texts("slack")[2]).toMatch(
    /error code: 503\. Fleet does not retry automatically\. To retry, use Force Update or push a commit\.$/,
  );
  expect(texts("pagerduty")).toEqual([
    "trigger fleet/fleet-default/chart//+1798782319",
    "resolve fleet/fleet-default/chart//+1798782319",
  ]);
  expect(headlines(texts("comment #2"))).toEqual(["⚠️ pay is blocked in prod by cache", "✅ pay 1.1.0 is deployed to prod"]);
  expect(headlines(texts("comment #3"))).toEqual(["⚠️ cart is blocked in prod by cache", "✅ cart 1.2.0 is deployed to prod"]);
  expect(all.filter((it) => it.where.startsWith("mention"))).toEqual([]);
});

test.each([true, false])("chart: the change that ran before the forced sync stays deployed (targets: %s)", async (hasTargets) => {
  const { all } = await heardIn("chart", undefined, { hasTargets });
  const aboutFirst = all.filter((it) => it.where.includes("#1")).map((it) => it.text);
  expect(verdicts(aboutFirst)).toEqual(Array(3).fill(expect.stringMatching(/^(?:success: |✅ )cart 1\.1\.0 /)));
});

test("bundle: a manually deleted Bundle pages, and Force Update resolves the alert although Fleet loses a field", async () => {
  const { all, texts } = await heard("bundle");
  expect(texts("slack").slice(2)).toEqual([
    expect.stringMatching(/^❌ pay 1\.1\.0 is degraded in prod · its Bundle was deleted, although it is still in git\. [^·]*$/),
    "✅ pay 1.1.0 has recovered in prod",
  ]);
  expect(texts("pagerduty").map((it) => it.split(" ")[0])).toEqual(["trigger", "resolve"]);
  expect(verdicts(texts("head #1 ()")).map((it) => it.split(":")[0])).toEqual(["success", "failure", "success"]);
  expect(texts("status #1 ()").at(-1)).toBe("success: pay 1.1.0 is deployed to prod");
  expect(all.filter((it) => it.where.startsWith("mention"))).toEqual([]);
});

test.each([true, false])(
  "label: the chat is notified of what left prod1, and no commit gets a success (targets: %s)",
  async (hasTargets) => {
    const { all } = await heardIn("label", undefined, { hasTargets });
    const deployed = all.findIndex((it) => it.where === "slack");
    const later = all.filter((it) => it.second > all[deployed]!.second && !it.text.startsWith("pending"));
    expect(later.map((it) => `${it.where}: ${it.text}`)).toEqual([
      "slack: 🗑️ cart and pay are uninstalled from prod1 · No longer targeted because the cluster's labels or groups changed",
    ]);
  },
);

test("namesakes: cart and pay from another repository are not mistaken for the apps that left prod1", async () => {
  const { texts } = await heard("namesakes");
  expect(headlines(texts("slack"))).toContain("🗑️ cart and pay are uninstalled from prod1");
});

test("owned: a ConfigMap that another bundle has adopted is not missing, and does not page", async () => {
  const { texts } = await heard("owned");
  expect(texts("slack").at(-1)).toMatch(/^⚠️ cart 1\.0\.0 .* ConfigMap owned-prod\/shared has another owner \(on prod1\)$/);
  expect(texts("pagerduty")).toEqual([]);
});

test("lapse: an outage in addition to a failed Job is reported, pages again, and is listed first", async () => {
  const { texts } = await heard("lapse");
  expect(texts("slack").slice(1)).toEqual([
    expect.stringContaining("in dev · Job lapse-dev/a-warm: "),
    expect.stringMatching(/in dev · Deployment lapse-dev\/gateway: .* Available: 0\/1; Job lapse-dev\/a-warm: /),
  ]);
  const trigger = "trigger fleet/fleet-default/lapse//lapse-apps-gateway";
  expect(texts("pagerduty")).toEqual([trigger, `${trigger}+worse1`]);
});

test("zero: an app that was scaled to 0 does not page, and no text reports it as running", async () => {
  const { all, texts } = await heard("zero");
  expect(headlines(texts("slack"))).toContain("⚠️ checkout 1.0.0 was changed outside git in prod");
  expect(texts("pagerduty").join()).not.toContain("checkout");
  expect(all.filter((it) => /\bruns?\b/.test(it.text))).toEqual([]);
});

test("hpa: the page about an autoscaler has no note about a healthy resource", async () => {
  const { all, texts } = await heard("hpa");
  expect(texts("pagerduty")).toEqual(["trigger fleet/fleet-default/hpa//hpa-apps-web"]);
  expect(texts("slack").at(-1)).toContain("HorizontalPodAutoscaler hpa-prod/web: the HPA was unable to");
  expect(all.filter((it) => it.text.includes("Resource is current"))).toEqual([]);
});

test("keep: an app whose resources stay is not reported as removed", async () => {
  const { all } = await heard("keep");
  expect(headlines(all.map((it) => it.text)).filter((it) => /\bold (?:is|was) (?:removed|no longer)/.test(it!))).toEqual(
    expect.arrayContaining(["✅ old is no longer managed in staging", "success: old is no longer managed in staging"]),
  );
});
