import { expect, test } from "vitest";
import { parseDurationWithin, parseProxy, parseRepositoryGrant } from "./setting-values.ts";

test.each([
  ["http://ann:p%40ss@proxy.example:3128", "http://ann:p%40ss@proxy.example:3128/"],
  ["https://proxy.example", "https://proxy.example/"],
  ["proxy.example:8080", "http://proxy.example:8080/"],
])("a proxy: %s", (text, url) => {
  expect(parseProxy(text)).toBe(url);
});

test.each(["socks5://hunter2@proxy.example", "http://", "a b", "http://ann:%ffhunter2@proxy.example"])(
  "an invalid proxy: %s",
  (text) => {
    expect(() => parseProxy(text)).toThrow(/^is not a valid proxy URL\. [^2]*$/);
  },
);

test.each([
  ["team-a=acme/shop", { namespace: "team-a", repository: "acme/shop" }],
  ["*=*/*", { namespace: "*", repository: "*/*" }],
])("a grant: %s", (text, grant) => {
  expect(parseRepositoryGrant(text)).toEqual(grant);
});

test.each(["team-a", "team-a=shop", "=acme/shop", "Team=acme/shop", "a=b=acme/shop", "a=acme/shop;b", "a=acme/"])(
  "an invalid grant: %s",
  (text) => {
    expect(() => parseRepositoryGrant(text)).toThrow(
      "must have the format NAMESPACE=OWNER/NAME, such as team-a=acme/shop. * and ? are wildcards: team-a=acme/*.",
    );
  },
);

const withinAnHour = parseDurationWithin({ minMs: 1_000, maxMs: 3_600_000 });

test("a duration within bounds", () => {
  expect(["1s", "15m", "1h"].map(withinAnHour)).toEqual([1_000, 900_000, 3_600_000]);
});

test.each(["", "15", "900ms", "2h", "-1m", "1.5h"])("an invalid duration: %s", (text) => {
  expect(() => withinAnHour(text)).toThrow("is not a duration from 1s to 1h, such as 15m or 1h30m.");
});
