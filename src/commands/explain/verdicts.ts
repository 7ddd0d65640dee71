import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import { timingDefaults } from "../../core/notification/resolving/defaults.ts";
import { type Rule, getRuleAuthor } from "../../core/notification/rule.ts";
import { evaluateRollout, type RolloutEvaluation } from "../../core/verdict/evaluate.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import { evaluateLiveRule, type LiveSnapshot, getStoredOutcome } from "../live-rollout.ts";

/** The verdict on the clusters of one target. */
export interface LiveVerdict extends Pick<RolloutEvaluation, "rollout" | "evaluated" | "listClusters"> {
  /** The Notifications that have this verdict; empty if none selects the GitRepo. */
  readonly notifications: readonly string[];
  /** The commit was deployed there at some time, even if it is unhealthy now; null if `run` has stored nothing about it. */
  readonly hasRun: boolean | null;
}

/** One verdict for each target that has clusters. Notifications with the same targets and settings share their verdicts. */
export function computeLiveVerdicts(rules: readonly Rule[], snapshot: LiveSnapshot): readonly LiveVerdict[] {
  const { live, cluster } = snapshot;
  if (rules.length === 0) return [{ ...evaluateWithDefaults(snapshot), notifications: [], hasRun: null }];
  const byTarget = Map.groupBy(rules, (it) => JSON.stringify([it.targets.key, it.target]));
  const verdicts = [...byTarget.values()].map((group): LiveVerdict => {
    // A destination that has sent nothing about the commit may have stored nothing about it.
    const { rollout, evaluated, listClusters } = selectWorstVerdict(group.map((it) => evaluateLiveRule(it, snapshot)));
    const outcomes = group.flatMap((it) => getStoredOutcome(it, rollout, cluster) ?? []);
    const notifications = [...new Set(group.map((it) => formatNotificationName(getRuleAuthor(it))))];
    const hasRun = outcomes.length === 0 ? null : outcomes.some((it) => it === "ran" || it === "degraded");
    return { rollout, evaluated, listClusters, notifications, hasRun };
  });
  const withClusters = verdicts.filter(({ rollout }) =>
    live.view.bundleDeployments.size === 0 ? rollout.target === "" : rollout.clusters.total > 0,
  );
  return withClusters.length > 0 ? withClusters : verdicts;
}

/** The GitRepo as a whole: the worst verdict, with the counts of all clusters. */
export function computeOverallRollout(verdicts: readonly LiveVerdict[], snapshot: LiveSnapshot): Rollout {
  const worst = selectWorstVerdict(verdicts).rollout;
  const { clusters } = evaluateWithDefaults(snapshot).rollout;
  return worst.clusters.total === clusters.total ? worst : { ...worst, clusters };
}

const phaseSeverity = { ready: 0, deploying: 1, failed: 2 } as const;

export function selectWorstVerdict<Item extends { readonly rollout: Rollout }>(all: readonly Item[]): Item {
  return all.reduce((worst, it) => (phaseSeverity[it.rollout.phase] > phaseSeverity[worst.rollout.phase] ? it : worst));
}

/** This command cannot observe the settle time, so a rollout that only waits for it counts as deployed. */
function evaluateWithDefaults({ live, now }: LiveSnapshot): RolloutEvaluation {
  return evaluateRollout({ ...live, timing: { ...timingDefaults, settleMs: 0 }, modified: "failure" }, now);
}
