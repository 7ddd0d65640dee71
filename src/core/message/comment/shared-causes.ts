import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { errorForm } from "../errors/error-form.ts";
import { listNames } from "../sentences/names.ts";
import type { CommentRow } from "./comment-row.ts";
import { appsOfRow, gitRepoName, type RowNaming } from "./comment-words.ts";

export type Rows = [CommentRow, ...CommentRow[]];

/** The rows that share a note. */
export interface SharedCause {
  /** The rows whose text the note shows. */
  readonly shown: Rows;
  /** The rows whose texts have other names in them. */
  readonly alike: readonly CommentRow[];
}

type RowText = (row: CommentRow) => string;

/** Groups rows of one kind by their cause. Each edit outside git is its own cause, because it tells little but a resource's name. */
export function sharedCauses(rows: readonly CommentRow[], textOf: RowText, kindOf: RowText = () => ""): SharedCause[] {
  const byText = [...Map.groupBy(rows, (it) => kindOf(it) + textOf(it)).values()] as Rows[];
  const byForm = Map.groupBy(byText, (same) => {
    const [first] = same;
    return kindOf(first) + (first.isDrift === true ? textOf(first) : errorForm(textOf(first), same.flatMap(namesOf)));
  });
  return [...byForm.values()].map(([shown, ...alike]) => ({ shown: shown as Rows, alike: alike.flat() }));
}

function namesOf(row: CommentRow): string[] {
  return [gitRepoName(row), ...appsOfRow(row).apps.map((it) => it.name)];
}

const alikeListedMax = 20;

/** Says whose text a note shows, as a paragraph of Markdown; empty if all its rows have that text. */
export function alikeNote({ shown, alike }: SharedCause, nameOf: RowNaming): string[] {
  if (alike.length === 0) return [];
  const listed = (rows: readonly CommentRow[]) => escapeMarkdown(listNames(rows.map(nameOf), rows.length, alikeListedMax));
  return [`Shown for ${listed(shown)}. Same cause in: ${listed(alike)}\n`];
}
