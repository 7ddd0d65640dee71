import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkCommand } from "../../../src/commands/check.ts";
import { renderCommand } from "../../../src/commands/render.ts";
import { eventTypes } from "../../../src/core/event-schema/event-types.ts";
import { root } from "./markdown.ts";
import { runCommand } from "./run-command.ts";

const recipes = globSync("docs/recipes/*.yaml", { cwd: root }).toSorted();

interface Rendered {
  readonly request: { readonly method: string; readonly url: string; readonly body: string };
}

async function rendered(file: string, event: string, ...flags: string[]): Promise<readonly Rendered[]> {
  const { stdout, exitCode } = await runCommand(renderCommand, [
    join(root, file),
    "--event",
    event,
    "--output",
    "json",
    ...flags,
  ]);
  expect(exitCode).toBe(0);
  return stdout.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line) as Rendered]));
}

/** A failure and its recovery, as events that the recipe subscribes to. */
function eventsOf(file: string): readonly [string, string] {
  const isOfApps = readFileSync(join(root, file), "utf8").includes("preset:");
  return isOfApps ? ["AppFailed", "AppRecovered"] : ["GitRepoFailed", "GitRepoReady"];
}

test("the table of recipes lists exactly the existing recipes", () => {
  const text = readFileSync(join(root, "docs/recipes/README.md"), "utf8");
  const named = [...text.matchAll(/^\| \[([^\]]+)\]\(\1\)/gm)].map(([, name]) => `docs/recipes/${name}`);
  expect(named.toSorted()).toEqual(globSync("docs/recipes/*.{yaml,yml}", { cwd: root }).toSorted());
});

test.each(recipes)("%s passes `check`", async (file) => {
  expect(await runCommand(checkCommand, [join(root, file)])).toMatchObject({ exitCode: 0, stdout: "" });
});

test.each(recipes)("%s sends valid JSON for every event", async (file) => {
  let sent = 0;
  for (const event of eventTypes) {
    for (const { request } of await rendered(file, event)) {
      expect(JSON.parse(request.body)).toBeTypeOf("object");
      sent += 1;
    }
  }
  expect(sent).toBeGreaterThan(1);
});

test.each(recipes)("%s includes the installation's name, if it has one", async (file) => {
  const [first] = await rendered(file, eventsOf(file)[1], "--name=prod-eu");
  expect(JSON.stringify(JSON.parse(first?.request.body ?? ""))).toMatch(/["*]prod-eu[:/"]/);
});

