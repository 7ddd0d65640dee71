import { expect, test } from "vitest";
import { isSameValue } from "./same-record.ts";

test.each([
  ["fields in another order", { app: "shop", team: "web" }, { team: "web", app: "shop" }, true],
  ["the same values in the same places, under other names", { app: "shop", team: "web" }, { team: "shop", app: "web" }, false],
  ["a field with a value in the place of an undefined one", { app: undefined }, { team: "web" }, false],
  ["one more field", { app: "shop" }, { app: "shop", team: "web" }, false],
  ["equal inner objects", { ready: { status: "True" } }, { ready: { status: "True" } }, true],
  ["a change in an inner object", { ready: { status: "True" } }, { ready: { status: "False" } }, false],
  ["null and an object", { ready: null }, { ready: {} }, false],
])("%s", (_, one, other, isSame) => {
  expect([isSameValue(one, other), isSameValue(other, one)]).toEqual([isSame, isSame]);
});
