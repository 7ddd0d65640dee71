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

interface ChangeHistory {
  /** The newer commits to report on, oldest first. */
  readonly successors: readonly CommitNode[];
  /** The branch's history, in which only the awaited commit is marked as a pull request, so that the ledger traces it. */
  readonly landings: readonly Landing[];
  /** The same history for each merge or rebase that brought the commit to the branch, with all of that marked instead. */
  readonly enclosingChanges: readonly (readonly Landing[])[];
}

/**
 * Computes how much of the awaited commit's change remains in each successor. For example, a pull request with the stack of commits
 * A-B-C is rebased onto the branch, and `wait` follows C. Then D changes another file, and E reverts the whole pull request:
 * - `successors` is [D, E].
 * - `landings` traces the lines of C alone. They remain in D. E restores the lines from before A, which need not be those that C
 *   removed, so this trace may not show E as a revert.
 * - `enclosingChanges` has one history, which traces A-B-C as one change. E undoes that change, so C is "undone" in E.
 */
export function traceChangeInSuccessors({ successors, landings, enclosingChanges }: ChangeHistory): readonly Successor[] {
  const ownTrace = traceLandings(landings, locateFile);
  const enclosingTraces = enclosingChanges.map((it) => traceLandings(it, locateFile));
  // The GitRepo's folders are not known here. If the change is undone in only one folder, that may be the one that counts.
  const folderTraces = [landings, ...enclosingChanges].flatMap(traceByFolder);
  return successors.map(({ sha }) => {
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
