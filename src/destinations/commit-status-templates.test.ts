import { afterEach, beforeEach, expect, test } from "vitest";
import { sampleCommitStatus } from "../../test/support/samples/commit-status.ts";
import {
  attemptOf,
  destinationUnderTest,
  neverAborted,
  type DestinationUnderTest,
} from "../../test/modules/github/destination-under-test.ts";
import type { Message } from "../core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../core/message/sample-message.ts";
import type { CommitStatusConfig } from "../core/notification/rule.ts";
import { countCodePoints } from "../core/text/truncate.ts";
import { commitStatusDestination } from "./commit-status.ts";

let under: DestinationUnderTest;
let commit = "";
beforeEach(async () => {
  under = await destinationUnderTest();
  commit = await under.github.shop.git.commit({ "fleet.yaml": "two" }, { message: "Second" });
});
afterEach(async () => {
  await under.close();
  expect(under.github.world.violations).toEqual([]);
});

async function apply(targetUrl: string, { verify = false, ...changes }: SampleOverrides & { verify?: boolean } = {}) {
  return await applyWith({ targetUrl }, { message: messageOf("GitRepoReady", changes), verify });
}
const messageOf = (event: Message["event"], changes: SampleOverrides = {}) => {
  return createSampleMessage(event, { commit, epoch: 0, pullRequests: [], createdMs: under.github.world.now(), ...changes });
};
async function applyWith(
  written: Partial<CommitStatusConfig>,
  { message, verify = false }: { message: Message; verify?: boolean },
) {
  return await commitStatusDestination.apply(
    attemptOf({ ...sampleCommitStatus, ...written }, message, { verify }),
    under.io(),
    neverAborted,
  );
}
const urls = () => under.github.world.statuses("acme/shop", commit).map((it) => it.targetUrl);

test("a status links to targetUrl; inserted values are percent-encoded", async () => {
  expect(await apply("https://x.example/{{gitRepo.name}}?commit={{commit}}&target={{target.name}}", { target: "a&b/c" })).toEqual(
    {
      kind: "delivered",
    },
  );
  expect(urls()).toEqual([`https://x.example/shop?commit=${commit}&target=a%26b%2Fc`]);
});

test("an emoji, which GitHub rejects in a description, does not prevent the status", async () => {
  const failure = { kind: "job", message: "🚨 set image.tag", clusters: [] } as const;
  const outcomes = [
    await applyWith({}, { message: messageOf("GitRepoFailed", { rollout: { failure } }) }),
    await applyWith({ description: "🚀 {{status.state}}" }, { message: messageOf("GitRepoReady") }),
  ];
  expect(outcomes).toEqual([{ kind: "delivered" }, { kind: "delivered" }]);
  const shown = under.github.world.statuses("acme/shop", commit).map((it) => it.description);
  expect(shown).toEqual(["success", "Fleet could not apply this commit: set image.tag"]);
});

const pullRequestAt = (url: string) => ({ number: 7, title: "", url, mergeCommit: commit, headSha: "" });

test.each([
  ["https://github.com/acme/shop/pull/7", /^https:\/\/github\.com\/acme\/shop\/pull\/7$/],
  ["", /^https:\/\/github\.com\/acme\/shop\/commit\/[0-9a-f]{40}$/],
  ["javascript:alert(1)", /\/commit\//],
])("without targetUrl or a board, a status links to its pull request at %j, or else to its commit", async (url, link) => {
  await apply("", { pullRequests: [pullRequestAt(url)] });
  expect(urls()).toEqual([expect.stringMatching(link)]);
});

test("a status is not posted again only because its pull request has become known", async () => {
  await apply("");
  under.restart();
  await apply("", { pullRequests: [pullRequestAt("https://github.com/acme/shop/pull/7")], verify: true });
  expect(urls()).toEqual([`https://github.com/acme/shop/commit/${commit}`]);
});

test("the same status with the same targetUrl is not posted again after a restart or a lost response; with another one it is", async () => {
  await apply("https://x.example/{{commit}}");
  under.restart();
  await apply("https://x.example/{{commit}}", { verify: true });
  expect(urls()).toEqual([`https://x.example/${commit}`]);
  under.restart();
  await apply("https://y.example/{{commit}}", { verify: true });
  expect(urls()).toEqual([`https://y.example/${commit}`, `https://x.example/${commit}`]);
});

test("if an inserted value would redirect targetUrl, the message is parked and nothing is posted", async () => {
  expect(await apply("https://x.example/{{target.name}}/y", { target: ".." })).toEqual({
    kind: "park",
    code: "TemplateFailed",
    reason: expect.stringContaining('a segment of the path is "." or ".."') as string,
  });
  expect(urls()).toEqual([]);
});

/** `context · state description`, newest first. */
const shown = () => under.github.world.statuses("acme/shop", commit).map((it) => `${it.context} · ${it.state} ${it.description}`);

test("context and description are configurable; a description can use the default text", async () => {
  const written = {
    context: "deploy/{{target.name}}/{{gitRepo.name}}",
    description: "{{#if rollout.failure}}Broken. {{/if}}{{status.description}} ({{short commit}}, {{status.state}})",
  };
  await applyWith(written, { message: messageOf("GitRepoReady", { target: "prod" }) });
  expect(shown()).toEqual([`deploy/prod/shop · success Deployed to 40/40 clusters (${commit.slice(0, 7)}, success)`]);
});

test("a description is one line of at most 140 code points, whatever is inserted", async () => {
  const gitRepo = { ...createSampleMessage("GitRepoReady").gitRepo, branch: "a\r\nX-Evil: 1\u202e".repeat(20) };
  await applyWith({ description: "🚀 {{gitRepo.branch}}" }, { message: messageOf("GitRepoReady", { gitRepo }) });
  const [description = ""] = under.github.world.statuses("acme/shop", commit).map((it) => it.description ?? "");
  expect(countCodePoints(description)).toBe(140);
  expect(description).not.toMatch(/[\r\n\u202e]/);
});

test("after a rollback the description of the older commit is about the older one", async () => {
  const older = under.github.first;
  const message = messageOf("GitRepoRolledBack", { rolledBackTo: older });
  await applyWith({ description: "{{type}} {{short commit}}" }, { message });
  const of = (sha: string) => under.github.world.statuses("acme/shop", sha).map((it) => it.description);
  expect(of(commit)).toEqual([`GitRepoRolledBack ${commit.slice(0, 7)}`]);
  expect(of(older)).toEqual([`GitRepoReady ${older.slice(0, 7)}`]);
});

test("a commit that shares another commit's outcome keeps the default text", async () => {
  const commitResults = [{ commit: under.github.first, result: "deployed" }] as const;
  await applyWith({ description: "{{short commit}} runs" }, { message: messageOf("GitRepoReady", { commitResults }) });
  const [status] = under.github.world.statuses("acme/shop", under.github.first);
  expect(status?.description).toBe(`Deployed with ${commit.slice(0, 7)} to 40/40 clusters`);
});

test("a context that comes out empty, or as a template, parks the message", async () => {
  const parked = { kind: "park", code: "TemplateFailed", reason: "The template in commitStatus.context produces an empty name" };
  const message = messageOf("GitRepoReady");
  expect(await applyWith({ context: "{{target.name}}" }, { message })).toEqual(parked);
  expect(await applyWith({ context: '{{"{{x}}"}}' }, { message })).toEqual(parked);
  expect(shown()).toEqual([]);
});
