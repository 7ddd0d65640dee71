import { appOfGitRepo } from "../../app/name.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";
import type { NamedApp } from "../../verdict/bundles/named-apps.ts";
import { cut } from "../../text/cut.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import {
  type AppsInStage,
  appText,
  appsInStage,
  clustersText,
  enumerated,
  podFaultWords,
  withoutFormerVersion,
} from "../sentences/app-words.ts";
import type { CommentRow } from "./comment-row.ts";
import { sharedWithText } from "../pull-request-view.ts";

/** The longest name in a comment. `namespace/name` fits easily, with Kubernetes' usual 63 characters each. */
const nameMax = 160;

/** `✅ Deployed`, in Markdown. */
export function stateLabel(row: CommentRow): string {
  const { deployedAs } = row;
  return `${stateWords(row)}${deployedAs === undefined ? "" : ` (as ${deployedAs})`}${sharedWithText(row.sharedWith)}`;
}

/** The label in the default comment. It leaves out what the row waits for, because that sentence is shown in a note. */
export function shortLabel(row: CommentRow): string {
  return stateLabel(waitOf(row) === undefined ? row : { ...row, headline: "Waiting" });
}

function stateWords(row: CommentRow): string {
  const headline = escapeMarkdown(row.headline ?? "");
  switch (row.state) {
    case "reverted":
      return `↩️ Reverted${byText(row)}${row.isUnderWay === true ? ", which does not run everywhere yet" : ""}`;
    case "replaced":
      return `↪️ Replaced${byText(row)}; ${deployedInstead(row)}`;
    case "unconfirmed":
      return "⚠️ Not confirmed";
    case "deployed":
      return (headline || "Deployed").replace(/^Deployed/, deployedWords(row)) + changedSinceText(row);
    case "inProgress":
      if (row.podFault !== undefined) return `⚠️ ${headline.replace(/^Waiting/, podFaultWords[row.podFault])}`;
      return `⏳ ${headline || "In progress"}`;
    case "failed":
      return failedWords(row, headline);
    case "rolledBack":
      return `↩️ Rolled back to ${commitText(row.rolledBackTo)}`;
    case "rewritten":
      if (row.isSwitched === true) return `⚠️ No longer deployed: Fleet switched to ${commitText(row.rolledBackTo)}`;
      return `⚠️ History was rewritten: now ${commitText(row.rolledBackTo)}`;
    case "removed":
      return headline === "" ? "🗑️ Removed" : `⚠️ ${headline}`;
  }
}

/** ` by #2`, or "". The text is not escaped, because escaping would keep "#2" from becoming a link. */
function byText({ by }: CommentRow): string {
  return by === undefined ? "" : ` by ${by}`;
}

function changedSinceText({ remarks }: CommentRow): string {
  return remarks?.changedSince === undefined ? "" : `; changed since by ${remarks.changedSince}`;
}

function failedWords(row: CommentRow, escapedHeadline: string): string {
  if (row.isDrift === true) return `⚠️ Deployed, then changed on ${clustersText(row.failed)}`;
  if (row.by !== undefined) return `⚠️ Held up${byText(row)}`;
  return escapedHeadline === "" ? "❌ Failed" : `⚠️ ${escapedHeadline}`;
}

function deployedWords({ changed, previewOf, by }: CommentRow): string {
  // A preview runs its pull request, also if the last push changed nothing.
  if (!changed && previewOf === undefined) return "➖ No changes";

  return by === undefined ? "✅ Deployed" : `✅ Deployed, after ${by}`;
}

/** What runs in place of a replaced change: `cart 2.0.0 is deployed`. If a version is not known, the commit is named instead. */
function deployedInstead(row: CommentRow): string {
  const { apps, more } = appsOfRow(row);
  const isKnown = (it: NamedApp) => it.isRemoved === true || (it.version ?? it.byStage) !== undefined;
  if (row.apps?.commit !== row.commit || !apps.every(isKnown)) return `${commitText(row.commit)} is deployed`;
  const subjects = apps.map((it) => appText(withoutFormerVersion(it)));
  return escapeMarkdown(`${enumerated(subjects, more)} ${subjects.length + more > 1 ? "are" : "is"} deployed`);
}

/** The start of the headline of a row that waits. Stored rows have it too. */
export const waitingOpening = "Waiting: ";

/** What the row waits for, as plain text; undefined if it does not say. */
export function waitOf({ state, headline = "" }: CommentRow): string | undefined {
  return state === "inProgress" && headline.startsWith(waitingOpening) ? headline.slice(waitingOpening.length) : undefined;
}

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
  return new Set(rows.map(namespaceOf).map((it) => (isPlatformNamespace(it) ? "" : it))).size === 1;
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
