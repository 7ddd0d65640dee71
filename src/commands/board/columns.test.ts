import { expect, test } from "vitest";
import { groupIntoTables } from "./columns.ts";

test.each<[string, Record<string, string>, string[]]>([
  ["a missing stage", { a: "dev prod", b: "staging prod" }, ["dev, staging, prod: a b"]],
  ["a GitRepo for each stage", { a: "a-stg a-prod", b: "staging-b prod-b", c: "house-prod" }, ["stg / staging, prod: a b c"]],
  ["a stage's word in the app's name", { "dev-portal": "dev-portal-qa dev-portal" }, ["qa, dev-portal: dev-portal"]],
  ["regions", { a: "a-prod-eu a-prod-us" }, ["prod-eu, prod-us: a"]],
  ["two words for one step", { a: "test qa" }, ["test, qa: a"]],
  ["two GitRepos of one stage", { a: "red-prod blue-prod" }, ["red-prod, blue-prod: a"]],
  ["opposite orders", { a: "red blue", b: "blue red" }, ["red, blue: a", "blue, red: b"]],
  ["a mixture", { a: "c1 c2 c3 c4 c5 c6", b: "all", c: "dev prod", d: "prod" }, ["dev, prod: c d", "all: b", ": a"]],
  ["nothing in common", { a: "u", b: "v", c: "w", d: "x", e: "y", f: "z" }, ["u: a", "v: b", "w: c", "x: d", ": e f"]],
])("the columns for %s", (_, layout, expected) => {
  const apps = Object.entries(layout).map(([name, stages]) => ({
    name,
    stages: stages.split(" ").map((it) => ({ name: it, target: "" })),
  }));
  const texts = groupIntoTables(apps).map(
    (table) => `${table.columns.map((it) => it.title).join(", ")}: ${table.apps.map((it) => it.name).join(" ")}`,
  );
  expect(texts).toEqual(expected);
});
