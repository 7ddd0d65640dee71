import { shortenSha } from "../../message/sentences/names.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { type FleetCounts, type LiveCounts, countLiveClusters } from "./live-status.ts";

/** How a stage's history compares with what Fleet shows now. */
export interface StageInFleet {
  /**
   * Set in place of a "deployed" that Fleet contradicts. Neither is a verdict, because it may be transient.
   * - unready: Fleet counts one of the stage's clusters as not ready.
   * - behind: Fleet shows a problem that no history of the GitRepo has, and does not show on which stage.
   */
  readonly state?: "unready" | "behind";
  readonly present?: LiveCounts | undefined;
  /** One line on what Fleet shows and the history does not. */
  readonly problem?: string | undefined;
  /** Set for a bundle whose problem is the failure of its GitRepo. */
  readonly isProblemOfParent?: true;
  /** Why Fleet cannot apply its commit now. */
  readonly applyError?: string | undefined;
}

/** `live` are the histories of the GitRepo's targets that have not ended, this one included. */
export function compareStageWithFleet(
  history: RolloutHistory,
  live: readonly RolloutHistory[],
  fleet: FleetCounts,
): StageInFleet {
  const { current, target } = history;
  const present = countLiveClusters(history, { fleet, hasAllClusters: live.length === 1 && target === "" });
  const { commit = "", pollError, settlingTargets = [] } = fleet;
  const unexplained =
    current.state === "deployed" ? describeUnexplainedProblem(fleet, { live, isCounted: present !== undefined }) : "";
  const isUnready =
    current.state === "deployed" && present !== undefined && present.ready + countExpectedUnready(history) < present.total;
  const stateByCounts = isUnready ? "unready" : undefined;
  const state = unexplained === "" ? stateByCounts : "behind";
  // Where Fleet contradicts the history, the new commit may be the cause.
  const isLagTolerated = state === undefined && settlingTargets.includes(target);
  const lines = [
    fleet.isRevisionIgnored ? "Both branch and revision are set, so Fleet deploys the branch. Set only one of them" : "",
    pollError === undefined ? "" : `Fleet cannot read the repository to detect new commits${pollError && `: ${pollError}`}`,
    commit === "" || commit === current.commit || isLagTolerated
      ? ""
      : `The history is behind Fleet, which is at ${shortenSha(commit)}`,
    unexplained,
  ];
  // Fleet repeats the error of a poll as that of the commit.
  const applyError = pollError === undefined ? fleet.applyError : undefined;
  return {
    present,
    ...(applyError !== undefined && { applyError }),
    problem: lines.filter(Boolean).join(". ") || undefined,
    ...(state && { state }),
  };
}

/**
 * A problem in Fleet's status that no history has; "" if none. `isCounted`: Fleet's count of this stage's own clusters is known.
 */
function describeUnexplainedProblem(
  { ready, total, commit, pollError, applyError }: FleetCounts,
  { live, isCounted }: { readonly live: readonly RolloutHistory[]; readonly isCounted: boolean },
): string {
  // Fleet repeats the error of a poll as that of the commit.
  if (applyError !== undefined && pollError === undefined)
    return `Fleet cannot apply its commit${applyError && `: ${applyError}`}`;
  if (total === 0) return commit ? "This GitRepo targets no clusters" : "";
  const isExplained = isCounted || total - ready <= live.reduce((sum, it) => sum + countExpectedUnready(it), 0);
  return isExplained ? "" : `Fleet reports ${ready}/${total} clusters ready for this GitRepo`;
}

/** The number of clusters that the history does not claim to be ready. */
function countExpectedUnready({ current: { state, clusters: counts }, clusters }: RolloutHistory): number {
  if (state !== "deployed") return counts.total;
  // A deployed stage may have excluded its offline clusters. Without a list of the clusters, all offline ones are assumed
  // excluded.
  return Math.min(counts.offline, clusters?.filter((it) => it.isBehind).length ?? Infinity);
}
