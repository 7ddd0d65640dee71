import { formatRoughDuration } from "./explain/duration.ts";
import type { StoppedWriter } from "./history-writers.ts";

/** The warning that the histories are no longer being written, for the terminal and the board. */
export function formatStoppedWriter(
  { lease, lastSeenMs, gitRepos }: StoppedWriter,
  now: number,
  formatTime: (ms: number) => string,
): string {
  const [, shard] = /\/signalman-shard-(.*)/.exec(lease) ?? [];
  const subject = shard === undefined ? "Signalman" : `Signalman shard ${shard}`;
  const data = gitRepos === "" ? "The data below" : `The data for ${gitRepos}`;
  if (lastSeenMs === null) return `${subject} is not running: its Lease ${lease} does not exist. ${data} may be out of date.`;
  const since = `${formatTime(lastSeenMs)}, ${formatRoughDuration(now - lastSeenMs)} ago`;
  return `${subject} was last seen at ${since}. ${data} is from that time and may be out of date.`;
}
