import { parseRepositoryKey } from "../../git/parse-repository.ts";
import type { CommitResult } from "../../message/message.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { getMessagePosition } from "../stream/receiver-position.ts";
import { markClosedInFlight } from "../stream/queue-head.ts";
import { setStreamOrigin } from "../stream/observed.ts";
import { endAcknowledged } from "../stream/received.ts";

/**
 * Makes other streams report again after this stream has closed its marks. The closing marks may have overwritten marks that
 * another stream wrote, or is writing, under the same name on the same commit. For example, a Notification is replaced by one
 * with the same context, and the old stream's "No longer reported" arrives after the new stream's status.
 */
export function reportOthersAgain(
  state: DeliveryState,
  { stream: { key, repo, destinationType, markName }, closed }: { stream: StreamState; closed: readonly CommitResult[] },
  now: number,
): void {
  const last = closed.at(-1);
  if (!getDestinationTraits(destinationType).marksCommits || last === undefined) return;
  for (const other of state.streamsByRepository.list(parseRepositoryKey(repo))) {
    const isSameSlot = other.markName === markName && other.destinationType === destinationType;
    const isReporting = other.orphanedFor === "";
    if (other.key === key || !isReporting || !isSameSlot) continue;
    const isClosed = (commit: string | undefined) => closed.some((it) => it.commit === commit);
    if (isClosed(other.acknowledged?.commit)) reportAgain(state, other, now);
    const hasNotBegunReporting = other.acknowledged === null && other.origin === "";
    if (hasNotBegunReporting) beginReporting(state, { stream: other, commit: last.commit }, now);
    const [message] = other.queue;
    if (other.head.phase === "sending" && isClosed(message && getMessagePosition(message).commit)) markClosedInFlight(other);
  }
}

/** Makes a stream that has reported nothing yet report the commit's outcome, because another stream closed the commit's mark. */
function beginReporting(state: DeliveryState, { stream, commit }: { stream: StreamState; commit: string }, now: number): void {
  setStreamOrigin(stream, commit);
  markUnsaved(state, stream, { isUrgent: true, now });
  state.toEvaluate.add(stream.gitRepoUid);
}

/**
 * Records that the last reported mark was overwritten, so that it is sent again. Does nothing if no mark was reported, or the
 * mark already counts as closed. The event "GitRepoRemoved" stands for a closed mark: after it, `isPhaseUnreported` is true for
 * every phase of the rollout.
 */
export function reportAgain(state: DeliveryState, stream: StreamState, now: number): void {
  const { acknowledged } = stream;
  if (acknowledged === null || acknowledged.event === "GitRepoRemoved") return;
  endAcknowledged(stream, "GitRepoRemoved");
  markUnsaved(state, stream, { isUrgent: false, now });
  state.toEvaluate.add(stream.gitRepoUid);
}
