import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { describeSchema, readChartValues, type ValuesSchema } from "../../../../scripts/generate/chart-values.ts";
import { root } from "../../docs/markdown.ts";
import { chartDefaults } from "./rancher-form.ts";
import { chartFolder, helm, render } from "./render.ts";

// test/repository/docs/generated.test.ts fails if the generated parts are stale.
const read = (file: string) => readFileSync(join(chartFolder, file), "utf8");
const runHelm = (...args: string[]) => execFileSync(helm, [...args, chartFolder], { encoding: "utf8" });
const values = readChartValues(read("values.yaml"));

/** The paths of the values that have no description, as deep as the schema goes. */
function findUndescribed(defaults: object, schema: ValuesSchema, prefix = ""): readonly string[] {
  return Object.entries(defaults).flatMap(([name, value]) => {
    const child = schema.properties?.[name];
    if (child?.description === undefined) return [`${prefix}${name}`];
    return child.properties === undefined ? [] : findUndescribed(value as object, child, `${prefix}${name}.`);
  });
}

test("every value has a description in the schema", () => {
  expect(findUndescribed(chartDefaults, JSON.parse(read("values.schema.json")) as ValuesSchema)).toEqual([]);
});

test("a value without a description, or without a type, stops the generator", () => {
  const schema = { properties: { image: { properties: { tag: { description: "Stale." } } } } };
  expect(() => describeSchema(schema, new Map([["image", "A."]]))).toThrow("image.tag has no description");
  expect(() => describeSchema({ properties: {} }, new Map([["image", "A."]]))).toThrow("has no type for image");
});

test("the defaults that values.yaml shows as comments are the real ones", () => {
  const unset = ["enabled", "clusterNotification.enabled", "podDisruptionBudget.maxUnavailable"];
  const set = values.filter(({ path }) => unset.includes(path)).map((it) => `${it.path}=${JSON.stringify(it.default)}`);
  expect(set).toHaveLength(unset.length);
  expect(render({ set })).toEqual(render());
});

test("the README documents no value that is rejected or has no effect", () => {
  const readme = runHelm("show", "readme");
  // A release replaces this word with its own address.
  expect(readme.match(/deploy\/chart/g)).toHaveLength(1);
  const { unsupported } = parse(read("files/other-values.yaml")) as { unsupported: object };
  for (const name of Object.keys(unsupported)) expect(readme).not.toContain(`| \`${name}\``);
});

test("helm lint reports nothing", () => {
  expect(runHelm("lint", "--strict")).not.toMatch(/\[(INFO|WARNING|ERROR)\]/);
});

test("the icon is the logo, and Artifact Hub gets the licence and every CRD", () => {
  const { icon, annotations } = parse(runHelm("show", "chart")) as { icon: string; annotations: Record<string, string> };
  const logo = readFileSync(join(root, "src/commands/board/browser/icon.svg"), "utf8").trim();
  expect(icon).toBe(`data:image/svg+xml;base64,${btoa(logo)}`);
  expect(annotations).toHaveProperty(["artifacthub.io/license"], "Apache-2.0");
  const listed = (parse(annotations["artifacthub.io/crds"] ?? "") as { name: string }[]).map((it) => it.name);
  const crds = [...render().values()].filter(({ kind }) => kind === "CustomResourceDefinition");
  expect(listed.toSorted()).toEqual(crds.map((it) => it.metadata.name).toSorted());
});
