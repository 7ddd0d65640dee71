import type { PatchedFile } from "./git-commit-diff.ts";
import type { GitLabProject } from "./gitlab-project.ts";

const patchBytesMax = 200 * 1_024;
const linesMax = 50_000;
const bytesPerFile = 5 * 1_024;

/** A commit's files as GitLab lists them. At a limit, the list is silently truncated (simulator/host-facts.md). */
export function listedDiffs(files: readonly PatchedFile[], { diffFilesMax, explainsEmptyPatches }: GitLabProject): object[] {
  const listed: object[] = [];
  let [lines, bytes] = [0, 0];
  for (const { status, path, formerPath, isBinary, hunks } of files.slice(0, diffFilesMax)) {
    const isTooLarge = Buffer.byteLength(hunks) >= patchBytesMax;
    const text = isBinary ? `Binary files a/${formerPath} and b/${path} differ\n` : hunks;
    const diff = isTooLarge ? "" : text;
    lines += diff.split("\n").length - 1;
    bytes += Buffer.byteLength(diff);
    if (lines >= linesMax || bytes >= diffFilesMax * bytesPerFile) break;
    listed.push({
      diff,
      new_path: path,
      old_path: formerPath,
      new_file: status === "added",
      renamed_file: status === "renamed",
      deleted_file: status === "removed",
      ...(explainsEmptyPatches && { too_large: isTooLarge, collapsed: false }),
    });
  }
  return listed;
}
