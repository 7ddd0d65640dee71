import { valuesRemark } from "../../fleet/values-remark.ts";
import { appText, versionText } from "../sentences/app-words.ts";
import { type CommentRow, shownApps } from "./comment-row.ts";
import { codeText, commitText, nameText, namespaceOf, rowNaming } from "./comment-words.ts";
import { shortLabel } from "./row-verdict.ts";

type Column = readonly [title: string, cell: (row: CommentRow) => string];

/** A comment's rows in Markdown. A value that is equal in all rows is shown once, in `facts`. */
export interface RowsText {
  /** The lines of a table; none if `facts` say all. */
  readonly table: readonly string[];
  /** What all rows have in common: `GitRepo fleet-default/shop`, `commit 4f2a91c`. */
  readonly facts: readonly string[];
  /** True if the rows have different versions. */
  readonly hasVersions?: boolean;
}

/** Lays out the rows. Only three columns fit on a phone, so version, clusters and commit share one cell, which can wrap. */
export function rowsText(rows: readonly CommentRow[], { showsState }: { showsState: boolean }): RowsText {
  const [first] = rows;
  if (first === undefined) return { table: [], facts: [] };
  const differs = (cell: Column[1]) => rows.some((row) => cell(row) !== cell(first));
  const [hasGitRepos, hasTargets, hasCommits] = [(it: CommentRow) => it.gitRepo, targetOf, commitOf].map(differs);
  const isTable = rows.length > 1 || showsState;
  const gitRepo = isTable ? nameText(first.gitRepo) : linked(first.gitRepo, first);
  const facts = [
    hasGitRepos ? !differs(namespaceOf) && `Namespace ${nameText(namespaceOf(first))}` : `GitRepo ${gitRepo}`,
    !hasTargets && first.target !== "" && `stage ${targetOf(first)}`,
    !hasCommits && `commit ${commitOf(first)}`,
    !isTable && clusters(first, " clusters ready"),
  ].filter((it) => it !== false);
  if (!isTable) return { table: [], facts };
  const nameOf = rowNaming(rows);
  const hasVersions = new Set(rows.map(versionOf).filter(Boolean)).size > 1;
  const details: Column[] = [
    ...(hasVersions ? [["Version", (row) => versionOf(row) || "–"] satisfies Column] : []),
    ["Clusters ready", clusters],
    ...(hasCommits ? [["Commit", commitOf] satisfies Column] : []),
  ];
  const columns: Column[] = [
    [hasTargets && !hasGitRepos ? "Stage" : "GitRepo", (row) => linked(nameOf(row), row)],
    ...(showsState ? [["State", shortLabel] satisfies Column] : []),
    [details.map(([title]) => title).join(" · "), (row) => details.map(([, cell]) => cell(row)).join(" · ")],
  ];
  const lines = rows.map((row) => tableLine(columns.map(([, cell]) => cell(row))));
  return {
    table: [tableLine(columns.map(([title]) => title)), `|${":--|".repeat(columns.length)}`, ...lines],
    facts,
    hasVersions,
  };
}

/** The row's table line with every cell. The comment's size limit is checked with it, before the columns are chosen. */
export function wholeLine(row: CommentRow): string {
  const name = linked(`${row.gitRepo} (${row.target || "other clusters"})`, row);
  return tableLine([name, shortLabel(row), `${versionOf(row)}–`, clusters(row), commitOf(row)]);
}

function linked(name: string, { link }: CommentRow): string {
  return link === undefined ? nameText(name) : `[${nameText(name)}](${link})`;
}

function targetOf(row: CommentRow): string {
  return nameText(row.target);
}

function commitOf(row: CommentRow): string {
  return commitText(row.commit);
}

function versionOf(row: CommentRow): string {
  const { listed = [] } = shownApps(row) ?? {};
  const known = listed.filter((it) => it.version !== undefined);
  return known.map((it) => (listed.length > 1 ? nameText(appText(it)) : codeText(versionText(it)) + valuesRemark(it))).join(", ");
}

function tableLine(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}

/** `unit` says what is counted, unless a column's title does. */
function clusters({ ready, total, offline }: CommentRow, unit = ""): string {
  return `${ready}/${total}${unit}${offline > 0 ? `, ${offline} offline` : ""}`;
}
