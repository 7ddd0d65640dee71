import { stagePlaceOf } from "../../fleet/stage-words.ts";
import { limits } from "../../limits.ts";
import { causeNotes, failedAppsNotes, folded, formerCauseNotes, moveNotes, neighbourNotes } from "./comment-cause.ts";
import { changeLists } from "./comment-changes.ts";
import type { CommentRow } from "./comment-row.ts";
import { rowsText, wholeLine } from "./comment-table.ts";
import { verdictLine } from "./comment-verdict.ts";
import { appsOfRow, gitRepoName, nameText, stageNaming } from "./comment-words.ts";
import { listNames, moreNotShown } from "../sentences/names.ts";
import { shortLabel, urgencyOf } from "./row-verdict.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { capitalised } from "../../text/letter-case.ts";
import { explainUnconfirmed } from "../../pull-requests/unconfirmed.ts";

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

/**
 * The default body of a pull request's comment: the verdict, why rows fail or wait, a table of the rows, what changes, and a folded
 * table of the GitRepos that the rollout did not change. At most `limits.commentBodyMax` UTF-16 units. Whole rows and errors are
 * left out to fit, failed rows last, and a line counts them.
 */
export function commentBody({ marker, installation = "", rows, targets }: Comment): string {
  const { quiet, concerned } = splitRows(inStageOrder(inOrder(rows, targets)));
  const verdict = verdictOf({ quiet, concerned });
  const heading = `### ${verdict}${installation === "" ? "" : ` · ${nameText(installation)}`}`;
  const budget = new Budget(limits.commentBodyMax - marker.length - heading.length - reservedForNotes);
  const fitting = (notes: readonly string[], what: string) => {
    const shown = notes.filter((it) => budget.take(it));
    return [...shown, ...notShown(notes.length - shown.length, what)];
  };
  // If not all rows fit, the most urgent are kept, and deployed rows are dropped first. The table itself keeps its order.
  const rank = (row: CommentRow) => (row.state === "deployed" ? Number.MAX_SAFE_INTEGER : urgencyOf(row));
  const shown = new Set(concerned.toSorted((a, b) => rank(a) - rank(b)).filter((row) => budget.take(wholeLine(row))));
  const nameOf = stageNaming(concerned);
  const showsState = new Set(concerned.map(shortLabel)).size > 1;
  const { table, facts, hasVersions } = rowsText(
    concerned.filter((it) => shown.has(it)),
    { showsState },
  );
  // A table that adds only counts to the first line is folded.
  const isUnfolded = showsState || hasVersions === true;
  return [
    marker,
    heading,
    "",
    ...fitting([...failedAppsNotes(concerned), ...moveNotes(concerned)], "remark"),
    ...fitting(causeNotes([...shown], { nameOf, verdict }), "error"),
    ...(isUnfolded ? [...table, ""] : []),
    ...fitting(explainUnconfirmedRows(concerned, nameOf), "remark"),
    ...fitting(formerCauseNotes([...shown], { nameOf, verdict }), "error"),
    ...fitting(changeLists(concerned, nameOf), "rollout"),
    ...fitting(neighbourNotes(concerned, nameOf), "remark"),
    ...(isUnfolded || table.length === 0 ? [] : [folded("Clusters", table.join("\n"))]),
    ...notShown(concerned.length - shown.size, "row"),
    ...(quiet.length > 0 ? quietDetails(quiet, budget) : []),
    smallPrint([...facts, "kept up to date by Signalman"]),
  ].join("\n");
}

/** The first line of the default body, without the installation. */
export function commentVerdict({ rows, targets }: Pick<Comment, "rows" | "targets">): string {
  return verdictOf(splitRows(inStageOrder(inOrder(rows, targets))));
}

function verdictOf({ quiet, concerned }: ReturnType<typeof splitRows>): string {
  return verdictLine(concerned.length > 0 ? concerned : quiet);
}

/**
 * Splits the rows into those that are shown (`concerned`) and those that are folded (`quiet`). The targets of a GitRepo stay
 * together, because a reader would think that the rollout has not reached a target that is missing.
 */
