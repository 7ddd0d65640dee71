import { runGit } from "./git-process.ts";
import type { GitRepository } from "./git-repository.ts";

export interface ChangedFile {
  readonly status: "added" | "removed" | "modified" | "renamed";
  readonly path: string;
  /** Equal to `path`, unless the file was moved. */
  readonly formerPath: string;
}

const statuses: Readonly<Record<string, ChangedFile["status"]>> = { A: "added", D: "removed", R: "renamed" };

/** What `head` has changed since it parted from `base`, as a host shows it for a pull request. */
export async function changedFiles({ directory }: GitRepository, base: string, head: string): Promise<readonly ChangedFile[]> {
  const output = await runGit(directory, ["diff", "--name-status", "--find-renames", "-z", `${base}...${head}`, "--"]);
  const fields = output.split("\0");
  const files: ChangedFile[] = [];
  while (fields.length > 1) {
    const status = statuses[fields.shift()?.[0] ?? ""] ?? "modified";
    const formerPath = fields.shift() ?? "";
    files.push({ status, formerPath, path: status === "renamed" ? (fields.shift() ?? "") : formerPath });
  }
  return files;
}
