import type { Admitted } from "../../git/admit.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { getHelmOpName } from "../../fleet/helm-op.ts";
import { isRollbackInReflog, addReflogOrder } from "../../git/reflog.ts";
import type { GraphWithDeadline } from "../git-deadline.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { MessageParams } from "../context.ts";
import { impliesDeployed } from "../../delivery/stream/event-meaning.ts";
import type { ReceivedState } from "../../delivery/stream/received.ts";
import { listPossiblePositions } from "../../delivery/stream/receiver-position.ts";

/** A rollout of a commit that is older than one that the receiver has received. */
export interface Rollback {
  /** The newer commit; "" if the rollout is not a rollback. */
  readonly from: string;
  /** True until the older commit was reported as running. */
  readonly isOpen: boolean;
}

/**
 * The order of commits for one rollout: git's order, in which a return to an earlier commit counts as "behind". If the host
 * cannot be queried at all, a pin back to a commit that ran before is "behind" too. That does not apply during an outage, because
 * the host may still respond that the commit is the newer one.
 */
export function createCommitOrder(
  { rule, rollout: { gitRepo, wanted }, journal: { reflog } }: Pick<MessageParams, "rule" | "rollout" | "journal">,
  graph: GraphWithDeadline,
): CommitGraph["relation"] {
  const reflogOrder = addReflogOrder(graph.relation, reflog);
  const isPin = wanted && gitRepo.revision !== "" && getHelmOpName(gitRepo.name) === null;
  if (!isPin || graph.isElsewhere !== true || isOnHost(rule.config)) return reflogOrder;
  return (base, head) => {
    const relation = reflogOrder(base, head);
    return relation === "unknownEver" && !graph.hasGuessed && isRollbackInReflog(reflog, base, head) ? "behind" : relation;
  };
}

/**
 * Finds the newer commit that was reported before a rollback. The rollback may have begun with an earlier rollout: it applies
 * until a commit is reported that is not behind the newer one (docs/reference/guarantees-in-detail.md#order). `relation` counts a
 * return as "behind" (`createCommitOrder`). null: not known yet.
 */
export function detectRollback(
  received: ReceivedState,
  admission: Admitted & { commit: string },
  graph: Pick<CommitGraph, "relation">,
): Rollback | null {
  const positions = listPossiblePositions(received);
  const { acknowledged } = received;
  const hasEnded = (from: string) => acknowledged?.rolledBackFrom === from && impliesDeployed(acknowledged.event);
  if (admission.relation === "behind") {
    // If an unfinished rollback from C to B continues to A, report it as from C, so that it covers all removed commits.
    const startCommit = positions.findLast((it) => it.commit === admission.base)?.rolledBackFrom ?? "";
    const toStart = startCommit === "" || hasEnded(startCommit) ? null : graph.relation(startCommit, admission.commit);
    if (toStart === "unknownYet") return null;
    return { from: toStart === "behind" ? startCommit : admission.base, isOpen: true };
  }
  const from = positions.at(-1)?.rolledBackFrom ?? "";
  if (from === "") return { from: "", isOpen: false };
  const relation = graph.relation(from, admission.commit);
  if (relation === "unknownYet") return null;
  if (relation !== "behind") return { from: "", isOpen: false };
  return { from, isOpen: !hasEnded(from) };
}
