import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import type { Setting } from "../../../src/settings/setting.ts";
import { subcommands } from "../../../src/settings/subcommands.ts";
import { settingsTable } from "../../../src/settings/settings-table.ts";
import { type Block, parseDocument, readDocuments, root } from "./markdown.ts";
import { patienceMs } from "../../patience.ts";

const run = promisify(execFile);
const documents = readDocuments();
const shell = documents.flatMap((it) => it.blocks).filter(({ info }) => info.split(" ")[0] === "sh");
const placed = shell.map((block) => ({ ...block, place: `${block.file}:${block.line}` }));
const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { scripts: Record<string, string> };

describe("a block marked `sh test` is run", () => {
  const tested = placed.filter(({ info }) => info === "sh test");

  test("such blocks exist", () => expect(tested.length).toBeGreaterThan(1));

  test.each(tested)("$place", async ({ text }) => {
    const path = [join(root, "bin"), join(root, "node_modules/.bin"), process.env["PATH"]].join(delimiter);
    const { stdout } = await run("bash", ["-euo", "pipefail", "-c", text], {
      cwd: root,
      env: { ...process.env, PATH: path },
      timeout: patienceMs,
      maxBuffer: 10_000_000,
    });
    expect(stdout).not.toBe("");
  });
});

describe("the scripts, subcommands, flags and paths in commands exist", () => {
  test.each(placed)("$place", (block) => {
    expect(wrongIn(block)).toEqual([]);
  });

  test("also in inline code", () => {
    const wrong = documents.flatMap(({ file, codes }) =>
      codes
        .filter(({ text }) => /^(npm |bin\/signalman |signalman [a-z]|deploy\/)/.test(text))
        .flatMap(({ line, text }) => {
          return wrongIn({ file, line, info: "sh", text }).map((it) => `${file}:${line}: ${it}`);
        }),
    );
    expect(wrong).toEqual([]);
  });

  test.each([
    ["npm run dmo", ['package.json has no script "dmo"']],
    ["bin/signalman chek x.yaml", ['there is no subcommand "chek"']],
    ["bin/signalman replay f --comits x", ["replay has no flag --comits"]],
    ["kubectl apply -k deply/", ["there is no deply/"]],
    ["npm ci && npm run demo -- --twice", ["demo has no flag --twice"]],
  ])("the check detects %s", (text, wrong) => {
    const [block] = parseDocument("x.md", `\`\`\`sh\n${text}\n\`\`\``).blocks;
    expect(block && wrongIn(block)).toEqual(wrong);
  });
});

/** Lists the npm scripts, subcommands, flags and repository paths that a code block names and that do not exist. */
function wrongIn({ file, text }: Block): string[] {
  // A page can instruct the reader to save an example as a file.
  const prose = documents.find((it) => it.file === file)?.prose.map((it) => it.text) ?? [];
  const isSaved = (word: string) => prose.join(" ").includes(`Save this as \`${word}\``);
  const commands = text.replaceAll("\\\n", " ").split(/\n|&&|\||;/);
  return commands.flatMap((command) => {
    const words = command.trim().split(/\s+/);
    return [...wrongScript(words), ...wrongSubcommand(words), ...wrongPath(words, isSaved)];
  });
}

function wrongScript(words: readonly string[]): string[] {
  const [program, subcommand, ...rest] = words;
  if (program !== "npm") return [];
  const script = subcommand === "run" ? rest.find((it) => !it.startsWith("-")) : subcommand === "test" ? "test" : undefined;
  return script === undefined || Object.hasOwn(scripts, script) ? [] : [`package.json has no script "${script}"`];
}

function wrongSubcommand(words: readonly string[]): string[] {
  const start = words.findIndex((it) => ["bin/signalman", "signalman", "demo"].includes(it));
  const isCalled = start === 0 || (words[0] === "npm" && start > 0);
  if (!isCalled) return [];
  const [program, ...rest] = words.slice(start).filter((it) => it !== "--");
  const [name = "", ...args] = program === "demo" ? ["demo", ...rest] : rest;
  if (["--help", "--version", "SUBCOMMAND"].includes(name)) return [];
  const subcommand = subcommands.find((it) => it === name);
  if (subcommand === undefined) return [`there is no subcommand "${name}"`];
  const usable = Object.values<Setting>(settingsTable).filter((it) => it.usedBy.includes(subcommand));
  const known = new Set([...usable.map((it) => it.flag), "help"]);
  const flags = args.filter((it) => it.startsWith("--")).map((it) => it.slice(2).split("=")[0] ?? "");
  return flags.filter((it) => !known.has(it)).map((it) => `${subcommand} has no flag --${it}`);
}

/** Reports repository paths and `kubectl apply` files that do not exist. `-` means standard input. */
function wrongPath(words: readonly string[], isSaved: (word: string) => boolean): string[] {
  const [program, subcommand] = words;
  const isApplied = program === "kubectl" && subcommand === "apply";
  return words
    .filter(
      (it, index) =>
        /^(deploy|test|src|docs|simulator)\//.test(it) || (isApplied && ["-k", "-f"].includes(words[index - 1] ?? "")),
    )
    .filter((it) => it !== "-" && !it.includes("*") && !isSaved(it) && !existsSync(join(root, it)))
    .map((it) => `there is no ${it}`);
}
