import { expect, test } from "vitest";
import type { GitQueryResult } from "./query-result.ts";
import { GitCache } from "./git-cache.ts";

const repository = { host: "github.com", owner: "acme", name: "shop" };
const rangeTo = (head: string) => ({ repository, base: "a", head, branch: "main" });
const missing = { kind: "noRepository", reason: "404" } as const;

function answerDue(git: GitCache, answer: GitQueryResult, now: number): number {
  return git.takeDue(now).map((query) => git.handleResult({ query, answer, requestedMs: now }, now)).length;
}

test("a denial is final only after an hour and about twenty queries, and causes no second wait", () => {
  const git = new GitCache();
  const forbidden = { ...missing, isForbidden: true } as const;
  let [now, count] = [0, 0];
  while (git.landings(rangeTo("b"), now) === "unknownYet") count += answerDue(git, forbidden, (now = git.nextDueMs()));
  expect([Math.floor(now / 600_000), count]).toEqual([6, 24]);
  git.landings(rangeTo("c"), now);
  answerDue(git, forbidden, now);
  expect(git.landings(rangeTo("c"), now)).toBe("unknownEver");
});

test("a repository that seemed to be missing is queried again as soon as one of its queries succeeds", () => {
  const git = new GitCache();
  git.landings(rangeTo("b"), 0);
  answerDue(git, missing, 0);
  expect([git.landings(rangeTo("b"), 0), git.nextDueMs()]).toEqual(["unknownEver", 3_600_000]);
  git.branchHead({ repository, branch: "main" }, { now: 20_000, notBeforeMs: 0 });
  answerDue(git, { kind: "head", sha: "b" }, 20_000);
  expect(git.takeDue(20_000)).toMatchObject([{ kind: "pullRequests" }]);
});
