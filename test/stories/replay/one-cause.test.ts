import { beforeAll, describe, expect, test } from "vitest";
import type { Recording } from "../../../src/commands/replay/recording.ts";
import { type RecipeSpec, recipeSpec } from "../../support/samples/recipe.ts";
import { heardIn } from "./heard.ts";

/** The pager is for production. A replay has no author logins, so the chat mentions a group instead. */
function specOf(name: string): RecipeSpec {
  const [it] = recipeSpec(name).destinations;
  const changes = name === "slack" ? { webhook: { ...it.webhook, mentionGroup: "SONCALL" } } : { when: "production" };
  return { destinations: [{ ...it, ...changes }] };
}

/** The cluster south has none of these apps, and goes offline during the recording. That is a third cause. */
function withoutSouth(recording: Recording): Recording {
  const changes = recording.changes.filter((it) => (it.object as { metadata: { name?: string } }).metadata.name !== "south");
  return { ...recording, changes };
}

describe("many: six apps, each with its GitRepo", () => {
  let heard: Awaited<ReturnType<typeof heardIn>>;
  beforeAll(async () => {
    heard = await heardIn("many", undefined, { hasTargets: false, specOf, edit: withoutSouth });
  });

  test("the chat has one message for each cause, and one for its recovery", () => {
    expect(heard.texts("slack").length).toBeLessThanOrEqual(12);
    expect(heard.texts("slack")).toMatchInlineSnapshot(`
      [
        "✅ many-cart (cart 1.0.0), many-gateway (gateway 1.0.0), many-mailer (mailer 1.0.0) and 3 more are deployed to dev and prod · many-cart, many-gateway, many-mailer, many-pay, many-search, many-wiki · Begin by Kim",
        "✅ many-cart (cart 1.0.0 → 1.1.0) is deployed to dev and prod · Cart 1.1.0",
        "✅ many-cart (cart 1.1.0 → 1.2.0), many-gateway (gateway 1.0.0 → 1.2.0), many-mailer (mailer 1.0.0 → 1.2.0) and 3 more are deployed to dev and prod · many-cart, many-gateway, many-mailer, many-pay, many-search, many-wiki · Rebuild all on the new base image",
        "❌ prod1: 6 apps are degraded in prod · many-cart: Deployment many-prod/cart: pods "cart-bb87d9565-zwq8j" is forbidden: exceeded quota: none, requested: pods=1, used: pods=6, limited: pods=0, Replicas: 0/1 · many-cart, many-gateway, many-mailer, many-pay, many-search, many-wiki · Rebuild all on the new base image",
        "✅ many-cart (cart 1.2.0), many-gateway (gateway 1.2.0), many-mailer (mailer 1.2.0) and 3 more have recovered in prod · many-cart, many-gateway, many-mailer, many-pay, many-search, many-wiki",
        "❌ Fleet cannot read acme/many and will not detect new commits · Check the GitRepo's URL, its Secret, and the server. authentication required: Failed to authenticate user · many-cart, many-gateway, many-mailer, many-pay, many-search, many-wiki",
        "▶️ Fleet can read acme/many again",
        "✅ many-pay (pay 1.2.0 → 1.3.0) is deployed to dev and prod · Pay 1.3.0",
        "❌ A change to many-cart, many-gateway, many-mailer and 3 more failed in dev and prod · many-cart: Deployment.apps "cart": spec.selector: field is immutable (on dev1, prod1) · many-cart, many-gateway, many-mailer, many-pay, many-search, many-wiki · Label all workloads with their team",
        "✅ many-cart, many-gateway, many-mailer and 3 more have recovered in dev and prod: #​4 was reverted · many-cart, many-gateway, many-mailer, many-pay, many-search, many-wiki · Revert "Merge pull request 'Label all workloads with their team' (#​4) from label-all-workloads-with…",
      ]
    `);
  });

  test("the outage and the mistake each cause one mention", () => {
    expect(JSON.stringify(heard.requests).match(/SONCALL/g)).toHaveLength(2);
  });

  test("the outage and the mistake each page once, and are resolved when their last app recovers", () => {
    const pages = heard.all.filter((it) => it.where === "pagerduty");
    // Another trigger for an open alert does not page.
    const changes = pages.filter((it, index) => it.text !== pages[index - 1]?.text);
    const keys = [...new Set(pages.map((it) => it.text.split(" ")[1]))];
    expect(keys).toHaveLength(2);
    expect(changes.map((it) => it.text)).toEqual(keys.flatMap((it) => [`trigger ${it}`, `resolve ${it}`]));
    // With an alert for each app, these are the seconds of the first trigger and of the last resolve.
    for (const [index, second] of [617, 1_174, 2_056, 2_339].entries()) {
      expect(changes[index]?.second).toBeGreaterThanOrEqual(second);
      expect(changes[index]?.second).toBeLessThanOrEqual(second + 15);
    }
  });

  test("the comment shows the mistake once, before and after its revert", () => {
    const versions = heard.texts("comment #4");
    for (const text of [versions.findLast((it) => it.includes("and 3 more failed")), versions.at(-1)]) {
      expect(text?.match(/field is immutable/g)).toHaveLength(1);
      expect(text).toContain("Same cause in: many-gateway, many-mailer, many-pay, many-search, many-wiki");
    }
    expect(versions.at(-1)?.match(/Previous error/g)).toHaveLength(1);
  });
});

test("edge: the changes that a returning cluster unblocks are posted in git's order", async () => {
  const { texts } = await heardIn("edge", undefined, { hasTargets: false });
  const titles = texts("slack").flatMap((it) => /(?:Cart|Pay) [\d.]+$/.exec(it) ?? []);
  expect(titles).toEqual(["Cart 1.1.0", "Pay 1.1.0", "Cart 1.2.0", "Pay 1.2.0"]);
});

// The seconds at which the messages are sent if nothing is joined.
test.each([
  { name: "unwanted", beside: "a stuck app", title: "Update wiki to 1.1.0", second: 1_061 },
  { name: "platform", beside: "two others", title: "Update search to 1.1.0", second: 770 },
])("$name: a change of one app is not delayed by $beside", async ({ name, title, second }) => {
  const edit = (it: Recording) => ({ ...it, changes: it.changes.filter(({ ms }) => ms < (second + 60) * 1_000) });
  const { all } = await heardIn(name, undefined, { hasTargets: false, edit });
  expect(all.find((it) => it.where === "slack" && it.text.endsWith(title))?.second).toBe(second);
});
