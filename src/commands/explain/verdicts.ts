import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import { timingDefaults } from "../../core/notification/resolving/defaults.ts";
import { type Rule, authorOf } from "../../core/notification/rule.ts";
import { judge, type Judgement } from "../../core/verdict/judge.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import { liveJudgement, type Snapshot, storedOutcome } from "../live-rollout.ts";

/** The verdict on the clusters of one target. */
export interface Verdict extends Pick<Judgement, "rollout" | "judged" | "eachCluster"> {
  /** The Notifications that judge like this; empty if none selects the GitRepo. */
  readonly notifications: readonly string[];
  /** The commit was deployed there at some time, even if it is unhealthy now; null if `run` has stored nothing about it. */
  readonly hasRun: boolean | null;
}

/** One verdict for each target that has clusters. Notifications with the same targets and settings share their verdicts. */
export function verdictsOf(rules: readonly Rule[], snapshot: Snapshot): readonly Verdict[] {
  const { live, cluster } = snapshot;
  if (rules.length === 0) return [{ ...byDefaults(snapshot), notifications: [], hasRun: null }];
  const alike = Map.groupBy(rules, (it) => JSON.stringify([it.targets.key, it.target]));
  const verdicts = [...alike.values()].map((same): Verdict => {
    // A destination that has sent nothing about the commit may have stored nothing about it.
    const { rollout, judged, eachCluster } = worstOf(same.map((it) => liveJudgement(it, snapshot)));
    const outcomes = same.flatMap((it) => storedOutcome(it, rollout, cluster) ?? []);
    const notifications = [...new Set(same.map((it) => nameOf(authorOf(it))))];
    const hasRun = outcomes.length === 0 ? null : outcomes.some((it) => it === "ran" || it === "ill");
    return { rollout, judged, eachCluster, notifications, hasRun };
  });
  const occupied = verdicts.filter(({ rollout }) =>
    live.view.bundleDeployments.size === 0 ? rollout.target === "" : rollout.clusters.total > 0,
  );
  return occupied.length > 0 ? occupied : verdicts;
}

/** The GitRepo as a whole: the worst verdict, with the counts of all clusters. */
export function overall(verdicts: readonly Verdict[], snapshot: Snapshot): Rollout {
  const worst = worstOf(verdicts).rollout;
  const { clusters } = byDefaults(snapshot).rollout;
  return worst.clusters.total === clusters.total ? worst : { ...worst, clusters };
}

const badness = { ready: 0, deploying: 1, failed: 2 } as const;

export function worstOf<Judged extends { readonly rollout: Rollout }>(all: readonly Judged[]): Judged {
  return all.reduce((worst, it) => (badness[it.rollout.phase] > badness[worst.rollout.phase] ? it : worst));
}

/** Nobody has watched the settle time, so a rollout that only waits for it counts as deployed. */
function byDefaults({ live, now }: Snapshot): Judgement {
  return judge({ ...live, timing: { ...timingDefaults, settleMs: 0 }, modified: "failure" }, now);
}
