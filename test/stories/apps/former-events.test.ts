import { expect, test } from "vitest";
import { bundles, withoutBundle } from "../bundles/estate.ts";
import { apps, copied, failsMs, type OnCall, shipped, startOnCall } from "./on-call.ts";

// The events about a GitRepo and about a bundle on a cluster, where several apps share the GitRepo.

const options = { files: apps("cart", "pay", "wiki"), hasStages: false };
const image = (app: string, name: string) => bundles({ [`apps/${app}`]: name });
const chat = copied("slack", { events: undefined, unchanged: "skip" });
const rolloutEvents = ["Ready", "Failed", "RolledBack", "Degraded", "Removed"].map((it) => `GitRepo${it}`);
const log = (events: readonly string[]) => ({
  destinations: [{ name: "log", events, order: "every", webhook: { url: "https://receiver.example.com/log" } }],
});
const logged = (it: OnCall) =>
  it.newPosts("/log").map((post) => post["data"] as { type: string; endsFailure: boolean; summary: string });

async function besideSickWiki(notifications: Record<string, object>) {
  const it = await startOnCall(options, notifications);
  it.setWhole("wiki", "c1", false);
  await it.pass();
  it.chat();
  return it;
}

test("another failing app is reported once, with its own name and cause, and again after its recovery", async () => {
  await using it = await besideSickWiki({ slack: chat });
  for (let round = 0; round < 2; round += 1) {
    it.setHealthy("pay", "c2", false);
    await it.pass();
    await it.stage.restart(failsMs);
    expect(it.newPosts("/slack").map(({ text }) => text)).toEqual([
      expect.stringMatching(/^❌ pay 1 is degraded on 1 of 2 clusters \(house\) · not ready [^·]* \(on c2\) · Begin by /),
    ]);
    it.setHealthy("pay", "c2", true);
    await it.pass();
  }
});

test("no message mixes the name, cause and author of two apps, and the previous version is the one that ran", async () => {
  await using it = await besideSickWiki({ slack: chat });
  await it.merge("Pay 2", image("pay", "acme/pay:2"), 120_000);
  expect(it.chat()).toEqual([
    expect.stringMatching(
      /^⚠️ wiki 1 is failing on 1 of 2 clusters \(house\) · ConfigMap house\/cm-apps-wiki [^·]* \(on c1; change deployed; [^·]*$/,
    ),
  ]);
  await it.merge("Pay 3", image("pay", "acme/pay:3.l"), 0);
  await it.merge("Cart", { "apps/cart/odd.yaml": "kind: Nothing\n" }, failsMs);
  expect(it.newPosts("/slack").map((post) => `${String(post["text"])} ${/<@\w+> /.exec(JSON.stringify(post))?.[0]}`)).toEqual([
    expect.stringMatching(/^❌ A change to cart failed [^·]* · [^·]*no matches for kind[^·]* · Cart by author3 <@U3> $/),
    expect.stringMatching(/^❌ pay 2 → 3.l failed [^·]* · [^·]*not ready since[^·]* · Pay 3 by author2 <@U2> $/),
  ]);
});

test("the advice for a Modified bundle is not given to the author of another", async () => {
  await using it = await besideSickWiki({});
  await it.merge("Pay", image("pay", "acme/pay:2.l"), 200_000);
  expect([it.rows(1), /comparePatches/.test(it.comment(1))]).toEqual([["⏳ Waiting"], false]);
});

test("BundleFailed is not repeated for an unrelated commit, and is resolved when its bundle is deleted", async () => {
  await using it = await startOnCall(options, { log: log(["BundleFailed", "BundleRemoved"]) });
  for (const app of ["pay", "wiki"]) it.setHealthy(app, "c1", false);
  await it.pass();
  await it.merge("Cart", image("cart", "acme/cart:2"), failsMs);
  expect(logged(it).map(({ type }) => type)).toEqual(["BundleFailed", "BundleFailed"]);
  await it.merge("Drop", withoutBundle("apps/pay"));
  it.stage.fleet.removeGitRepo("house");
  await it.pass();
  expect(logged(it)).toMatchObject(
    ["pay", "wiki"].map((app) => ({
      type: "BundleRemoved",
      endsFailure: true,
      summary: `fleet-default/house: bundle house-apps-${app} on c1 was removed; the failure is resolved`,
    })),
  );
});

test("an upgrade does not notify again about apps that already fail", async () => {
  await using it = await besideSickWiki({ slack: chat, log: log(["BundleFailed"]) });
  it.setHealthy("pay", "c1", false);
  await it.pass();
  expect([it.chat().length, logged(it).length]).toEqual([1, 1]);
  // The release before this one stored neither field.
  const asBefore = (text: string) => JSON.stringify({ ...JSON.parse(text), failing: undefined, shownCluster: undefined });
  it.stage.loaded = (documents) =>
    documents.map((one) => ({ ...one, spec: { ...one.spec, streams: one.spec.streams.map(asBefore) } }));
  await it.stage.restart(failsMs);
  expect([it.chat(), logged(it)]).toEqual([[], []]);
  it.setHealthy("cart", "c1", false);
  await it.pass();
  expect(it.chat()).toEqual(["❌ cart 1 is degraded on 1 of 2 clusters (house) · Begin by Ada Lovelace"]);
});

test("the paging recipe is changed as the upgrade guide describes, and no alert stays open", async () => {
  const [{ webhook }] = copied("pagerduty").destinations as unknown as [{ webhook: { body: string } }];
  const body = webhook.body.replace("{{alertKey}}", "{{gitRepo.namespace}}/{{gitRepo.name}}/{{target.name}}");
  const former = { events: rolloutEvents, webhook: { ...webhook, body } };
  await using it = await besideSickWiki({ pagerduty: copied("pagerduty", former) });
  it.deleteWorkload("wiki", "c1");
  await it.stage.notify("pagerduty-apps", shipped("pagerduty"));
  await it.stage.notify("pagerduty", copied("pagerduty", { ...former, when: "endsFailure" }));
  expect(it.openAlerts()).toEqual(["", "/wiki"]);
  it.setWhole("wiki", "c1", true);
  await it.pass();
  it.setHealthy("pay", "c1", false);
  await it.pass();
  expect(it.openAlerts()).toEqual(["/pay"]);
});

test("an older failure that is reported after the commit's own failure does not show that commit as deployed", async () => {
  await using it = await startOnCall(options, { log: log(rolloutEvents) });
  it.setHealthy("cart", "c2", false);
  await it.pass(60_000);
  await it.merge("Break", { "apps/pay/odd.yaml": "kind: Nothing\n" }, failsMs);
  expect(logged(it).map(({ summary }) => summary)).toEqual([
    expect.stringMatching(/ failed: 2\/2 clusters failed: .*house-apps-pay/),
    expect.stringMatching(/: Failing since .*, before this commit: c2.*house-apps-cart/),
  ]);
});
