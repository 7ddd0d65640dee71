import { expect, test } from "vitest";
import type { Env, Spec, Team, Webhook } from "./configuration.ts";
import { playStory } from "./play-edits.ts";
import type { SpecChange, Step, Story } from "./story.ts";

const platform: Webhook = { preset: "pagerduty", address: "us", service: "platform" };
const shop: Webhook = { preset: "pagerduty", address: "eu", service: "shop" };
const mistyped: Webhook = { ...platform, address: "mistyped" };
const slack: Webhook = { ...platform, preset: "slack" };
const four = ["cart", "mail", "pay", "shop"];

const fleet: Pick<Story, "seed" | "envs" | "gitRepos"> = {
  seed: 1,
  envs: { c1: "prod", c2: "prod" },
  gitRepos: four.map((name) => ({ name, apps: [name], clusters: ["c1", "c2"], team: "a" })),
};

const fail = (apps = ["pay"], minutes = 15): Step => ({ kind: "fail", apps, clusters: ["c1"], minutes });
const recover = (apps = ["pay"], minutes = 5): Step => ({ kind: "recover", apps, minutes });
const disconnect = (minutes = 55): Step => ({ kind: "disconnect", clusters: ["c1"], minutes });
const edit = (change: SpecChange, minutes = 15): Step => ({ kind: "edit", name: "pager", change, minutes });
const override = (spec: Spec, minutes = 15): Step => ({ kind: "create", name: "pager-one", spec, minutes });
const label = (gitRepo: string, team: Team, minutes = 25): Step => ({ kind: "labelGitRepo", gitRepo, team, minutes });
const move = (env: Env): Step => ({ kind: "labelCluster", cluster: "c1", env, minutes: 15 });
const restart: Step = { kind: "restart", minutes: 2 };

interface Case {
  readonly spec?: Spec;
  readonly story?: Partial<Story>;
  readonly steps: readonly Step[];
  /** The receivers that must get a trigger; by default the platform's. */
  readonly paged?: readonly string[];
}

