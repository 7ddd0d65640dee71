import { type DeliveryState, closeStream, listStreamsByName } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, getStreamGitRepoName, toStreamKey } from "../../delivery/stream/stream.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isRuleForStream } from "../../state/rule-for-deleted-git-repo.ts";
import type { ReportContext } from "../context.ts";

/**
 * Handles a target that was gone and comes back, for example through an override. Other targets had its clusters meanwhile. If
 * they have all reported the commit, the returning target's stream is deleted, so that it starts like a new one and does not
 * repeat their success. The stream of a status is kept: each target has its own status, which the others have not written.
 */
export function resetIfReportedByOthers(
  state: DeliveryState,
  { identity, rule, rollout }: Omit<ReportContext, "stream"> & { readonly identity: StreamIdentity },
  now: number,
): void {
  const stream = state.streams.get(toStreamKey(identity));
  // Only an orphan is returning. Deleting it must not lose a queued message, or the recovery of an open failure.
  if (stream === undefined || stream.orphanedFor === "" || stream.queue.length > 0 || stream.hasOpenFailure) return;
  if (!getDestinationTraits(rule.config.type).repeatsMessage || "perCommit" in rule.config) return;
  const others = listStreamsByName(state, getStreamGitRepoName(stream))
    .filter((it) => it.identity.subject === identity.subject && isRuleForStream(rule, { ...it.identity, target: rule.target }))
    .filter((it) => mayHaveHadClusters(it, { stream, rule }));
  const hasMissedMessages = others.some((it) => it.lastSentMs > stream.orphanedMs);
  if (hasMissedMessages && others.every((it) => it.deployedCommit === rollout.key.commit)) closeStream(state, stream, now);
}

/**
 * True if the target of `other` may have had the clusters of `stream` while `stream` was an orphan. A target without clusters
 * ("vacant") also comes back when a cluster joins it, which must be reported. So in that case, `other` counts only if its target
 * was just removed from the rule.
 */
function mayHaveHadClusters(other: StreamState, { stream, rule }: Omit<ReportContext, "rollout">): boolean {
  const wasOrphanedFirst = other.orphanedFor !== "" && other.orphanedMs <= stream.orphanedMs;
  if (wasOrphanedFirst) return false;
  if (stream.orphanedFor !== "vacant") return stream.orphanedFor === "unreported";
  return other.orphanedFor === "" && rule.targets.targets.every((it) => it.name !== other.identity.target);
}
