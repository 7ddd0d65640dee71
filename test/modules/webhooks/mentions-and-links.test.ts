import { describe, expect, test } from "vitest";
import { checkCommand } from "../../../src/commands/check.ts";
import { renderCommand } from "../../../src/commands/render.ts";
import { assignWebhookId } from "../../../src/core/delivery/stream/webhook-id.ts";
import { buildTemplateContext } from "../../../src/core/message/event-document.ts";
import type { Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { renderWebhookBody } from "../../../src/core/message/webhook/webhook-body.ts";
import { setQueryParams } from "../../../src/core/message/webhook/webhook-url.ts";
import { buildWebhookConfig } from "../../../src/core/notification/resolving/build-webhook-config.ts";
import { mergeWebhook } from "../../../src/core/notification/resolving/merge-webhook.ts";
import { resolveRules } from "../../../src/core/notification/resolving/resolve.ts";
import type { WebhookSpec } from "../../../src/core/notification/schema/webhook-schema.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { gitRepo, notification } from "../notifications/make-notification.ts";
import { recipe } from "../../support/samples/recipe.ts";

const webhookOf = (preset: string, fields: WebhookSpec = {}) => ({ ...recipe(preset).webhook, ...fields });
const bodyOf = (webhook: WebhookSpec, message: Message) =>
  renderWebhookBody(buildWebhookConfig(webhook, ""), { message, stream: "" }).body;
const fileOf = (webhook: object) =>
  JSON.stringify({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name: "chat" },
    spec: { destinations: [{ name: "chat", webhook }] },
  });
const failed = createSampleMessage("AppFailed");

describe.each([
  ["slack", "S0123456789", "<!subteam^S0123456789>"],
  ["slack-one-message", "S0123456789", "<!subteam^S0123456789>"],
  ["discord", "123456789012345678", "<@&123456789012345678>"],
  ["mattermost", "on-call", " @on-call"],
])("mentionGroup in the preset %s", (preset, mentionGroup, mention) => {
  const webhook = webhookOf(preset, { mentionGroup });

  test("is mentioned for a failure, and not for a success, a warning or an edit", async () => {
    expect(await runCommand(checkCommand, ["-"], fileOf(webhook))).toMatchObject({ exitCode: 0, stdout: "" });
    expect(bodyOf(webhook, failed)).toContain(mention);
    const edited: Message = { ...failed, appUpdate: { ...failed.appUpdate!, harm: "edited" } };
    for (const message of [
      edited,
      ...(["AppDeployed", "AppWarning", "AppRecovered"] as const).map((it) => createSampleMessage(it)),
    ])
      expect(bodyOf(webhook, message)).not.toContain(mentionGroup);
  });

  test("cannot be written by a pull request's title", () => {
    const success = createSampleMessage("AppDeployed");
    const message = { ...success, pullRequests: success.pullRequests.map((it) => ({ ...it, title: `x${mention}` })) };
    const { text = "", content = "", allowed_mentions } = JSON.parse(bodyOf(webhook, message)) as Record<string, unknown>;
    expect(`${text as string}${content as string}`).not.toContain(mention);
    expect(allowed_mentions).toEqual(preset === "discord" ? { parse: [] } : undefined);
  });
});

test("Discord is allowed to mention only that role", () => {
  const body = JSON.parse(bodyOf(webhookOf("discord", { mentionGroup: "1" }), failed)) as unknown;
  expect(body).toHaveProperty("allowed_mentions", { parse: [], roles: ["1"] });
});

test.each([
  ["slack", "oncall", "Use a user group ID, such as S0123456789"],
  ["slack", "@oncall", 'Omit the leading "<@" or "@"'],
  ["slack", "S1> <!channel", "is not a valid chat ID"],
  ["discord", 123, "Put it in quotes"],
  ["teams", "oncall", "Preset teams cannot mention a group"],
])("the preset %s rejects the group %j, and gives the remedy", async (preset, mentionGroup, remedy) => {
  const { exitCode, stdout } = await runCommand(checkCommand, ["-"], fileOf({ ...webhookOf(preset), mentionGroup }));
  expect([exitCode, stdout]).toEqual([1, expect.stringContaining(remedy)]);
});

