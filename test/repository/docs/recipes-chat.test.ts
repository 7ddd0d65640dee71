import { describe, expect, test } from "vitest";
import { renderFollowUpBody } from "../../../src/core/message/webhook/webhook-follow-up.ts";
import type { Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { renderWebhookBody } from "../../../src/core/message/webhook/webhook-body.ts";
import { buildWebhookConfig } from "../../../src/core/notification/resolving/build-webhook-config.ts";
import type { DriftState, FailureOrigin } from "../../../src/core/verdict/failures/failure-states.ts";
import { recipe } from "../../support/samples/recipe.ts";
import { json, ThreadUnderTest } from "../../modules/webhooks/thread-under-test.ts";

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

describe.each([
  ["slack", '{"type":"mrkdwn","text":"<@U1> <@U2> "}'],
  ["slack-api", '{"type":"mrkdwn","text":"<@U1> <@U2> "}'],
  ["slack-one-message", '{"type":"mrkdwn","text":"<@U1> <@U2> "}'],
  ["discord", ' <@U1> <@U2>","allowed_mentions":{"parse":[],"users":["U1","U2"]}'],
  ["discord-one-message", '"allowed_mentions":{"parse":[],"users":["U1","U2"]}'],
  ["mattermost", ' @U1 @U2"'],
  ["mattermost-one-message", ' @U1 @U2"'],
  ["teams", '{"type":"mention","text":"<at>Grace</at>","mentioned":{"id":"U2","name":"Grace"}}]'],
])("%s", (name, shown) => {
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

test.each([
  "discord",
  "discord-one-message",
  "issue",
  "mattermost",
  "mattermost-one-message",
  "slack",
  "slack-api",
  "slack-one-message",
  "teams",
])("in %s, a title keeps its zero-width joiners, and loses its bidirectional control characters", (name) => {
  const title = "👩\u200D🚀 نسخه\u200Cها";
  const pullRequests = failed().pullRequests.map((it) => ({ ...it, title: `\u202E${title}\u2066` }));
  const sent = posts(name, { ...failed(), pullRequests }).join();
  expect(sent).toContain(title);
  expect(sent).not.toMatch(/[\u202E\u2066]/);
});

test.each([301, 307])("after %i from a transferred issue, the next failure opens a new issue", async (status) => {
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
