import { isOnHost } from "../destination/kinds.ts";
import type { Rule } from "../notification/rule.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { CommitGraph } from "../state/commit-graph.ts";

export interface GraphWithDeadline extends CommitGraph {
  /** When the stream stops waiting for the order of commits. If it is not waiting yet, the wait counts from now. */
  readonly deadlineMs: number;
  /** True once a missing comparison was replaced by a guess, because the deadline had passed. */
  readonly hasGuessed: boolean;
  /** The next value of `ReportBlockers.guessed`. */
  readonly guessed: StreamState["guessed"];
}

/** In the same outage of the git host, a later commit waits only as long as one request takes, in case the host has recovered. */
const sameOutageHoldMs = 15_000;

/**
 * After `maxHold`, a webhook stops waiting, and uses the order that Fleet showed (docs/reference/guarantees-in-detail.md#order).
 */
export function addGitDeadline(
  graph: CommitGraph,
  { stream: { guessed, awaitsGitSinceMs }, rule }: { stream: Pick<StreamState, "guessed" | "awaitsGitSinceMs">; rule: Rule },
  now: number,
): GraphWithDeadline {
  const isSameOutage = guessed !== undefined && graph.relation(guessed.base, guessed.head) === "unknownYet";
  const holdMs = isOnHost(rule.config) ? Infinity : Math.min(rule.timing.maxHoldMs, isSameOutage ? sameOutageHoldMs : Infinity);
  const deadlineMs = Math.min(awaitsGitSinceMs, now) + holdMs;
  const timedGraph = { ...graph, deadlineMs, hasGuessed: false, guessed: isSameOutage ? guessed : undefined };
  // `awaitsGitSinceMs` is Infinity if the stream is not waiting, so this also returns in that case.
  if (now - awaitsGitSinceMs < holdMs) return timedGraph;
  timedGraph.relation = (base, head) => {
    const relation = graph.relation(base, head);
    if (relation !== "unknownYet") return relation;
    timedGraph.hasGuessed = true;
    timedGraph.guessed ??= { base, head };
    return "unknownEver";
  };
  return timedGraph;
}
