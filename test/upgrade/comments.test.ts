import { expect, onTestFinished, test } from "vitest";
import { commentMarker } from "../../src/core/message/comment/comment-marker.ts";
import { sampleMessage } from "../../src/core/message/sample-message.ts";
import { pullRequestComment } from "../../src/destinations/pull-request-comment.ts";
import { attemptOf, destinationUnderTest, neverAborted, testInstance } from "../modules/github/destination-under-test.ts";
import { sampleRow as row } from "../support/samples/comment-row.ts";

test.each([
  [{}, []],
  [{ ready: 2 }, ["PATCH"]],
  [{ failureMessage: "quota exceeded" }, ["PATCH"]],
  [{ state: "deployed" }, ["PATCH"]],
] as const)("a comment in the layout of build 5 of 0.1.0 is edited only for news: %j", async (news, edits) => {
  const under = await destinationUnderTest();
  onTestFinished(() => under.close());
  const { number, title, headSha } = await under.github.shop.openPullRequest({ title: "Change" }, { file: "x" });
  const message = sampleMessage("GitRepoFailed", { pullRequests: [{ number, title, headSha, mergeCommit: "", url: "" }] });
  const attempt = attemptOf({ type: "pullRequestComment", body: "" } as const, message);
  const { commit } = row({});
  const body = [
    commentMarker({ instance: testInstance, ...attempt.rule }),
    "### Deployments of this pull request\n| GitRepo | Target | State | Commit | Clusters |\n|---|---|---|---|---|",
    `| [fleet-default/shop](https://board.example.com/?app=shop) | prod | ❌ Failed | ${commit} | 3/3 |`,
    `| fleet-default/shop |  | ✅ Deployed | ${commit} | 3/3 |`,
    "\n**fleet-default/shop (prod): 1 cluster failed: c1**\n> field is immutable\n",
    "<details><summary>1 GitRepo was not changed by the latest commit</summary>\n",
    "| GitRepo | State | Commit | Clusters | Updated (UTC) |\n|---|---|---|---|---|",
    `| fleet-default/pay | ➖ No changes | ${commit} | 3/3 | 2026-11-23 12:00 |\n\n</details>`,
  ].join("\n");
  const hosted = await under.io({}).host.open({ host: "github.com", owner: "acme", name: "shop" }, neverAborted);
  await hosted.comments.create({ pullRequest: number, body, worth: "outcome" });
  const rows = [
    row({ target: "prod", state: "failed", failed: 1, failedNames: ["c1"], failureMessage: "field is immutable", ...news }),
    row({ target: "" }),
    row({ gitRepo: "fleet-default/pay", target: "", changed: false }),
  ];
  for (const verify of [true, false])
    await pullRequestComment.apply({ ...attempt, verify }, under.io({ rows: () => rows }), neverAborted);
  expect(under.github.world.requests.map((it) => it.method).filter((it) => it !== "GET")).toEqual(["POST", ...edits]);
});
