import { oneLine } from "../../core/text/one-line.ts";
import {
  columnWidths,
  gap,
  isElastic,
  minorColumns,
  nameColumns,
  textColumns,
  versionColumn,
  wrappedColumn,
} from "./column-widths.ts";
import { cutEnd, cutNames, widthOf, wrap } from "./width.ts";
import { cutVersion } from "../../core/text/short-version.ts";

export interface Row {
  /** The cells by the names of their columns. */
  readonly cells: Readonly<Record<string, string>>;
  /** Lines below the row. */
  readonly notes?: readonly string[];
}

type Cells = Row["cells"];

/** These keep one long cause or title from filling the screen. `-o wide` shows all. */
const noteMax = 320;
const sharedTextMax = 60;

const keyColumns: ReadonlySet<string> = new Set(["APP", "STAGE", versionColumn, "STATE"]);

/** Stands in a cell whose text is below the row. */
const moved = "see below";

/**
 * A table as kubectl prints one, of at most `width`. A column without any text is left out. So is one that is the same in all of
 * several rows, unless scripts look for it, and a line below the table says it once. Every text is made one printable line here, so that no title can move
 * the cursor or forge a row.
 */
export function table(rows: readonly Row[], width: number): string {
  const all = rows.map(({ cells }) => Object.fromEntries(Object.entries(cells).map(([name, it]) => [name, oneLine(it)])));
  const [first = {}] = all;
  const filled = Object.keys(first).filter((name) => all.some((it) => it[name]));
  const differing = filled.filter((name) => keyColumns.has(name) || all.some((it) => it[name] !== first[name]));
  const names = width === Infinity || all.length === 1 || differing.length === 0 ? filled : differing;
  const widths = columnWidths(wantedWidths(names, all), width);
  const columns = [...widths].filter(([, it]) => it > 0).map(([name, it]) => columnOf(name, all, it));
  const body = all.map((own, index) => {
    const isBelow = (name: string) =>
      widths.get(name) === 0 ? !minorColumns.has(name) : !isElastic(name) && widthOf(own[name] ?? "") > (widths.get(name) ?? 0);
    const below = names.filter((name) => own[name] && isBelow(name)).map((name) => `${name} ${own[name]}`);
    const notes = (rows[index]?.notes ?? []).map((it) => (width === Infinity ? it : cutEnd(oneLine(it), noteMax)));
    const lines = [below.join(", "), ...notes].filter((it) => it !== "").map((it) => indented(it, width));
    return (
      rowText(
        columns,
        columns.map((it) => it.texts[index] ?? ""),
      ) + lines.join("")
    );
  });
  const shared = filled.filter((name) => !names.includes(name)).map((name) => sharedText(name, first));
  const lacking = names.filter((name) => widths.get(name) === 0 && minorColumns.has(name));
  return [
    rowText(
      columns,
      columns.map((it) => cutEnd(it.name, it.width)),
    ),
    ...body,
    shared.length === 0 ? "" : line(`Same for all: ${shared.join(", ")}`, width),
    lacking.length === 0 ? "" : line(`-o wide also shows ${lacking.join(", ")}.`, width),
  ].join("");
}

function wantedWidths(names: readonly string[], rows: readonly Cells[]): ReadonlyMap<string, number> {
  return new Map(names.map((name) => [name, rows.reduce((max, it) => Math.max(max, widthOf(it[name] ?? "")), name.length)]));
}

function columnOf(name: string, rows: readonly Cells[], width: number) {
  const whole = rows.map((it) => it[name] ?? "");
  const shortNames = nameColumns.has(name) ? cutNames(whole, width) : undefined;
  const shortened = (text: string) => {
    if (name === wrappedColumn) return wrap(cutEnd(text, noteMax), width).join("\n");
    if (name === versionColumn) return cutVersion(text, width);
    return shortNames?.get(text) ?? (textColumns.has(name) ? cutEnd(text, width) : moved);
  };
  const texts = whole.map((it) => (widthOf(it) <= width ? it : shortened(it)));
  return {
    name,
    texts,
    width: Math.min(
      width,
      texts.reduce((max, it) => Math.max(max, widthOf(it)), name.length),
    ),
  };
}

function rowText(columns: readonly { readonly width: number }[], texts: readonly string[]): string {
  const start = columns
    .slice(0, -1)
    .map((it, index) => pad(texts[index] || "-", it.width + gap))
    .join("");
  const last = (texts.at(-1) ?? "").replaceAll("\n", () => `\n${" ".repeat(widthOf(start))}`);
  return `${`${start}${last}`.trimEnd()}\n`;
}

function sharedText(name: string, { [name]: text = "" }: Cells): string {
  return `${name} ${textColumns.has(name) ? cutEnd(text, sharedTextMax) : text}`;
}

/** Untrusted text as one line of the output, or as several if it is wider than `width`. Those are indented, unlike a row. */
export function line(text: string, width = Infinity): string {
  const printable = oneLine(text);
  return `${widthOf(printable) <= width ? printable : wrap(printable, width - 2).join("\n  ")}\n`;
}

/** The same, below a row or a heading. */
export function indented(text: string, width: number): string {
  return `  ${line(text, width - 2).replaceAll(/\n(?=.)/g, "\n  ")}`;
}

/** JSON.stringify leaves characters that a terminal obeys, such as U+009B and those that reverse text. They are escaped too. */
export function printableJson(value: unknown): string {
  const escaped = (text: string) =>
    text
      .split("")
      .map((it) => `\\u${it.charCodeAt(0).toString(16).padStart(4, "0")}`)
      .join("");
  return `${JSON.stringify(value, null, 2).replaceAll(/[\u007f-\u009f\u2028\u2029\p{Cf}]/gu, escaped)}\n`;
}

function pad(text: string, width: number): string {
  return text + " ".repeat(width - widthOf(text));
}
