import { expect, test } from "vitest";
import { sampleRow } from "../../../../test/support/samples/comment-row.ts";
import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import { formatCommentBody } from "./comment.ts";
import type { CommentRow } from "./comment-row.ts";
import { renderComment } from "./comment-template.ts";

function changesOf({ added = [], changed = [], removed = [], ...counts }: Partial<RolloutChanges>): RolloutChanges {
  return {
    added,
    changed,
    removed,
    addedCount: added.length,
    changedCount: changed.length,
    removedCount: removed.length,
    ...counts,
  };
}

/** The paragraphs about what changes. */
function lists(...rows: Partial<CommentRow>[]): string {
  const body = formatCommentBody({ marker: "", rows: rows.map(sampleRow), targets: ["staging", "production"] });
  return body
    .split("\n\n")
    .filter((it) => /^(?:Changes|Images?)\b/.test(it))
    .join("\n\n");
}

test("removals come first and are highlighted, and versions are named if they changed", () => {
  const sources = [
    { name: "cart", before: "1d0c3e2f".repeat(5), after: "4f2a91c0".repeat(5) },
    { name: "pay", before: "abc", after: "abc" },
  ];
  const changes = changesOf({
    added: [{ name: "shop-cache", chartVersion: { before: "", after: "7.0.0" } }],
    changed: [{ name: "shop-web", chartVersion: { before: "1.2.0", after: "1.3.0" }, sources }, { name: "shop-config" }],
    removed: [{ name: "shop-db" }, { name: "shop-crds", keepsResources: true }],
    changedCount: 14,
    removedCount: 3,
  });
  expect(lists({ changes })).toMatchInlineSnapshot(`
    "Changes:
    - 🗑️ **removes \`shop-db\`**
    - ⚠️ **stops managing \`shop-crds\`**: its resources are kept on the clusters
    - 🗑️ **removes 1 more bundle**
    - adds \`shop-cache\`: chart \`7.0.0\`
    - changes \`shop-web\`: chart \`1.2.0\` → \`1.3.0\`, cart \`1d0c3e2\` → \`4f2a91c\`
    - changes \`shop-config\`
    - changes 12 more bundles"
  `);
});

test("targets with the same changes share a list, and a rollout of several pull requests is marked as such", () => {
  const changes = changesOf({ changed: [{ name: "shop-web", chartVersion: { before: "1", after: "2" } }] });
  const other = { gitRepo: "fleet-default/pay", owners: [5, 6], changes: changesOf({ added: [{ name: "pay-api" }] }) };
  expect(lists({ target: "production", changes }, { target: "staging", changes }, other)).toMatchInlineSnapshot(`
    "Changes in shop (staging) and shop (production): chart \`1\` → \`2\`

    Changes in pay (including other commits): adds \`pay-api\`"
  `);
});

test("a list that would only repeat the first line's app is omitted", () => {
  expect(lists({ owners: [5, 6], changes: changesOf({ changed: [{ name: "shop-web" }] }) })).toBe("");
});

test("a name or version from a chart is escaped", () => {
  const changes = changesOf({ added: [{ name: "a`@b", chartVersion: { before: ">=1 <2", after: "[x](y)\n# z" } }] });
  expect(lists({ changes })).toBe("Changes: adds a\\`@\u200Bb: chart &gt;=1 &lt;2 → \\[x\\](y) # z");
});

test("a custom template can name the bundles, with the targets in the Notification's order", () => {
  const body = "{{#each rows}}{{target}}:{{#each changes.removed}}{{name}}{{/each}} {{/each}}";
  const rows = [
    sampleRow({ target: "production" }),
    sampleRow({ target: "staging", changes: changesOf({ removed: [{ name: "db" }] }) }),
  ];
  const comment = { marker: "", rows, targets: ["staging", "production"], pullRequest: { number: 1, title: "" } };
  expect(renderComment({ type: "pullRequestComment", body }, comment)).toBe("\nstaging:db production: ");
});

test("if an app's folder has moved, the Bundle names distinguish the removed app from the added one", () => {
  const bundle = (name: string, app: string) => ({ name, app: { name: app } });
  const added = [bundle("shop-services-cart", "cart"), bundle("shop-services-pay", "pay")];
  expect(lists({ changes: changesOf({ added, removed: [bundle("shop-apps-cart", "cart")] }) }).split("\n")).toEqual([
    "Changes:",
    "- 🗑️ **removes `cart` (Bundle `shop-apps-cart`)**",
    "- adds `cart` (Bundle `shop-services-cart`)",
    "- adds `pay`",
  ]);
});
