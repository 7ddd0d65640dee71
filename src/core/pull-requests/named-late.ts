import type { Landing } from "../git/landing.ts";
import type { Placing } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, mayHaveChanged } from "./ledger.ts";
import { placedTraceOf } from "./move.ts";
import { inDoubt } from "./trace.ts";

/** Replaces the entries of pushes by one for the pull request that they have turned out to be. Its word is news. */
export function namedLate(ledger: Ledger, landing: Landing, placeOf: Placing): Ledger {
  const { commit, rebased = [commit], pullRequest } = landing;
  const parts = ledger.entries.filter((it) => it.number === 0 && rebased.includes(it.commit));
  const main = parts.findLast(mayHaveChanged) ?? parts.at(-1);
  if (main === undefined || pullRequest === null || ledger.entries.some((it) => it.number === pullRequest.number)) return ledger;
  const version = ledger.version + 1;
  // The commits of a rebase were traced one by one. What later landings have left of their sum is not known.
  const whole = placedTraceOf(landing, placeOf);
  const isNewest = parts.at(-1) === ledger.entries.at(-1) && main.leftWith === undefined;
  const isUntouched = parts.every((it) => it.content === "whole");
  const named: Entry = {
    ...main,
    ...(parts.length > 1 && {
      changedBy: undefined,
      loss: undefined,
      ...matchOfAll(parts, main),
      ...whole,
      ...(!isNewest && !isUntouched && inDoubt(whole)),
    }),
    number: pullRequest.number,
    commit,
    pullRequest,
    state: { ...main.state, sharedWith: othersOf(main.state.sharedWith, rebased) },
    ...(main.version > 0 && { version, ran: main.ran && { ...main.ran, version } }),
  };
  return {
    ...ledger,
    version,
    entries: ledger.entries.flatMap((it) => (it === main ? [named] : parts.includes(it) ? [] : [it])),
  };
}

function othersOf(names: readonly string[] | undefined, ownCommits: readonly string[]): readonly string[] | undefined {
  const others = names?.filter((name) => !ownCommits.some((it) => it.startsWith(name)));
  return others?.length === 0 ? undefined : others;
}

function matchOfAll(parts: readonly Entry[], main: Entry): Pick<Entry, "bundles" | "matching" | "details"> {
  const union = (lists: readonly (readonly string[] | undefined)[]) =>
    lists.every((it) => it !== undefined) ? [...new Set(lists.flat())] : undefined;
  const folders = union(parts.map((it) => it.matching?.folders));
  return {
    bundles: union(parts.map((it) => it.bundles)),
    matching: folders && { ...main.matching, folders, files: union(parts.map((it) => it.matching?.files)) },
    details: { ...main.details, changes: undefined },
  };
}
