import { expect, test } from "vitest";
import { askHistory, columnsOf } from "../../../test/support/samples/ask-history.ts";
import { bundledHistory } from "../../../test/support/samples/bundled-histories.ts";

const withCart = (gitRepo: string, repository: string, other: string) =>
  bundledHistory(gitRepo, [{ folder: "apps/cart" }, { folder: `apps/${other}` }], {
    repo: `https://github.com/acme/${repository}`,
    paths: ["apps"],
    clusters: [{ name: "one" }],
  });

const rowsOf = (...histories: Parameters<typeof askHistory>[1]) =>
  columnsOf(askHistory("status", histories, { view: { width: 100 } }), "APP", "FROM", "STATE").toSorted();

test("two rows that would look the same show their repositories", () => {
  expect(rowsOf(withCart("red", "north", "pay"), withCart("blue", "south", "wiki"))).toEqual([
    "cart | acme/north | deployed",
    "cart | acme/south | deployed",
    "pay | - | deployed",
    "wiki | - | deployed",
  ]);
});

test("within one repository they show their Bundles", () => {
  expect(rowsOf(withCart("red", "north", "pay"), withCart("blue", "north", "wiki")).slice(0, 2)).toEqual([
    "cart | blue-apps-cart | deployed",
    "cart | red-apps-cart | deployed",
  ]);
});

test("a stage that all rows share keeps its column", () => {
  const answer = askHistory("status", [{ ...withCart("red", "north", "pay"), target: "prod" }], { view: { width: 100 } });
  expect(columnsOf(answer, "APP", "STAGE", "STATE")).toEqual(["cart | prod | deployed", "pay | prod | deployed"]);
});
