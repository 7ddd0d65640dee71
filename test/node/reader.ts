import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { expect } from "vitest";
import { readDocuments } from "../repository/docs/markdown.ts";
import { followManifest } from "../support/samples/browser.ts";
import { commandMs, root } from "./cluster.ts";

/** Follows a section of a document, or all of it by its title: runs its commands unchanged and in order, and opens a page that a command prints. */
export class Reader {
  readonly #section: string;
  readonly #blocks: string[];
  readonly #env: Readonly<Record<string, string>>;
  /** Where the commands run. A reader who saves files needs a folder other than the clone. */
  folder = root;
  /** Replaces a block's placeholders, as the reader would. */
  fillIn = (block: string) => block;

  constructor(file: string, heading: string, env: Readonly<Record<string, string>> = {}) {
    this.#section = `${file}, "${heading}"`;
    this.#blocks = commandsBelow(file, heading);
    this.#env = env;
  }

  /** Runs the next block, which must contain `subject`. Returns its output. */
  async runs(subject: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
    const block = this.#blocks.shift() ?? "";
    expect(block, `the next command of ${this.#section}`).toContain(subject);
    return await runTyped(this.fillIn(block), { folder: this.folder, env: { ...this.#env, ...env } });
  }

  /** Skips the next block, which must contain `subject`. Use it for a command that needs no cluster and has its own tests. */
  skips(subject: string): void {
    expect(this.#blocks.shift(), `the next command of ${this.#section}`).toContain(subject);
  }

  /** Fails if any commands are left that no test ran. */
  isDone(): void {
    expect(this.#blocks, `commands of ${this.#section} that no test runs`).toEqual([]);
  }
}

/**
 * Runs commands as a person types them, and opens a page that one of them prints. Returns their output.
 * Unless `env` replaces them, PATH and CHART are those that the README gives for a clone.
 */
export async function runTyped(
  block: string,
  { folder = root, env }: { folder?: string; env: Readonly<Record<string, string>> },
): Promise<string> {
  const path = [join(import.meta.dirname, "bin"), join(root, "bin"), process.env["PATH"]].join(":");
  const child = spawn("bash", ["-euo", "pipefail", "-c", block], {
    cwd: folder,
    timeout: commandMs,
    env: { ...process.env, PATH: path, CHART: "deploy/chart", ...env },
  });
  let printed = "";
  let page = "";
  const take = (text: Buffer) => {
    printed += String(text);
    const [, url = ""] = /^Open (\S+) in a browser/m.exec(printed) ?? [];
    if (url !== "" && page === "") void followManifest((page = url));
  };
  child.stdout.on("data", take);
  child.stderr.on("data", take);
  const [code] = (await once(child, "close")) as [number | null];
  expect(code, `${block}\n${printed}`).toBe(0);
  return printed;
}

function commandsBelow(file: string, heading: string): string[] {
  const { prose = [], blocks = [] } = readDocuments().find((it) => it.file === file) ?? {};
  const headings = prose.filter(({ text }) => /^##? /.test(text));
  const index = headings.findIndex(({ text }) => text.endsWith(`# ${heading}`));
  if (index < 0) throw new Error(`${file} has no heading "${heading}"`);
  const next = index === 0 ? undefined : headings[index + 1];
  const [from = 0, to = Infinity] = [headings[index]?.line, next?.line];
  return blocks.filter((it) => it.info === "sh" && it.line > from && it.line < to).map((it) => it.text);
}
