import { describe, expect, test } from "vitest";
import { limits } from "../limits.ts";
import type { InquiryAnswer } from "./inquiry-answer.ts";
import { KnownGit, branchHeadMs } from "./known-git.ts";

const repository = { host: "github.com", owner: "acme", name: "shop" };
const pair = { repository, base: "a", head: "b" };

/** Asks, answers with what is given, and returns the history. */
function answered(answer: InquiryAnswer, now = 0): KnownGit {
  const history = new KnownGit();
  history.relation(pair, now);
  for (const inquiry of history.takeDue(now)) history.answer({ inquiry, answer, askedMs: now }, now);
  return history;
}

describe("History", () => {
  test("one question for each distinct pair, however many streams wait for it", () => {
    const history = new KnownGit();
    for (let stream = 0; stream < 5; stream += 1) expect(history.relation(pair, 0)).toBe("unknownYet");
    expect(history.takeDue(0)).toHaveLength(1);
    expect(history.takeDue(0)).toHaveLength(0);
  });

  test("a relation is asked for once, and then known for ever, both ways", () => {
    const history = answered({ kind: "relation", relation: "ahead", commits: [] });
    expect(history.relation(pair, 1e12)).toBe("ahead");
    expect(history.relation({ repository, base: "b", head: "a" }, 1e12)).toBe("behind");
    expect(history.takeDue(1e12)).toEqual([]);
  });

  test("each branch asks for a range's pull requests, but a pinned GitRepo takes what is known", () => {
    const history = new KnownGit();
    history.landings({ ...pair, branch: "staging" }, 0);
    const answer = { kind: "pullRequests", landings: [], root: "a", commits: [] } as const;
    for (const inquiry of history.takeDue(0)) history.answer({ inquiry, answer, askedMs: 0 }, 0);
    expect(["staging", "", "production"].map((branch) => history.landings({ ...pair, branch }, 0))).toMatchObject([
      { root: "a" },
      { root: "a" },
      "unknownYet",
    ]);
  });

  test("push events fill the same graph: no question at all", () => {
    const history = new KnownGit();
    history.learn(repository, [{ sha: "b", parents: ["a"] }]);
    expect(history.relation({ ...pair, repository: { ...repository, owner: "ACME" } }, 0)).toBe("ahead");
  });

  test("a commit that GitHub does not know is unknown for now for 5 min, then for ever, and is asked for hourly", () => {
    const history = answered({ kind: "commitNotKnown" });
    expect(history.relation(pair, 0)).toBe("unknownYet");
    let now = 0;
    for (; now < limits.commitUnknownForNowMs; now = history.nextDueMs()) {
      for (const inquiry of history.takeDue(now))
        history.answer({ inquiry, answer: { kind: "commitNotKnown" }, askedMs: now }, now);
    }
    for (const inquiry of history.takeDue(now))
      history.answer({ inquiry, answer: { kind: "commitNotKnown" }, askedMs: now }, now);
    expect(history.relation(pair, now)).toBe("unknownEver");
    expect(history.nextDueMs()).toBe(now + limits.askAgainMs);
  });

  test("a repository that is not on GitHub is unknown for ever at once, until an installation comes", () => {
    const history = answered({ kind: "noRepository", reason: "not installed" });
    expect(history.relation(pair, 1)).toBe("unknownEver");
    history.retryFailed(2);
    expect(history.takeDue(2)).toHaveLength(1);
  });

  test.each<InquiryAnswer>([
    { kind: "noRepository", reason: "not installed" },
    { kind: "commitNotKnown" },
    { kind: "unavailable", retryAtMs: 0, reason: "down for days" },
  ])("an unanswered question is repeated while it is wanted, and dropped an hour later: $kind", (answer) => {
    const history = new KnownGit();
    /** Counts the questions until `endMs`. With `isWanted`, the pair is read at each wake-up, as a waiting GitRepo does. */
    const askedUntil = (endMs: number, isWanted: boolean) => {
      let asked = 0;
      for (let now = history.nextDueMs(); now <= endMs; now = history.nextDueMs()) {
        for (const inquiry of history.takeDue(now)) {
          asked += 1;
          const isToLook = history.answer({ inquiry, answer, askedMs: now }, now + 100);
          if (isWanted && isToLook) history.relation(pair, now + 100);
        }
      }
      return asked;
    };
    history.relation(pair, 0);
    const dayMs = 24 * limits.askAgainMs;
    expect(askedUntil(dayMs, true)).toBeGreaterThanOrEqual(24);
    expect(askedUntil(dayMs + 2 * limits.askAgainMs, false)).toBeGreaterThan(0);
    expect(history.nextDueMs()).toBe(Infinity);
    expect(history.relation(pair, 2 * dayMs)).toBe("unknownYet");
    expect(history.takeDue(2 * dayMs)).toHaveLength(1);
  });

  test("an inconclusive answer rarely causes new judgements: a repository may have a thousand GitRepos", () => {
    const history = new KnownGit();
    history.relation(pair, 0);
    let looks = 0;
    let answers = 0;
    for (let now = 0; now < 3 * limits.askAgainMs; now = history.nextDueMs()) {
      for (const inquiry of history.takeDue(now)) {
        answers += 1;
        if (!history.answer({ inquiry, answer: { kind: "unavailable", retryAtMs: 0, reason: "down" }, askedMs: now }, now))
          continue;
        looks += 1;
        history.relation(pair, now);
      }
    }
    expect([answers, looks]).toEqual([44, 7]);
  });

  test("a question that waits behind others for hours while GitHub hangs is not forgotten", () => {
    const history = new KnownGit();
    history.relation(pair, 0);
    const answer: InquiryAnswer = { kind: "unavailable", retryAtMs: 0, reason: "down" };
    for (const inquiry of history.takeDue(0)) expect(history.answer({ inquiry, answer, askedMs: 0 }, 100)).toBe(false);
    expect(history.takeDue(3 * limits.askAgainMs)).toHaveLength(1);
  });

  test("if the API is down, the question is retried with backoff, and not before the time that GitHub gave", () => {
    const history = answered({ kind: "unavailable", retryAtMs: 60_000, reason: "rate limit" });
    expect(history.relation(pair, 1)).toBe("unknownYet");
    expect(history.nextDueMs()).toBe(60_000);
  });

  test("questions in flight are limited for each owner; an answer frees a place, and other owners do not wait", () => {
    const history = new KnownGit();
    const ask = (owner: string, head: string) => history.relation({ ...pair, repository: { ...repository, owner }, head }, 0);
    for (let head = 0; head <= limits.ownerQuestionsMax; head += 1) ask("acme", String(head));
    const [first, ...others] = history.takeDue(0);
    expect(others).toHaveLength(limits.ownerQuestionsMax - 1);
    expect([history.takeDue(0), history.nextDueMs()]).toEqual([[], Infinity]);
    ask("other", "b");
    expect(history.takeDue(0)).toHaveLength(1);
    const answer = { kind: "unavailable", retryAtMs: 9_000, reason: "" } as const;
    if (first !== undefined) history.answer({ inquiry: first, answer, askedMs: 0 }, 0);
    expect(history.nextDueMs()).toBe(0);
    expect(history.takeDue(0)).toMatchObject([{ head: String(limits.ownerQuestionsMax) }]);
  });

  test("a branch's head is requested again if the answer is older than the fact to confirm", () => {
    const history = new KnownGit();
    const branch = { repository, branch: "main" };
    expect(history.branchHead(branch, { now: 1_000, notBeforeMs: 500 })).toBeNull();
    for (const inquiry of history.takeDue(1_000))
      history.answer({ inquiry, answer: { kind: "head", sha: "a" }, askedMs: 1_000 }, 1_200);
    expect(history.branchHead(branch, { now: 1_300, notBeforeMs: 500 })).toEqual({ sha: "a", askedMs: 1_000 });
    expect(history.branchHead(branch, { now: 1_300, notBeforeMs: 1_100 })).toBeNull();
    expect(history.nextDueMs()).toBe(1_000 + branchHeadMs);
  });

  test("the landings of a range are asked for once, and stay unknown if the host cannot be asked", () => {
    const history = new KnownGit();
    const range = { repository, base: "a", head: "b", branch: "main" };
    expect(history.landings(range, 0)).toBe("unknownYet");
    const [inquiry] = history.takeDue(0);
    if (inquiry !== undefined) history.answer({ inquiry, answer: { kind: "noRepository", reason: "" }, askedMs: 0 }, 0);
    expect(history.landings(range, 0)).toBe("unknownEver");
    expect(history.landings({ ...range, repository: null }, 0)).toBe("unknownEver");
  });
});