test.each([
  ["renovate[bot]", "renovate"],
  ["Renovate[BOT]", "renovate[bot]"],
  ["renovate", "renovate"],
])("%s in mentions is valid, and means the author that the host calls %s", async (login, author) => {
  const webhook = webhookOf("slack", { mentions: { [login]: "U1" } });
  expect(await runCommand(checkCommand, ["-"], fileOf(webhook))).toMatchObject({ exitCode: 0, stdout: "" });
  expect(bodyOf(webhook, { ...failed, pullRequests: failed.pullRequests.map((it) => ({ ...it, author })) })).toContain("<@U1>");
});

describe("query", () => {
  test.each([
    ["", "?wait=true"],
    ["?wait=true", "?wait=true"],
    ["?wait=false&thread_id=7", "?thread_id=7&wait=true"],
    ["?sig=a%2Fb+c", "?sig=a%2Fb+c&wait=true"],
  ])("Discord's URL with %j gets %j", (own, sent) => {
    const config = buildWebhookConfig(webhookOf("discord"), "");
    expect(setQueryParams(`https://discord.example/hook${own}`, config)).toBe(`https://discord.example/hook${sent}`);
  });

  test("an override that changes it inherits no URL from a Secret", () => {
    expect(mergeWebhook(webhookOf("discord"), { query: { wait: "true" } })).toHaveProperty("urlSecretRef");
    expect(mergeWebhook(webhookOf("discord"), { query: { thread_id: "7" } })).not.toHaveProperty("urlSecretRef");
  });
});

describe("the link to the board", () => {
  const boardUrl = "https://example.com/";
  const ruleOf = (webhook: object, others: readonly object[]) => {
    const targets = [{ name: "prod", match: { clusterGroup: "prod" }, destinations: [{ name: "chat", webhook }] }];
    const all = [
      notification(JSON.stringify({ targets })),
      ...others.map((it) => notification(JSON.stringify(it), { name: "other" })),
    ];
    return resolveRules(all, { boardUrl })
      .getRules(gitRepo())
      .rules.find((it) => it.destination === "chat")!;
  };
  const history = { destinations: [{ name: "history", history: {} }] };

  test("needs a history of the GitRepo, under any target", () => {
    expect([ruleOf(webhookOf("slack"), []).boardUrl, ruleOf(webhookOf("slack"), [history]).boardUrl]).toEqual([
      undefined,
      boardUrl,
    ]);
  });

  test("gives a message a new id only if it can change the body", () => {
    const idsOf = (webhook: object) => new Set([[], [history]].map((it) => assignWebhookId(failed, "", ruleOf(webhook, it)).id));
    expect([idsOf(webhookOf("slack")).size, idsOf({ url: "https://receiver.example.com" }).size]).toEqual([2, 1]);
  });

  test.each([
    ["AppDeployed", "?app=fleet-default%2Fshop&bundle=shop-web"],
    ["GitRepoFailed", "?app=fleet-default%2Fshop"],
  ] as const)("is a field of templates for %s", (event, query) => {
    expect(buildTemplateContext({ ...createSampleMessage(event), boardUrl }, "").boardUrl).toBe(boardUrl + query);
    expect(buildTemplateContext(createSampleMessage(event), "").boardUrl).toBe("");
  });

  test("is in a warning too, and `render` shows it", async () => {
    const { stdout } = await runCommand(
      renderCommand,
      ["-", "--event=AppWarning", `--board-url=${boardUrl}`],
      fileOf(webhookOf("slack")),
    );
    expect(stdout).toMatch(/"url": ?"https:\/\/example.com\/\?app=[^"]+&bundle=/);
  });
});
