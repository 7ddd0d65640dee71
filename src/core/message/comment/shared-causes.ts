import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { fingerprintError } from "../errors/error-fingerprint.ts";
import { formatNameList } from "../sentences/names.ts";
import type { CommentRow } from "./comment-row.ts";
import { getRowApps, getRowGitRepoName, type RowNamer } from "./comment-names.ts";

export type NonEmptyRows = [CommentRow, ...CommentRow[]];

/** The rows that share a note. */
export interface SharedCause {
  /** The rows whose text the note shows. */
  readonly shown: NonEmptyRows;
  /** The rows whose texts differ only in names. */
  readonly similar: readonly CommentRow[];
}

type RowText = (row: CommentRow) => string;

/**
 * Groups rows of one kind by their cause. Each edit outside git is its own cause, because its text is little more than a
 * resource's name.
 */
export function groupRowsByCause(rows: readonly CommentRow[], getText: RowText, getKind: RowText = () => ""): SharedCause[] {
  const byText = [...Map.groupBy(rows, (it) => getKind(it) + getText(it)).values()] as NonEmptyRows[];
  const byForm = Map.groupBy(byText, (same) => {
    const [first] = same;
    return (
      getKind(first) + (first.isDrift === true ? getText(first) : fingerprintError(getText(first), same.flatMap(listRowNames)))
    );
  });
  return [...byForm.values()].map(([shown, ...similar]) => ({ shown: shown as NonEmptyRows, similar: similar.flat() }));
}

function listRowNames(row: CommentRow): string[] {
  return [getRowGitRepoName(row), ...getRowApps(row).apps.map((it) => it.name)];
}

const similarListedMax = 20;

/** A Markdown paragraph that names the rows whose text a note shows; empty if all its rows have that text. */
export function formatSameCauseNote({ shown, similar }: SharedCause, getRowName: RowNamer): string[] {
  if (similar.length === 0) return [];
  const formatNames = (rows: readonly CommentRow[]) =>
    escapeMarkdown(formatNameList(rows.map(getRowName), rows.length, similarListedMax));
  return [`Shown for ${formatNames(shown)}. Same cause in: ${formatNames(similar)}\n`];
}
