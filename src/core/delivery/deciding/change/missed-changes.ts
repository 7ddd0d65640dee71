import { limits } from "../../../limits.ts";
import type { Missed } from "../../../message/message.ts";
import type { Rollout } from "../../../rollout/rollout.ts";
import { traitsOf } from "../../../destination/traits.ts";
import type { Received } from "../../stream/received.ts";

// A cluster that `maxOffline` left out gets all that it missed when it returns. Those pull requests then hear how that went.

/** The value of `Received.missed` after this rollout's success. A webhook cannot correct a message, and keeps none. */
export function missedAfter({ missed, pullRequestBase, destinationType }: Received, rollout: Rollout): readonly Missed[] {
  const { namesPullRequests, repeatsMessage } = traitsOf(destinationType);
  if (!namesPullRequests || repeatsMessage) return [];
  const still = missed.filter((it) => isAway(it, rollout));
  const added = rollout.clusters.offlineNames.filter((name) => still.every((it) => it.cluster !== name));
  return [...still, ...added.map((cluster) => ({ cluster, after: pullRequestBase }))].slice(0, limits.listedClustersMax);
}

/** The commit after which the changes begin that returned clusters now run, or fail with. undefined if none has returned. */
export function missedSince({ missed }: Received, rollout: Rollout): string | undefined {
  const { phase, clusters } = rollout;
  const hasOutcome = (it: Missed) => (phase === "ready" ? !isAway(it, rollout) : clusters.failedNames.includes(it.cluster));
  return phase === "deploying" ? undefined : missed.find(hasOutcome)?.after;
}

/** The list of names is sorted, and may be cut. A name that sorts behind its end is not known to be back. */
function isAway({ cluster }: Missed, { clusters: { offline, offlineNames } }: Rollout): boolean {
  return offlineNames.includes(cluster) || (offline > offlineNames.length && cluster > (offlineNames.at(-1) ?? ""));
}
