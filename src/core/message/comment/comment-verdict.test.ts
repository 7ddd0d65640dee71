import * as fc from "fast-check";
import { expect, test } from "vitest";
import { tableRows, verdictOf } from "../../../../simulator/world/comment-table.ts";
import { commentStates, failedRow, stageRow } from "../../../../test/support/samples/comment-states.ts";
import { formatCommentBody } from "./comment.ts";
import type { CommentRow } from "./comment-row.ts";
import { formatShortRowLabel } from "./row-verdict.ts";

const bodyOf = (rows: readonly CommentRow[]) =>
  formatCommentBody({ marker: "<!-- m -->", rows, targets: ["dev", "test", "prod"] });

test.each(Object.entries(commentStates))("%s", (line, rows) => {
  expect(bodyOf(rows).split("\n")[1]).toBe(`### ${line}`);
});

test("a value that is equal in all rows appears once, and so does an error that differs only in its minute and namespace", () => {
  expect(bodyOf([stageRow("dev"), failedRow("test"), failedRow("prod", "04")])).toMatchInlineSnapshot(`
    "<!-- m -->
    ### ❌ shop 2.4.1 failed in test and prod

    **4 clusters failed in test and prod: test-1, test-2, prod-1 and 1 more**
    > not ready: Deployment web: new Pods are not ready

    | Stage | State | Clusters ready |
    |:--|:--|:--|
    | dev | ✅ Deployed | 3/3 |
    | test | ❌ Failed | 1/3 |
    | prod | ❌ Failed | 1/3 |

    Image: shop \`2.4.0\` → \`2.4.1\`

    <sub>GitRepo fleet-default/platform · commit 4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f · kept up to date by Signalman</sub>"
  `);
});

test("different versions are shown in an expanded table", () => {
  const body = bodyOf(commentStates["✅ shop is deployed to dev and prod"] ?? []);
  expect(body.split("<details>")[0]).toContain("| dev | `2.4.1` · 3/3 |\n| prod | `2.3.0` · 3/3 |");
});

const mixedRows = fc.uniqueArray(fc.constantFrom(...Object.values(commentStates).flat()), {
  selector: (it) => `${it.gitRepo} ${it.target}`,
  minLength: 1,
  maxLength: 5,
});

test("in any mix of rows, a reader finds every row, and a table has three columns at most", () => {
  fc.assert(
    fc.property(mixedRows, (rows) => {
      const body = bodyOf(rows);
      const read = tableRows(body).map((it) => [it.gitRepo, it.target, it.state, it.commit, it.clusters.split(",")[0]].join());
      const given = rows.map((it) =>
        [it.gitRepo, it.target, formatShortRowLabel(it), it.commit, `${it.ready}/${it.total}`].join(),
      );
      expect(read.sort()).toEqual(given.sort());
      expect(body).not.toMatch(/^(\|[^|\n]*){5}/m);
    }),
    { numRuns: 1_000 },
  );
});

test("the first line is green only if every change is deployed, and it mentions skipped clusters", () => {
  fc.assert(
    fc.property(mixedRows, (rows) => {
      const line = verdictOf(bodyOf(rows));
      const changes = rows.filter((it) => it.changed);
      expect(line.startsWith("✅")).toBe(changes.length > 0 && changes.every((it) => it.state === "deployed"));
      if (line.startsWith("✅")) expect(line.includes("offline")).toBe(changes.some((it) => it.offline > 0));
    }),
    { numRuns: 1_000 },
  );
});
