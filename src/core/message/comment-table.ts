import type { CommentRow } from "./comment-row.ts";
import { commitText, nameText, stateLabel, waitOf } from "./comment-words.ts";

type Column = readonly [title: string, cell: (row: CommentRow) => string];

const timeColumn: Column = ["Updated (UTC)", (row) => minute(row.updatedMs)];

const columns: readonly Column[] = [
  ["GitRepo", ({ gitRepo, link }) => (link === undefined ? nameText(gitRepo) : `[${nameText(gitRepo)}](${link})`)],
  ["Target", (row) => nameText(row.target)],
  // What a row waits for is a whole sentence, and stands below the table.
  ["State", (row) => stateLabel(waitOf(row) === undefined ? row : { ...row, headline: "Waiting" })],
  ["Commit", (row) => commitText(row.commit)],
  ["Clusters", clusters],
  timeColumn,
];

/** The width of a comment in characters, on Gitea in a window of 1,100 pixels. GitHub and GitLab have more room. */
const widthMax = 78;
const cellPadding = 3;

/** The lines of a table without its empty columns. The time is left out too if it would make the cells wrap. */
export function table(rows: readonly CommentRow[]): string[] {
  if (rows.length === 0) return [];
  const filled = columns.filter(([, cell]) => rows.some((row) => cell(row) !== ""));
  const width = filled.reduce((sum, column) => sum + widthOf(column, rows) + cellPadding, 0);
  const shown = width <= widthMax ? filled : filled.filter((it) => it !== timeColumn);
  const lines = rows.map((row) => tableLine(shown.map(([, cell]) => cell(row))));
  return [tableLine(shown.map(([title]) => title)), `|${"---|".repeat(shown.length)}`, ...lines];
}

/** The row's line at its longest, with every column. */
export function wholeLine(row: CommentRow): string {
  return tableLine(columns.map(([, cell]) => cell(row)));
}

/** A host shows at most 10 digits of a SHA, and no link's address. */
function widthOf([title, cell]: Column, rows: readonly CommentRow[]): number {
  const shown = ({ link: _link, ...row }: CommentRow) => cell(row).replaceAll(/\b([0-9a-f]{10})[0-9a-f]{30,54}\b/g, "$1");
  return rows.reduce((widest, row) => Math.max(widest, shown(row).length), title.length);
}

function tableLine(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}

function clusters({ ready, total, offline }: CommentRow): string {
  return offline > 0 ? `${ready}/${total}, ${offline} offline` : `${ready}/${total}`;
}

/** `2026-11-23 12:00` */
function minute(ms: number): string {
  return new Date(ms).toISOString().slice(0, 16).replace("T", " ");
}
