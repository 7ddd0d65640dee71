import type { RestEndpointMethodTypes } from "@octokit/rest";
import type { FileDiff } from "../../ports/git-host.ts";
import { extractHunks, isWithinDiffLimits, nullIfOversized } from "../shared/file-diffs.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { requireCompleteList } from "./pagination.ts";

type Entry = NonNullable<RestEndpointMethodTypes["repos"]["getCommit"]["response"]["data"]["files"]>[number];

/** The blob ids of an empty file, in SHA-1 and SHA-256. */
const emptyBlobs = new Set([
  "e69de29bb2d1d6434b8b29ae775ad8c2e48c5391",
  "473a0f4c3be8a93681a267e3b1e9a7dcda1185436fe141f7749120a303721813",
]);

/** GitHub truncates the list at 3,000 files, which is above our own limit (github-facts §1.6). */
export async function fetchGitHubDiff(github: GitHubContext, ref: string): Promise<readonly FileDiff[] | null> {
  const files: FileDiff[] = [];
  for (let page = 1; ; page += 1) {
    // Without `per_page` a page has 300 files; with it, at most 100.
    const params = { ...getRepoParams(github), ref, ...(page > 1 && { page }) };
    const response = await github.octokit.rest.repos.getCommit(params).catch(nullIfOversized);
    if (response === null) return null;
    requireCompleteList(response.data.parents);
    const { files: entries } = response.data;
    if (entries === undefined) return null;
    files.push(...entries.map(toFileDiff));
    if (!isWithinDiffLimits(files)) return null;
    if (response.headers.link?.includes('rel="next"') !== true) return files;
    if (entries.length === 0) return null;
  }
}

function toFileDiff(entry: Entry): FileDiff {
  const { filename: path, previous_filename, status, patch } = entry;
  // The patch of a copy is relative to another file, so it omits most of the added lines.
  if (status === "copied") return { path, oldPath: path, patch: null };
  const oldPath = previous_filename ?? path;
  if (patch) return { path, oldPath, patch: extractHunks(patch) };
  return { path, oldPath, patch: hasNoLines(entry) ? "" : null };
}

/** A binary file has no changed lines either. `sha` is null if only the mode has changed. */
function hasNoLines({ status, changes, sha }: Entry): boolean {
  if (changes > 0) return false;
  return status === "renamed" || sha === null || (status !== "modified" && emptyBlobs.has(sha));
}
