// Computes when the product began to send a status's message. The status had to be true at that time, not on arrival.

export interface PostedStatus {
  readonly repository: string;
  readonly context: string;
  readonly createdMs: number;
  /** True for a status on a pull request's head, and for one that names another commit. A message writes its own commit first. */
  readonly isFollowing: boolean;
}

export interface HostRequest {
  readonly atMs: number;
  /** How long the next request may have waited for this one. */
  readonly holdsMs: number;
}

/**
 * Writes for one owner are sent one at a time (hosts/github/throttled-fetch.ts). So a message's first status may have waited for each
 * request without a response to time out, and its later statuses for each request since the first. The lists are oldest first.
 */
export function messageStartMs(
  status: PostedStatus,
  {
    posted,
    writes,
    unanswered,
  }: { posted: readonly PostedStatus[]; writes: readonly HostRequest[]; unanswered: readonly HostRequest[] },
): number {
  const isOfStream = (it: PostedStatus) => it.repository === status.repository && it.context === status.context;
  const first = posted.slice(0, posted.indexOf(status) + 1).findLast((it) => isOfStream(it) && !it.isFollowing) ?? status;
  const busyMs = waitedSinceMs(
    status.createdMs,
    [...writes, ...unanswered].toSorted((a, b) => a.atMs - b.atMs),
  );
  // After a pause, either the status belongs to a different message than the first status, or the message was retried.
  return waitedSinceMs(busyMs <= first.createdMs ? first.createdMs : status.createdMs, unanswered);
}

function waitedSinceMs(ms: number, requests: readonly HostRequest[]): number {
  return requests.reduceRight((sinceMs, { atMs, holdsMs }) => (atMs < sinceMs && sinceMs <= atMs + holdsMs ? atMs : sinceMs), ms);
}
