import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sampleRow as row } from "../../../../test/support/samples/comment-row.ts";
import { formatCommentBody } from "./comment.ts";
import { type CommentRow, toWaitingDetail } from "./comment-row.ts";

const marker = "<!-- signalman:v1 uid//fleet-default:deployments/pr -->";
const older = "1d0c3e2f4a6b8c0d2e4f6a8b0c2d4e6f8a0b2c4d";

const failedRow = row({
  target: "prod",
  state: "failed",
  ready: 38,
  total: 40,
  failed: 2,
  failedNames: ["c1", "c7"],
  failureMessage: 'Deployment.apps "web" is invalid: spec.selector: field is immutable',
  updatedMs: Date.UTC(2026, 10, 23, 12, 1, 0),
});

describe("the default comment", () => {
  test("rows in every state, one failure", () => {
    const rows = [
      row({ gitRepo: "fleet-default/shop", target: "dev" }),
      row({ target: "qa", state: "inProgress", total: 5, offline: 1 }),
      failedRow,
      row({ gitRepo: "fleet-default/pay", target: "prod", state: "rolledBack", rolledBackTo: older, ready: 40, total: 40 }),
    ];
    expect(formatCommentBody({ marker, rows })).toMatchInlineSnapshot(`
      "<!-- signalman:v1 uid//fleet-default:deployments/pr -->
      ### ❌ shop failed in prod

      **2 clusters failed in shop (prod): c1, c7**
      > Deployment.apps "web": spec.selector: field is immutable

      <details><summary>Full error</summary>

      \`\`\`text
      Deployment.apps "web" is invalid: spec.selector: field is immutable
      \`\`\`

      </details>

      | GitRepo | State | Clusters ready |
      |:--|:--|:--|
      | pay (prod) | ↩️ Rolled back to 1d0c3e2f4a6b8c0d2e4f6a8b0c2d4e6f8a0b2c4d | 40/40 |
      | shop (dev) | ✅ Deployed | 3/3 |
      | shop (prod) | ❌ Failed | 38/40 |
      | shop (qa) | ⏳ Deploying | 3/5, 1 offline |

      <sub>Namespace fleet-default · commit 4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f · kept up to date by Signalman</sub>"
    `);
  });

  test("GitRepos that the rollout did not change are collapsed under one line", () => {
    const rows = [row({ target: "dev" }), ...["a", "b"].map((it) => row({ gitRepo: `fleet-default/${it}`, changed: false }))];
    expect(formatCommentBody({ marker, rows })).toMatchInlineSnapshot(`
      "<!-- signalman:v1 uid//fleet-default:deployments/pr -->
      ### ✅ shop is deployed to dev

      <details><summary>2 GitRepos were not changed by the latest commit</summary>

      | GitRepo | State | Clusters ready |
      |:--|:--|:--|
      | a | ➖ No changes | 3/3 |
      | b | ➖ No changes | 3/3 |

      <sub>Namespace fleet-default · commit 4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f</sub>

      </details>

      <sub>GitRepo fleet-default/shop · stage dev · commit 4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f · 3/3 clusters ready · kept up to date by Signalman</sub>"
    `);
  });

  test("an unchanged GitRepo that failed is not collapsed", () => {
    expect(formatCommentBody({ marker, rows: [row({ changed: false, state: "failed" })] })).toMatch(
      /### ❌ shop failed\n(?!.*<details>)/s,
    );
  });

  test("with several failures, each names its stage", () => {
    const body = formatCommentBody({ marker, rows: [failedRow, row({ target: "dev", state: "failed", failureMessage: "no" })] });
    expect(body).toContain("**2 clusters failed in prod: c1, c7**");
    expect(body).toContain("**Fleet could not apply this commit in dev**\n> no\n");
  });

  test.each([
    ["web-app: Deployment web/shop: new Pods are not ready", "web-app: Deployment web/shop: new Pods are not ready", false],
    ['web: cannot patch "web" with kind Service: no port', "web: no port", true],
    ["", "Fleet did not report a reason.", false],
  ])("the error %j is shown as %j; the full error is collapsed: %s", (failureMessage, cause, isFolded) => {
    const [unfolded, folded] = formatCommentBody({ marker, rows: [{ ...failedRow, failureMessage }] }).split("<details>");
    expect(unfolded).toContain(`\n\n> ${cause} (on c1, c7)\n`);
    expect(folded?.includes(failureMessage) ?? false).toBe(isFolded);
  });

  test("what a row waits for appears below the first line", () => {
    const body = formatCommentBody({
      marker,
      rows: [row({ state: "inProgress", ready: 0, detail: toWaitingDetail({ prefix: "0/3 clusters ready, 3 offline" }) })],
    });
    expect(body).toContain("is waiting to deploy to 3 clusters\n\n> 0/3 clusters ready, 3 offline\n");
  });

  test("targets appear in the Notification's order, and one without changes stays with the others", () => {
    const rows = [row({ target: "production", changed: false }), row({ target: "gone" }), row({ target: "staging" })];
    const body = formatCommentBody({ marker, rows, targets: ["staging", "production", ""] });
    expect(body.match(/(?<=^\| )[a-z]+ \| [^|]+/gm)).toEqual([
      "staging | ✅ Deployed ",
      "production | ➖ No changes ",
      "gone | ✅ Deployed ",
    ]);
    expect(body).not.toContain("<details>");
  });

  test("the order of the rows does not matter", () => {
    const rows = ["b", "a", "c"].map((target) => row({ target }));
    expect(formatCommentBody({ marker, rows })).toBe(formatCommentBody({ marker, rows: rows.toReversed() }));
  });
});

