/**
 * Throws if a list from GitHub is incomplete. Octokit returns a truncated body as a string. Treating that as an empty list would
 * wrongly suggest that we have written nothing there.
 */
export function wholeList<Item>(data: readonly Item[]): readonly Item[] {
  if (!Array.isArray(data)) throw new Error("GitHub's answer was cut off");
  return data;
}
