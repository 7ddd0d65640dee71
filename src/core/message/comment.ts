import { limits } from "../limits.ts";
import { cut } from "../template/cut.ts";
import { escapeHtmlInMarkdown, escapeMarkdown, fencedBlock } from "../template/escape-markdown.ts";
import type { CommentRow } from "./comment-row.ts";
import { errorBlock } from "./error-text.ts";
import { listNames, moreNotShown } from "./names.ts";
import { sharing } from "./pull-request-view.ts";

export interface Comment {
  /** From `commentMarker`; the first line of the body. */
  readonly marker: string;
  /** `SIGNALMAN_NAME`; absent if there is none. */
  readonly installation?: string | undefined;
  /** In any order; the same rows give the same body. */
  readonly rows: readonly CommentRow[];
}

const tableHeader = ["| GitRepo | Target | State | Commit | Clusters | Updated (UTC) |", "|---|---|---|---|---|---|"];
const ofMerged = {
  title: "Deployments of this pull request",
  footer: "<sub>Commit: what Fleet deployed, containing this pull request. Kept up to date by Signalman.</sub>",
};
const ofPreview = {
  title: "Previews of this pull request",
  footer: "<sub>Commit: the last one that Fleet took from this branch. Kept up to date by Signalman.</sub>",
};

/**
 * The default body of a pull request's comment: a table with a row for each GitRepo × target, the errors of failed rows, and a
 * folded table of the GitRepos that the rollout did not change. At most `limits.commentBodyMax` UTF-16 units. Whole rows and
 * errors are left out to fit, failed rows last, and a line counts them.
 */
export function commentBody({ marker, installation = "", rows }: Comment): string {
  const { title, footer } = rows.some((row) => row.previewOf !== undefined) ? ofPreview : ofMerged;
  const heading = installation === "" ? `### ${title}` : `### ${title} (${name(installation)})`;
  const sorted = rows.toSorted(byName);
  const isCrowded = new Set(sorted.filter(isUndecided).map((row) => row.gitRepo)).size > undecidedShownMax;
  const { folded = [], unfolded = [] } = Object.groupBy(sorted, (row) =>
    (isUndecided(row) ? isCrowded : !row.changed && !alwaysShown.has(row.state)) ? "folded" : "unfolded",
  );
  const budget = new Budget(limits.commentBodyMax - lengthOfAll([marker, heading, ...tableHeader, footer]) - reservedForNotes);

  // Importance decides which rows fit (failed rows first). The table itself is sorted by name.
  const byImportance = unfolded.toSorted((a, b) => importance[a.state] - importance[b.state]);
  const shownRows = new Set(byImportance.filter((row) => budget.take(tableRow(row))));
  const failedRows = unfolded.filter((row) => row.state === "failed" && shownRows.has(row));
  const errors = failedRows.map((row) => errorDetails(row, failedRows.length > 1)).filter((it) => budget.take(it));
  const shownFolded = folded.length > foldedListedMax ? [] : folded.map(tableRow).filter((it) => budget.take(it));

  const table = unfolded.filter((row) => shownRows.has(row)).map(tableRow);
  return [
    marker,
    heading,
    ...(table.length > 0 ? [...tableHeader, ...table] : []),
    "",
    ...notShown(unfolded.length - table.length, "row"),
    ...errors,
    ...notShown(failedRows.length - errors.length, "error"),
    ...(folded.length > 0 ? foldedDetails(folded, shownFolded) : []),
    footer,
  ].join("\n");
}

const alwaysShown: ReadonlySet<CommentRow["state"]> = new Set<CommentRow["state"]>(["failed", "removed"]);

/** A few GitRepos that may still change are shown, such as the next stages. The many others of a monorepo are folded. */
const undecidedShownMax = 3;

/** More folded rows are only counted. Nobody reads them, and each of their streams would render them all. */
const foldedListedMax = 100;

function isUndecided({ state, changed }: CommentRow): boolean {
  return state === "inProgress" && !changed;
}

const importance: Readonly<Record<CommentRow["state"], number>> = {
  failed: 0,
  rolledBack: 1,
  rewritten: 1,
  removed: 1,
  reverted: 1,
  inProgress: 2,
  deployed: 3,
};

/** Space for two notes, the frame of the folded table, and the line ends between them. */
const reservedForNotes = 600;

