import { listOpenCommits } from "../../delivery/stream/journal.ts";
import { recordJournal } from "../../delivery/stream/observed.ts";
import type { ParkCode } from "../../delivery/stream/outcome.ts";
import { setShownStates } from "../../delivery/stream/shown-states.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";

/** The codes that mean that the repository is missing or denies access. The other codes are problems of the account. */
const denialCodes: ReadonlySet<string> = new Set<ParkCode>(["NotFound", "Gone", "NotInstalled", "NotOnGitHub", "Refused"]);

/** True if the repository denies the stream access, and has never accepted one of its messages. */
export function wasAlwaysDenied({ head, acknowledged }: StreamState): boolean {
  return acknowledged === null && head.phase === "parked" && denialCodes.has(head.parkedFor);
}

/**
 * Drops the marks that were only intended, if the repository denies access: there is nothing to close. A repository that has
 * accepted a mark before may also have accepted one whose response was lost in a crash, so its marks all stay. Returns true if
 * any was dropped.
 */
export function dropDeniedMarks(stream: StreamState): boolean {
  if (!wasAlwaysDenied(stream)) return false;
  const { journal } = stream;
  const intended = listOpenCommits(journal).filter((it) => it.shows === "unknown");
  if (intended.length === 0) return false;
  recordJournal(stream, setShownStates(journal, new Map(intended.map(({ commit }) => [commit, ""]))));
  return true;
}
