/**
 * Names are truncated in the middle, and texts and versions at the end. No other cell is ever truncated: it moves below its row
 * instead.
 */
export const nameColumns: ReadonlySet<string> = new Set(["NAMESPACE", "APP", "GITREPO", "STAGE", "FROM"]);
export const textColumns: ReadonlySet<string> = new Set(["AUTHOR", "TITLE"]);

export const versionColumn = "VERSION";
/** Enough for `1.1.0 (set in values)`. */
export const versionColumnWidth = 22;
/** Its text wraps to the next line, so it must be the last column. */
export const wrappedColumn = "DETAIL";

/** Without room for these, only `-o wide` has them. The cells of any other column move below their rows. */
export const minorColumns: ReadonlySet<string> = new Set([...textColumns, "DURATION", "CHANGES", "READY", "RUNNING", "SINCE"]);

export const columnGap = 2;

/**
 * The steps by which a table shrinks until it fits, in this order: columns, and the width that each keeps. 0 removes the column.
 */
const shrinkSteps: readonly Readonly<Record<string, number>>[] = [
  { TITLE: 32, AUTHOR: 13, DETAIL: 40, VERSION: 25, APP: 32, GITREPO: 24, STAGE: 20, NAMESPACE: 20, FROM: 32 },
  { TITLE: 24, AUTHOR: 0, GATE: 0, DURATION: 0, DETAIL: 20 },
  {
    VERSION: versionColumnWidth,
    APP: 24,
    GITREPO: 16,
    NAMESPACE: 13,
    FROM: 20,
    READY: 0,
    TITLE: 18,
    RUNNING: 0,
    CHANGES: 0,
  },
  { TITLE: 0, DETAIL: 0, STAGE: 12, APP: 16, SINCE: 0, STATE: 9 },
  { NAMESPACE: 9, FROM: 10, GITREPO: 10, STAGE: 8, APP: 10 },
  {
    COMMIT: 0,
    OUTCOME: 0,
    VERSION: 0,
    FROM: 0,
    NAMESPACE: 0,
    GITREPO: 0,
    STARTED: 0,
    STATE: 0,
    STAGE: 0,
    APP: 3,
  },
];

/** Whether the cells of this column can be made to fit any width. */
export function isElasticColumn(name: string): boolean {
  return nameColumns.has(name) || textColumns.has(name) || name === wrappedColumn || name === versionColumn;
}

export function sumColumnWidths(widths: ReadonlyMap<string, number>): number {
  return [...widths.values()].reduce((sum, it) => sum + (it === 0 ? 0 : it + columnGap), -columnGap);
}

/** The width of each column in a table of at most `width`, from the widths that would show everything. */
export function fitColumnWidths(fullWidths: ReadonlyMap<string, number>, width: number): ReadonlyMap<string, number> {
  const widths = new Map(fullWidths);
  const appliedSteps: (readonly [name: string, before: number, after: number])[] = [];
  for (const [name, after] of shrinkSteps.flatMap((it) => Object.entries(it))) {
    if (sumColumnWidths(widths) <= width) break;
    const before = widths.get(name) ?? 0;
    if (before <= after) continue;
    appliedSteps.unshift([name, before, after]);
    widths.set(name, after);
  }
  // The last step may have freed more than was needed, so the earlier ones are undone as far as there is room.
  for (const [name, before, after] of appliedSteps) {
    if (widths.get(name) !== after) continue;
    widths.set(name, before);
    const excess = Math.max(0, sumColumnWidths(widths) - width);
    if (excess > 0) widths.set(name, after > 0 && isElasticColumn(name) ? Math.max(after, before - excess) : after);
  }
  return widths;
}
