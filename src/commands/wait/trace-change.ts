import { dirname } from "node:path/posix";
import { type Landing, flattenLandings } from "../../core/git/landing.ts";
import type { CommitNode } from "../../core/git/relation.ts";
import { shortenSha } from "../../core/message/sentences/names.ts";
import { type FileLocator, createFileLocator } from "../../core/pull-requests/folders.ts";
import { emptyLedger } from "../../core/pull-requests/ledger.ts";
import { advanceLedger } from "../../core/pull-requests/advance-ledger.ts";
import type { Trace } from "../../core/pull-requests/trace.ts";

/** A newer commit of the branch, and how much of the awaited commit's change remains in it. */
export interface Successor {
  readonly commit: string;
  readonly content: Trace["content"];
  readonly changedBy: string;
}

const locateWithoutApps = createFileLocator({ paths: [], otherPaths: () => [] });
const locateFile: FileLocator = (file) => (locateWithoutApps(file) === "nowhere" ? "nowhere" : "inside");

/**
 * Computes how much of a change remains in each of `commits`. The change is the only pull request in `landings`. Each of
 * `enclosingChanges` is the same history with a larger change as its only pull request. For example, if C is the last commit of a
 * rebased pull request A-B-C, then `landings` traces C and an enclosing change traces A-B-C, so that a revert of the whole pull
 * request also undoes C.
 */
export function traceChangeInSuccessors(
  commits: readonly CommitNode[],
  landings: readonly Landing[],
  enclosingChanges: readonly (readonly Landing[])[],
): readonly Successor[] {
  const ownTrace = traceLandings(landings, locateFile);
  const enclosingTraces = enclosingChanges.map((it) => traceLandings(it, locateFile));
  // The GitRepo's folders are not known here. If the change is undone in only one folder, that may be the one that counts.
  const folderTraces = [landings, ...enclosingChanges].flatMap(traceByFolder);
  return commits.map(({ sha }) => {
    const findUndone = (traces: readonly TraceByCommit[]) =>
      traces.map((it) => it.get(sha)).find((it) => it?.content === "undone");
    const found = findUndone([ownTrace, ...enclosingTraces]) ?? ownTrace.get(sha);
    const isUnknown = found === undefined || (found.content === "partial" && findUndone(folderTraces) !== undefined);
    return isUnknown ? { commit: sha, content: "unknown", changedBy: shortenSha(sha) } : found;
  });
}

/** By commit. A commit is absent if it does not contain the change. */
type TraceByCommit = ReadonlyMap<string, Successor>;

function traceByFolder(landings: readonly Landing[]): readonly TraceByCommit[] {
  const files = flattenLandings(landings).find((it) => it.pullRequest !== null)?.files ?? [];
  const folders = new Set(files.filter((it) => locateFile(it) === "inside").map((it) => dirname(it.path)));
  return [...folders].map((folder) =>
    traceLandings(landings, (it) => (dirname(it.path) === folder ? locateFile(it) : "nowhere")),
  );
}

/** Advances a ledger with only the change's entry through the landings. */
function traceLandings(landings: readonly Landing[], locate: FileLocator): TraceByCommit {
  const traces = new Map<string, Successor>();
  let ledger = emptyLedger;
  for (const landing of landings) {
    const { commit } = landing;
    const transition = { to: { commit, ms: 0, ready: 0, total: 0 }, gained: [landing], lost: [], isExact: true };
    const next = advanceLedger(ledger, transition, { locate, numberPrefix: "#" });
    ledger = { ...next, entries: next.entries.filter((it) => it.number !== 0) };
    for (const { content, changedBy = shortenSha(commit) } of ledger.entries) traces.set(commit, { commit, content, changedBy });
  }
  return traces;
}
