import type { Admitted } from "../../history/admit.ts";
import type { Knowledge } from "./knowledge.ts";
import { meansDeployed, wasDeployed } from "../stream/event-meaning.ts";
import { traitsOf } from "../../destination/traits.ts";
import { type Received, countPullRequestsFrom } from "../stream/received.ts";
import { possiblePositions } from "../stream/receiver-position.ts";

/** A rollout of an older commit than the receiver saw. */
export interface StepBack {
  /** The newer commit; "" if the rollout is not a step back. */
  readonly from: string;
  /** True until the older commit was reported as running. */
  readonly isOpen: boolean;
}

/**
 * Finds the newer commit that the receiver saw before a step back. The step back may have begun with an earlier rollout: it
 * applies until a commit is reported that is not behind the newer one (docs/reference/guarantees-in-detail.md#order). `relation` counts a return as
 * "behind" (`withReturns`). null: not known yet.
 */
export function stepBack(
  received: Received,
  admission: Admitted & { commit: string },
  knowledge: Pick<Knowledge, "relation">,
): StepBack | null {
  const positions = possiblePositions(received);
  const { acknowledged } = received;
  const hasEnded = (from: string) => acknowledged?.rolledBackFrom === from && wasDeployed(acknowledged.event);
  if (admission.relation === "behind") {
    // If an unfinished step back goes further back, report it from its first start, so that it covers all removed commits.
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

/**
 * Moves `pullRequestBase` back if the end of a rollback may have been reported, so that the next commit names the removed pull
 * requests again. Must run before the next intent, which may overwrite the rollback's position.
 */
export function rewindPullRequestBase(stream: Received, commit: string, knowledge: Knowledge): void {
  if (!traitsOf(stream.destinationType).namesPullRequests) return;
  const last = stream.possible.at(-1);
  if (last === undefined || last.rolledBackFrom === "" || (last.event !== "any" && !meansDeployed(last.event))) return;
  if (stream.pullRequestBase === "" || last.commit === stream.pullRequestBase) return;
  const relation = knowledge.relation(stream.pullRequestBase, last.commit);
  // A return to another branch also brings pull requests, which count from the base. So the base stays until it is wanted again.
  const toCommit = relation === "diverged" ? knowledge.relation(stream.pullRequestBase, commit) : null;
  if (relation === "behind" || toCommit === "same" || toCommit === "ahead") countPullRequestsFrom(stream, last.commit);
}
