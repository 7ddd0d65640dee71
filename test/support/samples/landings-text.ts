import { type Landing, flattenLandings } from "../../../src/core/git/landing.ts";
import { emptyLedger } from "../../../src/core/pull-requests/ledger.ts";
import { advanceLedger } from "../../../src/core/pull-requests/advance-ledger.ts";
import type { HostQueryResult } from "../../../src/ports/ports.ts";

export function landingsIn(answer: HostQueryResult<"pullRequests">): readonly Landing[] {
  if (answer.kind !== "pullRequests") throw new Error(`the answer is ${JSON.stringify(answer)}`);
  return answer.landings;
}

/** "promote(one, push)" is a pull request with that title, which carries another one and a push. */
export function outlineOf(landings: readonly Landing[]): string {
  const textOf = ({ pullRequest, carries }: Landing) =>
    `${pullRequest?.title ?? "push"}${carries.length === 0 ? "" : `(${outlineOf(carries)})`}`;
  return landings.map(textOf).join(", ");
}

/** The sorted paths of a landing; null if they are not known. */
export function pathsOf({ files }: Landing): readonly string[] | null {
  return files && [...new Set(files.flatMap((it) => [it.path, it.oldPath]))].sort();
}

/** What remains of each pull request in a ledger after the landings, by title: "whole", or "undone by undo". */
export function leftAfter(landings: readonly Landing[]): Readonly<Record<string, string>> {
  const move = { to: { commit: "head", ms: 0, ready: 0, total: 0 }, gained: landings, lost: [], isExact: true };
  const { entries } = advanceLedger(emptyLedger, move, { locate: () => "inside", numberPrefix: "#" });
  const titleOf = (name: string) =>
    flattenLandings(landings).find((it) => `#${it.pullRequest?.number}` === name)?.pullRequest?.title;
  const left = entries.flatMap(({ pullRequest, content, changedBy = "" }) => {
    const text = content === "undone" ? `undone by ${titleOf(changedBy) ?? "a push"}` : content;
    return pullRequest === undefined ? [] : [[pullRequest.title, text] as const];
  });
  return Object.fromEntries(left);
}
