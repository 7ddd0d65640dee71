import { afterEach, beforeEach, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { acmeShop as repository, neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { hostThrough } from "../../../test/modules/github/host-of.ts";

let github: GitHubUnderTest;
beforeEach(async () => {
  github = await gitHubUnderTest();
});
afterEach(async () => {
  await github.close();
  expect(github.world.violations).toEqual([]);
});

test("an App is distinguished from a user with the same name", async () => {
  github.world.account("renovate[bot]", "Bot");
  const { git } = await hostThrough(async () => github.octokit()).open(repository, signal);
  const authors = [];
  for (const author of ["renovate[bot]", "renovate"]) {
    const { number } = await github.shop.openPullRequest({ title: "Bump", author }, { one: author });
    await github.shop.mergePullRequest(number, "squash");
    const found = await git.mergedPullRequest(number);
    authors.push(`${found?.author} ${found?.isByApp}`);
  }
  expect(authors).toEqual(["renovate true", "renovate undefined"]);
});
