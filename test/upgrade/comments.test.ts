import { expect, onTestFinished, test } from "vitest";
import { commentMarker } from "../../src/core/message/comment/comment-marker.ts";
import { sampleMessage } from "../../src/core/message/sample-message.ts";
import { commitStatus } from "../../src/destinations/commit-status.ts";
import { pullRequestComment } from "../../src/destinations/pull-request-comment.ts";
import { attemptOf, destinationUnderTest, neverAborted, testInstance } from "../modules/github/destination-under-test.ts";
import { sampleRow as row } from "../support/samples/comment-row.ts";
import { sampleCommitStatus } from "../support/samples/commit-status.ts";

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

const { commit: sampleCommit } = row({});
const bodiesOf050 = {
  "one row": [
    "### ✅ shop is deployed to 3 clusters\n",
    `<sub>GitRepo fleet-default/shop · commit ${sampleCommit} · clusters 3/3 · kept up to date by Signalman</sub>`,
  ],
  "a table": [
    "### ✅ shop is deployed to dev and prod\n",
    "<details><summary>Clusters</summary>\n\n| Stage | Clusters |\n|:--|:--|\n| dev | 3/3 |\n| prod | 3/3 |\n\n</details>\n",
    `<sub>GitRepo fleet-default/shop · commit ${sampleCommit} · kept up to date by Signalman</sub>`,
  ],
};

test.each([
  ["one row", [""]],
  ["a table", ["dev", "prod"]],
] as const)(
  "a settled comment of 0.5.0 with %s, its announcement and its status are not written again",
  async (name, targets) => {
    const under = await destinationUnderTest();
    onTestFinished(() => under.close());
    const { number, title, headSha } = await under.github.shop.openPullRequest({ title: "Change" }, { file: "x" });
    const pullRequests = [{ number, title, headSha, mergeCommit: headSha, url: "https://github.com/acme/shop/pull/1" }];
    const message = sampleMessage("GitRepoReady", { commit: headSha, pullRequests });
    const attempt = attemptOf({ type: "pullRequestComment", body: "" } as const, message, { verify: true });
    const marker = (destination: string) => commentMarker({ instance: testInstance, ...attempt.rule, destination });
    const told = (open: string) => `<!-- signalman:told announcements=1 failures=26b2ad2d ${open} -->`;
    const { destination } = attempt.rule;
    const { comments, statuses } = await under
      .io({})
      .host.open({ host: "github.com", owner: "acme", name: "shop" }, neverAborted);
    for (const lines of [
      [marker(destination), told("open= since=0"), ...bodiesOf050[name]],
      [marker(`${destination}/failure`), told("open=8e26270b since=1795440613294"), "@lee ❌ shop failed"],
    ])
      await comments.create({ pullRequest: number, body: lines.join("\n"), worth: "outcome" });
    const status = { state: "success", description: "Deployed", context: "fleet", targetUrl: "" } as const;
    await statuses.write(headSha, status, { gitRepo: message.gitRepo, worth: "outcome" });
    const config = { ...sampleCommitStatus, context: "fleet", description: "Deployed" };
    const rows = () => targets.map((target) => row({ target }));

    const before = under.github.world.requests.length;
    for (let count = 0; count < 2; count += 1) {
      expect(await pullRequestComment.apply(attempt, under.io({ rows }), neverAborted)).toEqual({ kind: "delivered" });
      const outcome = await commitStatus.apply(attemptOf(config, message, { verify: true }), under.io(), neverAborted);
      expect(outcome).toEqual({ kind: "delivered" });
    }
    expect(under.github.world.requests.slice(before).filter((it) => it.method !== "GET")).toEqual([]);
  },
);