class Budget {
  #left: number;
  constructor(units: number) {
    this.#left = units;
  }
  /** Spends the length of the text and its line end. Returns false, and spends nothing, if the text does not fit. */
  take(text: string): boolean {
    if (text.length + 1 > this.#left) return false;
    this.#left -= text.length + 1;
    return true;
  }
}

/** By GitRepo and target. */
export function byName(a: CommentRow, b: CommentRow): number {
  return (
    compare(a.gitRepo, b.gitRepo) ||
    compare(a.target, b.target) ||
    compare(a.deployedAs?.name ?? "", b.deployedAs?.name ?? "") ||
    compare(a.commit, b.commit)
  );
}

/** By code unit: the same on every machine, whatever its locale. */
function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function tableRow(row: CommentRow): string {
  const cells = [name(row.gitRepo), name(row.target), stateLabel(row), commit(row.commit), clusters(row), minute(row.updatedMs)];
  return `| ${cells.join(" | ")} |`;
}

/** `✅ Deployed`, in Markdown. */
export function stateLabel(row: CommentRow): string {
  const { deployedAs } = row;
  if (deployedAs === undefined) return stateWords(row) + sharing(row.sharedWith);
  if (deployedAs.isPartial !== true) return `${stateWords(row)} (as ${deployedAs.name})`;
  return `${stateWords(row).replace("✅", "⚠️")} (only some commits, as ${deployedAs.name})`;
}

function stateWords(row: CommentRow): string {
  const headline = escapeMarkdown(row.headline ?? "");
  switch (row.state) {
    case "reverted":
      // Our own words. Escaping would keep "#2" from becoming a link.
      return `↩️ ${row.headline ?? "Reverted"}`;
    case "deployed":
      return `✅ ${headline || "Deployed"}`;
    case "inProgress":
      return `⏳ ${headline || "In progress"}`;
    case "failed":
      if (row.isDrift === true) return `⚠️ Deployed, then changed on ${countClusters(row.failed)}`;
      return headline === "" ? "❌ Failed" : `⚠️ ${headline}`;
    case "rolledBack":
      return `↩️ Rolled back to ${commit(row.rolledBackTo)}`;
    case "rewritten":
      if (row.isSwitched === true) return `⚠️ No longer deployed: Fleet switched to ${commit(row.rolledBackTo)}`;
      return `⚠️ History was rewritten: now ${commit(row.rolledBackTo)}`;
    case "removed":
      return "🗑️ Removed";
  }
}

function clusters({ ready, total, offline }: CommentRow): string {
  return offline > 0 ? `${ready}/${total}, ${offline} offline` : `${ready}/${total}`;
}

/** The full SHA, which GitHub shortens and links. Any other value is shown as plain text. */
function commit(sha: string): string {
  return /^[0-9a-f]{7,64}$/.test(sha) ? sha : name(sha);
}

function name(text: string): string {
  return escapeMarkdown(cut(text, limits.nameInCommentMax));
}

/** `2026-11-23 12:00` */
function minute(ms: number): string {
  return new Date(ms).toISOString().slice(0, 16).replace("T", " ");
}

function errorDetails(row: CommentRow, isOneOfMany: boolean): string {
  const scope = row.target === "" ? row.gitRepo : `${row.gitRepo} (${row.target})`;
  const what = failedWhat(row);
  const summary = escapeHtmlInMarkdown(isOneOfMany ? `${cut(scope, 2 * limits.nameInCommentMax)}: ${what}` : what);
  const block = fencedBlock(errorBlock(row.failureMessage) || "Fleet gave no reason.");
  return `<details><summary>${summary}</summary>\n\n${block}\n\n</details>\n`;
}

function failedWhat({ failed, failedNames, isDrift }: CommentRow): string {
  if (failed === 0) return "Fleet could not apply this commit";
  const names = listNames(failedNames, failed);
  const what = isDrift === true ? `Changed on ${countClusters(failed)}` : `${countClusters(failed)} failed`;
  return names === "" ? what : `${what}: ${names}`;
}

function countClusters(count: number): string {
  return count === 1 ? "1 cluster" : `${count} clusters`;
}

function foldedDetails(rows: readonly CommentRow[], shown: readonly string[]): string[] {
  const gitRepos = new Set(rows.map((row) => row.gitRepo)).size;
  const count = gitRepos === 1 ? "1 GitRepo was not changed" : `${gitRepos} GitRepos were not changed`;
  const line = `${count} by the latest commit${rows.some(isUndecided) ? " so far" : ""}`;
  if (shown.length === 0) return [`${line}.`, ""];
  const notes = notShown(rows.length - shown.length, "row");
  return [`<details><summary>${line}</summary>`, "", ...tableHeader, ...shown, "", ...notes, "</details>", ""];
}

function notShown(count: number, what: string): string[] {
  return count > 0 ? [moreNotShown(count, what), ""] : [];
}

function lengthOfAll(lines: readonly string[]): number {
  return lines.reduce((sum, line) => sum + line.length + 1, 0);
}
