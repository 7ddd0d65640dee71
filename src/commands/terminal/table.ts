import { cut } from "../../core/template/cut.ts";
import { oneLine } from "../../core/template/one-line.ts";

export interface Row {
  /** The cells by the names of their columns. */
  readonly cells: Readonly<Record<string, string>>;
  /** Lines below the row. */
  readonly notes?: readonly string[];
}

/** However narrow the terminal is, the last column keeps this many characters. */
const lastColumnMin = 40;

/**
 * A table as kubectl prints one. A column without any text is left out, and the last one is cut at `width`. Every text is made
 * one printable line here, so that no title can move the cursor or forge a row.
 */
export function table(rows: readonly Row[], width: number): string {
  const names = Object.keys(rows[0]?.cells ?? {}).filter((name) => rows.some((it) => it.cells[name]));
  const lines = [names, ...rows.map(({ cells }) => names.map((name) => oneLine(cells[name] ?? "")))];
  const widths = names
    .slice(0, -1)
    .map((_, column) => lines.reduce((max, it) => Math.max(max, widthOf(it[column] ?? "")), 0) + 2);
  const lastWidth = Math.max(lastColumnMin, width - widths.reduce((sum, it) => sum + it, 0));
  const texts = lines.map((cells, index) => {
    const padded = widths.map((columnWidth, column) => pad(cells[column] || "-", columnWidth));
    const notes = (rows[index - 1]?.notes ?? []).filter((it) => it !== "").map((it) => `  ${line(it, width - 2)}`);
    return `${[...padded, cut(cells.at(-1) ?? "", lastWidth)].join("").trimEnd()}\n${notes.join("")}`;
  });
  return texts.join("");
}

/** Untrusted text as one line of the output. */
export function line(text: string, width = Infinity): string {
  return `${cut(oneLine(text), Math.max(lastColumnMin, width))}\n`;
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

/** Terminals give two cells to East Asian characters and emoji, and none to accents. */
function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length;
  const wide = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{Emoji_Presentation}]/gu;
  return Array.from(text.replaceAll(/\p{M}/gu, "").replaceAll(wide, "..")).length;
}
