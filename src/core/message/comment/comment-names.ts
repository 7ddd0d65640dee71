import { getGitRepoApp } from "../../app/name.ts";
import { getNamespaceOwnerKey } from "../../fleet/platform-namespace.ts";
import { truncate } from "../../text/truncate.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { type AppsInStage, resolveAppsInStage } from "../sentences/app-text.ts";
import type { CommentRow } from "./comment-row.ts";

/** The longest name in a comment. `namespace/name` fits easily, with Kubernetes' usual 63 characters each. */
const nameMax = 160;

export type RowNamer = (row: CommentRow) => string;

/** Names each row by what distinguishes it from the others, as plain text: `prod`, `shop-prod`, or `team-a/shop (prod)`. */
export function createRowNamer(rows: readonly CommentRow[]): RowNamer {
  const differ = (read: RowNamer) => new Set(rows.map(read)).size > 1;
  const hasSeveralNamespaces = differ(getRowNamespace);
  const hasSeveralGitRepos = differ((it) => it.gitRepo);
  const hasSeveralTargets = differ((it) => it.target);
  const getName: RowNamer = (row) => {
    if (hasSeveralTargets && !hasSeveralGitRepos) return row.target || "other clusters";
    const gitRepo = hasSeveralNamespaces ? row.gitRepo : getRowGitRepoName(row);
    return hasSeveralTargets && row.target !== "" ? `${gitRepo} (${row.target})` : gitRepo;
  };
  return (row) => truncate(getName(row), nameMax);
}

/** Names each row by its stage, as the first line does. Falls back to `createRowNamer` if the stages are not unique. */
export function createStageNamer(rows: readonly CommentRow[]): RowNamer {
  const getStage: RowNamer = (row) => truncate(getRowApps(row).stage, nameMax);
  const isDistinct = new Set(rows.map(getStage).filter(Boolean)).size === rows.length;
  return isDistinct && hasOneOwner(rows) ? getStage : createRowNamer(rows);
}

/** True if all rows belong to one tenant, or all to the platform. Otherwise "prod" could mean the stage of another tenant. */
export function hasOneOwner(rows: readonly CommentRow[]): boolean {
  return new Set(rows.map(getRowNamespace).map(getNamespaceOwnerKey)).size === 1;
}

export function getRowApps(row: CommentRow, apps = row.apps): AppsInStage {
  const gitRepo = getRowGitRepoName(row);
  return resolveAppsInStage({ gitRepo, whole: row.gitRepoApp ?? getGitRepoApp({ name: gitRepo }), target: row.target, apps });
}

export function getRowGitRepoName({ gitRepo }: CommentRow): string {
  return gitRepo.slice(gitRepo.indexOf("/") + 1);
}

export function getRowNamespace({ gitRepo }: CommentRow): string {
  return gitRepo.split("/", 1).join();
}

/** The full SHA, which GitHub shortens and links. Any other value is shown as plain text. */
export function formatCommentCommit(sha: string): string {
  return /^[0-9a-f]{7,64}$/.test(sha) ? sha : formatMarkdownName(sha);
}

export function formatMarkdownName(text: string): string {
  return escapeMarkdown(truncate(text, nameMax));
}

/** A code span, in which git hosts create no links. Text that could break out of the span is escaped instead. */
export function formatCodeSpan(text: string): string {
  return /^[\w.+:@-]+$/.test(text) ? `\`${truncate(text, nameMax)}\`` : formatMarkdownName(text);
}
