/** A row of a pull request's comment, as its reader sees it. */
export interface TableRow {
  readonly gitRepo: string;
  readonly target: string;
  readonly state: string;
  readonly commit: string;
  readonly clusters: string;
  /** True if the row is listed among the GitRepos that were not changed. */
  readonly isFolded: boolean;
}

/** Maps the verb of a comment's first line to the state of every row, for comments whose table has no states. */
const states: Readonly<Record<string, string>> = {
  "waiting to deploy": "Waiting",
  deployed: "Deployed",
  failed: "Failed",
  "been failing": "Failing",
  deploying: "Deploying",
  "no changes": "No changes",
  blocked: "Blocked",
  "not confirmed": "Not confirmed",
  reverted: "Reverted",
  superseded: "Superseded",
  "rolled back": "Rolled back",
  removed: "Removed",
  "changed outside git": "Changed outside git",
  crashing: "Crashing",
  "image pull error": "Image pull error",
  "image pull errors": "Image pull error",
  "cannot start": "Cannot start",
  "out of memory": "Out of memory",
  "cannot be scheduled": "Cannot be scheduled",
};
const withVerb = new RegExp(`^[^:]*? (${Object.keys(states).join("|")})\\b(.*)`);
const afterPlaces = /(?: by | since |; |, (?:after|with|which) | \((?:as|in one) ).*/;

/** A comment's first line; "" if it has none. */
export function verdictOf(comment: string): string {
  return /^### (.*)/m.exec(comment)?.[1] ?? "";
}

/**
 * The rows of comments. Like a reader, it combines each row from its line in a table, the small print below, and the first line.
 */
export function tableRows(comments: string): readonly TableRow[] {
  return comments
    .replaceAll(/(?<!\\)\[([^\]]*)\]\([^\s)]*\)/g, "$1")
    .split(/^(?=### )/m)
    .flatMap((comment) => {
      const [folded = ""] = /^<details>.* not changed[^]*?^<\/details>/m.exec(comment) ?? [];
      const state = stateOf(verdictOf(comment));
      return [...rowsIn(comment.replace(folded, ""), { state, isFolded: false }), ...rowsIn(folded, { state, isFolded: true })];
    });
}

/** The states that comments show for one GitRepo, which is named without its namespace. */
export function statesOf(comments: string, gitRepo: string): readonly string[] {
  return tableRows(comments).flatMap((it) => (it.gitRepo.endsWith(`/${gitRepo}`) ? it.state : []));
}

function stateOf(verdict: string): string {
  const [, icon = "", words = ""] = /^(\S+) (.*?)(?: · .*)?$/.exec(verdict.replaceAll(/\bsha\d+:/g, "")) ?? [];
  // A green line about a removal means that the change is deployed.
  const [, verb, rest = ""] =
    withVerb.exec(icon === "✅" ? words.replace(/ (?:removed|no longer managed)\b/, " deployed") : words) ?? [];
  if (verb === undefined) return `${icon} ${words.slice(words.indexOf(": ") + 2)}`;
  return `${icon} ${states[verb]}${(verb === "rolled back" ? / to .*/ : afterPlaces).exec(rest)?.[0] ?? ""}`;
}

function rowsIn(text: string, { state, isFolded }: Pick<TableRow, "state" | "isFolded">): readonly TableRow[] {
  const print = /^<sub>(.*)<\/sub>/m.exec(text)?.[1]?.split(" · ") ?? [];
  const common = new Map(print.map((it) => [it.split(" ", 1).join().toLowerCase(), it.slice(it.indexOf(" ") + 1)]));
  const [titles = [], ...lines] = (text.match(/^\| .* \|$/gm) ?? []).map((line) => line.slice(2, -2).split(/ [|·] /));
  const counts = print.find((it) => it.includes(" clusters ready"))?.replace(" clusters ready", "");
  return (counts === undefined ? lines : [[]]).map((cells) => {
    const cell = (title: string) => cells[titles.indexOf(title)] ?? common.get(title.toLowerCase());
    const [, name = "", target = cell("Stage") ?? ""] = /^(.*?)(?: \((.*)\))?$/.exec(cell("GitRepo") ?? "") ?? [];
    return {
      gitRepo: common.get("gitrepo") ?? [common.get("namespace"), name].filter(Boolean).join("/"),
      target: target === "other clusters" ? "" : target,
      state: cell("State") ?? state,
      commit: cell("Commit") ?? "",
      clusters: counts ?? cell("Clusters ready") ?? "",
      isFolded,
    };
  });
}
