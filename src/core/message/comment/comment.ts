import { getStageNameRank } from "../../fleet/stage-names.ts";
import { limits } from "../../limits.ts";
import {
  formatCauseNotes,
  formatFailedAppsNotes,
  formatDetailsBlock,
  formatPreviousCauseNotes,
  formatMoveNotes,
  formatOtherFailureNotes,
} from "./comment-cause.ts";
import { formatChangeLists } from "./comment-changes.ts";
import type { CommentRow } from "./comment-row.ts";
import { formatCommentTable, formatFullTableLine } from "./comment-table.ts";
import { formatVerdictLine } from "./comment-verdict.ts";
import { getRowApps, getRowGitRepoName, formatMarkdownName, createStageNamer } from "./comment-names.ts";
import { formatNameList, formatMoreNotShown } from "../sentences/names.ts";
import { formatShortRowLabel, getRowUrgency } from "./row-verdict.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { capitalize } from "../../text/letter-case.ts";
import { explainUnconfirmed } from "../../pull-requests/unconfirmed.ts";

export interface Comment {
  /** From `buildCommentMarker`; the first line of the body. */
  readonly marker: string;
  /** `SIGNALMAN_NAME`; absent if there is none. */
  readonly installation?: string | undefined;
  /** In any order; the same rows give the same body. */
  readonly rows: readonly CommentRow[];
  /** The names of the Notification's targets, in its order. */
  readonly targets?: readonly string[] | undefined;
}

/**
 * The default body of a pull request's comment: the verdict, why rows fail or wait, a table of the rows, the changes, and a
 * collapsed table of the GitRepos that the rollout did not change. At most `limits.commentBodyMax` UTF-16 units. To fit, whole
 * rows and errors are omitted, failed rows last, and a line counts them.
 */
export function formatCommentBody({ marker, installation = "", rows, targets }: Comment): string {
  const { collapsed, affected } = splitRows(sortRowsByStage(sortRowsByTarget(rows, targets)));
  const verdict = formatRowsVerdict({ collapsed, affected });
  const heading = `### ${verdict}${installation === "" ? "" : ` · ${formatMarkdownName(installation)}`}`;
  const budget = new LengthBudget(limits.commentBodyMax - marker.length - heading.length - reservedForNotes);
  const fitNotes = (notes: readonly string[], what: string) => {
    const shown = notes.filter((it) => budget.take(it));
    return [...shown, ...formatOmittedNote(notes.length - shown.length, what)];
  };
  // If not all rows fit, the most urgent are kept, and deployed rows are dropped first. The table itself keeps its order.
  const rank = (row: CommentRow) => (row.state === "deployed" ? Number.MAX_SAFE_INTEGER : getRowUrgency(row));
  const shown = new Set(affected.toSorted((a, b) => rank(a) - rank(b)).filter((row) => budget.take(formatFullTableLine(row))));
  const getRowName = createStageNamer(affected);
  const showsState = new Set(affected.map(formatShortRowLabel)).size > 1;
  const { table, facts, hasVersions } = formatCommentTable(
    affected.filter((it) => shown.has(it)),
    { showsState },
  );
  // A table that adds only counts to the first line is collapsed.
  const isExpanded = showsState || hasVersions === true;
  return [
    marker,
    heading,
    "",
    ...fitNotes([...formatFailedAppsNotes(affected), ...formatMoveNotes(affected)], "remark"),
    ...fitNotes(formatCauseNotes([...shown], { getRowName, verdict }), "error"),
    ...(isExpanded ? [...table, ""] : []),
    ...fitNotes(explainUnconfirmedRows(affected, getRowName), "remark"),
    ...fitNotes(formatPreviousCauseNotes([...shown], { getRowName, verdict }), "error"),
    ...fitNotes(formatChangeLists(affected, getRowName), "rollout"),
    ...fitNotes(formatOtherFailureNotes(affected, getRowName), "remark"),
    ...(isExpanded || table.length === 0 ? [] : [formatDetailsBlock("Clusters", table.join("\n"))]),
    ...formatOmittedNote(affected.length - shown.size, "row"),
    ...(collapsed.length > 0 ? formatUnchangedRows(collapsed, budget) : []),
    formatFooter([...facts, "kept up to date by Signalman"]),
  ].join("\n");
}

/** The first line of the default body, without the installation. */
export function formatCommentVerdict({ rows, targets }: Pick<Comment, "rows" | "targets">): string {
  return formatRowsVerdict(splitRows(sortRowsByStage(sortRowsByTarget(rows, targets))));
}

function formatRowsVerdict({ collapsed, affected }: ReturnType<typeof splitRows>): string {
  return formatVerdictLine(affected.length > 0 ? affected : collapsed);
}

/**
 * Splits the rows into those that the pull request affects and those that are collapsed. The targets of a GitRepo stay together,
 * because a reader would think that the rollout has not reached a target that is missing.
 */
