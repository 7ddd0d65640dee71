import { describe, expect, test } from "vitest";
import { limits } from "../limits.ts";
import type { GitQueryResult } from "./query-result.ts";
import { GitCache, branchHeadIntervalMs } from "./git-cache.ts";

const repository = { host: "github.com", owner: "acme", name: "shop" };
const pair = { repository, base: "a", head: "b" };

/** Sends a query, handles the given result, and returns the cache. */
function answered(answer: GitQueryResult, now = 0): GitCache {
  const history = new GitCache();
  history.relation(pair, now);
  for (const query of history.takeDue(now)) history.handleResult({ query, answer, requestedMs: now }, now);
  return history;
}

describe("GitCache", () => {
  test("sends one query for each distinct pair, however many streams wait for it", () => {
    const history = new GitCache();
    for (let stream = 0; stream < 5; stream += 1) expect(history.relation(pair, 0)).toBe("unknownYet");
    expect(history.takeDue(0)).toHaveLength(1);
    expect(history.takeDue(0)).toHaveLength(0);
  });

  test("a relation is queried once, and then cached permanently in both directions", () => {
    const history = answered({ kind: "relation", relation: "ahead", commits: [] });
    expect(history.relation(pair, 1e12)).toBe("ahead");
    expect(history.relation({ repository, base: "b", head: "a" }, 1e12)).toBe("behind");
    expect(history.takeDue(1e12)).toEqual([]);
  });

  test("each branch queries a range's pull requests, but a pinned GitRepo uses any cached result", () => {
    const history = new GitCache();
    history.landings({ ...pair, branch: "staging" }, 0);
    const answer = { kind: "pullRequests", landings: [], root: "a", commits: [] } as const;
    for (const query of history.takeDue(0)) history.handleResult({ query, answer, requestedMs: 0 }, 0);
    expect(["staging", "", "production"].map((branch) => history.landings({ ...pair, branch }, 0))).toMatchObject([
      { root: "a" },
      { root: "a" },
      "unknownYet",
    ]);
  });

  test("push events fill the same graph, so no query is needed", () => {
    const history = new GitCache();
    history.addCommits(repository, [{ sha: "b", parents: ["a"] }]);
    expect(history.relation({ ...pair, repository: { ...repository, owner: "ACME" } }, 0)).toBe("ahead");
  });

  test("a commit that is not found on GitHub is unknownYet for 5 min, then unknownEver, and is queried hourly", () => {
    const history = answered({ kind: "commitNotKnown" });
    expect(history.relation(pair, 0)).toBe("unknownYet");
    let now = 0;
    for (; now < limits.commitUnknownForNowMs; now = history.nextDueMs()) {
      for (const query of history.takeDue(now))
        history.handleResult({ query, answer: { kind: "commitNotKnown" }, requestedMs: now }, now);
    }
    for (const query of history.takeDue(now))
      history.handleResult({ query, answer: { kind: "commitNotKnown" }, requestedMs: now }, now);
    expect(history.relation(pair, now)).toBe("unknownEver");
    expect(history.nextDueMs()).toBe(now + limits.queryAgainMs);
  });

  test("a repository that is not on GitHub is unknownEver immediately, until an installation is added", () => {
    const history = answered({ kind: "noRepository", reason: "not installed" });
    expect(history.relation(pair, 1)).toBe("unknownEver");
    history.retryFailed(2);
    expect(history.takeDue(2)).toHaveLength(1);
  });

  test.each<GitQueryResult>([
    { kind: "noRepository", reason: "not installed" },
    { kind: "commitNotKnown" },
    { kind: "unavailable", retryAtMs: 0, reason: "down for days" },
  ])("an unresolved query is repeated while it is needed, and dropped an hour later: $kind", (answer) => {
    const history = new GitCache();
    /** Counts the queries until `endMs`. With `isWanted`, the pair is read at each wake-up, as a waiting GitRepo does. */
    const askedUntil = (endMs: number, isWanted: boolean) => {
      let asked = 0;
      for (let now = history.nextDueMs(); now <= endMs; now = history.nextDueMs()) {
        for (const query of history.takeDue(now)) {
          asked += 1;
          const isToLook = history.handleResult({ query, answer, requestedMs: now }, now + 100);
          if (isWanted && isToLook) history.relation(pair, now + 100);
        }
      }
      return asked;
    };
    history.relation(pair, 0);
    const dayMs = 24 * limits.queryAgainMs;
    expect(askedUntil(dayMs, true)).toBeGreaterThanOrEqual(24);
    expect(askedUntil(dayMs + 2 * limits.queryAgainMs, false)).toBeGreaterThan(0);
    expect(history.nextDueMs()).toBe(Infinity);
    expect(history.relation(pair, 2 * dayMs)).toBe("unknownYet");
    expect(history.takeDue(2 * dayMs)).toHaveLength(1);
  });

  test("an inconclusive result rarely causes new evaluations: a repository may have a thousand GitRepos", () => {
    const history = new GitCache();
    history.relation(pair, 0);
    let looks = 0;
    let answers = 0;
    for (let now = 0; now < 3 * limits.queryAgainMs; now = history.nextDueMs()) {
      for (const query of history.takeDue(now)) {
        answers += 1;
        if (
          !history.handleResult({ query, answer: { kind: "unavailable", retryAtMs: 0, reason: "down" }, requestedMs: now }, now)
        )
          continue;
        looks += 1;
        history.relation(pair, now);
      }
    }
    expect([answers, looks]).toEqual([44, 7]);
  });

  test("a query that waits behind others for hours while GitHub hangs is not dropped", () => {
    const history = new GitCache();
    history.relation(pair, 0);
    const answer: GitQueryResult = { kind: "unavailable", retryAtMs: 0, reason: "down" };
    for (const query of history.takeDue(0)) expect(history.handleResult({ query, answer, requestedMs: 0 }, 100)).toBe(false);
    expect(history.takeDue(3 * limits.queryAgainMs)).toHaveLength(1);
  });

  test("if the API is down, the query is retried with backoff, and not before the time that GitHub specified", () => {
    const history = answered({ kind: "unavailable", retryAtMs: 60_000, reason: "rate limit" });
    expect(history.relation(pair, 1)).toBe("unknownYet");
    expect(history.nextDueMs()).toBe(60_000);
  });

  test("queries in flight are limited for each owner; a result frees a slot, and other owners do not wait", () => {
    const history = new GitCache();
    const ask = (owner: string, head: string) => history.relation({ ...pair, repository: { ...repository, owner }, head }, 0);
    for (let head = 0; head <= limits.ownerQueriesMax; head += 1) ask("acme", String(head));
    const [first, ...others] = history.takeDue(0);
    expect(others).toHaveLength(limits.ownerQueriesMax - 1);
    expect([history.takeDue(0), history.nextDueMs()]).toEqual([[], Infinity]);
    ask("other", "b");
    expect(history.takeDue(0)).toHaveLength(1);
    const answer = { kind: "unavailable", retryAtMs: 9_000, reason: "" } as const;
    if (first !== undefined) history.handleResult({ query: first, answer, requestedMs: 0 }, 0);
    expect(history.nextDueMs()).toBe(0);
    expect(history.takeDue(0)).toMatchObject([{ head: String(limits.ownerQueriesMax) }]);
  });

  test("a branch's head is queried again if the cached result is older than the fact to confirm", () => {
    const history = new GitCache();
    const branch = { repository, branch: "main" };
    expect(history.branchHead(branch, { now: 1_000, notBeforeMs: 500 })).toBeNull();
    for (const query of history.takeDue(1_000))
      history.handleResult({ query, answer: { kind: "head", sha: "a" }, requestedMs: 1_000 }, 1_200);
    expect(history.branchHead(branch, { now: 1_300, notBeforeMs: 500 })).toEqual({ sha: "a", requestedMs: 1_000 });
    expect(history.branchHead(branch, { now: 1_300, notBeforeMs: 1_100 })).toBeNull();
    expect(history.nextDueMs()).toBe(1_000 + branchHeadIntervalMs);
  });

  test("the landings of a range are queried once, and stay unknown if the host cannot be queried", () => {
    const history = new GitCache();
    const range = { repository, base: "a", head: "b", branch: "main" };
    expect(history.landings(range, 0)).toBe("unknownYet");
    const [query] = history.takeDue(0);
    if (query !== undefined) history.handleResult({ query, answer: { kind: "noRepository", reason: "" }, requestedMs: 0 }, 0);
    expect(history.landings(range, 0)).toBe("unknownEver");
    expect(history.landings({ ...range, repository: null }, 0)).toBe("unknownEver");
  });
});
