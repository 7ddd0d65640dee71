import type { FileDiff } from "../../ports/git-host.ts";
import { isAnswer } from "../shared/answer-error.ts";
import { hunksOf, isWithinLimits, nullIfOversized } from "../shared/file-diffs.ts";
import { path } from "../shared/path.ts";
import * as answers from "./answers.ts";
import type { Project } from "./project.ts";

/**
 * GitLab ends the list without a sign, before the file with which it would reach 50,000 lines. It lists no patch above 200 KB,
 * so below this count the next file would need lines of under five bytes. Its limits of files and bytes are beyond our own.
 */
const surelyWholeLinesMax = 5_000;

export async function gitLabDiff(project: Project, sha: string): Promise<readonly FileDiff[] | null> {
  try {
    return await readDiff(project, sha);
  } catch (error) {
    return nullIfOversized(isAnswer(error, 404, /Commit/) ? error.meant("unknownCommit") : error);
  }
}

async function readDiff({ api, root }: Project, sha: string): Promise<readonly FileDiff[] | null> {
  const commit = root + path`/repository/commits/${sha}`;
  const files: FileDiff[] = [];
  // Older releases do not say whether a patch is empty, or was too large.
  const unexplained = new Set<FileDiff>();
  for await (const { new_path, old_path, diff, too_large, collapsed } of api.list(`${commit}/diff`, answers.diffs)) {
    const hunks = hunksOf(diff);
    const isLeftOut = too_large === true || collapsed === true || (hunks === "" && diff.includes("Binary files "));
    const file = { path: new_path, oldPath: old_path, patch: isLeftOut ? null : hunks };
    if (file.patch === "" && too_large === undefined) unexplained.add(file);
    files.push(file);
    if (!isWithinLimits(files)) return null;
  }
  const lines = files.flatMap(({ patch }) => (patch ? patch.split("\n") : []));
  const mayBeCut = files.length === 0 || lines.length > surelyWholeLinesMax;
  if (!mayBeCut && unexplained.size === 0) return files;
  // The commit's own count of changed lines knows no limit.
  const { stats } = await api.get(commit, answers.commitStats);
  if (stats?.total === lines.filter((it) => /^[-+]/.test(it)).length) return files;
  return mayBeCut ? null : files.map((it) => (unexplained.has(it) ? { ...it, patch: null } : it));
}
