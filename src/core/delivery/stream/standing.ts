import type { Message } from "../../message/message.ts";
import type { DestinationConfig, Rule } from "../../notification/rule.ts";
import { meansDeployed } from "./event-meaning.ts";
import { isUnderWayShown, shownText } from "./shown-text.ts";
import { type ReceiverPosition, positionAfter, isSamePosition, positionOf } from "./receiver-position.ts";

/** The receiver's acknowledged and possible positions. The next message is compared with them and continues from them. */
export interface Standing {
  /** Kept so that pending marks can be closed after the rule is gone. */
  destinationType: DestinationConfig["type"] | "";
  /** The last position that the receiver is known to have seen; null before the first sight. */
  acknowledged: ReceiverPosition | null;
  /** Later positions that the receiver may have seen, oldest first. Only the latest of each epoch is kept. */
  possible: readonly ReceiverPosition[];
  /**
   * The base of the next range of pull requests: the last commit acknowledged as deployed, or an older commit if a rollback to it
   * may have been reported. "" if there is none.
   */
  pullRequestBase: string;
  /** A running commit that the rule did not ask to report, or "". Going back from it is still a rollback. */
  runningUnreported: string;
  /** True if the receiver may have got a failure, and nothing has ended it since. */
  hasOpenFailure: boolean;
  /** The last text sent beside the event, such as a status description. If it changes, the event is sent again. */
  shownText: string;
}

export function standingAfter(
  { destinationType, possible, pullRequestBase, hasOpenFailure }: Standing,
  message: Message,
): Standing {
  const position = positionOf(message);
  const isDeployed = meansDeployed(position.event);
  // Keep the coarse intent of a deploying commit: it is still stored, and covers the coming outcome.
  const isOpen = message.event === "GitRepoDeploying";
  const hasRecovered =
    isDeployed || message.endsFailure === true || message.endedIn !== undefined || Boolean(message.runningUnreported);
  return {
    destinationType,
    acknowledged: positionAfter(message),
    possible: isOpen ? possible.filter((it) => isSamePosition(it, position) && it.event === "any") : [],
    pullRequestBase: isDeployed ? position.commit : pullRequestBase,
    runningUnreported: message.runningUnreported ?? "",
    hasOpenFailure: !hasRecovered && (hasOpenFailure || message.rollout.failure !== null),
    shownText: isOpen && !isUnderWayShown(destinationType, message) ? "" : shownText(destinationType, message),
  };
}

/**
 * The standing that the receiver will have when the next message arrives. Under `every`, all queued messages are sent first, so
 * they count as arrived. Messages that fell off the queue or were given up do not count.
 */
export function standingOf(stream: Standing & { readonly queue: readonly Message[] }, rule: Rule): Standing {
  return rule.order === "every" ? stream.queue.reduce<Standing>(standingAfter, stream) : stream;
}
