import { appOfGitRepo } from "../../app/name.ts";
import { ownerKeyOf } from "../../fleet/platform-namespace.ts";
import { cut } from "../../text/cut.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { type AppsInStage, appsInStage } from "../sentences/app-words.ts";
import type { CommentRow } from "./comment-row.ts";

/** The longest name in a comment. `namespace/name` fits easily, with Kubernetes' usual 63 characters each. */
const nameMax = 160;

export type RowNaming = (row: CommentRow) => string;

/** Names each row by what tells it from the others, as plain text: `prod`, `shop-prod`, or `team-a/shop (prod)`. */
export function rowNaming(rows: readonly CommentRow[]): RowNaming {
  const differ = (read: RowNaming) => new Set(rows.map(read)).size > 1;
  const [hasNamespaces, hasGitRepos, hasTargets] = [differ(namespaceOf), differ((it) => it.gitRepo), differ((it) => it.target)];
  const nameOf: RowNaming = (row) => {
    if (hasTargets && !hasGitRepos) return row.target || "other clusters";
    const gitRepo = hasNamespaces ? row.gitRepo : gitRepoName(row);
    return hasTargets && row.target !== "" ? `${gitRepo} (${row.target})` : gitRepo;
  };
  return (row) => cut(nameOf(row), nameMax);
}

/** Names each row by its stage, as the first line does. If that does not tell the rows apart, `rowNaming` does. */
export function stageNaming(rows: readonly CommentRow[]): RowNaming {
  const stageOf: RowNaming = (row) => cut(appsOfRow(row).stage, nameMax);
  const isDistinct = new Set(rows.map(stageOf).filter(Boolean)).size === rows.length;
  return isDistinct && hasOneOwner(rows) ? stageOf : rowNaming(rows);
}

/** True if all rows belong to one tenant, or all to the platform. Otherwise "prod" could mean the stage of another tenant. */
export function hasOneOwner(rows: readonly CommentRow[]): boolean {
  return new Set(rows.map(namespaceOf).map(ownerKeyOf)).size === 1;
}

export function appsOfRow(row: CommentRow, apps = row.apps): AppsInStage {
  const gitRepo = gitRepoName(row);
  return appsInStage({ gitRepo, whole: row.whole ?? appOfGitRepo({ name: gitRepo }), target: row.target, apps });
}

export function gitRepoName({ gitRepo }: CommentRow): string {
  return gitRepo.slice(gitRepo.indexOf("/") + 1);
}

export function namespaceOf({ gitRepo }: CommentRow): string {
  return gitRepo.split("/", 1).join();
}

/** The full SHA, which GitHub shortens and links. Any other value is shown as plain text. */
export function commitText(sha: string): string {
  return /^[0-9a-f]{7,64}$/.test(sha) ? sha : nameText(sha);
}

export function nameText(text: string): string {
  return escapeMarkdown(cut(text, nameMax));
}

/** A code span, in which a host links nothing. A text that could leave the span is escaped instead. */
export function codeText(text: string): string {
  return /^[\w.+:@-]+$/.test(text) ? `\`${cut(text, nameMax)}\`` : nameText(text);
}
