import { expect, test } from "vitest";
import { deploysMs, startStory } from "../apps/agreement-story.ts";
import { withOutages } from "../apps/faults.ts";
import { apps, failsMs } from "../apps/on-call.ts";
import { bundles } from "../bundles/estate.ts";
import { playMishaps } from "../mishaps/play-mishaps.ts";
import { release, type Shop, startShop } from "../mishaps/world.ts";
import { chart, tags } from "../stages/world.ts";
import { type Shown, shownByEdits } from "./known-edit-stories.ts";
import { knownStoryFaultOf, knownStoryFaults } from "./known-faults.ts";

async function setLabels(it: Shop, stages: Readonly<Record<string, string>>): Promise<void> {
  for (const [cluster, stage] of Object.entries(stages)) it.fleet.setClusterLabels(cluster, stage === "" ? {} : { stage });
  await it.pass(deploysMs);
}

async function block(it: Shop): Promise<void> {
  it.setChartFault("serverDown");
  await it.merge("Cart", release("cart"), deploysMs);
}

const noCluster = ["one GitRepo; dev is c1; prod is c2, c3", ...["c1", "c2", "c3"].map((it) => `${it} loses its label;`)];
const blocked = ["the chart's server is down;", "#3 raises cart;"];

const shown: Readonly<Record<keyof typeof knownStoryFaults, Shown>> = {
  "two-fleet-yamls-in-one-poll": {
    async play() {
      await using it = await startStory({ files: apps("cart", "rules") });
      await it.merge("Break", { "apps/rules/fleet.yaml": "a: [\n" }, 0);
      await it.merge("Add", apps("wiki"), deploysMs);
      return it.chat();
    },
    wrong: /rules and wiki are blocked/,
    finding:
      "#9 changed another app: house: Deployments of rules and wiki are blocked in prod: Fleet could not apply this commit",
    acts: ["#6 remove wiki; 0 ms", "#9 fleet.yaml is a: [; 0 ms; ; 0 ms", "#10 bump wiki; 0 ms"],
  },
  "held-up-by-another-broken-change": {
    async play() {
      await using it = await startStory({ files: apps("cart"), hasStages: true });
      withOutages(it).hostMs = it.now() + 300_000;
      await it.merge("Typo", { ...bundles({ "apps/wiki": "nowhere/wiki:1" }), "apps/wiki/staging.yaml": "value: 1\n" });
      await it.merge("Odd", { "apps/wiki/odd.yaml": "kind: Nothing\n" }, failsMs);
      return await it.toldTo(2);
    },
    wrong: /Blocked by #1/,
    finding:
      'cause: house-apps-wiki on c1: the status says "Blocked by #4, which failed in the same rollout", but the app is refused',
    acts: ["#4 wrongTag wiki; 0 ms", "#6 refuse wiki; 0 ms"],
  },
  "blamed-after-a-hand-edit": {
    async play() {
      await using it = await startStory({ files: apps("cart"), gitRepos: [{ name: "cart", paths: ["apps"] }] });
      await it.merge("Two", release("cart"), deploysMs);
      await it.merge("Readme", { "README.md": "Hello\n" }, 5_000);
      it.setWhole("cart", "c2", false);
      await it.pass(failsMs);
      return [it.comment(1)];
    },
    wrong: /@author1 ❌ cart 2 failed/,
    finding: "blame: cart-apps-cart: the event lacks #4, whose comment says that it failed",
    acts: ["a GitRepo for each app", "#4 bump cart;", "#5 staging wiki; 1735 ms; ; 5000 ms", "edit cart on c4;"],
  },
  "unconfirmed-beside-an-equal-line": {
    async play() {
      const settings = (cache: boolean, limit: number, ingress: boolean) => ({
        "apps/cart/settings.yaml": `cache:\n  enabled: ${cache}\n  limit: ${limit}\ningress:\n  enabled: ${ingress}\n`,
      });
      await using it = await startStory({ files: { ...apps("cart"), ...settings(true, 10, false) } });
      await it.merge("Cache off", settings(false, 10, false), 0);
      await it.merge("Ingress on", settings(false, 20, true), deploysMs);
      return it.rows(1);
    },
    wrong: /Not confirmed/,
    finding: '#6 "⚠️ Not confirmed": false red: it runs, and nobody has touched its keys (cart)',
    acts: ["#6 b4e6e07 cart cache.enabled=false; 20 s", "#7 10cc28b cart ingress.enabled=true, cart cache.limit=; 0 s"],
  },
  "changed-since-by-an-equal-line": {
    async play() {
      const settings = (cache: string, ingress: string) => ({
        "apps/cart/settings.yaml": `cache:\n${cache}  name: a\ningress:\n${ingress}  name: b\n`,
      });
      await using it = await startStory({ files: { ...apps("cart"), ...settings("  limit: 20\n", "") } });
      await it.merge("No limit for the cache", settings("", ""), deploysMs);
      await it.merge("A limit for the ingress", settings("", "  limit: 20\n"), deploysMs);
      return it.rows(1);
    },
    wrong: /later changed by #2/,
    finding: '#2 "✅ Deployed; later changed by #7": that one changed none of its keys (house)',
    acts: ["#2 cc550ae cart ingress.limit=; 1800 s", "#7 b3017b3 cart metrics.limit=20; 50 s"],
  },
  "failed-until-all-its-stages-run": {
    async play() {
      await using it = await startShop({ files: { ...apps("pay"), ...chart("cart", { dev: "1", prod: "1" }) } });
      for (const byStage of [{ dev: "2.l", prod: "2.l" }, { dev: "3" }, { dev: "4.l" }, { prod: "5" }])
        await it.merge("Cart", tags("cart", byStage), failsMs);
      return await it.toldTo(2);
    },
    wrong: /^❌/,
    finding: "after heal cart on c3, only in one GitRepo without a neighbour: #3 is blamed in its comment",
    acts: ["a GitRepo for each cluster;", '#3 cart {"prod":"3.l","dev":"3.l"}', '#7 cart {"dev":"7.l"}'],
  },
  "paged-for-a-cluster-that-left": {
    async play() {
      await using it = await startShop({ gitRepos: [{ name: "pay", paths: ["apps/pay"] }] });
      it.deleteBundle("pay");
      await it.pass();
      await setLabels(it, { c1: "", c2: "" });
      await it.pass();
      return it.openAlerts().map(() => "an alert is open");
    },
    wrong: /an alert is open/,
    finding: "an alert without trouble: /cart",
    acts: ["a GitRepo for each app;", "the Bundle of cart is deleted;", "c2 loses its label;"],
  },
  "unchanged-for-a-bundle-that-returns": {
    // No shorter story is known: the same acts rarely reproduce the fault.
    play: async () => (await playMishaps(111_019)).findings,
    wrong: /hears of another GitRepo/,
    finding: 'a change hears of another GitRepo: #3 of pay has "success: No changes" and ""',
    acts: ["the Bundle of cart is deleted;", "#3 raises pay;"],
  },
  "loss-forgotten-in-a-crash": {
    async play() {
      await using it = await startShop({ stages: { c1: "dev", c2: "prod", c3: "prod" } });
      it.fleet.setClusterLabels("c3", {});
      await it.pass(1_000);
      await it.stage.restart(failsMs);
      return it.chat();
    },
    wrong: /^$/,
    finding: "a loss is unheard: pay on c3",
    acts: ["c3 loses its label; 5000 ms; restart"],
  },
  "unconfirmed-without-any-cluster": {
    async play() {
      await using it = await startShop();
      it.deleteBundle("pay");
      await it.pass();
      await setLabels(it, { c1: "", c2: "" });
      await setLabels(it, { c1: "dev", c2: "prod" });
      it.forceSync();
      await it.pass();
      return await it.toldTo(1);
    },
    wrong: /Not confirmed/,
    finding: 'a change that runs is not green: #4 of cart has "failure: Not confirmed: 2f24e19 runs"',
    acts: noCluster,
  },
  "uninstalled-for-a-cluster-that-left": {
    async play() {
      await using it = await startShop({ stages: { c1: "dev", c2: "prod", c3: "prod" } });
      it.deleteBundle("pay");
      await it.pass();
      await block(it);
      await setLabels(it, { c2: "" });
      it.setChartFault(null);
      await it.merge("Pay", release("pay", 3), deploysMs);
      return it.chat();
    },
    wrong: /🗑️ pay is uninstalled.* by author3/,
    finding: 'an author is blamed in the chat: {"text":"🗑️ pay is uninstalled · Raise pay by author4"',
    acts: ["the Bundle of pay is deleted;", ...blocked, "c2 loses its label;"],
  },
  ...shownByEdits,
};

test.each(Object.entries(shown))("the story %s is expected to fail", async (_, { play, wrong }) => {
  const remedy = "It is fixed. Make its story a test, and take it out of known-faults.ts, and docs/reference/known-faults.md";
  expect((await play()).join("\n"), remedy).toMatch(wrong);
});

test.each(Object.entries(shown))("%s is recognised only with all of its acts", (name, { finding, acts }) => {
  const { kind } = knownStoryFaults[name as keyof typeof shown];
  expect(knownStoryFaultOf(finding, { kind, story: acts })).toBe(name);
  expect(knownStoryFaultOf("a loss is unheard: pay on c1", { kind, story: acts })).toBeNull();
  for (const act of acts) expect(knownStoryFaultOf(finding, { kind, story: acts.filter((it) => it !== act) }), act).toBeNull();
});
