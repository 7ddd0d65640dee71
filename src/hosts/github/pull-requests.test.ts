import { afterEach, beforeEach, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { acmeShop as repository, neverAborted as signal } from "../../../test/github/destination-under-test.ts";
import { pullRequestsOf } from "../pull-requests.ts";
import { hostThrough } from "../../../test/github/host-of.ts";

let github: GitHubUnderTest;
beforeEach(async () => {
  github = await gitHubUnderTest();
});
afterEach(async () => {
  await github.close();
  expect(github.world.violations).toEqual([]);
});

/** Merges a pull request of two commits, and returns its merge commit. */
async function merge(how: "merge" | "squash" | "rebase", body = ""): Promise<string> {
  const content = String(github.shop.pullRequests().length);
  const { number } = await github.shop.openPullRequest({ title: "Change", body }, { one: content });
  await github.shop.pushToPullRequest(number, { two: content });
  return (await github.shop.mergePullRequest(number, how)).mergeCommitSha ?? "";
}

async function revert(sha: string): Promise<string> {
  return await github.shop.git.commit({ one: sha }, { message: `Revert "Change"\n\nThis reverts commit ${sha}.` });
}

/** The range's pull requests, and then its reverts. */
async function found(base: string, head: string): Promise<string> {
  const { history } = await hostThrough(async () => github.octokit()).open(repository, signal);
  const { pullRequests, reverts } = await pullRequestsOf(history, await history.range(base, head), { branch: "main" });
  return [
    ...pullRequests.map((it) => `#${it.number}`),
    ...reverts.map((it) => `(#${it.pullRequest?.number} by ${it.byName})`),
  ].join(" ");
}

test.each(["merge", "squash", "rebase"] as const)("GitHub's Revert button, and a revert of that revert, by %s", async (how) => {
  const [change, undone, redone] = [
    await merge(how),
    await merge(how, "Reverts acme/shop#1\r\n\r\nIt broke."),
    await merge(how, "Reverts acme/shop#2"),
  ];
  expect(await found(github.first, undone)).toBe("#1 #2 (#1 by #2)");
  expect(await found(change, undone)).toBe("#2 (#1 by #2)");
  expect(await found(github.first, redone)).toBe("#1 #2 #3 (#2 by #3)");
  expect(await found(undone, redone)).toBe("#1 #3 (#2 by #3)");
});

test.each(["merge", "squash"] as const)("git revert of a pull request's %s commit, also by a short SHA", async (how) => {
  const undone = await revert((await merge(how)).slice(0, 9));
  expect(await found(github.first, undone)).toBe(`#1 (#1 by ${undone.slice(0, 7)})`);
});

test("an App is told from the user who has its name", async () => {
  github.world.account("renovate[bot]", "Bot");
  const { history } = await hostThrough(async () => github.octokit()).open(repository, signal);
  const authors = [];
  for (const author of ["renovate[bot]", "renovate"]) {
    const { number } = await github.shop.openPullRequest({ title: "Bump", author }, { one: author });
    await github.shop.mergePullRequest(number, "squash");
    const found = await history.mergedPullRequest(number);
    authors.push(`${found?.author} ${found?.isByApp}`);
  }
  expect(authors).toEqual(["renovate true", "renovate undefined"]);
});

test("a revert of one commit of two does not revert the pull request", async () => {
  expect(await found(github.first, await revert(await merge("rebase")))).toBe("#1");
});

test("texts that name nothing in this repository revert nothing", async () => {
  await merge("squash", "Reverts acme/shop#1");
  await merge("squash", "Reverts acme/other#1");
  await merge("squash", "Reverts acme/shop#99");
  await merge("squash", "Reverts acme/shop#1 in part");
  expect(await found(github.first, await revert("f".repeat(40)))).toBe("#1 #2 #3 #4");
});