describe("untrusted text has no effect", () => {
  test("an error cannot break out of its fence or plant a marker", () => {
    const failureMessage = `before\n\`\`\`\`\n</details>\n${marker}\n@octocat`;
    const body = formatCommentBody({ marker, rows: [row({ state: "failed", failureMessage })] });
    expect(body).toMatchInlineSnapshot(`
      "<!-- signalman:v1 uid//fleet-default:deployments/pr -->
      ### ❌ shop failed

      **Fleet could not apply this commit**
      > before \\\`\\\`\\\`\\\` &lt;/details&gt; &lt;!-- signalman:v1 uid//fleet-default:deployments/pr --&gt; @​octocat

      <details><summary>Full error</summary>

      \`\`\`\`\`text
      before
      \`\`\`\`
      </details>
      <!​-- signalman:v1 uid//fleet-default:deployments/pr -->
      @octocat
      \`\`\`\`\`

      </details>

      <sub>GitRepo fleet-default/shop · commit 4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f · 3/3 clusters ready · kept up to date by Signalman</sub>"
    `);
    expect(body.split(marker)).toHaveLength(2);
  });

  test("names add no cell, mention, link, HTML or comment", () => {
    const gitRepo = "a|b`c` @octocat #12 <!-- x --> <b> [l](https://x.test) www.x.test\n|x|";
    expect(formatCommentBody({ marker, rows: [row({ gitRepo, commit: "main|x" })] })).toMatchInlineSnapshot(`
      "<!-- signalman:v1 uid//fleet-default:deployments/pr -->
      ### ✅ ​/x.test) www​.x.test \\|x\\| is deployed to 3 clusters

      <sub>GitRepo a\\|b\\\`c\\\` @​octocat #​12 &lt;!-- x --&gt; &lt;b&gt; \\[l\\](https:​//x.test) www​.x.test \\|x\\| · commit main\\|x · 3/3 clusters ready · kept up to date by Signalman</sub>"
    `);
  });
});

