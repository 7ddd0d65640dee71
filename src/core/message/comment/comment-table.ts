import { formatValuesNote } from "../../fleet/values-note.ts";
import { formatAppWithVersion, formatAppVersion } from "../sentences/app-text.ts";
import { type CommentRow, getShownApps } from "./comment-row.ts";
import { formatCodeSpan, formatCommentCommit, formatMarkdownName, getRowNamespace, createRowNamer } from "./comment-names.ts";
import { formatShortRowLabel } from "./row-verdict.ts";

type Column = readonly [title: string, cell: (row: CommentRow) => string];

/** A comment's rows in Markdown. A value that is equal in all rows is shown once, in `facts`. */
export interface CommentTable {
  /** The lines of the table; empty if `facts` has all the information. */
  readonly table: readonly string[];
  /** What all rows have in common: `GitRepo fleet-default/shop`, `commit 4f2a91c`. */
  readonly facts: readonly string[];
  /** True if the rows have different versions. */
  readonly hasVersions?: boolean;
}

/** Lays out the rows. Only three columns fit on a phone, so version, clusters and commit share one cell, which can wrap. */
export function formatCommentTable(rows: readonly CommentRow[], { showsState }: { showsState: boolean }): CommentTable {
  const [first] = rows;
  if (first === undefined) return { table: [], facts: [] };
  const differs = (cell: Column[1]) => rows.some((row) => cell(row) !== cell(first));
  const hasSeveralGitRepos = differs((it) => it.gitRepo);
  const hasSeveralTargets = differs(formatTarget);
  const hasSeveralCommits = differs(formatCommit);
  const isTable = rows.length > 1 || showsState;
  const gitRepo = isTable ? formatMarkdownName(first.gitRepo) : formatLinkedName(first.gitRepo, first);
  const facts = [
    !hasSeveralGitRepos && `GitRepo ${gitRepo}`,
    hasSeveralGitRepos && !differs(getRowNamespace) && `Namespace ${formatMarkdownName(getRowNamespace(first))}`,
    !hasSeveralTargets && first.target !== "" && `stage ${formatTarget(first)}`,
    !hasSeveralCommits && `commit ${formatCommit(first)}`,
    !isTable && formatClusters(first, " clusters ready"),
  ].filter((it) => it !== false);
  if (!isTable) return { table: [], facts };
  const getRowName = createRowNamer(rows);
  const hasVersions = new Set(rows.map(formatVersions).filter(Boolean)).size > 1;
  const details: Column[] = [
    ...(hasVersions ? [["Version", (row) => formatVersions(row) || "–"] satisfies Column] : []),
    ["Clusters ready", formatClusters],
    ...(hasSeveralCommits ? [["Commit", formatCommit] satisfies Column] : []),
  ];
  const columns: Column[] = [
    [hasSeveralTargets && !hasSeveralGitRepos ? "Stage" : "GitRepo", (row) => formatLinkedName(getRowName(row), row)],
    ...(showsState ? [["State", formatShortRowLabel] satisfies Column] : []),
    [details.map(([title]) => title).join(" · "), (row) => details.map(([, cell]) => cell(row)).join(" · ")],
  ];
  const lines = rows.map((row) => formatTableLine(columns.map(([, cell]) => cell(row))));
  return {
    table: [formatTableLine(columns.map(([title]) => title)), `|${":--|".repeat(columns.length)}`, ...lines],
    facts,
    hasVersions,
  };
}

/** The row's table line with every cell. The comment's size limit is checked with it, before the columns are chosen. */
export function formatFullTableLine(row: CommentRow): string {
  const name = formatLinkedName(`${row.gitRepo} (${row.target || "other clusters"})`, row);
  return formatTableLine([name, formatShortRowLabel(row), `${formatVersions(row)}–`, formatClusters(row), formatCommit(row)]);
}

function formatLinkedName(name: string, { link }: CommentRow): string {
  return link === undefined ? formatMarkdownName(name) : `[${formatMarkdownName(name)}](${link})`;
}

function formatTarget(row: CommentRow): string {
  return formatMarkdownName(row.target);
}

function formatCommit(row: CommentRow): string {
  return formatCommentCommit(row.commit);
}

function formatVersions(row: CommentRow): string {
  const { listed = [] } = getShownApps(row) ?? {};
  const known = listed.filter((it) => it.version !== undefined);
  return known
    .map((it) =>
      listed.length > 1
        ? formatMarkdownName(formatAppWithVersion(it))
        : formatCodeSpan(formatAppVersion(it)) + formatValuesNote(it),
    )
    .join(", ");
}

function formatTableLine(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}

/** `unit` names what is counted. Omit it if the column's title does that. */
function formatClusters({ ready, total, offline }: CommentRow, unit = ""): string {
  return `${ready}/${total}${unit}${offline > 0 ? `, ${offline} offline` : ""}`;
}
