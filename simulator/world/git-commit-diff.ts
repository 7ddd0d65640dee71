import { runGit } from "./git-process.ts";
import type { GitRepository } from "./git-repository.ts";

export interface PatchedFile {
  readonly status: "added" | "removed" | "modified" | "renamed";
  readonly path: string;
  /** Equal to `path`, unless the file was moved. */
  readonly formerPath: string;
  /** The ID of the file's content; for a removed file, the ID of its last content. */
  readonly blob: string;
  readonly isContentSame: boolean;
  readonly isBinary: boolean;
  /** Git's output from the first "@@" on, including the final newline; "" if no line has changed. */
  readonly hunks: string;
  readonly additions: number;
  readonly deletions: number;
}

const statuses: Readonly<Record<string, PatchedFile["status"]>> = { A: "added", D: "removed", R: "renamed" };

/** A commit's diff against its first parent. The paths come from git's raw list, so that they need no unquoting here. */
export async function commitDiff(git: GitRepository, sha: string): Promise<readonly PatchedFile[]> {
  const parent = git.lookup(sha)?.parents[0] ?? "--root";
  const options = ["-r", "-z", "--raw", "--patch", "--find-renames", "--no-commit-id"];
  const output = await runGit(git.directory, ["diff-tree", ...options, parent, sha]);
  const listEnd = output.indexOf("\0\0");
  const fields = output.slice(0, Math.max(listEnd, 0)).split("\0");
  const sections = output.slice(listEnd + 2).split(/(?<=\n)(?=diff --git )/);
  const files: PatchedFile[] = [];
  while (fields.length > 1) {
    const [, , before = "", after = "", letter = ""] = fields.shift()?.split(" ") ?? [];
    const status = statuses[letter.charAt(0)] ?? "modified";
    const formerPath = fields.shift() ?? "";
    // A change of the file's type is printed as a removal and an addition.
    const own = sections.splice(0, letter === "T" ? 2 : 1);
    const hunks = own.map((it) => (it.includes("\n@@") ? it.slice(it.indexOf("\n@@") + 1) : "")).join("");
    files.push({
      status,
      formerPath,
      path: status === "renamed" ? (fields.shift() ?? "") : formerPath,
      blob: status === "removed" ? before : after,
      isContentSame: before === after,
      isBinary: own.some((it) => it.includes("\nBinary files ")),
      hunks,
      additions: hunks.split("\n+").length - 1,
      deletions: hunks.split("\n-").length - 1,
    });
  }
  return files;
}
