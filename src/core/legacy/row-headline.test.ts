import { expect, test } from "vitest";
import type { RowDetail } from "../message/comment/comment-row.ts";
import { parseLegacyHeadline, formatLegacyHeadline } from "./row-headline.ts";

// Released versions wrote these texts. Do not change one to make a test pass.

const updatedMs = Date.UTC(2027, 0, 2);
const waiting = { kind: "waiting", names: [], count: 0, reason: "" } as const;
const sinceMs = Date.UTC(2026, 11, 31, 12, 3);

test.each<[string, RowDetail]>([
  ["Deployed; offline: a, b, c and 2 more", { kind: "offline", names: ["a", "b", "c"] }],
  ["Waiting: Paused: 1 cluster keeps what it has", { ...waiting, opening: "Paused: 1 cluster keeps what it has" }],
  [
    "Waiting: 0/2 clusters ready, 2 updating: c1, c2: shop-web: no quota",
    { ...waiting, opening: "0/2 clusters ready, 2 updating", names: ["c1", "c2"], count: 2, reason: "shop-web: no quota" },
  ],
  [
    "Waiting: 0/9 clusters ready, 9 updating: shop-web: no quota",
    { ...waiting, opening: "0/9 clusters ready, 9 updating", reason: "shop-web: no quota" },
  ],
  ["Failing since 12:03 UTC on 31 Dec, before this commit", { kind: "standing", change: "open", sinceMs }],
  ["No changes; failing since 12:03 UTC on 31 Dec", { kind: "standing", change: "none", sinceMs, beganLater: true }],
  ["Held back; failing since 12:03 UTC on 31 Dec, before this commit", { kind: "standing", change: "heldBack", sinceMs }],
  [
    "Change deployed; other parts failing since 12:03 UTC on 31 Dec, before this commit",
    { kind: "standing", change: "deployed", sinceMs },
  ],
])("the headline %j", (headline, detail) => {
  expect(parseLegacyHeadline(headline, { updatedMs })).toEqual(detail);
  expect(formatLegacyHeadline({ detail, offline: 5 })).toBe(headline);
});
