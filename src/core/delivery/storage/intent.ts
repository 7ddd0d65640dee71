import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { traitsOf } from "../stream/traits.ts";
import { intended } from "../stream/rollout-history.ts";
import type { StreamState } from "../stream/stream.ts";
import { isSamePosition, positionOf } from "../stream/receiver-position.ts";

/**
 * Notes that the receiver may be about to see a message. What is told along one epoch descends from what was told before, so the later
 * attempt dominates: one entry an epoch is enough to answer "is it stale?" and "is it a rollback?". What the receiver heard last is not known
 * where an earlier attempt said something else: then the entry's event is "any", and nothing is taken for told.
 *
 * Where the receiver can be asked what it has, the intent is coarse and early: with "deploying X" it says "X, with any outcome", so that the outcome
 * leaves without a write.
 */
export function intend(stream: StreamState, message: Message): void {
  const told = positionOf(message);
  const isPending = message.event === "GitRepoDeploying";
  const isCoarse = !traitsOf(stream.destinationType).repeatsMessage && isPending;
  const earlier = stream.possible.find((it) => it.epoch === told.epoch);
  const isAlone = earlier === undefined || (isSamePosition(earlier, told) && earlier.event === told.event);
  const event = isCoarse || !isAlone ? "any" : told.event;
  stream.history = intended(stream.history, told.commit, { isPending });
  stream.possible = [...stream.possible.filter((it) => it.epoch !== told.epoch), { ...told, event }].slice(-limits.possibleMax);
}

/** True where what is stored says that the receiver may see this message: only then may it leave (docs/decisions/0002-possible-is-stored-before-the-send.md). */
export function isCovered(stream: StreamState, message: Message): boolean {
  if (traitsOf(stream.destinationType).repeatsMessage) return stream.stored.messageId === message.id;
  // Who is killed after it has marked a commit under a new name must know where to close that.
  if (stream.stored.markName !== stream.markName) return false;
  const told = positionOf(message);
  return stream.stored.possible.some((it) => isSamePosition(it, told) && (it.event === "any" || it.event === told.event));
}
