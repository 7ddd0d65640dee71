/** A row of a pull request's comment, as its reader sees it. A cell is "" if the table lacks its column. */
export interface TableRow {
  readonly gitRepo: string;
  readonly target: string;
  readonly state: string;
  readonly commit: string;
  readonly clusters: string;
  /** True if it stands among the GitRepos that were not changed. */
  readonly isFolded: boolean;
}

/** The rows of all tables in a comment. Cells are found by the titles of their columns, which differ from table to table. */
export function tableRows(comment: string): readonly TableRow[] {
  const rows: TableRow[] = [];
  let titles: readonly string[] = [];
  let isFolded = false;
  for (const line of comment.split("\n")) {
    isFolded ||= /^<details>.* not changed/.test(line);
    if (!line.startsWith("| ")) continue;
    const cells = line.split(/(?<!\\)\|/).map((it) => it.trim());
    const [gitRepo = "", target = "", state = "", commit = "", clusters = ""] = columnsOf(titles, cells);
    if (cells[1] === "GitRepo") titles = cells;
    else rows.push({ gitRepo: gitRepo.replace(/^\[(.*)\]\(\S*\)$/, "$1"), target, state, commit, clusters, isFolded });
  }
  return rows;
}

function columnsOf(titles: readonly string[], cells: readonly string[]): readonly (string | undefined)[] {
  return ["GitRepo", "Target", "State", "Commit", "Clusters"].map((it) => cells[titles.indexOf(it)]);
}
