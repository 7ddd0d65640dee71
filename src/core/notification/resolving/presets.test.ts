import { expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../../test/modules/notifications/make-notification.ts";
import { formatProblem } from "../schema/problem.ts";
import { createRepositoryPolicy } from "./repository-policy.ts";
import { resolveRules } from "./resolve.ts";
import { traceRule } from "./trace-rule.ts";

const secretRef = { name: "own", key: "k" };
const pager = { preset: "pagerduty", auth: { body: { secretRef } } };
const url = "https://hooks.example.com/";

function resolved(destination: object, spec: object = {}) {
  const lower = notification(JSON.stringify({ destinations: [{ name: "d", ...destination }], ...spec }));
  const resolution = resolveRules([lower]);
  const problems = resolution.problems.map((it) => formatProblem(it.problem).replace("spec.destinations[0].", ""));
  return { lower, rules: resolution.getRules(gitRepo()).rules, problems };
}

test("configured fields win, and configured headers are added to those that the service needs", () => {
  const webhook = { preset: "discord", url, body: "{}", headers: { "X-Team": "shop" } };
  expect(resolved({ events: ["AppFailed"], webhook }).rules).toMatchObject([
    {
      events: new Set(["AppFailed"]),
      config: {
        format: "template",
        body: "{}",
        headers: { "X-Team": "shop", "User-Agent": expect.stringMatching(/^DiscordBot/) },
      },
    },
  ]);
  expect(resolved({ webhook: { ...pager, url } }).rules).toMatchObject([{ config: { url } }]);
  expect(resolved({ webhook: { ...pager, urlSecretRef: secretRef } }).rules).toMatchObject([
    { config: { url: "", urlSecret: secretRef } },
  ]);
});

test("the short maxHold applies only to the pager, and a configured one wins", () => {
  const destinations = [
    { name: "pager", webhook: pager },
    { name: "chat", webhook: { preset: "slack", url } },
  ];
  const targets = [{ name: "dev", match: { clusterName: "c1" }, timing: { maxHold: "10m" } }];
  const { rules, lower } = resolved({}, { destinations, targets });
  const shown = rules.map((rule) => {
    const traced = traceRule(rule, [lower]).fields.find((it) => it.field[1] === "maxHold");
    return [rule.destination, rule.target, rule.timing.maxHoldMs, traced?.value];
  });
  expect(shown).toEqual([
    ["pager", "dev", 600_000, "10m"],
    ["chat", "dev", 600_000, "10m"],
    ["pager", "", 30_000, "30s"],
    ["chat", "", 600_000, "10m"],
  ]);
  expect(resolved({ webhook: pager }, { timing: { maxHold: "1m" } }).rules).toMatchObject([{ timing: { maxHoldMs: 60_000 } }]);
});

test("a field that a preset requires or cannot use is reported, and no rule is built", () => {
  const all = [
    { webhook: { preset: "slack" } },
    { webhook: { preset: "slack", url, channel: "#deploys" } },
    { webhook: { preset: "slack-api" } },
    { webhook: { preset: "pagerduty", auth: { bearer: { secretRef } } } },
    { webhook: pager, events: ["AppFailed", "GitRepoBehind"] },
    { webhook: { preset: "issue", url, method: "GET" } },
    { webhook: { url, auth: pager.auth } },
  ].map((it) => resolved(it));
  expect(all.flatMap((it) => it.rules)).toEqual([]);
  expect(all.flatMap((it) => it.problems).join("\n")).toMatchInlineSnapshot(`
    "webhook.url: A webhook requires a url. Add webhook.url, or webhook.urlSecretRef. No ClusterNotification "deployments" has a destination "d" to inherit from.
    webhook.channel: Preset slack does not support setting a channel. Remove channel, or use "slack-api", "slack-one-message" or "mattermost-one-message".
    webhook.auth: Preset slack-api requires auth.bearer. Set auth: { bearer: { secretRef: { name: slack, key: token } } }.
    webhook.channel: Preset slack-api requires a channel. Add it in quotes, for example channel: "#deploys".
    webhook.auth: Preset pagerduty requires auth.body. Set auth: { body: { secretRef: { name: pagerduty, key: routingKey } } }.
    events[1]: Preset pagerduty reports failing apps, and cannot report GitRepoBehind. Use a separate destination for that event.
    webhook.remember: GET requests cannot have follow-ups. Set method: POST, or remove remember and followUp.
    webhook.auth.body.field: auth.body requires a field name. Add it, for example field: routing_key."
  `);
});

/** The rules of a namespace that overrides the platform's Slack bot. */
function overridden(override: object, { namespace = "fleet-default", platform = {} } = {}) {
  const auth = { bearer: { secretRef: { namespace: "signalman", name: "platform-secret", key: "k" } } };
  const upper = { name: "d", webhook: { preset: "slack-api", channel: "#all", auth }, ...platform };
  const levels = [
    clusterNotification(JSON.stringify({ destinations: [upper] })),
    notification(JSON.stringify({ destinations: [{ name: "d", ...override }] }), { namespace }),
  ];
  const policy = createRepositoryPolicy([{ namespace: "granted", repository: "acme/shop" }]);
  return JSON.stringify(resolveRules(levels, { policy }).getRules(gitRepo({ namespace })).rules);
}

test.each([{ preset: "slack-one-message" }, { preset: "pagerduty", body: "{}" }, { url }, { preset: "slack-api", url }])(
  "the platform's token is not inherited by %j",
  (webhook) => expect(overridden({ webhook })).not.toContain("platform-secret"),
);

test("a tenant may filter the platform's preset, and choose its channel only if that is open", () => {
  const [namespace, webhook] = ["team-a", { preset: "slack-api", channel: "#team-a" }];
  expect(overridden({ when: 'stage == "prod"' }, { namespace })).toContain("platform-secret");
  expect(overridden({ webhook }, { namespace })).toBe("[]");
  expect(overridden({ webhook }, { namespace, platform: { overridable: ["webhook.channel"] } })).toMatch(
    /platform-secret.*#team-a/,
  );
});

test("a tenant's override that repeats the recipe's values keeps working when the platform switches to the preset", () => {
  const webhook = { url: "https://slack.com/api/chat.postMessage", format: "template", body: "{}" };
  expect(overridden({ webhook }, { namespace: "team-a", platform: { overridable: ["webhook.body"] } })).toContain(
    "platform-secret",
  );
});
