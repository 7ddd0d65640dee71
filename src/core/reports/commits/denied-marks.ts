import { listOpenCommits } from "../../delivery/stream/journal.ts";
import { recordJournal } from "../../delivery/stream/observed.ts";
import type { ParkCode } from "../../delivery/stream/outcome.ts";
import { setShownStates } from "../../delivery/stream/shown-states.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";

/** The codes that mean that the repository is missing or denies access. The other codes are faults of the account. */
const denialCodes: ReadonlySet<string> = new Set<ParkCode>(["NotFound", "Gone", "NotInstalled", "NotOnGitHub", "Refused"]);

/** True if the repository refuses the stream, and has never accepted a message of it. */
export function wasAlwaysDenied({ head, acknowledged }: StreamState): boolean {
  return acknowledged === null && head.phase === "parked" && denialCodes.has(head.parkedFor);
}

/**
 * Forgets the marks that were only intended, if the repository refuses the stream: there is nothing to close. A repository that
 * has taken a mark before may also have taken one whose answer a crash has lost, so its marks all stay. Returns true if any was
 * forgotten.
 */
export function dropDeniedMarks(stream: StreamState): boolean {
  if (!wasAlwaysDenied(stream)) return false;
  const { journal } = stream;
  const intended = listOpenCommits(journal).filter((it) => it.shows === "unknown");
  if (intended.length === 0) return false;
  recordJournal(stream, setShownStates(journal, new Map(intended.map(({ commit }) => [commit, ""]))));
  return true;
}
