import { dirname } from "node:path/posix";
import { type Landing, withCarried } from "../../core/git/landing.ts";
import type { CommitNode } from "../../core/git/relation.ts";
import { shortSha } from "../../core/message/sentences/names.ts";
import { type Placing, placing } from "../../core/pull-requests/folders.ts";
import { emptyLedger } from "../../core/pull-requests/ledger.ts";
import { moved } from "../../core/pull-requests/move.ts";
import type { Trace } from "../../core/pull-requests/trace.ts";

/** A newer commit of the branch, and what it has left of the awaited commit's change. */
export interface Successor {
  readonly commit: string;
  readonly content: Trace["content"];
  readonly changedBy: string;
}

const withoutApps = placing({ paths: [], otherPaths: () => [] });
const mayBeDeployed: Placing = (file) => (withoutApps(file) === "nowhere" ? "nowhere" : "inside");

/**
 * Measures a change in each of `commits`. It is the only pull request of `landings`. In each of `wholes`, the only pull request is
 * a larger change of which it was a part.
 */
export function whatIsLeft(
  commits: readonly CommitNode[],
  landings: readonly Landing[],
  wholes: readonly (readonly Landing[])[],
): readonly Successor[] {
  const own = traced(landings, mayBeDeployed);
  const ofWholes = wholes.map((it) => traced(it, mayBeDeployed));
  // The GitRepo's folders are not known here. If the change is undone in only one folder, that may be the one that counts.
  const ofFolders = [landings, ...wholes].flatMap(tracedByFolder);
  return commits.map(({ sha }) => {
    const undoneIn = (traces: readonly Traced[]) => traces.map((it) => it.get(sha)).find((it) => it?.content === "undone");
    const found = undoneIn([own, ...ofWholes]) ?? own.get(sha);
    const isInDoubt = found === undefined || (found.content === "partial" && undoneIn(ofFolders) !== undefined);
    return isInDoubt ? { commit: sha, content: "unknown", changedBy: shortSha(sha) } : found;
  });
}

/** By commit. A commit is absent if the change has not come with it or before it. */
type Traced = ReadonlyMap<string, Successor>;

function tracedByFolder(landings: readonly Landing[]): readonly Traced[] {
  const files = withCarried(landings).find((it) => it.pullRequest !== null)?.files ?? [];
  const folders = new Set(files.filter((it) => mayBeDeployed(it) === "inside").map((it) => dirname(it.path)));
  return [...folders].map((folder) => traced(landings, (it) => (dirname(it.path) === folder ? mayBeDeployed(it) : "nowhere")));
}

/** Takes a ledger of that one entry through the landings. */
function traced(landings: readonly Landing[], place: Placing): Traced {
  const traces = new Map<string, Successor>();
  let ledger = emptyLedger;
  for (const landing of landings) {
    const { commit } = landing;
    const move = { to: { commit, ms: 0, ready: 0, total: 0 }, gained: [landing], lost: [], isExact: true };
    const next = moved(ledger, move, { place, numberPrefix: "#" });
    ledger = { ...next, entries: next.entries.filter((it) => it.number !== 0) };
    for (const { content, changedBy = shortSha(commit) } of ledger.entries) traces.set(commit, { commit, content, changedBy });
  }
  return traces;
}
