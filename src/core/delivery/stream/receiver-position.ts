import type { Position } from "../../git/admit.ts";
import type { Message } from "../../message/message.ts";
import type { EventType } from "../../notification/rule.ts";
import type { RolloutKey } from "../../verdict/rollout.ts";

/**
 * A commit that a receiver has seen or may have seen, with the event reported for it. `event` is "any" if the receiver may get
 * any outcome of the commit without a further write, or may have either of two different messages (`recordIntent`).
 */
export interface ReceiverPosition extends Position {
  readonly event: EventType | "any";
  /** The attempt at the commit (`toAttemptId`). A forced sync or a changed spec starts a new attempt. */
  readonly attempt: string;
  /** The newer commit that the receiver saw before the rollback to `commit`; "" outside a rollback. */
  readonly rolledBackFrom: string;
}

/** All positions that the receiver has seen or may have seen, in the order of sending. */
export function listPossiblePositions({
  acknowledged,
  possible,
}: {
  readonly acknowledged: ReceiverPosition | null;
  readonly possible: readonly ReceiverPosition[];
}): readonly ReceiverPosition[] {
  return acknowledged === null ? possible : [acknowledged, ...possible];
}

export function isSamePosition(a: ReceiverPosition, b: ReceiverPosition): boolean {
  return a.epoch === b.epoch && a.commit === b.commit && a.rolledBackFrom === b.rolledBackFrom;
}

/** The position to which a message brings its receiver. */
export function getMessagePosition(message: Message): ReceiverPosition {
  return {
    epoch: message.epoch,
    commit: message.event === "GitRepoRolledBack" ? message.rolledBackTo : message.commit,
    event: message.event,
    attempt: toAttemptId(message.rollout.key),
    rolledBackFrom: message.event === "GitRepoRolledBack" ? message.commit : message.rolledBackFrom,
  };
}

/** Like `getMessagePosition`, but uses `endedIn` if the reported state has ended since. */
export function getFinalPosition(message: Message): ReceiverPosition {
  const position = getMessagePosition(message);
  return { ...position, event: message.endedIn ?? position.event };
}

/** A short id of one attempt to deploy a commit, used only for comparing. */
export function toAttemptId({ commit, generation, forceSyncGeneration }: RolloutKey): string {
  return `${commit.slice(0, 12)}/${generation}/${forceSyncGeneration}`;
}

/** True if `attempt`, an id from `toAttemptId`, is an attempt to deploy this commit. */
export function isAttemptAt(attempt: string, commit: string): boolean {
  return attempt.startsWith(`${commit.slice(0, 12)}/`);
}
