import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { commentNodes } from "./comment-nodes.ts";
import type { MarkdownNode } from "./demo-view.ts";

/** Formats nodes like HTML, to keep the tests readable. */
function written(nodes: readonly MarkdownNode[]): string {
  return nodes.map((it) => (typeof it === "string" ? `"${it}"` : `<${it.tag}>${written(it.children)}</${it.tag}>`)).join("");
}

describe("a comment's Markdown becomes elements", () => {
  test("headings, tables, and folded details with a block of code, as Signalman writes them", () => {
    const comment = [
      "<!-- signalman:v1 x -->",
      "### Deployments",
      "| GitRepo | State |\n|---|---|\n| shop | ✅ **Deployed** |",
      "",
      "<details><summary>1 cluster failed</summary>",
      "\n```text\nno <b>\n```\n",
      "</details>",
      "\n<sub>Commit: `abc`</sub>",
    ].join("\n");
    expect(written(commentNodes(comment))).toBe(
      '<h3>"Deployments"</h3>' +
        '<table><thead><tr><th>"GitRepo"</th><th>"State"</th></tr></thead>' +
        '<tbody><tr><td>"shop"</td><td>"✅ "<strong>"Deployed"</strong></td></tr></tbody></table>' +
        '<details><summary>"1 cluster failed"</summary><pre><code>"no <b>"</code></pre></details>' +
        '<p><sub>"Commit: "<code>"abc"</code></sub></p>',
    );
  });

  test("other HTML stays plain text, a link becomes its text, and entities are decoded", () => {
    expect(written(commentNodes("a <img src=x onerror=alert(1)> [link](javascript:alert(1)) &lt;&#124;&amp;&nosuch;"))).toBe(
      '<p>"a ""<img src=x onerror=alert(1)>"" ""link"" <|&&nosuch;"</p>',
    );
  });

  test("a commit's SHA is shortened, as GitHub does", () => {
    expect(written(commentNodes(`Rolled back to ${"0123456789".repeat(4)}.`))).toBe('<p>"Rolled back to 0123456."</p>');
  });

  test("unclosed details are closed at the end, and an unmatched closing tag is dropped", () => {
    expect(written(commentNodes("x</sub> <details><summary>y"))).toBe('<p>"x"" "<details><summary>"y"</summary></details></p>');
  });

  test("any input produces only the allowed tags", () => {
    const known = /^(h[34]|p|ul|ol|li|blockquote|hr|br|strong|em|del|code|pre|table|thead|tbody|tr|th|td|details|summary|sub)$/;
    const tags = (nodes: readonly MarkdownNode[]): string[] =>
      nodes.flatMap((it) => (typeof it === "string" ? [] : [it.tag, ...tags(it.children)]));
    const pieces = fc.constantFrom(
      "<script>",
      "</details>",
      "<details>",
      "<sub>",
      "# ",
      "| a |\n|---|\n",
      "`",
      "*",
      "\n\n",
      "&#x;",
      "<a href=x>",
      "- ",
    );
    fc.assert(
      fc.property(fc.array(fc.oneof(pieces, fc.string()), { maxLength: 20 }), (parts) => {
        for (const tag of tags(commentNodes(parts.join("")))) expect(tag).toMatch(known);
      }),
    );
  });
});
