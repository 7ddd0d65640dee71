import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { Fate } from "../../message/message.ts";
import { traitsOf } from "../../destination/traits.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { positionOf } from "../stream/receiver-position.ts";
import { noteClosedInFlight } from "../stream/front.ts";
import { beginAt } from "../stream/observed.ts";
import { endAcknowledged } from "../stream/received.ts";

/** Closing marks may overwrite those that another stream wrote, or is writing, to the same slot. That stream reports again. */
export function reportOthersAgain(
  state: DeliveryState,
  { stream: { key, repo, destinationType, markName }, closed }: { stream: StreamState; closed: readonly Fate[] },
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

/** Ends the silence of a stream at first sight: the commit's mark in its slot was closed, so the outcome is news. */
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
