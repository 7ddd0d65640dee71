import { afterEach, beforeEach, expect, test } from "vitest";
import {
  attemptOf,
  type DestinationUnderTest,
  destinationUnderTest,
  neverAborted,
} from "../../test/modules/github/destination-under-test.ts";
import { sampleRow } from "../../test/support/samples/comment-row.ts";
import type { PullRequest } from "../core/git/relation.ts";
import type { CommentRow } from "../core/message/comment/comment-row.ts";
import { createSampleMessage } from "../core/message/sample-message.ts";
import { commentDestination } from "./pull-request-comment.ts";

let under: DestinationUnderTest;
let pullRequest: PullRequest;
beforeEach(async () => {
  under = await destinationUnderTest();
  const { number, title, headSha } = await under.github.shop.openPullRequest({ title: "Change" }, { file: "x" });
  pullRequest = { number, title, headSha, mergeCommit: headSha, url: "", author: "bob" };
});
afterEach(() => under.close());

const deployed = sampleRow();
const failed = sampleRow({ state: "failed", needsAnnouncement: true });
const comments = () => under.github.world.comments("acme/shop", pullRequest.number);
const mentions = () => comments().filter((it) => it.body.includes("@bob")).length;

async function show(row: CommentRow, body = ""): Promise<string> {
  const message = createSampleMessage("GitRepoReady", { pullRequests: [pullRequest] });
  const attempt = attemptOf({ type: "pullRequestComment", body } as const, message);
  return (await commentDestination.apply(attempt, under.io({ getRows: () => [row] }), neverAborted)).kind;
}

test("a comment with a custom template is announced too, and keeps its text", async () => {
  for (const row of [deployed, failed, failed]) {
    await show(row, "{{#each rows}}{{label}}{{/each}}");
    under.restart();
  }
  expect([
    mentions(),
    comments()[0]
      ?.body.replaceAll(/<!--.*-->/g, "")
      .trim(),
  ]).toEqual([1, "❌ Failed"]);
});

test("an edit that is rejected after the announcement neither repeats it nor hides the next failure", async () => {
  await show(deployed);
  under.github.world.fault({ kind: "secondaryLimit", times: 1, match: { method: "PATCH" } });
  expect([await show(failed), mentions()]).toEqual(["retry", 1]);
  expect([await show(deployed), await show(failed), comments().length]).toEqual(["delivered", "delivered", 2]);
  await show(deployed);
  await show({ ...failed, commit: "1d0c3e2" });
  expect(comments().map((it) => it.body.includes("@bob"))).toEqual([false, false, true]);
});

test("a rejected announcement is retried", async () => {
  await show(deployed);
  under.github.world.fault({ kind: "secondaryLimit", times: 1, match: { method: "POST" } });
  expect([await show(failed), mentions(), await show(failed), mentions()]).toEqual(["retry", 0, "delivered", 1]);
});

test("an announcement that somebody deleted does not come back", async () => {
  for (const row of [deployed, failed]) await show(row);
  under.github.shop.issueComments.delete(comments()[1]!.id);
  under.restart();
  await show({ ...failed, failed: 2 });
  expect(comments()).toHaveLength(1);
});

test("if the comment was deleted, the new comment reports the failure", async () => {
  await show(deployed);
  under.github.shop.issueComments.delete(comments()[0]!.id);
  await show(failed);
  await show({ ...failed, failed: 2 });
  expect([comments().length, mentions()]).toEqual([1, 0]);
});

const announced = () =>
  comments()[1]
    ?.body.replaceAll(/<!--.*-->\n?/g, "")
    .split("\n")
    .filter(Boolean)
    .slice(0, 2);
const edits = () => under.github.world.requests.filter((it) => it.method === "PATCH").length;

test.each([
  [deployed, "✅ shop is deployed to 3 clusters"],
  [sampleRow({ state: "reverted", by: "#3" }), "↩️ This change to shop was reverted on 3 clusters by #3"],
])("when the failure is resolved, the announcement shows that and mentions nobody: %#", async (row, verdict) => {
  for (const it of [deployed, failed, { ...failed, failed: 2 }, sampleRow({ state: "inProgress" })]) await show(it);
  expect(announced()?.[0]).toBe("@bob ❌ shop failed");
  await show(row);
  expect([announced(), mentions(), comments().length]).toEqual([[`**Now:** ${verdict}`, "Earlier: ❌ shop failed"], 0, 2]);
  const before = edits();
  under.restart();
  await show(row);
  expect(edits()).toBe(before);
});

test("an updated announcement does not stay green when the same failure returns", async () => {
  for (const row of [deployed, failed, deployed, failed]) await show(row);
  expect([announced()?.[0], mentions(), comments().length]).toEqual(["**Now:** ❌ shop failed", 0, 2]);
});

test("a rejected update is retried, even by a new process", async () => {
  for (const row of [deployed, failed]) await show(row);
  under.github.world.fault({ kind: "secondaryLimit", times: 1, match: { method: "PATCH" } });
  expect(await show(deployed)).toBe("retry");
  under.restart();
  expect([await show(deployed), announced()?.[0]]).toEqual(["delivered", "**Now:** ✅ shop is deployed to 3 clusters"]);
});

test("an update whose response is lost is not repeated", async () => {
  for (const row of [deployed, failed]) await show(row);
  const before = edits();
  under.github.world.fault({ kind: "resetAfter", times: 1, match: { method: "PATCH" } });
  expect(await show(deployed)).toBe("unknown");
  under.restart();
  expect([await show(deployed), edits() - before]).toEqual(["delivered", 2]);
  expect(comments().map((it) => it.body.includes("✅ shop is deployed"))).toEqual([true, true]);
});
