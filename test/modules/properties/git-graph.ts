import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { RandomCommit } from "./random-history.ts";

/** The relation between two commits according to git, determined without any of our code. */
export type GitRelation = "same" | "ahead" | "behind" | "diverged";

/** A bare repository for many random histories, which are queried with real git. `remove` deletes it. */
export class GitGraphs {
  readonly #directory = mkdtempSync(join(tmpdir(), "signalman-git-graphs-"));

  constructor() {
    this.#git(["init", "--quiet", "--bare"]);
  }

  remove(): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }

  /** Writes a history. Queries use the history's commit names, which are mapped to git's SHAs. */
  write(history: readonly RandomCommit[]): GitGraph {
    const marks = join(this.#directory, "marks");
    // Writing one pack for each history takes half as long as writing one file for each object.
    const asPack = ["-c", "fastimport.unpackLimit=0"];
    this.#git([...asPack, "fast-import", "--quiet", "--force", `--export-marks=${marks}`], history.map(asImported).join(""));
    const lines = readFileSync(marks, "utf8").trim().split("\n");
    const shas = new Map(lines.map((line) => [`c${Number(line.slice(1, line.indexOf(" "))) - 1}`, line.split(" ")[1] ?? ""]));
    return new GitGraph(shas, (commandLine) => this.#git(commandLine));
  }

  #git(commandLine: readonly string[], input = ""): string {
    return execFileSync("git", ["--git-dir", this.#directory, ...commandLine], {
      encoding: "utf8",
      input,
      stdio: ["pipe", "pipe", "ignore"],
    });
  }
}

export class GitGraph {
  readonly #shas: ReadonlyMap<string, string>;
  readonly #names: ReadonlyMap<string, string>;
  readonly #git: (commandLine: readonly string[]) => string;

  constructor(shas: ReadonlyMap<string, string>, git: (commandLine: readonly string[]) => string) {
    this.#shas = shas;
    this.#names = new Map([...shas].map(([name, sha]) => [sha, name]));
    this.#git = git;
  }

  /** By `git merge-base --is-ancestor`. */
  relation({ base, head }: { base: string; head: string }): GitRelation {
    if (base === head) return "same";
    if (this.#isAncestor(base, head)) return "ahead";
    return this.#isAncestor(head, base) ? "behind" : "diverged";
  }

  /** By `git rev-list`: the commits in head that are not in base. If base is "", all commits in head. */
  range({ base, head }: { base: string; head: string }): readonly string[] {
    const excluded = base === "" ? [] : [`^${this.#sha(base)}`];
    const listed = this.#git(["rev-list", this.#sha(head), ...excluded]).split("\n");
    return listed.flatMap((sha) => this.#names.get(sha) ?? []);
  }

  #isAncestor(ancestor: string, descendant: string): boolean {
    try {
      this.#git(["merge-base", "--is-ancestor", this.#sha(ancestor), this.#sha(descendant)]);
      return true;
    } catch (error) {
      if ((error as { status?: unknown }).status === 1) return false;
      throw error;
    }
  }

  #sha(name: string): string {
    const sha = this.#shas.get(name);
    if (sha === undefined) throw new Error(`no commit ${name} in this history`);
    return sha;
  }
}

/**
 * Input for git fast-import. All commits use one ref, because thousands of refs are slow. The ref is reset each time, or its
 * commit would become the parent.
 */
function asImported({ sha, parents, content }: RandomCommit): string {
  const mark = (name: string) => `:${Number(name.slice(1)) + 1}`;
  const [first, ...others] = parents;
  return [
    "reset refs/heads/any",
    "commit refs/heads/any",
    `mark ${mark(sha)}`,
    "committer Ada <ada@example.com> 0 +0000",
    `data ${sha.length}\n${sha}`,
    ...(first === undefined ? [] : [`from ${mark(first)}`]),
    ...others.map((it) => `merge ${mark(it)}`),
    `M 100644 inline file\ndata 1\n${content}\n\n`,
  ].join("\n");
}