describe("for any rows", () => {
  const text = fc.oneof(
    fc.string({ unit: "binary", maxLength: 200 }),
    fc.string({
      unit: fc.constantFrom("|", "\\", "`", "\n", "<!--", "-->", "@a", "#1", "</details>", "~~~", "```", "\ud83d"),
      maxLength: 100,
    }),
    fc.constant("`".repeat(70_000)),
    fc.constant("x\n".repeat(50_000)),
  );
  const anyRow = fc
    .record({
      gitRepo: text,
      target: text,
      state: fc.constantFrom<CommentRow["state"]>("deployed", "inProgress", "failed", "rolledBack"),
      commit: text,
      rolledBackTo: text,
      failed: fc.nat(5),
      failedNames: fc.array(text, { maxLength: 4 }),
      failureMessage: text,
      changed: fc.boolean(),
      apps: fc.record({
        commit: text,
        stage: text,
        cluster: text,
        listed: fc.tuple(fc.record({ name: text, version: text, of: text })),
      }),
      remedies: fc.array(fc.record({ bundle: text, yaml: fc.constantFrom("```", "<!-- </details>") }), { maxLength: 1 }),
      changes: fc
        .array(fc.record({ name: text, chartVersion: fc.record({ before: text, after: text }) }), { maxLength: 2 })
        .map((it) => ({ added: it, changed: it, removed: it, addedCount: 3, changedCount: 3, removedCount: 3 })),
    })
    .map((it) => row({ ...it, apps: { ...it.apps, commit: it.commit } }));

  test("all rows have the same number of cells, the body fits, and its markup is closed", () => {
    fc.assert(
      fc.property(fc.array(anyRow, { maxLength: 60 }), (rows) => {
        const body = formatCommentBody({ marker, rows });
        expect(body.length).toBeLessThanOrEqual(60_000);
        expect(body.startsWith(`${marker}\n### `)).toBe(true);
        expect(body).toMatch(/kept up to date by Signalman<\/sub>$/i);
        const outside = linesOutsideOfFences(body);
        const cellsOf = (line: string) => line.replaceAll(/\\./g, "").split("|").length;
        for (const [index, line] of outside.entries()) {
          const above = outside[index - 1] ?? "";
          if (line.startsWith("|") && above.startsWith("|")) expect(cellsOf(line)).toBe(cellsOf(above));
        }
        const page = outside.join("\n");
        expect(page.split("<details>").length).toBe(page.split("</details>").length);
        expect(page.split("<!--")).toHaveLength(2);
        expect(body).toBe(body.toWellFormed());
      }),
      { numRuns: 200 },
    );
  });

  test("2,000 GitRepos fit: the failed ones stay, the others are counted", () => {
    const rows = Array.from({ length: 2_000 }, (_, index) =>
      row({ gitRepo: `fleet-default/service-${String(index).padStart(4, "0")}` }),
    );
    const body = formatCommentBody({
      marker,
      rows: [...rows, row({ gitRepo: "fleet-default/zz", state: "failed", failureMessage: "why" })],
    });
    expect(body.length).toBeLessThanOrEqual(60_000);
    expect(body).toContain("| zz | ❌ Failed |");
    expect(body).toMatch(/\n\d+ more rows are not shown\.\n/);
  });
});

/** The lines that are not inside of a fenced block, by CommonMark's rule: a fence ends at one that is at least as long. */
function linesOutsideOfFences(body: string): string[] {
  const outside: string[] = [];
  let fence = "";
  for (const line of body.split("\n")) {
    const run = /^`{3,}/.exec(line)?.[0] ?? "";
    if (fence === "" && run !== "") fence = run;
    else if (fence === "") outside.push(line);
    else if (run.length >= fence.length && line === run) fence = "";
  }
  expect(fence).toBe("");
  return outside;
}

test("many GitRepos that have not changed yet are collapsed, and a few are shown", () => {
  const bodyWith = (length: number) => {
    const others = Array.from({ length }, (_, index) => row({ gitRepo: `a/app${index}`, state: "inProgress", changed: false }));
    return formatCommentBody({ marker, rows: [row({}), ...others] });
  };
  expect(bodyWith(3)).not.toContain("<details>");
  expect(bodyWith(4)).toContain("<summary>4 GitRepos were not changed by the latest commit so far</summary>");
});

test("hundreds of unchanged GitRepos are one line, without a table", () => {
  const rows = Array.from({ length: 500 }, (_, index) => row({ gitRepo: `a/app${index}`, changed: false }));
  expect(formatCommentBody({ marker, rows })).toContain("\n500 GitRepos were not changed by the latest commit.\n");
});

test("single-cluster stages that wait for the same reason share a note, which names both clusters", () => {
  const rows = ["dev", "prod"].map((target) => {
    const detail = toWaitingDetail({ prefix: "", names: [`${target}1`], cause: { text: "no quota" } });
    return row({ target, state: "inProgress", ready: 0, total: 1, detail });
  });
  expect(formatCommentBody({ marker, rows }).match(/^> .*/gm)).toEqual(["> no quota (on dev1, prod1)"]);
});

test("a stage name within a GitRepo's name does not change the order of rows that have a target", () => {
  const rows = ["cart", "dev-portal"].map((name) => row({ gitRepo: `a/${name}`, gitRepoApp: { name }, target: "prod" }));
  expect(formatCommentBody({ marker, rows })).toContain("### ✅ cart and dev-portal are deployed to prod\n");
});

test("rows that are not confirmed for different reasons each get their own explanation", () => {
  const reasons = { staging: "copyDiffers", prod: "clustersGone" } as const;
  const rows = Object.entries(reasons).map(([target, unconfirmedReason]) =>
    row({ target, state: "unconfirmed", unconfirmedReason }),
  );
  expect(formatCommentBody({ marker: "", rows })).toMatch(/^In prod, the clusters .*\.\n\nIn staging, the promotion .*\.$/m);
});
