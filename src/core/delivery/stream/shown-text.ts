import { limits } from "../../limits.ts";
import { restatedText } from "../../message/history/for-history.ts";
import type { Message } from "../../message/message.ts";
import { placementTexts } from "../../message/history/placement.ts";
import { statusDescription } from "../../message/status/status-description.ts";
import type { DestinationConfig } from "../../notification/rule.ts";
import { traitsOf } from "../../destination/traits.ts";
import { withoutRestarts } from "../../released/pod-cause.ts";

/** The `shownText` of a webhook that got a success without its list of pull requests. */
export const pendingListText = "pull requests pending";

/**
 * Increase this number in a change that rewords a status. The upgrade then does not mistake the new words for an update
 * (`isOnlyReworded`). Releases up to 0.5.0 stored no number.
 */
export const currentWording = 1;

/** True if `shownText` is a status for people, and not a marker or a digest. */
export function showsStatus(type: DestinationConfig["type"] | ""): boolean {
  const { followsText } = traitsOf(type);
  return followsText === "closely" || followsText === "loosely";
}

/** The text shown beside the event. On a git host, a change of this text alone is reported. */
export function shownText(type: DestinationConfig["type"] | "", message: Message): string {
  const { event, pullRequestsPending } = message;
  if (traitsOf(type).followsText === "never") return pullRequestsPending && event === "GitRepoReady" ? pendingListText : "";
  if (traitsOf(type).keepsRollouts)
    return [
      restatedText({ ...message.forHistory, pullRequestsPending }),
      ...placementTexts(message.gitRepo, message.forHistory?.clusters),
      ...(message.forHistory?.causes === undefined ? [] : [message.forHistory.causes]),
      message.forHistory?.bundles?.text ?? "",
    ].join(" ");
  const { state, description } = statusDescription(message);
  // A crashing Pod restarts every five minutes for ever, and each count would be another status.
  return `${state} ${withoutRestarts(description)}`;
}

/**
 * False while a rollout is too young to be shown by a destination that marks commits but does not announce them. Nothing is
 * written then, but the message is remembered, so that the commit gets its outcome later. A fault of Pods is always shown.
 */
export function isUnderWayShown(type: DestinationConfig["type"] | "", { rollout, createdMs }: Message): boolean {
  const { marksCommits, announcesCommits } = traitsOf(type);
  return (
    !marksCommits || announcesCommits || rollout.causeId !== undefined || createdMs - rollout.startedMs >= limits.pendingUpdateMs
  );
}
