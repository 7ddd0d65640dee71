import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { subcommands } from "../../../src/settings/subcommands.ts";

const programs = `(?:kubectl|helm|curl|signalman (?:${subcommands.join("|")}))`;
/** A program's name and arguments that are followed by an expression, in a template literal or in JSX. */
const interpolated = new RegExp(String.raw`(?:[\x60">/]|: )${programs} (?:[-\w/=.]+ )*[-\w/=.]*\$?\{`);

test.each([
  "`kubectl delete secret ${name} -n x`",
  "`Run: helm upgrade a --set b=${value}`",
  '`see "signalman explain ${name}"`',
  "<code>signalman explain {app}</code>",
])("the search finds %s", (line) => {
  expect(line).toMatch(interpolated);
});

test("only shellCommand puts a value into a command", () => {
  const files = globSync("src/**/*.{ts,tsx}").filter((it) => !it.endsWith(".test.ts"));
  const lines = files.flatMap((file) =>
    readFileSync(file, "utf8")
      .split("\n")
      .map((it) => `${file}: ${it.trim()}`),
  );
  expect(files.length).toBeGreaterThan(500);
  // This one is a sentence about kubectl.
  expect(lines.filter((it) => interpolated.test(it) && !it.includes("kubectl reads "))).toEqual([]);
});
