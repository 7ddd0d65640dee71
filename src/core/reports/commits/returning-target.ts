import { type DeliveryState, closeStream, listStreamsByName } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, getStreamGitRepoName, toStreamKey } from "../../delivery/stream/stream.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isRuleForStream } from "../../state/rule-for-deleted-git-repo.ts";
import type { ReportContext } from "../context.ts";

/**
 * Deletes the stream of a target that comes back, as with an override, if the targets that had its clusters meanwhile have all
 * reported the commit. It then starts like a new target, and does not repeat their success. The stream of a status is kept: a
 * status has its target in its name, so it is still missing.
 */
export function resetIfReportedByOthers(
  state: DeliveryState,
  { identity, rule, rollout }: Omit<ReportContext, "stream"> & { readonly identity: StreamIdentity },
  now: number,
): void {
  const stream = state.streams.get(toStreamKey(identity));
  if (stream === undefined || stream.orphanedFor === "" || stream.queue.length > 0 || stream.hasOpenFailure) return;
  if (!getDestinationTraits(rule.config.type).repeatsMessage || "perCommit" in rule.config) return;
  const others = listStreamsByName(state, getStreamGitRepoName(stream))
    .filter((it) => it.identity.subject === identity.subject && isRuleForStream(rule, { ...it.identity, target: rule.target }))
    .filter((it) => mayHaveHadClusters(it, { stream, rule }));
  const hasMissedMessages = others.some((it) => it.lastSentMs > stream.orphanedMs);
  if (hasMissedMessages && others.every((it) => it.deployedCommit === rollout.key.commit)) closeStream(state, stream, now);
}

/**
 * A vacant target also comes back when a cluster joins it, which must be reported. So for it, only a target that was just removed
 * counts.
 */
function mayHaveHadClusters(other: StreamState, { stream, rule }: Omit<ReportContext, "rollout">): boolean {
  if (other.orphanedFor !== "" && other.orphanedMs <= stream.orphanedMs) return false;
  if (stream.orphanedFor !== "vacant") return stream.orphanedFor === "unreported";
  return other.orphanedFor === "" && rule.targets.targets.every((it) => it.name !== other.identity.target);
}
