import { describe, expect, test } from "vitest";
import { limits } from "../limits.ts";
import type { GitQuery } from "./query.ts";
import { PendingQueries } from "./pending-queries.ts";

function question(index: number): GitQuery {
  return { kind: "branchHead", repository: { host: "github.com", owner: "acme", name: `shop-${index}` }, branch: "main" };
}

test("1,000 queries are sent in order, and a step reads neither those that wait for a slot nor the paused ones", () => {
  const inquiries = new PendingQueries();
  const all = Array.from({ length: 1_000 }, (_, index) => question(index));
  let reads = 0;
  for (const inquiry of all) {
    let notBeforeMs = 0;
    Object.defineProperty(inquiries.request(inquiry, 0), "notBeforeMs", {
      get() {
        reads += 1;
        return notBeforeMs;
      },
      set(ms: number) {
        notBeforeMs = ms;
      },
    });
  }
  const asked: GitQuery[] = [];
  for (let due = inquiries.takeDue(0); due.length > 0; due = inquiries.takeDue(0)) {
    expect(inquiries.nextDueMs()).toBeGreaterThan(0);
    for (const inquiry of due) inquiries.pause(Object.assign(inquiries.settle(inquiry)!, { notBeforeMs: 60_000 }));
    asked.push(...due);
  }
  expect(asked).toEqual(all);
  expect(reads).toBeLessThan(3 * all.length);
  expect(inquiries.takeDue(60_000)).toEqual(all.slice(0, limits.ownerQueriesMax));
});

test("above the limit, the oldest query is evicted and not sent", () => {
  const inquiries = new PendingQueries();
  for (let index = 0; index <= limits.gitQueriesMax; index += 1) inquiries.request(question(index), 0);
  expect(inquiries.takeDue(0)[0]).toEqual(question(1));
});

test("an owner's routine queries are sent one at a time, and take no slot from its other queries", () => {
  const inquiries = new PendingQueries();
  const awaited = Array.from({ length: limits.ownerQueriesMax }, (_, index) => question(index));
  const routine = awaited.map((it) => ({ ...it, isRoutine: true }) as GitQuery);
  for (const inquiry of routine) inquiries.request(inquiry, 0);
  expect(inquiries.takeDue(0)).toEqual([routine[0]]);
  // These queries are for the same branches, and still wait for no routine query.
  for (const inquiry of awaited) inquiries.request(inquiry, 0);
  expect(inquiries.takeDue(0)).toEqual(awaited);
  inquiries.close(inquiries.settle(routine[0]!)!);
  expect(inquiries.takeDue(0)).toEqual([routine[1]]);
});

describe("a comparison with the newest commit of a pending range", () => {
  const pair = { repository: { host: "github.com", owner: "acme", name: "shop" }, base: "a", head: "b" };
  const range: GitQuery = { kind: "pullRequests", ...pair, branch: "main" };
  const comparison: GitQuery = { kind: "relation", ...pair };
  const begun = () => {
    const inquiries = new PendingQueries();
    for (const it of [range, comparison]) inquiries.request(it, 0);
    expect(inquiries.takeDue(0)).toEqual([range]);
    return inquiries;
  };

  test("is not sent if the range resolves it", () => {
    const inquiries = begun();
    inquiries.close(inquiries.settle(range)!);
    expect([inquiries.takeDue(1, () => true), inquiries.takeDue(60_000)]).toEqual([[], []]);
  });

  test("is sent as soon as the range query has failed", () => {
    const inquiries = begun();
    inquiries.pause(Object.assign(inquiries.settle(range)!, { notBeforeMs: 60_000 }));
    expect(inquiries.takeDue(1)).toEqual([comparison]);
  });

  test("waits 5 s at most", () => {
    const inquiries = begun();
    expect([inquiries.takeDue(4_999), inquiries.takeDue(5_000)]).toEqual([[], [comparison]]);
  });
});
