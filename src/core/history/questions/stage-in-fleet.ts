import { shortSha } from "../../message/sentences/names.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { type FleetCounts, type PresentCounts, presentCounts } from "./present.ts";

/** How a stage's history compares with what Fleet shows now. */
export interface StageInFleet {
  /**
   * Set in place of a "deployed" that Fleet contradicts. Neither is a verdict: it may be over in a moment.
   * - unready: Fleet counts one of the stage's clusters as not ready.
   * - behind: Fleet shows trouble that no history of the GitRepo has, and does not show on which stage.
   */
  readonly state?: "unready" | "behind";
  readonly present?: PresentCounts | undefined;
  /** One line on what Fleet shows and the history lacks. */
  readonly trouble?: string | undefined;
  /** Set for a bundle whose `trouble` is the failure of its GitRepo. */
  readonly isTroubleOfWhole?: true;
  /** Why Fleet cannot apply its commit now. */
  readonly applyError?: string | undefined;
}

/** `live` are the histories of the GitRepo's targets that have not ended, this one included. */
export function stageInFleet(history: RolloutHistory, live: readonly RolloutHistory[], fleet: FleetCounts): StageInFleet {
  const { current, target } = history;
  const present = presentCounts(history, { fleet, isWhole: live.length === 1 && target === "" });
  const { commit = "", pollError, settlingTargets = [] } = fleet;
  const unexplained = current.state === "deployed" ? unexplainedTrouble(fleet, { live, isCounted: present !== undefined }) : "";
  const isUnready =
    current.state === "deployed" && present !== undefined && present.ready + excusedCount(history) < present.total;
  const state = unexplained === "" ? (isUnready ? "unready" : undefined) : "behind";
  // Where Fleet contradicts the history, the new commit may be the cause.
  const isExcused = state === undefined && settlingTargets.includes(target);
  const lines = [
    fleet.isRevisionIgnored ? "Both branch and revision are set, so Fleet deploys the branch. Set only one of them" : "",
    pollError === undefined ? "" : `Fleet cannot read the repository to detect new commits${pollError && `: ${pollError}`}`,
    commit === "" || commit === current.commit || isExcused ? "" : `The history is behind Fleet, which is at ${shortSha(commit)}`,
    unexplained,
  ];
  // Fleet repeats the error of a poll as that of the commit.
  const applyError = pollError === undefined ? fleet.applyError : undefined;
  return {
    present,
    ...(applyError !== undefined && { applyError }),
    trouble: lines.filter(Boolean).join(". ") || undefined,
    ...(state && { state }),
  };
}

function unexplainedTrouble(
  { ready, total, commit, pollError, applyError }: FleetCounts,
  { live, isCounted }: { readonly live: readonly RolloutHistory[]; readonly isCounted: boolean },
): string {
  // Fleet repeats the error of a poll as that of the commit.
  if (applyError !== undefined && pollError === undefined)
    return `Fleet cannot apply its commit${applyError && `: ${applyError}`}`;
  if (total === 0) return commit ? "This GitRepo targets no clusters" : "";
  const isExplained = isCounted || total - ready <= live.reduce((sum, it) => sum + excusedCount(it), 0);
  return isExplained ? "" : `Fleet reports ${ready}/${total} clusters ready for this GitRepo`;
}

/** The number of clusters that the history does not claim to be ready. */
function excusedCount({ current: { state, clusters: counts }, clusters }: RolloutHistory): number {
  if (state !== "deployed") return counts.total;
  return Math.min(counts.offline, clusters?.filter((it) => it.isBehind).length ?? Infinity);
}
