import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { defineCommand } from "./command.ts";
import { describeUnknownName, formatNamedList } from "../settings/named-list.ts";

const folder = new URL("../../docs/recipes/", import.meta.url);

/** `recipe [NAME]`: prints a file of docs/recipes unchanged, or lists the recipes. */
export const recipeCommand = defineCommand("recipe", async ({ operands: [requested, ...others], stdout, usageError }) => {
  if (others.length > 0) return usageError("specify only one recipe.");
  const recipes = await readIndex();
  const names = recipes.map((it) => it.name);
  // The argument only selects a row of the index, so it cannot lead to a file outside the folder.
  const found = recipes.find((it) => it.name === toName(requested ?? ""));
  if (requested !== undefined && found === undefined)
    return usageError(`${describeUnknownName("recipe", toName(requested), names)} Available: ${names.join(", ")}.`);
  stdout.write(found === undefined ? formatNamedList(recipes) : await readFile(new URL(found.file, folder), "utf8"));
  return 0;
});

/** The table in the folder's README is the index: a link to each file, and a description. */
async function readIndex() {
  const rows = (await readFile(new URL("README.md", folder), "utf8")).matchAll(/^\| \[([\w.-]+)\]\(\1\) \| (.+) \|/gm);
  return [...rows].map(([, file = "", description = ""]) => ({ file, name: toName(file), description }));
}

function toName(path: string): string {
  return basename(path.toLowerCase()).replace(/\.ya?ml$/, "");
}
