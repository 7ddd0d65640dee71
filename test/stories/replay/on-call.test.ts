import { resolve } from "node:path";
import { expect, test } from "vitest";
import { type Recording, readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { toObject } from "../../../src/core/fleet/raw-value.ts";
import { recipeSpec } from "../../support/samples/recipe.ts";
import { recordingsFolder, runOnMs } from "./replayed.ts";

const notification = (name: string, spec: object) => ({
  apiVersion: "signalman.dev/v1alpha1",
  kind: "Notification",
  metadata: { name, namespace: "fleet-default" },
  spec,
});

/** What the recipes for Slack and PagerDuty send about one target, in a recording of test/recordings/beside-gitea. */
async function toldOf(name: string, target: string, as = (it: Recording) => it) {
  const file = resolve(recordingsFolder, "beside-gitea", name);
  const targets = ["dev", "test", "prod"].map((env) => ({ name: env, match: { clusterSelector: { matchLabels: { env } } } }));
  const gitea = { apiUrl: "https://gitea.example.com", auth: { tokenSecretRef: { name: "gitea", key: "token" } } };
  const notifications = [
    notification("deployments", {
      targets,
      destinations: [{ name: "status", gitea: { ...gitea, commitStatus: { scope: "gitRepo" } } }],
    }),
    ...["slack", "pagerduty"].map((it) => notification(it, { ...recipeSpec(it), targetsFrom: "deployments" })),
  ];
  const [recording, commits] = [as(await readRecording(`${file}.jsonl.gz`)), await readCommits(`${file}.commits.jsonl`)];
  const requests: ReplayedRequest[] = [];
  await replayRecording({ recording, commits, notifications, runOnMs, gitHubConfirms: true }, (it) => requests.push(it));
  const bodies = (destination: string) =>
    requests
      .filter((it) => it.destination === destination && it.target === target)
      .map((it) => it.request.body as Record<string, string>);
  return {
    chat: bodies("slack").map((it) => it["text"]!),
    pages: bodies("pagerduty").map((it) => `${it["event_action"]} ${it["dedup_key"]!.replace(/.*\/(?:\w+-apps-)?/, "")}`.trim()),
  };
}

test("next to a Modified app, a good change is deployed, and a deleted Deployment has its own alert", async () => {
  const { chat, pages } = await toldOf("duo", "prod");
  expect(chat).toContain("✅ cart 1.0.0 → 1.1.0 is deployed to prod · Cart 1.1.0");
  expect(chat).toContainEqual(
    expect.stringMatching(/^❌ pay 1.0.0 is degraded in prod · .* duo-prod\/pay is missing \(on prod1\)$/),
  );
  expect(pages).toEqual(["trigger pay", "resolve pay", "trigger pay", "resolve pay"]);
});

test("among 18 apps, each failure has its own name, cause, pull request and alert", async () => {
  const { chat, pages } = await toldOf("platform", "prod");
  expect(pages).toEqual([
    "trigger postman",
    "resolve postman",
    "trigger payments",
    "trigger checkout",
    "resolve payments",
    "resolve checkout",
  ]);
  const [payments, checkout] = ["payments", "checkout"].map((app) => chat.filter((it) => it.startsWith(`❌ ${app}`)));
  expect(payments).toEqual([expect.stringMatching(/Deployment platform-prod\/payments.* · Payments 1.1.0 on prod$/)]);
  expect(checkout).toEqual([expect.stringMatching(/pre-upgrade hooks failed.* · Checkout[^·]*$/)]);
  expect(payments?.[0]).not.toMatch(/legacy|checkout/i);
  expect(checkout?.[0]).not.toMatch(/legacy|payments/i);
  expect(chat.filter((it) => / on dev| to test/.test(it))).toEqual([]);
});

test("an app whose folder moves out of the paths is uninstalled, with the reason and without an alert of its own", async () => {
  const { chat, pages } = await toldOf("outside", "prod");
  // Once pay has gone, cart is the only bundle. It keeps its name.
  for (const app of ["pay", "cart"])
    expect(chat).toContain(
      `🗑️ ${app} is uninstalled from prod · Its folder moved from apps/${app} to services/${app}, which is outside the paths of the GitRepo move · Move ${app} to services/`,
    );
  // With its last folder gone, Fleet's Job fails. That is the GitRepo's alert.
  expect(pages).toEqual(["trigger", "resolve"]);
});

test("a crash is blamed on the change that caused it, not on a later change of the same app", async () => {
  const { chat } = await toldOf("crash", "");
  const failures = chat.filter((it) => it.startsWith("❌"));
  expect(failures.map((it) => it.split(" · ").slice(2))).toEqual([["New cache"], ["Another cache"]]);
});

test("the bundle of a parent folder is not announced in addition to the app below it", async () => {
  const asParent = (object: unknown) => {
    const { kind, metadata, spec } = toObject(object);
    if (kind !== "Bundle" || toObject(metadata)["name"] !== "move-apps-cart") return toObject(object);
    return { ...toObject(object), spec: { ...toObject(spec), resources: { below: ["move-apps-pay"] } } };
  };
  const { chat } = await toldOf("outside", "prod", (it) => ({
    ...it,
    changes: it.changes.map((change) => ({ ...change, object: asParent(change.object) })),
  }));
  expect(chat[0]).toMatch(/^✅ pay 1.0.0 is deployed to prod/);
});