test("each recipe's messages for a failure and for the recovery", async () => {
  const told: string[] = [];
  // The others are in recipes-one-message.test.ts and test/modules/webhooks/status-recipes.test.ts.
  for (const file of recipes.filter((it) => !/one-message|issue|azure|bitbucket/.test(it))) {
    for (const event of eventsOf(file)) {
      const [first] = await rendered(file, event);
      const { method, url, body } = first?.request ?? { method: "", url: "", body: "{}" };
      told.push(`${file} ${event}\n${method} ${url}\n${JSON.stringify(JSON.parse(body))}`);
    }
  }
  expect(told.join("\n\n")).toMatchInlineSnapshot(`
    "docs/recipes/discord.yaml AppFailed
    POST ***?wait=true
    {"content":"**❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters**\\nDeployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7)\\nRaise the memory limit by ada · [open](<https://github.com/acme/shop/pull/12>)","allowed_mentions":{"parse":[]}}

    docs/recipes/discord.yaml AppRecovered
    POST ***?wait=true
    {"content":"**✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters**\\nRaise the memory limit by ada · [open](<https://github.com/acme/shop/pull/12>)","allowed_mentions":{"parse":[]}}

    docs/recipes/github-actions.yaml GitRepoFailed
     
    {}

    docs/recipes/github-actions.yaml GitRepoReady
    POST https://api.github.com/repos/acme/shop/dispatches
    {"event_type":"deployed","client_payload":{"id":"msg_0aZ3kQp7vXn1sYbR2cTdUe4fGhJ","type":"GitRepoReady","timestamp":"2026-11-23T12:01:00.000Z","stream":"Notification/fleet-default/smoke-test/actions:fleet-default/shop:","sequence":1795435207,"data":{"type":"GitRepoReady","summary":"fleet-default/shop: recovered: 4f2a91c deployed to 40/40 clusters","gitRepo":{"namespace":"fleet-default","name":"shop","uid":"5c6f0f4e-8f6e-4a55-9d6e-0d2f4f0b7c11","repo":"https://github.com/acme/shop.git","branch":"main","revision":"","owner":"acme","repository":"shop","labels":{"team":"shop"}},"commit":"4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f","commitAuthor":"Ada Lovelace","commitMessage":"Raise the memory limit (#12)","commitUrl":"https://github.com/acme/shop/commit/4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f","compareUrl":"https://github.com/acme/shop/compare/1d0c3e2f4a6b8c0d2e4f6a8b0c2d4e6f8a0b2c4d...4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f","previousCommit":"1d0c3e2f4a6b8c0d2e4f6a8b0c2d4e6f8a0b2c4d","lastDeployedCommit":"1d0c3e2f4a6b8c0d2e4f6a8b0c2d4e6f8a0b2c4d","relation":"ahead","rolledBackTo":"","rolledBackFrom":"","endsFailure":true,"rollout":{"phase":"ready","applied":true,"changed":true,"changes":{"added":[],"changed":[{"name":"shop-web","chartVersion":{"before":"1.4.0","after":"1.5.0"},"images":[{"name":"ghcr.io/acme/web","before":"2.4.0","after":"2.4.1"}],"sources":[{"name":"web","before":"6e1b8d0a3c5f7e9b2d4a6c8e0f1b3d5a7c9e2f4b","after":"c83a5f1e7b9d0c2a4e6f8b1d3c5a7e9f0b2d4c6a"}],"keepsResources":false}],"removed":[],"addedCount":0,"changedCount":1,"removedCount":0},"startedTime":"2026-11-23T12:00:00.000Z","generation":3,"forceSyncGeneration":0,"bundles":2,"clusters":{"total":40,"ready":40,"updating":0,"failed":0,"offline":0,"paused":0,"updatingNames":[],"failedNames":[],"offlineNames":[],"pausedNames":[]},"waitingFor":[],"failure":null},"target":{"name":""},"stages":[],"production":true,"cluster":null,"bundle":null,"pullRequests":[{"number":12,"title":"Raise the memory limit","url":"https://github.com/acme/shop/pull/12","headSha":"9b7d5e3c1a0f8e6d4c2b0a9f8e7d6c5b4a3f2e1d","mergeCommit":"4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f","author":"ada"}]}}}

    docs/recipes/gitlab.yaml GitRepoFailed
    POST https://gitlab.example.com/api/v4/projects/42/statuses/4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f
    {"state":"failed","ref":"main","name":"fleet/fleet-default/shop","description":"38/40 clusters ready"}

    docs/recipes/gitlab.yaml GitRepoReady
    POST https://gitlab.example.com/api/v4/projects/42/statuses/4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f
    {"state":"success","ref":"main","name":"fleet/fleet-default/shop","description":"40/40 clusters ready"}

    docs/recipes/grafana.yaml GitRepoFailed
    POST https://grafana.example.com/api/annotations
    {"time":1795435260000,"text":"fleet-default/shop: 4f2a91c failed: 2/40 clusters failed: c1, c7: shop-web: Deployment.apps \\"web\\": spec.selector: field is immutable","tags":["fleet","GitRepoFailed","fleet-default/shop"]}

    docs/recipes/grafana.yaml GitRepoReady
    POST https://grafana.example.com/api/annotations
    {"time":1795435260000,"text":"fleet-default/shop: 4f2a91c deployed to 40/40 clusters","tags":["fleet","GitRepoReady","fleet-default/shop"]}

    docs/recipes/mattermost.yaml AppFailed
    POST ***
    {"username":"Fleet","text":"**❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters**\\nDeployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7)\\n[Raise the memory limit](https://github.com/acme/shop/pull/12) by ada"}

    docs/recipes/mattermost.yaml AppRecovered
    POST ***
    {"username":"Fleet","text":"**✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters**\\n[Raise the memory limit](https://github.com/acme/shop/pull/12) by ada"}

    docs/recipes/pagerduty.yaml AppFailed
    POST https://events.pagerduty.com/v2/enqueue
    {"routing_key":"***","event_action":"trigger","dedup_key":"fleet/fleet-default/shop//shop-web","links":[{"href":"https://github.com/acme/shop/pull/12","text":"Raise the memory limit"}],"payload":{"summary":"fleet-default/shop: web 2.4.0 → 2.4.1 failed on 2 of 40 clusters: Deployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7)","severity":"error","source":"fleet-default/shop","custom_details":{"commit":"4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f","apps":[{"name":"web","namespace":"shop","bundle":"shop-web"}],"changes":[{"title":"Raise the memory limit","url":"https://github.com/acme/shop/pull/12","byline":"by ada"}]}}}

    docs/recipes/pagerduty.yaml AppRecovered
    POST https://events.pagerduty.com/v2/enqueue
    {"routing_key":"***","event_action":"resolve","dedup_key":"fleet/fleet-default/shop//shop-web","links":[{"href":"https://github.com/acme/shop/pull/12","text":"Raise the memory limit"}],"payload":{"summary":"fleet-default/shop: web 2.4.0 → 2.4.1 has recovered on 40 clusters","severity":"error","source":"fleet-default/shop","custom_details":{"commit":"4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f","apps":[{"name":"web","namespace":"shop","bundle":"shop-web"}],"changes":[{"title":"Raise the memory limit","url":"https://github.com/acme/shop/pull/12","byline":"by ada"}]}}}

    docs/recipes/slack-api.yaml AppFailed
    POST https://slack.com/api/chat.postMessage
    {"channel":"#deploys","text":"❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters · Deployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7) · Raise the memory limit by ada","mrkdwn":false,"unfurl_links":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters","style":{"bold":true}},{"type":"text","text":"\\nDeployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7)"},{"type":"text","text":"\\n"},{"type":"link","url":"https://github.com/acme/shop/pull/12","text":"Raise the memory limit"},{"type":"text","text":" by ada"}]}]}]}

    docs/recipes/slack-api.yaml AppRecovered
    POST https://slack.com/api/chat.postMessage
    {"channel":"#deploys","text":"✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters · Raise the memory limit by ada","mrkdwn":false,"unfurl_links":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters","style":{"bold":true}},{"type":"text","text":"\\n"},{"type":"link","url":"https://github.com/acme/shop/pull/12","text":"Raise the memory limit"},{"type":"text","text":" by ada"}]}]}]}

    docs/recipes/slack.yaml AppFailed
    POST ***
    {"text":"❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters · Deployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7) · Raise the memory limit by ada","mrkdwn":false,"unfurl_links":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters","style":{"bold":true}},{"type":"text","text":"\\nDeployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7)"},{"type":"text","text":"\\n"},{"type":"link","url":"https://github.com/acme/shop/pull/12","text":"Raise the memory limit"},{"type":"text","text":" by ada"}]}]}]}

    docs/recipes/slack.yaml AppRecovered
    POST ***
    {"text":"✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters · Raise the memory limit by ada","mrkdwn":false,"unfurl_links":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters","style":{"bold":true}},{"type":"text","text":"\\n"},{"type":"link","url":"https://github.com/acme/shop/pull/12","text":"Raise the memory limit"},{"type":"text","text":" by ada"}]}]}]}

    docs/recipes/teams.yaml AppFailed
    POST ***
    {"type":"message","summary":"❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters · Deployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7) · Raise the memory limit by ada","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","content":{"type":"AdaptiveCard","version":"1.4","fallbackText":"❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters · Deployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7) · Raise the memory limit by ada","body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","weight":"Bolder","text":"❌ web 2.4.0 → 2.4.1 failed on 2 of 40 clusters"}]},{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Deployment.apps \\"web\\": spec.selector: field is immutable (on c1, c7)"}]},{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Raise the memory limit","selectAction":{"type":"Action.OpenUrl","url":"https://github.com/acme/shop/pull/12"}},{"type":"TextRun","text":" by ada"}]}]}}]}

    docs/recipes/teams.yaml AppRecovered
    POST ***
    {"type":"message","summary":"✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters · Raise the memory limit by ada","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","content":{"type":"AdaptiveCard","version":"1.4","fallbackText":"✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters · Raise the memory limit by ada","body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","weight":"Bolder","text":"✅ web 2.4.0 → 2.4.1 has recovered on 40 clusters"}]},{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Raise the memory limit","selectAction":{"type":"Action.OpenUrl","url":"https://github.com/acme/shop/pull/12"}},{"type":"TextRun","text":" by ada"}]}]}}]}"
  `);
});
