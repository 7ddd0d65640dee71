import type { Landing } from "../git/landing.ts";
import type { FileLocator } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, mayHaveChanged } from "./ledger.ts";
import { traceLanding } from "./landing-trace.ts";
import { markTraceUnknown } from "./trace.ts";
import { isSameValue } from "../fleet/same-record.ts";

/**
 * The git host can link a commit to its pull request late. This replaces the entries that were treated as pushes with one entry
 * for the pull request. It gets a new version, so that its state is reported.
 */
export function linkLatePullRequest(ledger: Ledger, landing: Landing, locate: FileLocator): Ledger {
  const { commit, rebased = [commit], pullRequest } = landing;
  const pushes = ledger.entries.filter((it) => it.number === 0 && rebased.includes(it.commit));
  // The new entry takes its state and its place in the ledger from this push.
  const main = pushes.findLast(mayHaveChanged) ?? pushes.at(-1);
  if (main === undefined || pullRequest === null || ledger.entries.some((it) => it.number === pullRequest.number)) return ledger;
  const version = ledger.version + 1;
  // The commits of a rebase were traced one by one. Their combined diff is known to be whole only if no landing came after them,
  // or if each commit is still whole.
  const combined = traceLanding(landing, locate);
  const isNewest = pushes.at(-1) === ledger.entries.at(-1) && main.lastPresentIn === undefined;
  const isUntouched = pushes.every((it) => it.content === "whole");
  const linked: Entry = {
    ...main,
    ...(pushes.length > 1 && {
      changedBy: undefined,
      loss: undefined,
      unknownReason: undefined,
      ...mergeMatches(pushes, main),
      ...combined,
      ...(!isNewest && !isUntouched && markTraceUnknown(combined, "notTraced")),
    }),
    number: pullRequest.number,
    commit,
    pullRequest,
    state: { ...main.state, sharedWith: excludeOwnCommits(main.state.sharedWith, rebased) },
    // An entry with version 0 must not be reported, so it keeps that version.
    ...(main.version > 0 && { version, firstSuccess: main.firstSuccess && { ...main.firstSuccess, version } }),
  };
  const kept = ledger.entries.filter((it) => it === main || !pushes.includes(it));
  return { ...ledger, version, entries: kept.map((it) => (it === main ? linked : it)) };
}

function excludeOwnCommits(names: readonly string[] | undefined, ownCommits: readonly string[]): readonly string[] | undefined {
  const others = names?.filter((name) => !ownCommits.some((it) => it.startsWith(name)));
  return others?.length === 0 ? undefined : others;
}

/** Combines the bundles and files of the pushes. A list is absent if it is absent for any push. */
function mergeMatches(pushes: readonly Entry[], main: Entry): Pick<Entry, "bundles" | "places" | "pendingMatch" | "details"> {
  const union = (lists: readonly (readonly string[] | undefined)[]) =>
    lists.every((it) => it !== undefined) ? [...new Set(lists.flat())] : undefined;
  const folders = union(pushes.map((it) => it.pendingMatch?.folders));
  return {
    bundles: union(pushes.map((it) => it.bundles)),
    places: pushes.every((it) => isSameValue(it.places, main.places)) ? main.places : undefined,
    pendingMatch: folders && { ...main.pendingMatch, folders, files: union(pushes.map((it) => it.pendingMatch?.files)) },
    details: { ...main.details, changes: undefined },
  };
}
