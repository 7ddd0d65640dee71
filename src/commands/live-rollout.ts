import type { SeenCommit } from "../core/delivery/stream/journal.ts";
import { streamKey } from "../core/delivery/stream/stream.ts";
import { limits } from "../core/limits.ts";
import type { Rule } from "../core/notification/rule.ts";
import { type Judgement, judgeTargets } from "../core/verdict/judge.ts";
import type { Rollout } from "../core/verdict/rollout.ts";
import type { Division } from "../core/verdict/scope.ts";
import { ClusterClaims } from "../core/state/cluster-claims.ts";
import type { LiveCluster, LiveGitRepo } from "./live-cluster.ts";
import type { StageSources } from "../core/notification/resolving/stages.ts";
import type { Staging } from "../core/state/staging.ts";
import { Stagings } from "../core/state/stagings.ts";

/** One GitRepo in a snapshot of the cluster. */
export interface Snapshot {
  readonly cluster: LiveCluster;
  readonly live: LiveGitRepo;
  readonly now: number;
  /** What gives the clusters their stages. Without it, the verdict has none. */
  readonly stageSources?: StageSources | undefined;
}

/**
 * The verdict of `run` for one rule: its judge, with the rule's targets and settings. `run` does not store when the settle time began,
 * or when a young problem began. The outcome in the rule's stream stands in for these times.
 */
export function liveJudgement(rule: Rule, snapshot: Snapshot): Judgement {
  const judgement = judged(rule, snapshot, { holds: false });
  const { rollout } = judgement;
  const outcome = storedOutcome(rule, rollout, snapshot.cluster);
  if (rollout.phase === "ready" && outcome === "open" && snapshot.now < lastChangeMs(rule, snapshot) + rule.timing.settleMs)
    return judged(rule, snapshot, { holds: true });
  if (rollout.phase !== "deploying" || (outcome !== "failed" && outcome !== "ill")) return judgement;
  const aged = judged(rule, { ...snapshot, now: snapshot.now + limits.storedSinceMs }, { holds: false });
  return aged.rollout.phase === "failed" ? aged : judgement;
}

/** What `run` last stored about the rollout's commit for this rule; null if nothing. */
export function storedOutcome(rule: Rule, { gitRepo, key }: Rollout, cluster: LiveCluster): SeenCommit["outcome"] | null {
  const stream = cluster.stream(
    streamKey({ ...rule, gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, subject: "" }),
  );
  const turn = stream?.journal.turns.at(-1);
  return turn?.commit === key.commit ? turn.outcome : null;
}

function judged(rule: Rule, snapshot: Snapshot, { holds }: { holds: boolean }): Judgement {
  const targets = rule.targets.targets.map((it) => ({
    ...it,
    target: it.name,
    timing: holds ? it.timing : { ...it.timing, settleMs: 0 },
  }));
  const staging = liveStaging(rule, snapshot);
  const division = { ...snapshot.live, staging, targets, claimOn: claimsOf(rule, snapshot) };
  const judgement = judgeTargets(division, snapshot.now).get(rule.target);
  if (judgement === undefined) throw new Error(`target "${rule.target}" is not in the rule's target set`);
  if (staging === undefined) return judgement;
  // No command reads the verdict on each stage.
  const stages = { ...staging.onTarget(rule.target), verdicts: () => new Map() };
  return { ...judgement, rollout: { ...judgement.rollout, stages } };
}

/** Each rule asks several times, and one answer reads all BundleDeployments. */
const stagingsOfSnapshots = new WeakMap<Snapshot, Stagings>();

/** The stages of the GitRepo under the rule's targets. Its GitRepo must have the names of its apps. */
export function liveStaging({ targets }: Rule, snapshot: Snapshot): Staging | undefined {
  const { cluster, live, stageSources } = snapshot;
  if (stageSources === undefined) return undefined;
  const stagings = stagingsOfSnapshots.get(snapshot) ?? new Stagings(cluster.inventory);
  stagingsOfSnapshots.set(snapshot, stagings);
  return stagings.of({ view: live.view, targets, sources: () => stageSources });
}

/** The settle time cannot have begun before the rollout, or before the target's agents last reported. */
function lastChangeMs(rule: Rule, snapshot: Snapshot): number {
  const { view, memory } = snapshot.live;
  const claimOn = claimsOf(rule, snapshot);
  const own = [...view.bundleDeployments.values()].filter((it) => claimOn(it)?.target === rule.target);
  return own.reduce((newestMs, it) => Math.max(newestMs, it.reportedMs), memory.startedMs);
}

function claimsOf(rule: Rule, snapshot: Snapshot): Division["claimOn"] {
  const { written = rule.targets } = rule.targets;
  const [claims, { inventory }] = [new ClusterClaims(), snapshot.cluster];
  const claimOn: Division["claimOn"] = (deployment) => claims.claimOn(written, { deployment, inventory }, snapshot.now);
  const staging = written === rule.targets ? undefined : liveStaging(rule, snapshot);
  return staging?.claimingByStage(rule.targets, claimOn) ?? claimOn;
}
