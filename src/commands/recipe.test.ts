import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { runCommand } from "../../test/repository/docs/run-command.ts";
import { recipeCommand } from "./recipe.ts";

const folder = new URL("../../docs/recipes/", import.meta.url);
const files = readdirSync(folder).filter((it) => it !== "README.md");
const read = (file: string) => readFileSync(new URL(file, folder), "utf8");

test("lists every recipe in one line of plain text", async () => {
  const { stdout } = await runCommand(recipeCommand, []);
  const lines = stdout.trimEnd().split("\n");
  expect(lines.map((it) => it.replace(/ .*/, "")).toSorted()).toEqual(files.map((it) => it.replace(/\.ya?ml$/, "")).toSorted());
  expect(lines[0]).toMatch(/^slack +messages in one Slack channel$/);
  expect(stdout).not.toMatch(/[`[|]/);
});

test.each(files)("prints %s unchanged", async (file) => {
  expect(await runCommand(recipeCommand, [file])).toMatchObject({ exitCode: 0, stdout: read(file), stderr: "" });
});

test.each(["slack", "Slack", "slack.yml", "docs/recipes/slack.yaml", "./docs/recipes/slack.yaml"])("accepts %s", async (name) => {
  expect((await runCommand(recipeCommand, [name])).stdout).toBe(read("slack.yaml"));
});

test("suggests a name for a misspelling", async () => {
  expect((await runCommand(recipeCommand, ["slakc.yaml"])).stderr).toContain(
    'unknown recipe "slakc". Did you mean slack? Available: slack, ',
  );
});

test.each([["../../app.yml"], ["README.md"], [".."], [""], ["slack", "teams"]])("rejects %j", async (...args) => {
  expect(await runCommand(recipeCommand, args)).toMatchObject({ exitCode: 2, stdout: "" });
});
