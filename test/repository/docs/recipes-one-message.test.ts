import { join } from "node:path";
import type { paths } from "@octokit/openapi-types";
import type {
  ChatPostMessageArguments,
  ChatPostMessageResponse,
  ChatUpdateArguments,
  RichTextBlock,
  RichTextElement,
} from "@slack/web-api";
import type {
  APIMessage,
  RESTPatchAPIWebhookWithTokenMessageJSONBody,
  RESTPostAPIWebhookWithTokenJSONBody,
} from "discord-api-types/v10";
import type { CreateIssueCommentOption, CreateIssueOption, EditIssueOption, Issue } from "gitea-js";
import { expect, test } from "vitest";
import { renderCommand } from "../../../src/commands/render.ts";

import { applyPreset } from "../../../src/core/notification/schema/apply-preset.ts";
import { recipe } from "../../support/samples/recipe.ts";
import { root } from "./markdown.ts";
import { runCommand } from "./run-command.ts";

// Each expected body has the type that the receiver's vendor publishes, so `npm run lint` checks the recipes against those types.

async function requestsOf(name: string, event: string): Promise<readonly unknown[]> {
  const { stdout } = await runCommand(renderCommand, [
    join(root, `docs/recipes/${name}.yaml`),
    "--event",
    event,
    "--output",
    "json",
  ]);
  const lines = stdout.trim().split("\n");
  const requests = lines.map((it) => (JSON.parse(it) as { request: { method: string; url: string; body: string } }).request);
  return requests.map(({ method, url, body }) => [`${method} ${url}`, JSON.parse(body) as unknown]);
}

/** `remember` for these fields of the response, each under its own name. */
const fieldsOf = (names: readonly string[]) => Object.fromEntries(names.map((it) => [it, `answer.${it}`]));
const failed = expect.stringMatching(/^fleet-default\/shop: web 2.4.0 → 2.4.1 failed on /) as string;
const headline = "❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters";
const cause = 'Deployment.apps "web": spec.selector: field is immutable (on c1, c7)';
const [title, url] = ["Raise the memory limit", "https://github.com/acme/shop/pull/12"];

test("Slack: a post, an edit, and for a failure a reply in the channel", async () => {
  const [channel, ts, text] = ["remembered-channel", "remembered-ts", `${headline} · ${cause} · ${title} by ada`];
  const elements: RichTextElement[] = [
    { type: "text", text: headline, style: { bold: true } },
    { type: "text", text: `\n${cause}` },
    { type: "text", text: "\n" },
    { type: "link", url, text: title },
    { type: "text", text: " by ada" },
  ];
  const blocks = [{ type: "rich_text", elements: [{ type: "rich_text_section", elements }] } satisfies RichTextBlock];
  const post = { text, blocks, mrkdwn: false, unfurl_links: false };
  const reply = { channel, thread_ts: ts, reply_broadcast: true, ...post } satisfies ChatPostMessageArguments;
  expect(await requestsOf("slack-one-message", "AppFailed")).toEqual([
    ["POST https://slack.com/api/chat.postMessage", { channel: "#deploys", ...post } satisfies ChatPostMessageArguments],
    ["POST https://slack.com/api/chat.update", { channel, ts, text, blocks } satisfies ChatUpdateArguments],
    ["POST https://slack.com/api/chat.postMessage", reply],
  ]);
  expect(await requestsOf("slack-one-message", "AppDeployed")).toHaveLength(2);
  expect(applyPreset(recipe("slack-one-message").webhook).remember).toEqual(
    fieldsOf(["channel", "ts"] satisfies (keyof ChatPostMessageResponse)[]),
  );
});

test("Discord: a post, an edit, and for a failure another post", async () => {
  type Both = RESTPostAPIWebhookWithTokenJSONBody & RESTPatchAPIWebhookWithTokenMessageJSONBody;
  const body = {
    content: `**${headline}**\n${cause}\n${title} by ada · [open](<${url}>)`,
    allowed_mentions: { parse: [] },
  } satisfies Both;
  expect(await requestsOf("discord-one-message", "AppFailed")).toEqual([
    ["POST ***?wait=true", body],
    ["PATCH ***/messages/remembered-id?wait=true", body],
    ["POST ***?wait=true", body],
  ]);
  expect(await requestsOf("discord-one-message", "AppDeployed")).toHaveLength(2);
  expect(applyPreset(recipe("discord-one-message").webhook).remember).toEqual(fieldsOf(["id"] satisfies (keyof APIMessage)[]));
});

// @mattermost/types cannot be installed together with TypeScript 7.
test("Mattermost: a post, an edit, and for a failure a reply", async () => {
  const message = `**${headline}**\n${cause}\n[${title}](${url}) by ada`;
  const posts = "https://mattermost.example.com/api/v4/posts";
  expect(await requestsOf("mattermost-one-message", "AppFailed")).toEqual([
    [`POST ${posts}`, { channel_id: "YOUR-CHANNEL-ID", message }],
    [`PUT ${posts}/remembered-id/patch`, { message }],
    [`POST ${posts}`, { channel_id: "remembered-channel", root_id: "remembered-id", message }],
  ]);
  expect(await requestsOf("mattermost-one-message", "AppDeployed")).toHaveLength(2);
});

type Issues = "/repos/{owner}/{repo}/issues";
type BodyOf<Operation extends { requestBody?: { content: { "application/json": unknown } } }> = NonNullable<
  Operation["requestBody"]
>["content"]["application/json"];
type Opening = CreateIssueOption & BodyOf<paths[Issues]["post"]>;
type Change = EditIssueOption & BodyOf<paths[`${Issues}/{issue_number}`]["patch"]>;
type Comment = CreateIssueCommentOption & BodyOf<paths[`${Issues}/{issue_number}/comments`]["post"]>;

/** Before a recovery, `render` opens the issue with a failure of its own. */
const trial = { title: "❌ web 2.4.0 → 2.4.1 failed", body: expect.stringContaining("This is only a test.") as string };

test.each([
  ["AppFailed", "open", failed, { title: headline, body: failed }],
  ["AppRecovered", "closed", expect.stringContaining("has recovered") as string, trial],
] as const)("an issue on Gitea or GitHub: after %s it is %s", async (event, state, body, opening) => {
  const issues = "https://gitea.example.com/api/v1/repos/acme/operations/issues";
  expect(await requestsOf("issue", event)).toEqual([
    [`POST ${issues}`, opening satisfies Opening],
    [`PATCH ${issues}/remembered-number`, { state } satisfies Change],
    [`POST ${issues}/remembered-number/comments`, { body } satisfies Comment],
  ]);
  expect(applyPreset(recipe("issue").webhook).remember).toEqual(fieldsOf(["number"] satisfies (keyof Issue)[]));
});

test("the issue describes what changed", async () => {
  const [[, { body }]] = (await requestsOf("issue", "AppFailed")) as [[string, { body: string }]];
  expect(body.split("\n").slice(1)).toEqual(["", `- [${title}](${url}) by ada`]);
});
