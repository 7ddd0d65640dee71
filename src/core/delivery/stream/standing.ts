import type { Message } from "../../message/message.ts";
import type { DestinationConfig, Rule } from "../../notification/rule.ts";
import { saysDeployed } from "./said.ts";
import { isUnderWayShown, shownText } from "./shown-text.ts";
import { type ReceiverPosition, positionAfter, isSamePosition, positionOf } from "./receiver-position.ts";

/** Where a receiver stands: what it was told, and may have been told since. What is said next is compared with that, and goes on from it. */
export interface Standing {
  /** What the destination is, for closing what is pending where its rule is gone. */
  destinationType: DestinationConfig["type"] | "";
  /** What the receiver is known to have seen last; null before the first sight. */
  acknowledged: ReceiverPosition | null;
  /** Every later attempt that it may have seen, in the order in which they were made; never two of one epoch (the later one dominates). */
  possible: readonly ReceiverPosition[];
  /**
   * The last commit that was acknowledged as deployed, or an older one to which a step back may have been told: base of the next range of pull
   * requests; "" where none.
   */
  pullRequestBase: string;
  /** A commit that runs, and that the receiver has not heard of since it asks for other events alone: what goes back from it is a step back all the same. "" where none. */
  runningUnreported: string;
  /** What the receiver was last told beside the event (a status's text): where it changes, the same event is told again. */
  shownText: string;
}

/** Where a message leaves its receiver. */
export function standingAfter({ destinationType, possible, pullRequestBase }: Standing, message: Message): Standing {
  const told = positionOf(message);
  const isDeployed = saysDeployed(told.event);
  // A coarse intent for a commit without an outcome covers the outcome to come, and what is stored still says so.
  const isOpen = message.event === "GitRepoDeploying";
  return {
    destinationType,
    acknowledged: positionAfter(message),
    possible: isOpen ? possible.filter((it) => isSamePosition(it, told) && it.event === "any") : [],
    pullRequestBase: isDeployed ? told.commit : pullRequestBase,
    runningUnreported: message.runningUnreported ?? "",
    shownText: isOpen && !isUnderWayShown(destinationType, message) ? "" : shownText(destinationType, message),
  };
}

/**
 * Where the receiver will stand when the next message reaches it. Under `every` all that waits is told before, so it is as if that had arrived; what fell
 * off the queue or was given up waits no longer, and was not told.
 */
export function standingOf(stream: Standing & { readonly queue: readonly Message[] }, rule: Rule): Standing {
  return rule.order === "every" ? stream.queue.reduce<Standing>(standingAfter, stream) : stream;
}
