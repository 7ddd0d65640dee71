import type { FileDiff } from "../../ports/git-host.ts";
import { isResponseError } from "../shared/response-error.ts";
import { extractHunks, isWithinDiffLimits, nullIfOversized } from "../shared/file-diffs.ts";
import { encodePath } from "../shared/path.ts";
import * as responses from "./responses.ts";
import type { GitLabProject } from "./project.ts";

/**
 * GitLab silently truncates the list before the file with which it would reach 50,000 lines. It lists no patch above 200 KB, so
 * below this count, truncation would require a next file with lines of under five bytes. Its limits on files and bytes are above
 * our own.
 */
const untruncatedLinesMax = 5_000;

export async function fetchGitLabDiff(project: GitLabProject, sha: string): Promise<readonly FileDiff[] | null> {
  try {
    return await readDiff(project, sha);
  } catch (error) {
    return nullIfOversized(isResponseError(error, 404, /Commit/) ? error.withMeaning("unknownCommit") : error);
  }
}

async function readDiff({ api, root }: GitLabProject, sha: string): Promise<readonly FileDiff[] | null> {
  const commit = root + encodePath`/repository/commits/${sha}`;
  const files: FileDiff[] = [];
  // Older releases do not distinguish an empty patch from one that was too large.
  const ambiguous = new Set<FileDiff>();
  for await (const { new_path, old_path, diff, too_large, collapsed } of api.list(`${commit}/diff`, responses.diffs)) {
    const hunks = extractHunks(diff);
    const isOmitted = too_large === true || collapsed === true || (hunks === "" && diff.includes("Binary files "));
    const file = { path: new_path, oldPath: old_path, patch: isOmitted ? null : hunks };
    if (file.patch === "" && too_large === undefined) ambiguous.add(file);
    files.push(file);
    if (!isWithinDiffLimits(files)) return null;
  }
  const lines = files.flatMap(({ patch }) => (patch ? patch.split("\n") : []));
  const mayBeTruncated = files.length === 0 || lines.length > untruncatedLinesMax;
  if (!mayBeTruncated && ambiguous.size === 0) return files;
  // The commit's own count of changed lines is never truncated.
  const { stats } = await api.get(commit, responses.commitStats);
  if (stats?.total === lines.filter((it) => /^[-+]/.test(it)).length) return files;
  return mayBeTruncated ? null : files.map((it) => (ambiguous.has(it) ? { ...it, patch: null } : it));
}
