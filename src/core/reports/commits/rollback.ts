import type { Admitted } from "../../git/admit.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { helmOpNameOf } from "../../fleet/helm-op.ts";
import { isReturn, withReturns } from "../../git/visits.ts";
import type { KnowledgeWithDeadline } from "../git-deadline.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { Draft } from "../pass.ts";
import { wasDeployed } from "../../delivery/stream/event-meaning.ts";
import type { Received } from "../../delivery/stream/received.ts";
import { possiblePositions } from "../../delivery/stream/receiver-position.ts";

/** A rollout of an older commit than the receiver saw. */
export interface Rollback {
  /** The newer commit; "" if the rollout is not a rollback. */
  readonly from: string;
  /** True until the older commit was reported as running. */
  readonly isOpen: boolean;
}

/**
 * The order of commits for one rollout: git's order, in which a return to an earlier commit counts as "behind". If the host
 * cannot be asked at all, a pin back to a commit that ran before is "behind" too. That does not apply during an outage, because
 * the host may yet say that the commit is the newer one.
 */
export function orderOf(
  { rule, rollout: { gitRepo, wanted }, journal: { visits } }: Pick<Draft, "rule" | "rollout" | "journal">,
  knowledge: KnowledgeWithDeadline,
): Knowledge["relation"] {
  const known = withReturns(knowledge.relation, visits);
  const isPin = wanted && gitRepo.revision !== "" && helmOpNameOf(gitRepo.name) === null;
  if (!isPin || knowledge.isElsewhere !== true || isOnHost(rule.config)) return known;
  return (base, head) => {
    const relation = known(base, head);
    return relation === "unknownEver" && !knowledge.hasGuessed && isReturn(visits, base, head) ? "behind" : relation;
  };
}

/**
 * Finds the newer commit that the receiver saw before a rollback. The rollback may have begun with an earlier rollout: it applies
 * until a commit is reported that is not behind the newer one (docs/reference/guarantees-in-detail.md#order). `relation` counts a
 * return as "behind" (`orderOf`). null: not known yet.
 */
export function rollbackOf(
  received: Received,
  admission: Admitted & { commit: string },
  knowledge: Pick<Knowledge, "relation">,
): Rollback | null {
  const positions = possiblePositions(received);
  const { acknowledged } = received;
  const hasEnded = (from: string) => acknowledged?.rolledBackFrom === from && wasDeployed(acknowledged.event);
  if (admission.relation === "behind") {
    // If an unfinished rollback goes further back, report it from its first start, so that it covers all removed commits.
    const began = positions.findLast((it) => it.commit === admission.base)?.rolledBackFrom ?? "";
    const toBegan = began === "" || hasEnded(began) ? null : knowledge.relation(began, admission.commit);
    if (toBegan === "unknownYet") return null;
    return { from: toBegan === "behind" ? began : admission.base, isOpen: true };
  }
  const from = positions.at(-1)?.rolledBackFrom ?? "";
  if (from === "") return { from: "", isOpen: false };
  const relation = knowledge.relation(from, admission.commit);
  if (relation === "unknownYet") return null;
  if (relation !== "behind") return { from: "", isOpen: false };
  return { from, isOpen: !hasEnded(from) };
}
