import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sampleWebhook } from "../../../../test/support/samples/webhook.ts";
import { renderedUrlMax } from "./render-url.ts";
import { createSampleMessage } from "../sample-message.ts";
import { renderWebhookUrl } from "./webhook-url.ts";

function urlOf(url: string, target = ""): string {
  const config = { ...sampleWebhook, url };
  return renderWebhookUrl(config, { message: createSampleMessage("GitRepoReady", { target }), stream: "s" });
}

describe("a URL as a template", () => {
  test("a URL without a template is unchanged", () => {
    const url = "https://hooks.example.com:8080/a%20b/../c?x=[1]&y=~#z";
    expect(urlOf(url)).toBe(url);
  });

  test("values are percent-encoded, in the path and in the query", () => {
    expect(urlOf("https://x.example/{{gitRepo.namespace}}/{{short commit}}?on={{summary}}&n={{sequence}}")).toBe(
      "https://x.example/fleet-default/4f2a91c?on=fleet-default%2Fshop%3A%204f2a91c%20deployed%20to%2040%2F40%20clusters&n=1795435207",
    );
  });

  test("no value can leave its segment or its field: host, path and query stay as configured", () => {
    fc.assert(
      fc.property(hostile, (value) => {
        const url = new URL(
          urlOf("https://x.example:8443/a/-{{target.name}}/b?c={{target.name}}&d={{json target.name}}#e", value),
        );
        expect(url.origin).toBe("https://x.example:8443");
        expect(url.username + url.password).toBe("");
        const [, first, second = "", third, ...more] = url.pathname.split("/");
        const whole = value.toWellFormed();
        expect([first, decodeURIComponent(second), third, more]).toEqual(["a", `-${whole}`, "b", []]);
        const fields = [...url.searchParams];
        expect(fields).toEqual([
          ["c", whole],
          ["d", JSON.stringify(value).toWellFormed()],
        ]);
      }),
      { numRuns: 200 },
    );
  });

  test.each([".", "..", "%2e%2E"])("the segment %j is rejected if it would change the path", (value) => {
    const url = () => urlOf("https://x.example/a/{{target.name}}/b", value);
    if (value.startsWith("%")) expect(url()).toBe("https://x.example/a/%252e%252E/b");
    else expect(url).toThrow('The rendered URL cannot be used: a segment of the path is "." or ".."');
  });

  test("its length is bounded", () => {
    expect(() => urlOf("https://x.example/{{target.name}}", "é".repeat(renderedUrlMax))).toThrow(
      /URL cannot be used: \d+ characters/,
    );
  });
});

const hostile = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.constantFrom(
    "/../..",
    "@evil.example",
    "//evil.example/",
    "\\\\evil.example",
    "?x=1#y",
    "a\r\nHost: evil",
    "%2e%2e%2f",
    "#",
    "&d=2",
  ),
);
