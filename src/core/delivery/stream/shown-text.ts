import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { statusDescription } from "../../message/status-description.ts";
import type { DestinationConfig } from "../../notification/rule.ts";
import { traitsOf } from "./traits.ts";

/** What a receiver is shown beside the event: on GitHub a change of it alone is told; other receivers hear of events only (""). */
export function shownText(type: DestinationConfig["type"] | "", message: Message): string {
  if (traitsOf(type).followsText === "never") return "";
  const { state, description } = statusDescription(message);
  return `${state} ${description}`;
}

/**
 * False for the first word about a rollout where that does not leave at once: nothing is written until it has lasted for a while, and the message is
 * remembered all the same, so that the commit gets what becomes of it.
 */
export function isUnderWayShown(type: DestinationConfig["type"] | "", { rollout, createdMs }: Message): boolean {
  const { marksCommits, announcesCommits } = traitsOf(type);
  return !marksCommits || announcesCommits || createdMs - rollout.startedMs >= limits.pendingUpdateMs;
}
