import { limits } from "../limits.ts";
import { causeNote } from "./comment-cause.ts";
import { changeLists } from "./comment-changes.ts";
import type { CommentRow } from "./comment-row.ts";
import { table, wholeLine } from "./comment-table.ts";
import { nameText } from "./comment-words.ts";
import { moreNotShown } from "./names.ts";

export interface Comment {
  /** From `commentMarker`; the first line of the body. */
  readonly marker: string;
  /** `SIGNALMAN_NAME`; absent if there is none. */
  readonly installation?: string | undefined;
  /** In any order; the same rows give the same body. */
  readonly rows: readonly CommentRow[];
  /** The names of the Notification's targets, in its order. */
  readonly targets?: readonly string[] | undefined;
}

const ofMerged = {
  title: "Deployments of this pull request",
  footer: "<sub>Commit: what Fleet deployed, containing this pull request. Kept up to date by Signalman.</sub>",
};
const ofPreview = {
  title: "Previews of this pull request",
  footer: "<sub>Commit: the last one that Fleet took from this branch. Kept up to date by Signalman.</sub>",
};

/**
 * The default body of a pull request's comment: a table with a row for each GitRepo × target, why rows fail or wait, the
 * changed bundles, and a folded table of the GitRepos that the rollout did not change. At most `limits.commentBodyMax` UTF-16 units. Whole rows and
 * errors are left out to fit, failed rows last, and a line counts them.
 */
export function commentBody({ marker, installation = "", rows, targets }: Comment): string {
  const { title, footer } = rows.some((row) => row.previewOf !== undefined) ? ofPreview : ofMerged;
  const heading = installation === "" ? `### ${title}` : `### ${title} (${nameText(installation)})`;
  const sorted = inOrder(rows, targets);
  const isCrowded = new Set(sorted.filter(isUndecided).map((row) => row.gitRepo)).size > undecidedShownMax;
  const isQuiet = (row: CommentRow) => (isUndecided(row) ? isCrowded : !row.changed && !alwaysShown.has(row.state));
  // The targets of a GitRepo stay together, so that one without changes is not taken for one that the rollout has not reached.
  const concerned = new Set(sorted.filter((row) => !isQuiet(row)).map((row) => row.gitRepo));
  const { folded = [], unfolded = [] } = Object.groupBy(sorted, (row) => (concerned.has(row.gitRepo) ? "unfolded" : "folded"));
  const budget = new Budget(limits.commentBodyMax - lengthOfAll([marker, heading, footer]) - reservedForNotes);

  // Importance decides which rows fit (failed rows first). The table itself keeps its order.
  const byImportance = unfolded.toSorted((a, b) => importance[a.state] - importance[b.state]);
  const shownRows = new Set(byImportance.filter((row) => budget.take(wholeLine(row))));
  const causes = [...shownRows].flatMap((row) => causeNote(row, { namesPlace: rows.length > 1 }) ?? []);
  const shownCauses = causes.filter((it) => budget.take(it));
  const lists = changeLists(unfolded, { namesPlace: rows.length > 1 });
  const shownLists = lists.filter((it) => budget.take(it));
  const shownFolded = folded.length > foldedListedMax ? [] : folded.filter((row) => budget.take(wholeLine(row)));

  return [
    marker,
    heading,
    ...table(unfolded.filter((row) => shownRows.has(row))),
    "",
    ...notShown(unfolded.length - shownRows.size, "row"),
    ...shownCauses,
    ...notShown(causes.length - shownCauses.length, "error"),
    ...shownLists,
    ...notShown(lists.length - shownLists.length, "rollout"),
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
  replaced: 1,
  unconfirmed: 1,
  inProgress: 2,
  deployed: 3,
};

/** Space for the notes, the heads of the tables, the frame of the folded one, and the line ends between them. */
const reservedForNotes = 800;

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

/** Sorts by target, in the order of `targets`, and then by name. Targets that are not listed come last. */
export function inOrder(rows: readonly CommentRow[], targets: readonly string[] = []): CommentRow[] {
  const rank = ({ target }: CommentRow) => (targets.includes(target) ? targets.indexOf(target) : targets.length);
  return rows.toSorted((a, b) => rank(a) - rank(b) || byName(a, b));
}

/** By GitRepo and target. */
export function byName(a: CommentRow, b: CommentRow): number {
  return (
    compare(a.gitRepo, b.gitRepo) ||
    compare(a.target, b.target) ||
    compare(a.deployedAs ?? "", b.deployedAs ?? "") ||
    compare(a.commit, b.commit)
  );
}

/** By code unit: the same on every machine, whatever its locale. */
function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function foldedDetails(rows: readonly CommentRow[], shown: readonly CommentRow[]): string[] {
  const gitRepos = new Set(rows.map((row) => row.gitRepo)).size;
  const count = gitRepos === 1 ? "1 GitRepo was not changed" : `${gitRepos} GitRepos were not changed`;
  const line = `${count} by the latest commit${rows.some(isUndecided) ? " so far" : ""}`;
  if (shown.length === 0) return [`${line}.`, ""];
  const notes = notShown(rows.length - shown.length, "row");
  return [`<details><summary>${line}</summary>`, "", ...table(shown), "", ...notes, "</details>", ""];
}

function notShown(count: number, what: string): string[] {
  return count > 0 ? [moreNotShown(count, what), ""] : [];
}

function lengthOfAll(lines: readonly string[]): number {
  return lines.reduce((sum, line) => sum + line.length + 1, 0);
}
