import { limits } from "../../limits.ts";
import { repositoryKeyOf } from "../../history/parse-repository.ts";
import type { Message } from "../../message/message.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import { digest, type Part } from "../stream/part.ts";
import { append, isSameEvent } from "../stream/queue.ts";
import { addRestored, type DeliveryState } from "../stream/state.ts";
import { restoreStream } from "./stored-stream.ts";
import { resetHead } from "../stream/head.ts";
import type { StreamState } from "../stream/stream.ts";
import { type ReceiverPosition, possiblePositions } from "../stream/receiver-position.ts";

/**
 * Another process wrote the Delivery since: a former holder whose last write was late. What it may have told is something that receivers may have
 * seen, and what it stored and did not tell is told. Where only labels were changed, or our own write had taken effect after all, there is nothing
 * to take over.
 */
export function adopt(
  state: DeliveryState,
  { part, stored }: { part: Part; stored: DeliveryDocument | null },
  now: number,
): void {
  if (stored !== null && part.ours.includes(digest(stored.spec.streams))) return;
  for (const other of stored?.spec.streams.flatMap((text) => restoreStream(text) ?? []) ?? []) {
    const stream = state.streams.get(other.key);
    if (stream === undefined) addRestored(state, { stream: other, part }, now);
    else {
      adoptStream(state, { stream, other }, now);
      if (stream.queue.length > 0) state.active.add(stream);
    }
  }
}

function adoptStream(state: DeliveryState, { stream, other }: { stream: StreamState; other: StreamState }, now: number): void {
  const isOlder =
    other.revision < stream.revision &&
    other.sequence > 0 &&
    other.sequence <= Math.min(toldUpTo(stream), stream.stored.sequence);
  stream.revision = Math.max(stream.revision, other.revision);
  // Somebody has put back what we stored once: all of it was told since.
  if (isOlder) return;
  const isSending = stream.head.phase === "sending";
  const isElsewhere = repositoryKeyOf(stream.repo) !== repositoryKeyOf(other.repo);
  const isFurther = !isSending && (isElsewhere || toldUpTo(other) > toldUpTo(stream));
  const known = new Set(possiblePositions(stream).map((it) => `${it.epoch} ${it.commit}`));
  const unknown = laterThan(stream.acknowledged, other).filter((it) => !known.has(`${it.epoch} ${it.commit}`));
  const isQueueOther = other.queue.some((it) => !stream.queue.some(({ id }) => id === it.id));
  if (!isFurther && !isQueueOther && unknown.length === 0) return;
  // What we have decided is about the former one.
  if (isElsewhere && !isSending) stream.queue = [];
  if (isFurther) Object.assign(stream, standAs(other));
  else stream.possible = [...unknown, ...stream.possible];
  adoptQueue(stream, other);
  // What was decided in ignorance of that is decided again, and what waits to be placed is placed.
  if (followsHistory(stream)) state.toJudge.add(stream.gitRepoUid);
  if (isSending) return;
  // What the other one may have had on the wire is settled before anything is written again.
  resetHead(stream, { verify: true, leftMs: now, notBeforeMs: now + limits.unknownOutcomeMs });
}

/** The place of the last message that came to its end; 0 where none was stored, or none left. */
function toldUpTo({ queue, sequence, stored }: StreamState): number {
  if (stored.sequence === 0) return 0;
  const waiting = queue.find((it) => it.sequence > 0);
  return waiting === undefined ? sequence : waiting.sequence - 1;
}

/** The other one has brought its receiver further than we know, or has begun anew for another repository: that is where the receiver stands. */
function standAs({ repo, origin, history, row, deployedRow, ...standing }: StreamState): Partial<StreamState> {
  const { acknowledged, possible, pullRequestBase, runningUnreported, shownText } = standing;
  return { repo, origin, history, row, deployedRow, acknowledged, possible, pullRequestBase, runningUnreported, shownText };
}

/** What the other one attempted after what has arrived by now: what it attempted before that the receiver has left behind. All, where it does not know of that. */
function laterThan(acknowledged: ReceiverPosition | null, other: StreamState): readonly ReceiverPosition[] {
  const told = possiblePositions(other);
  return told.slice(told.findLastIndex((it) => it.epoch === acknowledged?.epoch && it.commit === acknowledged.commit) + 1);
}

/**
 * The other one's messages keep their places and ids: it may have sent the first of them. What only we know nobody has seen, since it is not stored
 * yet: it comes behind them. What we both knew and the other one no longer has, it has delivered.
 */
function adoptQueue(stream: StreamState, other: StreamState): void {
  const [head] = stream.queue;
  const onTheWire = stream.head.phase === "sending" && head !== undefined ? [head] : [];
  const isOwn = (it: Message) => !onTheWire.includes(it) && (it.sequence === 0 || it.sequence > stream.stored.sequence);
  const own = stream.queue.filter(isOwn).map((it): Message => ({ ...it, id: "", sequence: 0 }));
  const theirs = other.queue.filter((it) => !onTheWire.some(({ id }) => id === it.id));
  // What it took back, and may have had on the wire, is the very same message when it is said again.
  stream.unanswered = other.unanswered ?? stream.unanswered;
  stream.sequence = Math.max(stream.stored.sequence, other.sequence);
  // Up to there it is what the Delivery says: should that conflict again, none of it is taken for ours.
  stream.stored = { ...stream.stored, sequence: stream.sequence };
  if (stream.rule?.order === "latest" && own.length > 0) {
    // Said again it is the same message, whatever else is said comes in its place.
    stream.unanswered = theirs[0] ?? stream.unanswered;
    stream.queue = followsHistory(stream) ? onTheWire : [...onTheWire, ...own];
    return;
  }
  stream.queue = [...onTheWire, ...theirs];
  if (followsHistory(stream)) stream.unplaced.push(...own);
  else for (const it of own) appendNews(stream, it);
}

/** Both saw that a GitRepo was added, or a bundle failed: it is told once. */
function appendNews(stream: StreamState, message: Message): void {
  const last = stream.queue.at(-1);
  if (last === undefined || !isSameEvent(last, message)) append(stream, message);
}

/** Its messages are about commits, and it is still decided what they are. */
function followsHistory({ identity, orphanedFor }: StreamState): boolean {
  return identity.subject === "" && orphanedFor === "";
}
