import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import type { Setting } from "./setting.ts";
import { describeSetting, formatSubcommandHelp, formatOverviewHelp } from "./settings-help.ts";
import { settingsTable } from "./settings-table.ts";
import { readSettings } from "./settings.ts";
import { subcommands, subcommandTexts } from "./subcommands.ts";

const settings: readonly Setting[] = Object.values(settingsTable);

/** The arguments that a shell would pass to `signalman`, without the rest of a pipeline or a redirection. */
function splitArguments(example: string): readonly string[] {
  const stubs = `signalman() { printf '%s\\n' "$@"; }; git() { echo ${"a".repeat(40)}; }`;
  const script = `${stubs}; ${example.replace(/ [|>] .*/, "")}`;
  return execFileSync("sh", ["-c", script], { encoding: "utf8" }).trimEnd().split("\n");
}

test("the overview has one short line for each subcommand, in the order of use", () => {
  const lines = formatOverviewHelp().trimEnd().split("\n");
  const listed = lines.flatMap((it) => /^ {2}(\w+) {2,}\S/.exec(it)?.[1] ?? []);
  expect(listed).toEqual(subcommands);
  expect([...listed.slice(0, 3), listed.at(-1)]).toEqual(["demo", "doctor", "setup", "run"]);
  expect(lines).toHaveLength(subcommands.length + 4);
  expect(lines.filter((it) => it.length > 100 || /exit/i.test(it))).toEqual([]);
});

describe.each(subcommands)("the help of %s", (subcommand) => {
  const help = formatSubcommandHelp(subcommand);
  const used = settings.filter((it) => it.usedBy.includes(subcommand));

  test("has examples that the settings reader accepts, each with the required flags", () => {
    const examples = help.match(/(?<=^ {2})signalman .*/gm) ?? [];
    expect(examples).not.toEqual([]);
    for (const [name, ...args] of examples.map(splitArguments)) {
      const read = readSettings(subcommand, { args, env: {} });
      // Tests run without the Node flag that `run` needs.
      const problems = read.kind === "refused" ? read.problems.filter((it) => it.code !== "UnsafeRuntime") : [];
      expect([name, problems]).toEqual([subcommand, []]);
      expect(used.filter((it) => it.isRequired === true && !args.includes(`--${it.flag}`))).toEqual([]);
      if (/^(FILE|\[NAMESPACE\/\])/.test(subcommandTexts[subcommand].operands)) expect(read).toHaveProperty("operands.0");
    }
  });

  test("has examples, own flags, shared flags and variables in this order", () => {
    expect(help.match(/^[A-Z][a-z ]+:$/gm)?.join("")).toMatch(/^Examples:(Flags:)?(Shared flags:)?(Environment variables:)?$/);
  });

  test("lists exactly its flags and variables", () => {
    const listed = [...help.matchAll(/^ {2}(?:-\w, )?(--[\w-]+|[A-Z_]+$)/gm)].map(([, name = ""]) => name);
    const expected = used.map(({ flag, variable = "" }) => (flag === undefined ? variable : `--${flag}`));
    expect(listed.toSorted()).toEqual(expected.toSorted());
    for (const { variable = "" } of used) expect(help).toContain(variable);
  });

  test("describes no setting in terms of another subcommand", () => {
    const others = subcommands.filter((it) => it !== subcommand).join("|");
    const mention = new RegExp(String.raw`(\b[Ff]or |\(|\bas |signalman )(${others})\b`);
    expect(used.map((it) => describeSetting(it, subcommand)).filter((it) => mention.test(it))).toEqual([]);
  });
});

test("required flags are in the usage line, and own flags come before shared ones", () => {
  expect(formatSubcommandHelp("send")).toMatch(/^Usage: signalman send FILE… --event EVENT \[FLAGS\]\n/);
  expect(formatSubcommandHelp("send")).toMatch(
    /\nFlags:\n {2}--event .*\nShared flags:.*--kubeconfig.*--allow-egress.*\nEnvironment variables:/s,
  );
  expect(formatSubcommandHelp("replay")).toMatch(/^Usage: .* --notification FILE /);
  expect(formatSubcommandHelp("wait")).toMatch(/^Usage: .* --context NAME /);
});
