import { duration } from "./explain/duration.ts";
import type { SilentWriter } from "./history-writers.ts";

/** The warning above an answer whose histories nobody writes, in the terminal and on the board. */
export function silenceText(
  { lease, lastSeenMs, gitRepos }: SilentWriter,
  now: number,
  timeText: (ms: number) => string,
): string {
  const [, shard] = /\/signalman-shard-(.*)/.exec(lease) ?? [];
  const who = shard === undefined ? "Signalman" : `Signalman shard ${shard}`;
  const shown = gitRepos === "" ? "The data below" : `The data for ${gitRepos}`;
  if (lastSeenMs === null) return `${who} is not running: its Lease ${lease} does not exist. ${shown} may be out of date.`;
  const since = `${timeText(lastSeenMs)}, ${duration(now - lastSeenMs)} ago`;
  return `${who} was last seen at ${since}. ${shown} is from that time and may be out of date.`;
}
