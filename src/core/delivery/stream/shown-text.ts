import { limits } from "../../limits.ts";
import { fingerprintHistoryData } from "../../message/history/history-data.ts";
import type { Message } from "../../message/message.ts";
import { hashPlacement } from "../../message/history/placement.ts";
import { buildCommitStatus } from "../../message/status/status-description.ts";
import type { DestinationConfig } from "../../notification/rule.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { stripRestartCount } from "../../released/pod-cause.ts";

/** The `computeShownText` of a webhook that got a success without its list of pull requests. */
export const pendingListText = "pull requests pending";

/**
 * Increase this number in a change that rewords a status. The upgrade then does not mistake the new text for an update
 * (`isOnlyReworded`). Releases up to 0.5.0 stored no number.
 */
export const currentWording = 1;

/** True if `computeShownText` is a status for people, and not a marker or a digest. */
export function showsStatus(type: DestinationConfig["type"] | ""): boolean {
  const { followsText } = getDestinationTraits(type);
  return followsText === "closely" || followsText === "loosely";
}

/** The text shown with the event. On a git host, a change of this text alone is reported. */
export function computeShownText(type: DestinationConfig["type"] | "", message: Message): string {
  const { event, pullRequestsPending } = message;
  if (getDestinationTraits(type).followsText === "never")
    return pullRequestsPending && event === "GitRepoReady" ? pendingListText : "";
  if (getDestinationTraits(type).keepsRollouts)
    return [
      fingerprintHistoryData({ ...message.forHistory, pullRequestsPending }),
      ...hashPlacement(message.gitRepo, message.forHistory?.clusters),
      ...(message.forHistory?.causes === undefined ? [] : [message.forHistory.causes]),
      message.forHistory?.bundles?.text ?? "",
    ].join(" ");
  const { state, description } = buildCommitStatus(message);
  // A crashing Pod restarts every five minutes for ever, and each count would be another status.
  return `${state} ${stripRestartCount(description)}`;
}

/**
 * False while a rollout is too young to be shown by a destination that marks commits but does not announce them. Nothing is
 * written then, but the message is recorded, so that the commit gets its outcome later. A Pod failure is always shown.
 */
export function isProgressShown(type: DestinationConfig["type"] | "", { rollout, createdMs }: Message): boolean {
  const { marksCommits, announcesCommits } = getDestinationTraits(type);
  return (
    !marksCommits || announcesCommits || rollout.causeId !== undefined || createdMs - rollout.startedMs >= limits.pendingUpdateMs
  );
}
