import { expect, test } from "vitest";
import { failedRow, stageRow } from "../../../test/support/samples/comment-states.ts";
import type { CommentRow } from "../message/comment/comment-row.ts";
import { commentBody } from "../message/comment/comment.ts";
import { lostLinesStatus } from "../message/status/status-description.ts";
import { isSameComment, isSameStatus } from "./same-in-other-words.ts";

// The first text of each pair is what 0.3.0 wrote. Do not change one to make a test pass.

test.each([
  ["failure cart 2 failed on 1/1 clusters: c1: no quota", "failure cart 2 failed on c1: no quota", true],
  ["failure cart 2 failed on 1/1 clusters: c1: no quota", "failure cart 2 failed on c1: no image", false],
  ["failure cart 2 failed on 1/1 clusters: c1: no quota", "failure cart 2 and pay 2 failed on c1: no quota", false],
  [
    "failure cart failed on 1/1 clusters: c1: a valid label must…",
    "failure cart failed on c1: a valid label must be short",
    true,
  ],
  ["failure hand (app 1) failed in test: stg: no quota", "failure hand failed in test: stg: no quota", true],
  ["failure hand (app 1) failed in test: stg: no quota", "failure hand (app 2) failed in test: stg: no quota", false],
  [
    "failure cart failed in prod: c1: crashes: exit code 1 (seen on c1)",
    "failure cart failed in prod: c1: crashes: exit code 1",
    true,
  ],
  [
    "failure pay deployed, then changed in prod: c1: it is missing",
    "failure pay was changed outside git in prod: c1: it is missing",
    true,
  ],
  ["failure Deployed, then changed on 1/3 clusters: c1: x", "failure Changed outside git on 1/3 clusters: c1: x", true],
  ["failure Deployed, then changed on 1/3 clusters: c1: x", "failure Changed outside git on 2/3 clusters: c1: x", false],
  ["pending cart: 0/1 clusters ready, 1 updating: c1: no quota", "pending cart is on the way to c1: no quota", true],
  ["pending cart: 0/1 clusters ready, 1 updating: c1", "failure cart failed on c1", false],
  ["pending 0/1 clusters ready, 1 updating: c1: x", "pending 0/1 clusters ready, 1 failing: c1: x", false],
  ["success shop deployed to 1/1 clusters", "success shop is deployed to c1", true],
  ["success The removal of pay is deployed to prod", "success pay is removed from prod", true],
  ["success a is deployed to prod (2/3 clusters); offline: c3", "success a is deployed to prod", false],
  ["success a and b deployed to 2/2 clusters", "success a (chart 0.4…) and b deployed to 2/2 clusters", true],
  ["success Deployed to 2/3 clusters", "success Deployed to 3/3 clusters", false],
])("%j and %j say the same: %s", (shown, text, isSame) => {
  expect(isSameStatus(shown, text)).toBe(isSame);
});

const { commit } = stageRow("");
const row = (fields: Partial<CommentRow>) => stageRow("prod", { changes: undefined, ...fields });
const smallPrint = (clusters: string) =>
  `<sub>GitRepo fleet-default/platform · stage prod · commit ${commit} · clusters ${clusters} · kept up to date by Signalman</sub>`;
const failure = "> not ready since 12:03 UTC: Deployment shop-prod/web: new Pods are not ready";
const failed = ["### ❌ shop 2.4.1 failed in prod", "**2 clusters failed: prod-1, prod-2**", failure, smallPrint("1/3")];
const edited = [
  "### ⚠️ shop 2.4.1 was deployed to prod, then changed on 2 clusters",
  "**Changed on 2 clusters: prod-1, prod-2**",
  failure,
  smallPrint("1/3"),
];
const replaced = [
  "### ↪️ This change of shop was replaced in prod by #2; shop 2.4.1 is deployed",
  "Later changes overwrote a part of this pull request before the rollout ended.",
  smallPrint("3/3"),
];
const removed = ["### ✅ The removal of cart is deployed to prod", smallPrint("3/3")];

test.each<[string, string[], CommentRow, boolean]>([
  ["a failure", failed, row(failedRow("prod")), true],
  ["a failure that began again", failed, row(failedRow("prod", "44")), false],
  [
    "a failure that has spread",
    failed,
    row({ ...failedRow("prod"), failed: 3, failedNames: ["prod-1", "prod-2", "prod-3"] }),
    false,
  ],
  ["a failure that has ended", failed, row({}), false],
  ["an edit", edited, row({ ...failedRow("prod"), isDrift: true }), true],
  ["an edit that has become a failure", edited, row(failedRow("prod")), false],
  ["a replaced change", replaced, row({ state: "replaced", by: "#2" }), true],
  ["a change that another has replaced", replaced, row({ state: "replaced", by: "#3" }), false],
  ["a removal", removed, row({ apps: { commit, listed: [{ name: "cart", isRemoved: true }] } }), true],
])("the comment on %s", (_, lines, now, isSame) => {
  const body = commentBody({ marker: "<!-- marker -->", rows: [{ ...now, changes: undefined }] });
  expect(isSameComment(["<!-- marker -->", ...lines].join("\n"), body)).toBe(isSame);
});

test("what 0.5.0 wrote about an unconfirmed change is not written again", () => {
  const { description } = lostLinesStatus("unconfirmed", { by: "#2", reason: undefined });
  for (const subject of ["4f2a91c runs, and", "what runs"])
    expect(isSameStatus(`error Not confirmed: ${subject} may no longer have this change`, `error ${description}`)).toBe(true);
  const body = commentBody({ marker: "", rows: [stageRow("prod", { state: "unconfirmed" })] });
  const shown = body
    .replace("3/3 clusters ready", "clusters 3/3")
    .replace("this change runs.", "this change runs. A later change may have removed it, or switched it off.");
  expect([shown === body, isSameComment(shown, body)]).toEqual([false, true]);
});
