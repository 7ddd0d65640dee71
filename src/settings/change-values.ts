import { isVersionText } from "../core/fleet/helm-op.ts";
import { parsePullRequestUrl } from "../core/history/queries/change.ts";
import type { ChangeQuery } from "../core/history/queries/find-changes.ts";

/** `12`, `#12`, GitLab's `!12`, `acme/shop#12`, or its URL, with or without `https://`. */
export function parsePullRequest(input: string): ChangeQuery | null {
  const text = input.trim();
  const [, repository = "", number] = /^(?:([\w.~-]+(?:\/[\w.~-]+)*)?[#!])?(\d{1,10})$/.exec(text) ?? [];
  const change =
    number === undefined
      ? parsePullRequestUrl(text.includes("://") ? text : `https://${text}`)
      : { repository: repository.toLowerCase(), number: Number(number) };
  if (change !== null && change.number > 0) return change;
  throw new Error("is not a pull request. Use 12, '#12', acme/shop#12, or its URL.");
}

/** A SHA prefix, a commit URL, or a chart version. */
export function parseCommitReference(input: string): ChangeQuery | null {
  const text = input.trim();
  const [, sha] = /^(?:\S+\/commits?\/)?([0-9a-f]{4,64})(?:[/?#]\S*)?$/i.exec(text) ?? [];
  if (sha !== undefined) return { commit: sha.toLowerCase() };
  if (isVersionText(text)) return { commit: text };
  throw new Error(
    'is not a SHA (4 to 64 characters), a commit URL or a chart version. Use "git rev-parse" to resolve a branch or a tag.',
  );
}
