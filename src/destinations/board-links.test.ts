import { expect, test } from "vitest";
import { attemptOf, destinationUnderTest, neverAborted } from "../../test/modules/github/destination-under-test.ts";
import { gitRepo, notification } from "../../test/modules/notifications/make-notification.ts";
import { sampleCommitStatus } from "../../test/support/samples/commit-status.ts";
import { parseBoardAddress } from "../commands/board/address.ts";
import { buildCommentRows } from "../core/reports/comments/comment-rows.ts";
import { changeStream } from "../core/delivery/stream/change.ts";
import { newDeliveryState, openStream } from "../core/delivery/stream/state.ts";
import { buildBoardLink } from "../core/message/links/board-link.ts";
import { formatCommentBody } from "../core/message/comment/comment.ts";
import { createSampleMessage } from "../core/message/sample-message.ts";
import { resolveRules } from "../core/notification/resolving/resolve.ts";
import { checkRunDestination } from "../hosts/github/check-run.ts";
import { commitStatusDestination } from "./commit-status.ts";

const boardUrl = "https://example.com/board";
const stages = `
destinations: [{ name: pr, github: { pullRequestComment: {} } }]
targets:
- { name: staging, match: { clusterGroup: staging } }
- { name: prod, match: { clusterGroup: prod }, destinations: [{ name: history, history: {} }] }
`;
const { rules } = resolveRules([notification(stages)], { boardUrl }).getRules(gitRepo());
const ruleOf = (target: string) => rules.find((it) => it.destination === "pr" && it.target === target)!;

test("the board reads a link back, and no name can end it early in Markdown", () => {
  const place = { gitRepo: "fleet-default/shop", target: "a) | [b](c & d", commit: "abc" };
  const link = buildBoardLink({ boardUrl: "https://example.com/a(b)" }, place);
  expect(link).toMatch(/^https:\/\/example\.com\/a%28b%29\/\?[^\s()|]+$/);
  expect(parseBoardAddress(new URL(link).searchParams)).toEqual({ app: place.gitRepo, target: place.target, commit: "abc" });
});

test("a comment's row links to its rollout, but only if its target has a history", () => {
  const bodyOf = (target: string) => {
    const [state, rule] = [newDeliveryState(""), ruleOf(target)];
    const identity = { ...rule, gitRepoNamespace: "fleet-default", gitRepoName: "shop", subject: "" };
    const stream = openStream(state, identity);
    changeStream(stream, { rule });
    const message = createSampleMessage("GitRepoReady", { commit: "abc", target });
    const rows = buildCommentRows(state, { stream, message, pullRequest: message.pullRequests[0]! });
    return formatCommentBody({ marker: "", rows });
  };
  expect(bodyOf("prod")).toContain(
    `GitRepo [fleet-default/shop](${boardUrl}/?app=fleet-default%2Fshop&target=prod&commit=abc) ·`,
  );
  expect(bodyOf("staging")).toContain("is deployed");
  expect(bodyOf("staging")).not.toMatch(/Details|example\.com\/board/);
});

test("a status and a check run link to their rollout, unless they have a link of their own", async () => {
  const under = await destinationUnderTest({ asApp: true });
  const commit = await under.github.shop.git.commit({ "fleet.yaml": "two" }, { message: "Second" });
  const message = createSampleMessage("GitRepoReady", {
    commit,
    target: "",
    pullRequests: [],
    createdMs: under.github.world.now(),
  });
  for (const written of [{ targetUrl: "" }, { targetUrl: "https://own.example" }, { group: "repository" }] as const) {
    const config = { ...sampleCommitStatus, ...written };
    await commitStatusDestination.apply(
      attemptOf(config, message, { rule: { ...ruleOf("prod"), config } }),
      under.io(),
      neverAborted,
    );
  }
  const run = attemptOf({ type: "checkRun", detailsUrl: "" } as const, message, { rule: ruleOf("prod") });
  await checkRunDestination.apply(run, under.io(), neverAborted);
  const link = `${boardUrl}/?app=fleet-default%2Fshop&commit=${commit}`;
  const { world } = under.github;
  expect(world.statuses("acme/shop", commit).map((it) => it.targetUrl)).toEqual([`${boardUrl}/`, "https://own.example", link]);
  expect(JSON.stringify(under.github.shop.checkRuns.list(commit))).toContain(link);
  await under.close();
});