function splitRows(rows: readonly CommentRow[]): Record<"collapsed" | "affected", readonly CommentRow[]> {
  const hasManyUndecided = new Set(rows.filter(isUndecided).map((row) => row.gitRepo)).size > undecidedShownMax;
  const mayCollapse = (row: CommentRow) => (isUndecided(row) ? hasManyUndecided : !row.changed && !alwaysShown.has(row.state));
  const gitRepos = new Set(rows.filter((row) => !mayCollapse(row)).map((row) => row.gitRepo));
  return { collapsed: rows.filter((it) => !gitRepos.has(it.gitRepo)), affected: rows.filter((it) => gitRepos.has(it.gitRepo)) };
}

function formatFooter(facts: readonly string[]): string {
  return `<sub>${capitalize(facts.join(" · "))}</sub>`;
}

/** One sentence for each reason. It names its rows only if the reasons differ. */
function explainUnconfirmedRows(rows: readonly CommentRow[], getRowName: (row: CommentRow) => string): readonly string[] {
  const unconfirmed = rows.filter((it) => it.state === "unconfirmed");
  const byReason = Map.groupBy(unconfirmed, (it) => it.unconfirmedReason);
  return [...byReason].map(([reason, same]) => {
    const where = byReason.size > 1 ? `in ${escapeMarkdown(formatNameList(same.map(getRowName), same.length))}, ` : "";
    return `${capitalize(where + explainUnconfirmed(reason))}.\n`;
  });
}

const alwaysShown: ReadonlySet<CommentRow["state"]> = new Set<CommentRow["state"]>(["failed", "removed"]);

/** A few GitRepos that may still change are shown, such as the next stages. The many others of a monorepo are collapsed. */
const undecidedShownMax = 3;

/** Above this number, collapsed rows are only counted. Nobody reads so many, and each row's stream would render all rows. */
const collapsedRowsMax = 100;

/** True if the rollout is in progress and has changed nothing so far, so that it may still affect the row. */
function isUndecided({ state, changed }: CommentRow): boolean {
  return state === "inProgress" && !changed;
}

/** Space for the notes, the headers and borders of the tables, the footer, and the newlines between them. */
const reservedForNotes = 6_000;

class LengthBudget {
  #left: number;
  constructor(units: number) {
    this.#left = units;
  }
  /** Subtracts the length of the text and its newline. Returns false, and subtracts nothing, if the text does not fit. */
  take(text: string): boolean {
    if (text.length + 1 > this.#left) return false;
    this.#left -= text.length + 1;
    return true;
  }
}

/** Sorts by target, in the order of `targets`, and then by name. Targets that are not listed come last. */
export function sortRowsByTarget(rows: readonly CommentRow[], targets: readonly string[] = []): CommentRow[] {
  const rank = ({ target }: CommentRow) => (targets.includes(target) ? targets.indexOf(target) : targets.length);
  return rows.toSorted((a, b) => rank(a) - rank(b) || compareRowsByName(a, b));
}

/**
 * Puts `shop-staging` before `shop-prod`. The stage is guessed from the name only for rows without a target, so `dev-portal` with
 * a target is not sorted as dev.
 */
function sortRowsByStage(rows: readonly CommentRow[]): CommentRow[] {
  const guessStage = (row: CommentRow) => (row.target === "" ? getRowGitRepoName(row) : "");
  const getRowRank = (row: CommentRow) =>
    getStageNameRank(getRowApps({ ...row, target: "" }).stage || (row.apps?.on?.stages[0] ?? guessStage(row)));
  return [...Map.groupBy(rows, getRowRank)].sort(([one], [other]) => one - other).flatMap(([, same]) => same);
}

export function compareRowsByName(a: CommentRow, b: CommentRow): number {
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

function formatUnchangedRows(rows: readonly CommentRow[], budget: LengthBudget): string[] {
  const shown = rows.length > collapsedRowsMax ? [] : rows.filter((row) => budget.take(formatFullTableLine(row)));
  const gitRepos = new Set(rows.map((row) => row.gitRepo)).size;
  const count = gitRepos === 1 ? "1 GitRepo was not changed" : `${gitRepos} GitRepos were not changed`;
  const line = `${count} by the latest commit${rows.some(isUndecided) ? " so far" : ""}`;
  if (shown.length === 0) return [`${line}.`, ""];
  const notes = formatOmittedNote(rows.length - shown.length, "row");
  const { table, facts } = formatCommentTable(shown, { showsState: true });
  return [formatDetailsBlock(line, [...table, "", ...notes, ...(facts.length > 0 ? [formatFooter(facts)] : [])].join("\n"))];
}

function formatOmittedNote(count: number, what: string): string[] {
  return count > 0 ? [formatMoreNotShown(count, what), ""] : [];
}
