import type { Admission } from "../../history/admit.ts";
import type { Rollout } from "../../rollout/rollout.ts";
import type { Knowledge } from "./knowledge.ts";
import { wasDeployed } from "../stream/said.ts";
import type { Standing } from "../stream/standing.ts";
import { possiblePositions } from "../stream/receiver-position.ts";

/** A rollout of an older commit than the receiver saw. */
export interface StepBack {
  /** The newer commit; "" where the rollout is no step back. */
  readonly from: string;
  /** Its end, that the older commit runs, was not told. */
  readonly isOpen: boolean;
}

/**
 * The newer commit that the receiver saw before a step back: of this very candidate, or of an earlier one until a commit that is not behind
 * it is reported (docs/guarantees.md#order). null: not known yet.
 */
export function stepBack(
  {
    standing,
    admission,
    rollout,
  }: {
    standing: Standing;
    admission: Extract<Admission, { kind: "admit" }>;
    rollout: Rollout;
  },
  knowledge: Knowledge,
): StepBack | null {
  const told = possiblePositions(standing);
  const { acknowledged } = standing;
  const hasEnded = (from: string) => acknowledged?.rolledBackFrom === from && wasDeployed(acknowledged.event);
  if (admission.relation === "behind") {
    // A step back that goes on before it has ended takes away all that is newer than where it ends: it is told from where it began.
    const began = told.findLast((it) => it.commit === admission.base)?.rolledBackFrom ?? "";
    const isNew = began === "" || hasEnded(began);
    return { from: isNew ? admission.base : began, isOpen: true };
  }
  const from = told.at(-1)?.rolledBackFrom ?? "";
  if (from === "") return { from: "", isOpen: false };
  const relation = knowledge.relation(from, rollout.key.commit);
  if (relation === "unknownYet") return null;
  if (relation !== "behind") return { from: "", isOpen: false };
  return { from, isOpen: !hasEnded(from) };
}
