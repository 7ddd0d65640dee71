import { expect, test } from "vitest";
import { sampleRow } from "../../../../test/support/samples/comment-row.ts";
import { formatAnnouncement } from "./announcement.ts";

const marker = "<!-- marker -->";
const failed = sampleRow({
  target: "production",
  state: "failed",
  failed: 2,
  failedNames: ["c1", "c7"],
  failureMessage: "shop-web: spec.selector: field is immutable",
  needsAnnouncement: true,
});

test("it names the author, the location and the cause", () => {
  const rows = [sampleRow({ target: "staging" }), failed, { ...failed, target: "edge" }];
  const comment = { marker, rows, targets: ["staging", "production", "edge"], installation: "eu" };
  expect(formatAnnouncement(comment, { author: "ada" })).toMatchInlineSnapshot(`
    "<!-- marker -->
    @ada (eu) ❌ shop failed in production and edge
    > shop-web: spec.selector: field is immutable

    <sub>Signalman's comment above shows the current state.</sub>"
  `);
});

test.each([
  [{ author: "ada_l.b-2" }, "@ada_l.b-2 ❌"],
  [{}, "❌"],
  [{ author: "renovate", isByApp: true }, "❌"],
  [{ author: "renovate", isByApp: true, mergedBy: "lee" }, "@lee ❌"],
  [{ author: "acme/everyone" }, "❌"],
  [{ author: "a @b" }, "❌"],
] as const)("the author %j is addressed as %s", (pullRequest, opening) => {
  expect(formatAnnouncement({ marker, rows: [failed] }, pullRequest)).toContain(`\n${opening} shop failed`);
});

test("Fleet's texts mention nobody, and a long error is truncated", () => {
  const row = { ...failed, gitRepo: "a/@b", failedNames: ["@c"], failureMessage: `\`\`\`\n@d ${"x".repeat(2_000)}` };
  const body = formatAnnouncement({ marker, rows: [row] }, { author: "ada" });
  expect(body.match(/@\w+/g)).toEqual(["@ada"]);
  expect(body.length).toBeLessThan(600);
});
