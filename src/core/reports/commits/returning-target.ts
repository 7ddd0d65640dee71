import { type DeliveryState, closeStream, streamsNamed } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, gitRepoNameOf, streamKey } from "../../delivery/stream/stream.ts";
import { traitsOf } from "../../destination/traits.ts";
import { isRuleOf } from "../../state/rule-for-deleted-git-repo.ts";
import type { Pass } from "../pass.ts";

/**
 * Forgets the stream of a target that comes back, as with an override, if the targets that had its clusters meanwhile have all
 * reported the commit. It then begins as a new target does, and does not repeat their success. A status is not forgotten: it has
 * its target in its name, so it is still missing.
 */
export function forgetIfToldByOthers(
  state: DeliveryState,
  { identity, rule, rollout }: Omit<Pass, "stream"> & { readonly identity: StreamIdentity },
  now: number,
): void {
  const stream = state.streams.get(streamKey(identity));
  if (stream === undefined || stream.orphanedFor === "" || stream.queue.length > 0 || stream.hasOpenFailure) return;
  if (!traitsOf(rule.config.type).repeatsMessage || "perCommit" in rule.config) return;
  const others = streamsNamed(state, gitRepoNameOf(stream))
    .filter((it) => it.identity.subject === identity.subject && isRuleOf(rule, { ...it.identity, target: rule.target }))
    .filter((it) => mayHaveHadClusters(it, { stream, rule }));
  const hasMissedMessages = others.some((it) => it.lastSentMs > stream.orphanedMs);
  if (hasMissedMessages && others.every((it) => it.deployedCommit === rollout.key.commit)) closeStream(state, stream, now);
}

/** A vacant target also comes back when a cluster joins it, and that is news. So for it, only a target that has just gone counts. */
function mayHaveHadClusters(other: StreamState, { stream, rule }: Omit<Pass, "rollout">): boolean {
  if (other.orphanedFor !== "" && other.orphanedMs <= stream.orphanedMs) return false;
  if (stream.orphanedFor !== "vacant") return stream.orphanedFor === "unreported";
  return other.orphanedFor === "" && rule.targets.targets.every((it) => it.name !== other.identity.target);
}
