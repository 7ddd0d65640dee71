import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { CommitResult } from "../../message/message.ts";
import { traitsOf } from "../../destination/traits.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { positionOf } from "../stream/receiver-position.ts";
import { noteClosedInFlight } from "../stream/front.ts";
import { beginAt } from "../stream/observed.ts";
import { endAcknowledged } from "../stream/received.ts";

/**
 * Makes other streams report again after this stream has closed its marks. The closing marks may have overwritten marks that
 * another stream wrote, or is writing, under the same name on the same commit.
 */
export function reportOthersAgain(
  state: DeliveryState,
  { stream: { key, repo, destinationType, markName }, closed }: { stream: StreamState; closed: readonly CommitResult[] },
  now: number,
): void {
  const last = closed.at(-1);
  if (!traitsOf(destinationType).marksCommits || last === undefined) return;
  for (const other of state.streamsIn.of(repositoryKeyOf(repo))) {
    const isSameSlot = other.markName === markName && other.destinationType === destinationType;
    if (other.key === key || other.orphanedFor !== "" || !isSameSlot) continue;
    const isClosed = (commit: string | undefined) => closed.some((it) => it.commit === commit);
    if (isClosed(other.acknowledged?.commit)) reportAgain(state, other, now);
    if (other.acknowledged === null && other.origin === "") begin(state, { stream: other, commit: last.commit }, now);
    const [message] = other.queue;
    if (other.front.phase === "sending" && isClosed(message && positionOf(message).commit)) noteClosedInFlight(other);
  }
}

/** Makes a stream that has reported nothing yet report the commit's outcome, because another stream closed the commit's mark. */
function begin(state: DeliveryState, { stream, commit }: { stream: StreamState; commit: string }, now: number): void {
  beginAt(stream, commit);
  markUnsaved(state, stream, { isUrgent: true, now });
  state.toJudge.add(stream.gitRepoUid);
}

/** Records that the last reported mark was overwritten, so that it is sent again. Does nothing if every phase is news already. */
export function reportAgain(state: DeliveryState, stream: StreamState, now: number): void {
  const { acknowledged } = stream;
  if (acknowledged === null || acknowledged.event === "GitRepoRemoved") return;
  endAcknowledged(stream, "GitRepoRemoved");
  markUnsaved(state, stream, { isUrgent: false, now });
  state.toJudge.add(stream.gitRepoUid);
}
