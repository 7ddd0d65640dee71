import { expect, test } from "vitest";
import { proposeAppName } from "./proposed-name.ts";

test.each([
  ["acme", "", /^Signalman acme$/],
  ["a".repeat(24), "", /^Signalman a{24}$/],
  ["a".repeat(25), "", /^Signalman a{17} [0-9a-f]{6}$/],
  ["acme-engineering-and-research", "", /^Signalman acme-engineering [0-9a-f]{6}$/],
  ["acme", "p".repeat(40), /^Signalman acme p{12} [0-9a-f]{6}$/],
  ["", "prod", /^Signalman prod [0-9a-f]{6}$/],
])("the organization %j and the installation %j give a name that fits", (organization, name, expected) => {
  expect(proposeAppName({ organization, name })).toMatch(expected);
});

test("names that are truncated to the same prefix still differ", () => {
  const organization = "a".repeat(39);
  expect(proposeAppName({ organization, name: "prod" })).not.toBe(proposeAppName({ organization, name: "test" }));
});
