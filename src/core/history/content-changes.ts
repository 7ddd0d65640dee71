import type { DesiredContent } from "../message/history/bundles-report.ts";
import type { Message, MessageRollout } from "../message/message.ts";
import { compareBundleRevisions } from "../verdict/bundles/bundle-difference.ts";
import type { RolloutHistory } from "./rollout-history.ts";
import { getHistoryDetails } from "./update-rollouts.ts";

// A commit does not always show whether the content is new. A forced update fetches another chart under the same commit, and
// another stage's overlay gives new deployment ids to the same files. So the bundles' revisions and digests are compared.
// `stamp` is the stored field that holds them.

/** True if the message is about the history's current commit, and the history already has an outcome of that commit. */
export function isRepeatedCommit({ rollout }: Message, { current }: Pick<RolloutHistory, "current">): boolean {
  return current.commit === rollout.key.commit && current.state !== "deploying" && current.state !== "waiting";
}

/** True if the commit itself has failed. A failure that it did not cause has `standingSinceMs`. */
export function hasNewFailure({ failure }: Pick<MessageRollout, "failure">): boolean {
  return failure !== null && failure.standingSinceMs === undefined;
}

/**
 * Withdraws a message's claim that its commit changed the target, unless the stored content (`stamp`) differs too. A commit that
 * edits only the overlay of staging gives production new deployment ids, but must not begin a rollout there.
 */
export function clearNoOpChange(message: Message, before: RolloutHistory | null, { stamp }: DesiredContent = {}): Message {
  const { rollout } = message;
  // There is nothing to compare with, or the commit already counts as a change: it has a rollout, or has caused a failure.
  if (before?.stamp === undefined || before.rollouts[0]?.commit === rollout.key.commit || hasNewFailure(rollout)) return message;
  // Fleet's objects do not show the new content yet. The question stays open until they do, or until the outcome.
  if (stamp === undefined) return rollout.phase === "deploying" ? clearChange(message, undefined) : message;
  return compareBundleRevisions(before.stamp, stamp) === "none" ? clearChange(message, "none") : message;
}

/** `change` is undefined for "not known yet". */
function clearChange(message: Message, change: "none" | undefined): Message {
  const { rollout } = message;
  return {
    ...message,
    rollout: { ...rollout, changed: false, changes: undefined },
    forHistory: { ...getHistoryDetails(message), change },
  };
}

/** If the files have changed under the same commit, marks the message so that it begins a new rollout. */
export function markContentChange(message: Message, before: RolloutHistory, { stamp }: DesiredContent): Message {
  const { rollout } = message;
  if (stamp === undefined || rollout.phase === "deploying" || !isRepeatedCommit(message, before)) return message;
  if (compareBundleRevisions(before.stamp ?? stamp, stamp) !== "files") return message;
  // The outcome of the new files has not been recorded yet, so the message no longer counts as a repetition.
  const { isRestated: _isRestated, ...update } = message;
  return {
    ...update,
    event: rollout.phase === "ready" ? "GitRepoReady" : "GitRepoFailed",
    rolledBackFrom: "",
    rollout: { ...rollout, changes: undefined },
    forHistory: { ...getHistoryDetails(message), isOtherContent: true },
  };
}

interface ContentUpdate {
  readonly before: RolloutHistory | null;
  readonly message: Message;
  readonly content: DesiredContent;
}

/** Records the content that the next message is compared with, and which clusters have which versions. */
export function recordHistoryContent(after: RolloutHistory, { before, message, content }: ContentUpdate): RolloutHistory {
  const { current, running, rollouts } = after;
  const hasOutcome = message.rollout.phase !== "deploying";
  // Until its outcome, a commit that has no rollout may still turn out to be a change.
  const shouldRecord = hasOutcome || (content.stamp !== undefined && rollouts[0]?.outcome === "deploying");
  const { stamp, hasOwnValues, groups } = shouldRecord
    ? content
    : { ...before?.current, stamp: before?.stamp, hasOwnValues: before?.hasOwnValues };
  return {
    ...after,
    stamp,
    hasOwnValues,
    current: { ...current, groups },
    running: running && { ...running, groups: current.state === "deployed" ? groups : before?.running?.groups },
  };
}
