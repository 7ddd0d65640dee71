import { tableRows } from "../../../simulator/world/comment-table.ts";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { buildCommentRows } from "../../../src/core/reports/comments/comment-rows.ts";
import { buildMessageRow } from "../../../src/core/reports/comments/rollout-row.ts";
import { emptyLedger } from "../../../src/core/pull-requests/ledger.ts";
import { sampleEntry } from "../../support/samples/landings.ts";
import { type DeliveryState, newDeliveryState, openStream } from "../../../src/core/delivery/stream/state.ts";
import type { StreamState } from "../../../src/core/delivery/stream/stream.ts";
import type { PullRequest } from "../../../src/core/git/relation.ts";
import type { Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { commentDestination } from "../../../src/destinations/pull-request-comment.ts";
import { attemptOf, type DestinationUnderTest, destinationUnderTest, neverAborted } from "./destination-under-test.ts";
import { changeStream } from "../../../src/core/delivery/stream/change.ts";
import { markHeadSending } from "../../../src/core/delivery/stream/queue-head.ts";

let under: DestinationUnderTest;
let state: DeliveryState;
let pullRequest: PullRequest;
beforeEach(async () => {
  under = await destinationUnderTest();
  state = newDeliveryState("");
  const { shop } = under.github;
  const { number, title } = await shop.openPullRequest({ title: "Change" }, { file: "x" });
  const { headSha, mergeCommitSha } = await shop.mergePullRequest(number, "squash");
  pullRequest = { number, headSha, mergeCommit: mergeCommitSha ?? "", title, url: "" };
});
afterEach(async () => {
  await under.close();
  expect(under.github.world.violations).toEqual([]);
});

interface Report {
  readonly stream: StreamState;
  readonly message: Message;
}

/** A GitRepo of acme/shop, and its message about the pull request's merge commit. */
function gitRepo(name: string, event: Message["event"] = "GitRepoReady"): Report {
  const notification = { kind: "Notification", namespace: "fleet-default", name: "n" } as const;
  const identity = {
    notification,
    destination: "pr",
    gitRepoNamespace: "fleet-default",
    gitRepoName: name,
    target: "",
    subject: "",
  };
  const opened = openStream(state, identity);
  const repo = "https://github.com/acme/shop";
  const stream = Object.assign(opened, { destinationType: "pullRequestComment", repo });
  const sample = createSampleMessage(event, { target: "", commit: pullRequest.mergeCommit, pullRequests: [pullRequest] });
  const { ready, total } = sample.rollout.clusters;
  const status = event === "GitRepoReady" ? "deployed" : "failed";
  const entry = sampleEntry(pullRequest.number, { status, commit: pullRequest.mergeCommit, ready, total });
  changeStream(stream, { ledger: { ...emptyLedger, entries: [entry] } });
  return { stream, message: { ...sample, gitRepo: { ...sample.gitRepo, namespace: "fleet-default", name } } };
}

async function sendReport({ stream, message }: Report): Promise<void> {
  const io = under.io({
    getRows: () => buildCommentRows(state, { stream, message, pullRequest }),
  });
  expect(await commentDestination.apply(attemptOf({ type: "pullRequestComment", body: "" }, message), io, neverAborted)).toEqual({
    kind: "delivered",
  });
  changeStream(stream, { row: buildMessageRow(message) });
}

/** "GitRepo state" of every row of every comment. */
function shown(): string[][] {
  const comments = under.github.world.comments("acme/shop", pullRequest.number);
  return comments.map((it) => tableRows(it.body).map((row) => `${row.gitRepo} ${row.state}`));
}

describe("two GitRepos of one repository share one comment, with a row each", () => {
  test("one after the other, regardless of which edits it", async () => {
    await sendReport(gitRepo("shop"));
    const pay = gitRepo("pay", "GitRepoFailed");
    await sendReport(pay);
    expect(shown()).toEqual([["fleet-default/pay ❌ Failed", "fleet-default/shop ✅ Deployed"]]);
    await sendReport({ ...pay, message: gitRepo("pay").message });
    expect(shown()).toEqual([["fleet-default/pay ✅ Deployed", "fleet-default/shop ✅ Deployed"]]);
  });

  test("both at once: neither creates its own comment, and neither reverts the other's row", async () => {
    const both = [gitRepo("shop"), gitRepo("pay")];
    for (const { stream, message } of both) {
      changeStream(stream, { queue: [message] });
      markHeadSending(stream, 0);
    }
    await Promise.all(both.map(sendReport));
    expect(shown()).toEqual([["fleet-default/pay ✅ Deployed", "fleet-default/shop ✅ Deployed"]]);
    expect(under.github.world.requests.filter((it) => it.method !== "GET")).toHaveLength(1);
  });
});
