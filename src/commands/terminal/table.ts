import { toOneLine } from "../../core/text/one-line.ts";
import {
  fitColumnWidths,
  columnGap,
  isElasticColumn,
  minorColumns,
  nameColumns,
  textColumns,
  versionColumn,
  wrappedColumn,
} from "./column-widths.ts";
import { truncateEnd, truncateNames, getDisplayWidth, wrapText } from "./width.ts";
import { truncateVersion } from "../../core/text/short-version.ts";

export interface TableRow {
  /** The cells by the names of their columns. */
  readonly cells: Readonly<Record<string, string>>;
  /** Lines below the row. */
  readonly notes?: readonly string[];
}

type Cells = TableRow["cells"];

/** These keep one long cause or title from filling the screen. `-o wide` shows all. */
const noteMax = 320;
const sharedTextMax = 60;

const keyColumns: ReadonlySet<string> = new Set(["APP", "STAGE", versionColumn, "STATE"]);

/** Shown in a cell whose text has moved below the row. */
const movedPlaceholder = "see below";

/**
 * A table as kubectl prints one, of at most `width`. An empty column is omitted. If there are several rows and the width is
 * limited, a column with the same value in every row is replaced by one line below the table, unless scripts depend on it
 * (`keyColumns`). Every text is reduced to one printable line, so that no title can move the cursor or forge a row.
 */
export function formatTable(rows: readonly TableRow[], width: number): string {
  const all = rows.map(({ cells }) => Object.fromEntries(Object.entries(cells).map(([name, it]) => [name, toOneLine(it)])));
  const [first = {}] = all;
  const nonEmpty = Object.keys(first).filter((name) => all.some((it) => it[name]));
  const differing = nonEmpty.filter((name) => keyColumns.has(name) || all.some((it) => it[name] !== first[name]));
  const names = width === Infinity || all.length === 1 || differing.length === 0 ? nonEmpty : differing;
  const widths = fitColumnWidths(measureColumns(names, all), width);
  const columns = [...widths].filter(([, it]) => it > 0).map(([name, it]) => buildColumn(name, all, it));
  const body = all.map((rowCells, index) => {
    const isBelow = (name: string) =>
      widths.get(name) === 0
        ? !minorColumns.has(name)
        : !isElasticColumn(name) && getDisplayWidth(rowCells[name] ?? "") > (widths.get(name) ?? 0);
    const below = names.filter((name) => rowCells[name] && isBelow(name)).map((name) => `${name} ${rowCells[name]}`);
    const notes = (rows[index]?.notes ?? []).map((it) => (width === Infinity ? it : truncateEnd(toOneLine(it), noteMax)));
    const lines = [below.join(", "), ...notes].filter((it) => it !== "").map((it) => formatIndented(it, width));
    const texts = columns.map((it) => it.texts[index] ?? "");
    return formatRow(columns, texts) + lines.join("");
  });
  const shared = nonEmpty.filter((name) => !names.includes(name)).map((name) => formatSharedCell(name, first));
  const hidden = names.filter((name) => widths.get(name) === 0 && minorColumns.has(name));
  const titles = columns.map((it) => truncateEnd(it.name, it.width));
  return [
    formatRow(columns, titles),
    ...body,
    shared.length === 0 ? "" : formatLine(`Same for all: ${shared.join(", ")}`, width),
    hidden.length === 0 ? "" : formatLine(`-o wide also shows ${hidden.join(", ")}.`, width),
  ].join("");
}

function measureColumns(names: readonly string[], rows: readonly Cells[]): ReadonlyMap<string, number> {
  return new Map(
    names.map((name) => [name, rows.reduce((max, it) => Math.max(max, getDisplayWidth(it[name] ?? "")), name.length)]),
  );
}

function buildColumn(name: string, rows: readonly Cells[], width: number) {
  const fullTexts = rows.map((it) => it[name] ?? "");
  const shortNames = nameColumns.has(name) ? truncateNames(fullTexts, width) : undefined;
  const shorten = (text: string) => {
    if (name === wrappedColumn) return wrapText(truncateEnd(text, noteMax), width).join("\n");
    if (name === versionColumn) return truncateVersion(text, width);
    return shortNames?.get(text) ?? (textColumns.has(name) ? truncateEnd(text, width) : movedPlaceholder);
  };
  const texts = fullTexts.map((it) => (getDisplayWidth(it) <= width ? it : shorten(it)));
  const usedWidth = texts.reduce((max, it) => Math.max(max, getDisplayWidth(it)), name.length);
  return { name, texts, width: Math.min(width, usedWidth) };
}

function formatRow(columns: readonly { readonly width: number }[], texts: readonly string[]): string {
  const start = columns
    .slice(0, -1)
    .map((it, index) => pad(texts[index] || "-", it.width + columnGap))
    .join("");
  const last = (texts.at(-1) ?? "").replaceAll("\n", () => `\n${" ".repeat(getDisplayWidth(start))}`);
  return `${`${start}${last}`.trimEnd()}\n`;
}

function formatSharedCell(name: string, { [name]: text = "" }: Cells): string {
  return `${name} ${textColumns.has(name) ? truncateEnd(text, sharedTextMax) : text}`;
}

/** Untrusted text as one line of the output, or as several if it is wider than `width`. Those are indented, unlike a row. */
export function formatLine(text: string, width = Infinity): string {
  const printable = toOneLine(text);
  return `${getDisplayWidth(printable) <= width ? printable : wrapText(printable, width - 2).join("\n  ")}\n`;
}

/** Like `formatLine`, but indented, for use below a row or a heading. */
export function formatIndented(text: string, width: number): string {
  return `  ${formatLine(text, width - 2).replaceAll(/\n(?=.)/g, "\n  ")}`;
}

/**
 * JSON.stringify does not escape some terminal control characters, such as U+009B and those that reverse text. This function
 * does.
 */
export function toPrintableJson(value: unknown): string {
  const escapeUnicode = (text: string) =>
    text
      .split("")
      .map((it) => `\\u${it.charCodeAt(0).toString(16).padStart(4, "0")}`)
      .join("");
  return `${JSON.stringify(value, null, 2).replaceAll(/[\u007f-\u009f\u2028\u2029\p{Cf}]/gu, escapeUnicode)}\n`;
}

function pad(text: string, width: number): string {
  return text + " ".repeat(width - getDisplayWidth(text));
}
