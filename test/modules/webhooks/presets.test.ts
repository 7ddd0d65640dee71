import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { checkCommand } from "../../../src/commands/check.ts";
import { presetCommand } from "../../../src/commands/preset.ts";
import { renderTestMessage } from "../../../src/commands/render/render-test-message.ts";
import type { Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { type PresetName, presetNames, presets } from "../../../src/core/notification/presets/presets.ts";
import { resolveRules } from "../../../src/core/notification/resolving/resolve.ts";
import type { Rule, WebhookConfig } from "../../../src/core/notification/rule.ts";
import { appEvents } from "../../../src/core/event-schema/event-types.ts";
import { version } from "../../../src/telemetry/version.ts";
import { root } from "../../repository/docs/markdown.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { gitRepo, notification } from "../notifications/make-notification.ts";
import { copiedSpec, type RecipeSpec, recipeSpec } from "../../support/samples/recipe.ts";

/** Each app event, in the forms that take a template's other branches. */
const messages = appEvents.flatMap((event): Message[] => {
  const sample = createSampleMessage(event, { target: "prod" });
  const { appUpdate, apps } = sample;
  if (appUpdate === undefined || apps === undefined) return [sample];
  const title = '<!channel> *a* "b" & [c]';
  const pullRequests = sample.pullRequests.flatMap((it) =>
    ["ada", "grace", "", "linus"].map((author) => ({ ...it, title, author })),
  );
  const { endsFailure: _endsFailure, ...withoutEnd } = sample;
  return [
    sample,
    { ...withoutEnd, pullRequests: [] },
    { ...sample, installation: "east", pullRequests, apps: { ...apps, more: 5 }, appUpdate: { ...appUpdate, count: 6 } },
    { ...sample, appUpdate: { ...appUpdate, harm: "edited" } },
  ];
});

function ruleOf({ destinations: [destination], ...spec }: RecipeSpec): Rule {
  const webhook = { ...destination.webhook, mentions: { ada: "U1", grace: "U2" } };
  const written = notification(JSON.stringify({ ...spec, destinations: [{ ...destination, webhook }] }));
  return resolveRules([written]).getRules(gitRepo()).rules[0]!;
}

/** All requests for the messages, and the settings that decide when they are sent and what their responses mean. */
async function behaviourOf(spec: RecipeSpec) {
  const rule = ruleOf(spec);
  const options = {
    instance: { name: "", cluster: "", shard: "" },
    settings: { gheHost: "", gitHubApiUrl: "" },
    signal: new AbortController().signal,
  };
  const sent = [];
  for (const message of messages) {
    const { requests, failure } = await renderTestMessage({ rule, message, stream: "stream", skipReason: "" }, options);
    expect(failure).toBeNull();
    // A page's `links` are newer than the copied recipe. test/stories/apps/default-links.test.ts checks them.
    sent.push(requests.map((it) => ({ ...it, body: { ...(JSON.parse(it.body) as object), links: undefined } })));
  }
  const { destination, order, timing } = rule;
  const { urlSecret, auth, deliveredWhen, followUp } = rule.config as WebhookConfig;
  return { sent, destination, order, timing, urlSecret, auth, deliveredWhen, followUp: { ...followUp, requests: [] } };
}

const copiedNames = readdirSync(join(root, "test/upgrade/recipes")).map((it) => it.replace(".yaml", ""));
const metadataIn = (folder: string, name: string) =>
  (parse(readFileSync(join(root, folder, `${name}.yaml`), "utf8")) as { metadata: object }).metadata;

test.each(copiedNames)("the preset %s gives the same requests for apps as the recipe with its own template", async (name) => {
  const copy = copiedSpec(name);
  // Users who copied the recipe had to add `wait=true` to the URL, and to put an address into the header.
  const { query, headers } = presets[name as PresetName].webhook;
  const [destination] = copy.destinations;
  const expected = await behaviourOf({
    ...copy,
    destinations: [{ ...destination, webhook: { ...destination.webhook, query, headers } }],
  });
  expect(expected.sent.flat().length).toBeGreaterThan(5);
  expect(await behaviourOf(recipeSpec(name))).toEqual(expected);
  expect(metadataIn("docs/recipes", name)).toEqual(metadataIn("test/upgrade/recipes", name));
});

test.each(["discord", "discord-one-message"])("%s names this program and its version in Discord's format", async (name) => {
  const { sent } = await behaviourOf(recipeSpec(name));
  const agents = new Set(sent.flat().map((it) => it.headers["user-agent"]));
  expect(agents).toEqual(new Set([`DiscordBot (pkg:generic/signalman, ${version})`]));
});

describe.each(presetNames)("the preset %s", (name) => {
  test("is printed as a Notification that needs no preset, and continues the recipe's streams", async () => {
    const { stdout } = await runCommand(presetCommand, [name]);
    expect(await runCommand(checkCommand, ["-"], stdout)).toMatchObject({ exitCode: 0, stdout: "" });
    const { metadata, spec } = parse(stdout) as { metadata: object; spec: RecipeSpec };
    expect(spec.destinations[0].webhook).not.toHaveProperty("preset");
    expect(await behaviourOf(spec)).toEqual(await behaviourOf(recipeSpec(name)));
    expect(metadata).toEqual(metadataIn("docs/recipes", name));
  });

  test("has no placeholder and no website outside the example that a user fills in", () => {
    expect(JSON.stringify(presets[name].webhook)).not.toMatch(/YOUR|example\.|signalman\.dev/);
  });

  test("has a recipe of at most 16 lines", () => {
    const lines = readFileSync(join(root, `docs/recipes/${name}.yaml`), "utf8")
      .trimEnd()
      .split("\n");
    expect(lines).toContain(`        preset: ${name}`);
    expect(lines.length).toBeLessThanOrEqual(16);
  });
});

test.each(["slak", "Slack"])("`check` names the presets for %s", async (typed) => {
  const text = readFileSync(join(root, "docs/recipes/slack.yaml"), "utf8").replace("preset: slack", `preset: ${typed}`);
  const { exitCode, stdout } = await runCommand(checkCommand, ["-"], text);
  expect([exitCode, stdout]).toEqual([1, expect.stringContaining('Did you mean "slack"?')]);
  for (const name of presetNames) expect(stdout).toContain(name);
});

test("`check` tests a user's own body with the preset's events", async () => {
  const body = `'[{{#if app.name}}{{#each pullRequests}}{{json title}}{{/each}}{{/if}}]'`;
  const text = `${readFileSync(join(root, "docs/recipes/slack.yaml"), "utf8")}        body: ${body}\n`;
  expect((await runCommand(checkCommand, ["-"], text)).stdout).toContain("For AppDeployed with two pull requests");
});

test("`preset` lists the presets, also when one is misspelt", async () => {
  expect((await runCommand(presetCommand, [])).stdout.match(/^\S+/gm)).toEqual(presetNames);
  expect(await runCommand(presetCommand, ["PagerDuty"])).toMatchObject({ exitCode: 0 });
  const { exitCode, stderr } = await runCommand(presetCommand, ["pager-duty"]);
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining("Did you mean pagerduty? Available: slack, slack-api,")]);
});