function splitRows(rows: readonly CommentRow[]): Record<"quiet" | "concerned", readonly CommentRow[]> {
  const isCrowded = new Set(rows.filter(isUndecided).map((row) => row.gitRepo)).size > undecidedShownMax;
  const isQuiet = (row: CommentRow) => (isUndecided(row) ? isCrowded : !row.changed && !alwaysShown.has(row.state));
  const gitRepos = new Set(rows.filter((row) => !isQuiet(row)).map((row) => row.gitRepo));
  return { quiet: rows.filter((it) => !gitRepos.has(it.gitRepo)), concerned: rows.filter((it) => gitRepos.has(it.gitRepo)) };
}

function smallPrint(facts: readonly string[]): string {
  return `<sub>${capitalised(facts.join(" · "))}</sub>`;
}

/** One sentence for each reason. It names its rows only if the reasons differ. */
function explainUnconfirmedRows(rows: readonly CommentRow[], nameOf: (row: CommentRow) => string): readonly string[] {
  const unconfirmed = rows.filter((it) => it.state === "unconfirmed");
  const byReason = Map.groupBy(unconfirmed, (it) => it.unconfirmedReason);
  return [...byReason].map(([reason, own]) => {
    const where = byReason.size > 1 ? `in ${escapeMarkdown(listNames(own.map(nameOf), own.length))}, ` : "";
    return `${capitalised(where + explainUnconfirmed(reason))}.\n`;
  });
}

const alwaysShown: ReadonlySet<CommentRow["state"]> = new Set<CommentRow["state"]>(["failed", "removed"]);

/** A few GitRepos that may still change are shown, such as the next stages. The many others of a monorepo are folded. */
const undecidedShownMax = 3;

/** Above this number, folded rows are only counted. Nobody reads so many, and each row's stream would render all rows. */
const foldedListedMax = 100;

function isUndecided({ state, changed }: CommentRow): boolean {
  return state === "inProgress" && !changed;
}

/** Space for the notes, the heads and frames of the tables, the small print, and the line ends between them. */
const reservedForNotes = 6_000;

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

/** Puts `shop-staging` before `shop-prod`. A row with a target has its stage, so `dev-portal` is then only a name. */
function inStageOrder(rows: readonly CommentRow[]): CommentRow[] {
  const guessOf = (row: CommentRow) => (row.target === "" ? gitRepoName(row) : "");
  const placeOf = (row: CommentRow) =>
    stagePlaceOf(appsOfRow({ ...row, target: "" }).stage || (row.apps?.on?.stages[0] ?? guessOf(row)));
  return [...Map.groupBy(rows, placeOf)].sort(([one], [other]) => one - other).flatMap(([, same]) => same);
}

export function byName(a: CommentRow, b: CommentRow): number {
  return (
    compare(a.gitRepo, b.gitRepo) ||
    compare(a.target, b.target) ||
    compare(a.deployedAs ?? "", b.deployedAs ?? "") ||
    compare(a.commit, b.commit)
  );
}

/** Compares by code unit, so the order is the same on every machine, whatever its locale. */
function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function quietDetails(rows: readonly CommentRow[], budget: Budget): string[] {
  const shown = rows.length > foldedListedMax ? [] : rows.filter((row) => budget.take(wholeLine(row)));
  const gitRepos = new Set(rows.map((row) => row.gitRepo)).size;
  const count = gitRepos === 1 ? "1 GitRepo was not changed" : `${gitRepos} GitRepos were not changed`;
  const line = `${count} by the latest commit${rows.some(isUndecided) ? " so far" : ""}`;
  if (shown.length === 0) return [`${line}.`, ""];
  const notes = notShown(rows.length - shown.length, "row");
  const { table, facts } = rowsText(shown, { showsState: true });
  return [folded(line, [...table, "", ...notes, ...(facts.length > 0 ? [smallPrint(facts)] : [])].join("\n"))];
}

function notShown(count: number, what: string): string[] {
  return count > 0 ? [moreNotShown(count, what), ""] : [];
}
