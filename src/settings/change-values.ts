import { isVersion } from "../core/fleet/helm-op.ts";
import { pullRequestAt } from "../core/history/questions/change.ts";
import type { AskedChange } from "../core/history/questions/find-changes.ts";

/** `12`, `#12`, GitLab's `!12`, `acme/shop#12`, or the address of its page, with or without `https://`. */
export function parsePullRequest(typed: string): AskedChange | null {
  const text = typed.trim();
  const [, repository = "", number] = /^(?:([\w.~-]+(?:\/[\w.~-]+)*)?[#!])?(\d{1,10})$/.exec(text) ?? [];
  const asked =
    number === undefined
      ? pullRequestAt(text.includes("://") ? text : `https://${text}`)
      : { repository: repository.toLowerCase(), number: Number(number) };
  if (asked !== null && asked.number > 0) return asked;
  throw new Error("is not a pull request. Use 12, '#12', acme/shop#12, or its URL.");
}

/** The beginning of a SHA, the address of a commit's page, or the version of a chart. */
export function parseCommitAsTyped(typed: string): AskedChange | null {
  const text = typed.trim();
  const [, sha] = /^(?:\S+\/commits?\/)?([0-9a-f]{4,64})(?:[/?#]\S*)?$/i.exec(text) ?? [];
  if (sha !== undefined) return { commit: sha.toLowerCase() };
  if (isVersion(text)) return { commit: text };
  throw new Error(
    'is not a SHA (4 to 64 characters), a commit URL or a chart version. Use "git rev-parse" to resolve a branch or a tag.',
  );
}