const cases: Readonly<Record<string, Case>> = {
  "an outage pages after a typo and a restart": { steps: [edit({ typo: "when" }), restart, fail()] },
  "an alert resolves after a typo": { steps: [fail(), edit({ typo: "preset" })] },
  "a new override with a typo leaves the default in effect": {
    steps: [override({ apps: ["pay"], webhook: shop, typo: "when" }), fail()],
  },
  "an app's alert resolves at the default's former receiver": { steps: [fail(), edit({ webhook: shop }), restart] },
  "a cluster's alert resolves at the default's former receiver": { steps: [disconnect(), edit({ webhook: shop }), restart] },
  "an alert resolves after the default has become a chat": { steps: [disconnect(), edit({ webhook: slack })] },
  "an alert resolves although the new URL is wrong": { steps: [disconnect(), edit({ webhook: mistyped })] },
  "an alert resolves after its target has got another receiver": {
    spec: { targets: [{ env: "prod" }] },
    steps: [fail(), edit({ targets: [{ env: "prod", webhook: shop }] })],
  },
  "an alert resolves after its GitRepo has lost the selected label": {
    spec: { team: "a" },
    steps: [fail(), label("pay", "b")],
  },
  "a new target does not page again": { steps: [fail(), edit({ targets: [{ env: "prod" }] })] },
  "a silent cluster pages the receiver of an override": {
    steps: [override({ apps: ["pay"], webhook: shop }), disconnect()],
    paged: ["eu/shop", "us/platform"],
  },
  "a shared alert stays open when an app that has moved to a chat recovers": {
    steps: [fail(four), override({ apps: ["mail"], webhook: slack }), recover(["mail"])],
  },
  "a page follows a corrected key within minutes": {
    steps: [
      { kind: "breakSecret", service: "platform", minutes: 1 },
      fail(["pay"], 50),
      { kind: "rotateSecret", service: "platform", minutes: 8 },
    ],
  },
  "a ClusterNotification's alert resolves after an edit and a restart": {
    story: { isClusterWide: true },
    steps: [fail(), edit({ webhook: slack }), restart],
  },
  "each of several alerts resolves after the default has become a chat": {
    steps: [fail(["cart", "mail", "pay"]), edit({ webhook: slack })],
  },
  "a pager with its own body does not page again for a target that is added while Signalman is stopped": {
    spec: { webhook: { ...platform, preset: "custom" } },
    steps: [fail(), { ...edit({ targets: [{ env: "prod" }] }), isWhileStopped: true }],
  },
  "an alert resolves in the former region if only the URL is edited": {
    steps: [fail(), edit({ webhook: { ...platform, address: "eu" } }), restart],
  },
  "a cluster that moves into a target does not page again for its app": {
    spec: { targets: [{ env: "edge" }] },
    steps: [fail(), move("edge")],
  },
  "a cluster that moves out of a target does not page again for its app": {
    spec: { targets: [{ env: "prod" }] },
    steps: [fail(), move("edge")],
  },
  "a target that is removed and added again within seconds does not page again": {
    spec: { targets: [{ env: "prod" }] },
    steps: [fail(), edit({ targets: [] }, 0.25), edit({ targets: [{ env: "prod" }] })],
  },
  "a cluster's rejected page is not sent to another override that filters it out": {
    story: { envs: { c1: "dev", c2: "prod" }, isClusterWide: true },
    spec: { team: "a", isProductionOnly: true },
    steps: [
      label("cart", "b", 1),
      { kind: "create", name: "pager-two", spec: { team: "b", webhook: mistyped }, minutes: 1 },
      disconnect(),
      override({ apps: ["pay"], webhook: shop }),
    ],
    paged: [],
  },
  "a silent cluster that only a chat has reported pages a new override": {
    spec: { webhook: slack },
    steps: [disconnect(), override({ apps: ["pay"], webhook: platform }, 25)],
  },
  "a page that a wrong URL has rejected goes out when a label selects another receiver": {
    steps: [override({ team: "a", webhook: mistyped }), fail(["pay"], 50), label("pay", "b")],
  },
  "a silent cluster pages an override whose GitRepo the default does not select": {
    spec: { team: "b", webhook: shop },
    steps: [override({ apps: ["pay"], webhook: { preset: "pagerduty", service: "platform" } }), disconnect()],
  },
  "an override that selects more than its default pages once for a cluster": {
    story: { isClusterWide: true },
    spec: { team: "a" },
    steps: [label("cart", "b", 1), override({ webhook: shop }), disconnect()],
    paged: ["eu/shop"],
  },
  "a silent cluster pages when a label gives one of its apps to the pager": {
    spec: { team: "b" },
    steps: [disconnect(), label("pay", "b", 25)],
  },
  "two alerts of one GitRepo that move to another target do not page again": {
    story: { gitRepos: [{ name: "house", apps: four, clusters: ["c1", "c2"], team: "a" }] },
    spec: { targets: [{ env: "edge" }] },
    steps: [fail(four), recover(["mail"], 25), fail(["mail"]), move("edge")],
  },
  "an app that fails while other alerts move to another target gets a page of its own": {
    story: { envs: { c1: "edge", c2: "prod" }, gitRepos: [{ name: "house", apps: four, clusters: ["c1", "c2"], team: "a" }] },
    spec: { targets: [{ env: "edge" }, { env: "dev" }] },
    steps: [fail(["cart", "pay", "shop"]), fail(["mail"], 1), edit({ targets: [{ env: "dev" }] }, 25)],
  },
};

test.each(Object.entries(cases))("%s", async (_, { spec, story, steps, paged = ["us/platform"] }) => {
  const { findings, trace, events } = await playStory({ ...fleet, ...story, spec: { webhook: platform, ...spec }, steps });
  expect(findings, trace.join("\n")).toEqual([]);
  expect(events.flatMap((it) => (it.action === "trigger" ? it.receiver : []))).toEqual(expect.arrayContaining([...paged]));
});
