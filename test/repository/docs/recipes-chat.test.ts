import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { renderFollowUpBody } from "../../../src/core/message/webhook/webhook-follow-up.ts";
import type { Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { renderWebhookBody } from "../../../src/core/message/webhook/webhook-body.ts";
import { buildWebhookConfig } from "../../../src/core/notification/resolving/build-webhook-config.ts";
import type { DriftState, FailureOrigin } from "../../../src/core/verdict/failures/failure-states.ts";
import { presetNames, presets } from "../../../src/core/notification/presets/presets.ts";
import { recipe } from "../../support/samples/recipe.ts";
import { receiverMarkup } from "../../modules/webhooks/receiver-markup.ts";
import { json, ThreadUnderTest } from "../../modules/webhooks/thread-under-test.ts";
import { root } from "./markdown.ts";

const mentions = { Ada: "U1", grace: "U2", linus: "U3" };
const remembered = { id: "1", ts: "1", channel: "C1" };
const failure = { kind: "job", message: "chart requires kubeVersion: >=1.40 <2 && <@1> *a* newer agent", clusters: [] } as const;

function byAuthors(message: Message): Message {
  const authors = ["ada", "stranger", "constructor", "Grace", "ada"];
  return { ...message, pullRequests: message.pullRequests.flatMap((it) => authors.map((author) => ({ ...it, author }))) };
}

const failed = (fields: FailureOrigin & DriftState = {}) =>
  byAuthors(createSampleMessage("GitRepoFailed", { rollout: { failure: { ...failure, ...fields } } }));

/** The requests that notify people, each as compact JSON: the first post, and the reply to a message that is edited in place. */
function posts(name: string, message: Message): readonly string[] {
  const config = buildWebhookConfig({ ...recipe(name).webhook, mentions }, "fleet-default");
  const replies = config.followUp?.requests.slice(1) ?? [];
  const bodies = [
    renderWebhookBody(config, { message, stream: "" }),
    ...replies.map((request) => renderFollowUpBody(config, { request, message, stream: "", remembered })),
  ];
  return bodies.map(({ body }) => JSON.stringify(JSON.parse(body)));
}

const presetsWithMentions = presetNames.flatMap((name) => {
  const shown = receiverMarkup[name].mentions;
  return shown === null ? [] : [[name, shown] as const];
});

/** The first cells of the table in webhooks.md whose heading row begins with `heading`. */
function readFirstCells(heading: string): string {
  const paragraphs = readFileSync(join(root, "docs/reference/webhooks.md"), "utf8").split("\n\n");
  const rows = paragraphs.find((it) => it.startsWith(heading))?.split("\n") ?? [];
  return rows
    .slice(2)
    .map((it) => it.split("|")[1])
    .join();
}

test("the reference has a row for each preset", () => {
  expect(new Set(readFirstCells("| Preset | Prerequisite |").match(/[a-z-]+/g))).toEqual(new Set(presetNames));
});

test("the reference has a row for each service that supports mentions", () => {
  const listed = readFirstCells("| Service | User | Group |")
    .toLowerCase()
    .match(/[a-z-]+/g);
  expect(new Set(listed)).toEqual(new Set(presetsWithMentions.map(([name]) => presets[name].service)));
});

test.each(presetNames.filter((it) => receiverMarkup[it].mentions === null))("%s mentions nobody", (name) => {
  expect(JSON.stringify(presets[name].webhook)).not.toMatch(/\{\{[^}]*mention/);
});

describe.each(presetsWithMentions)("%s", (name, shown) => {
  test("a failure mentions each of its authors in the table once", () => {
    for (const post of posts(name, failed())) expect(post).toContain(shown);
  });

  test("it shows the app, both versions, the stage, the cause, and the pull request with its author", () => {
    for (const post of posts(name, createSampleMessage("GitRepoFailed", { target: "prod" }))) {
      expect(post).toMatch(/❌ web 2.4.0 → 2.4.1 failed in prod.*field is immutable.*Raise the memory limit.*by ada/);
      expect(post).toContain("https://github.com/acme/shop/pull/12");
    }
  });

  test("if the author is a bot, the user who merged is mentioned", () => {
    const pullRequests = failed().pullRequests.map((it) => ({ ...it, author: "renovate", mergedBy: it.author }));
    for (const post of posts(name, { ...failed(), pullRequests })) expect(post).toContain(shown);
  });

  test("a success, a pre-existing failure and a manual change mention nobody", () => {
    const messages = [
      byAuthors(createSampleMessage("GitRepoReady")),
      failed({ standingSinceMs: 1 }),
      failed({ isOnlyModified: true, isDrift: true }),
    ];
    expect(messages.flatMap((it) => posts(name, it)).join()).not.toMatch(/@U\d|<at>/);
  });
});

test.each(["discord", "discord-one-message"])("%s shows an error as Fleet wrote it", (name) => {
  const { content } = JSON.parse(posts(name, failed())[0] ?? "") as { content: string };
  expect(content).toContain("\\>=1.40 \\<2 && \\<@\u200B1\\> \\*a\\* newer agent");
});

test.each([
  ["slack", "text", "&lt;!channel&gt; @\u200Ball ](x) *a* &amp; b by ada"],
  ["mattermost", "text", "\n[&lt;!channel&gt; @\u200Ball \\](x) \\*a\\* &amp; b](https://git.example.com/a%29%20@all) by ada"],
  ["discord", "content", "\n\\<!channel\\> @\u200Ball \\](x) \\*a\\* & b by ada · [open](<https://git.example.com/a%29%20@all>)"],
  [
    "discord-one-message",
    "content",
    "\n\\<!channel\\> @\u200Ball \\](x) \\*a\\* & b by ada · [open](<https://git.example.com/a%29%20@all>)",
  ],
])("in %s, a title stays plain text", (name, field, shown) => {
  const sample = createSampleMessage("GitRepoReady");
  const typed = { title: "<!channel> @all ](x) *a* &\nb", url: "https://git.example.com/a) @all" };
  const [post = ""] = posts(name, { ...sample, pullRequests: sample.pullRequests.map((it) => ({ ...it, ...typed })) });
  expect((JSON.parse(post) as Record<string, string>)[field]).toContain(shown);
});

test.each([301, 307])("after %i from an issue that was transferred, the next failure opens another", async (status) => {
  const it = new ThreadUnderTest({ ...recipe("issue").webhook, url: "https://chat.example.com/issues" });
  it.answers.push(json(201, { number: 1 }), json(status), json(201, { number: 2 }));
  expect([await it.look("a", "failed"), await it.look("b", "ready"), await it.look("c", "failed")]).toEqual([
    ["POST /issues"],
    ["PATCH /issues/1"],
    ["POST /issues"],
  ]);
});

test.each(["/close now", " \n/close", "\u200B/close"])("md does not trigger a GitLab quick action with %j", (firstLine) => {
  const config = buildWebhookConfig({ format: "template", contentType: "text/plain", body: "{{md commitMessage}}" }, "");
  const message = { ...createSampleMessage("GitRepoReady"), commitText: { author: "", firstLine } };
  expect(renderWebhookBody(config, { message, stream: "" }).body).toMatch(/^\u200B\/close/);
});
