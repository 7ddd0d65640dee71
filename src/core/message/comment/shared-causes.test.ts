import { expect, test } from "vitest";
import { sampleRow } from "../../../../test/support/samples/comment-row.ts";
import type { CommentRow } from "./comment-row.ts";
import { formatCommentBody } from "./comment.ts";

const immutable = (app: string) => `Deployment.apps "${app}": spec.selector: field is immutable`;

function failed(app: string, changes: Partial<CommentRow> = {}): CommentRow {
  const failure = { failed: 1, failedNames: ["c1"], failureMessage: immutable(app) };
  return sampleRow({ gitRepo: `fleet-default/${app}`, state: "failed", ...failure, ...changes });
}

function notesOf(...rows: readonly CommentRow[]): string[] {
  return formatCommentBody({ marker: "", rows }).match(/^(?:\*\*|> |Shown ).*/gm) ?? [];
}

test("errors that differ only in names share a note, and another error has its own", () => {
  expect(notesOf(failed("cart"), failed("mail", { failureMessage: "no space" }), failed("pay"), failed("wiki"))).toEqual([
    "**1 cluster failed in cart, pay and wiki: c1**",
    `> ${immutable("cart")}`,
    "Shown for cart. Same cause in: pay, wiki",
    "**1 cluster failed in mail: c1**",
    "> no space",
  ]);
});

test("a shared note names the clusters of all rows, but not as the location of the first row's error", () => {
  expect(notesOf(failed("cart"), failed("pay", { failedNames: ["c2"] }))).toEqual([
    "**2 clusters failed: c1, c2**",
    `> ${immutable("cart")}`,
    "Shown for cart. Same cause in: pay",
  ]);
});

test("a previous error is shown once for each cause", () => {
  const causes = Object.entries({ cart: immutable("cart"), mail: "no space", pay: immutable("pay") });
  const rows = causes.map(([app, previousCause]) =>
    sampleRow({ gitRepo: `fleet-default/${app}`, state: "removed", previousCause }),
  );
  expect(notesOf(...rows)).toEqual([
    "**Previous error**",
    `> ${immutable("cart")}`,
    "Shown for cart. Same cause in: pay",
    "**Previous error**",
    "> no space",
  ]);
});

test("each resource that was edited outside git is named", () => {
  const rows = ["cart", "pay"].map((it) => failed(it, { isDrift: true, failureMessage: `ConfigMap shop/${it} modified` }));
  expect(notesOf(...rows).join()).toMatch(/shop\/cart modified.*shop\/pay modified/);
});
