import type { SeenCommit } from "../core/delivery/stream/journal.ts";
import { toStreamKey } from "../core/delivery/stream/stream.ts";
import { limits } from "../core/limits.ts";
import type { Rule } from "../core/notification/rule.ts";
import { type RolloutEvaluation, evaluateTargets } from "../core/verdict/evaluate.ts";
import type { Rollout } from "../core/verdict/rollout.ts";
import type { TargetPartition } from "../core/verdict/scope.ts";
import { TargetMatcher } from "../core/state/target-matcher.ts";
import type { LiveCluster, LiveGitRepo } from "./live-cluster.ts";
import type { StageSources } from "../core/notification/resolving/stages.ts";
import type { StageResolver } from "../core/state/stage-resolver.ts";
import { StageResolverCache } from "../core/state/stage-resolver-cache.ts";

/** One GitRepo in a snapshot of the cluster. */
export interface LiveSnapshot {
  readonly cluster: LiveCluster;
  readonly live: LiveGitRepo;
  readonly now: number;
  /** The sources of the clusters' stages. Without them, the verdict has no stages. */
  readonly stageSources?: StageSources | undefined;
}

/**
 * Evaluates one rule as `run` does, with the rule's targets and settings. `run` does not store when the settle time or a recent
 * problem began, so the outcome in the rule's stream is used to correct the result.
 */
export function evaluateLiveRule(rule: Rule, snapshot: LiveSnapshot): RolloutEvaluation {
  const evaluation = evaluateRule(rule, snapshot, { appliesSettleTime: false });
  const { phase } = evaluation.rollout;
  const outcome = getStoredOutcome(rule, evaluation.rollout, snapshot.cluster);
  if (phase === "ready" && outcome === "open") return evaluateIfSettling(rule, snapshot) ?? evaluation;
  const hasStoredFailure = outcome === "failed" || outcome === "degraded";
  if (phase === "deploying" && hasStoredFailure) return evaluateIfFailing(rule, snapshot) ?? evaluation;
  return evaluation;
}

/** Everything is ready, but `run` has stored no success, so it may be waiting for the settle time. null if that has passed. */
function evaluateIfSettling(rule: Rule, snapshot: LiveSnapshot): RolloutEvaluation | null {
  const isSettling = snapshot.now < getLastChangeMs(rule, snapshot) + rule.timing.settleMs;
  return isSettling ? evaluateRule(rule, snapshot, { appliesSettleTime: true }) : null;
}

/**
 * `run` has stored a failure, but a problem looks new here until `run` stores its start, which it does after `storedSinceMs`. So
 * the clock is set forward by that time. null if the rollout has not failed even then.
 */
function evaluateIfFailing(rule: Rule, snapshot: LiveSnapshot): RolloutEvaluation | null {
  const later = evaluateRule(rule, { ...snapshot, now: snapshot.now + limits.storedSinceMs }, { appliesSettleTime: false });
  return later.rollout.phase === "failed" ? later : null;
}

/** What `run` last stored about the rollout's commit for this rule; null if nothing. */
export function getStoredOutcome(rule: Rule, { gitRepo, key }: Rollout, cluster: LiveCluster): SeenCommit["outcome"] | null {
  const stream = cluster.stream(
    toStreamKey({ ...rule, gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, subject: "" }),
  );
  const seenCommit = stream?.journal.commits.at(-1);
  return seenCommit?.commit === key.commit ? seenCommit.outcome : null;
}

function evaluateRule(
  rule: Rule,
  snapshot: LiveSnapshot,
  { appliesSettleTime }: { appliesSettleTime: boolean },
): RolloutEvaluation {
  const targets = rule.targets.targets.map((it) => ({
    ...it,
    target: it.name,
    timing: appliesSettleTime ? it.timing : { ...it.timing, settleMs: 0 },
  }));
  const resolver = getLiveStageResolver(rule, snapshot);
  const partition = { ...snapshot.live, stageResolver: resolver, targets, matchTarget: createTargetMatcher(rule, snapshot) };
  const evaluation = evaluateTargets(partition, snapshot.now).get(rule.target);
  if (evaluation === undefined) throw new Error(`target "${rule.target}" is not in the rule's target set`);
  if (resolver === undefined) return evaluation;
  // No command reads the verdict on each stage.
  const stages = { ...resolver.getTargetStages(rule.target), verdicts: () => new Map() };
  return { ...evaluation, rollout: { ...evaluation.rollout, stages } };
}

/** Each rule needs a resolver several times, and building one reads all BundleDeployments. */
const resolversBySnapshot = new WeakMap<LiveSnapshot, StageResolverCache>();

/** The stages of the GitRepo under the rule's targets. Its GitRepo must have the names of its apps. */
export function getLiveStageResolver({ targets }: Rule, snapshot: LiveSnapshot): StageResolver | undefined {
  const { cluster, live, stageSources } = snapshot;
  if (stageSources === undefined) return undefined;
  const resolvers = resolversBySnapshot.get(snapshot) ?? new StageResolverCache(cluster.inventory);
  resolversBySnapshot.set(snapshot, resolvers);
  return resolvers.get({ view: live.view, targets, sources: () => stageSources });
}

/** The settle time cannot have begun before the rollout, or before the target's agents last reported. */
function getLastChangeMs(rule: Rule, snapshot: LiveSnapshot): number {
  const { view, memory } = snapshot.live;
  const matchTarget = createTargetMatcher(rule, snapshot);
  const deployments = [...view.bundleDeployments.values()].filter((it) => matchTarget(it)?.target === rule.target);
  return deployments.reduce((newestMs, it) => Math.max(newestMs, it.reportedMs), memory.startedMs);
}

function createTargetMatcher(rule: Rule, snapshot: LiveSnapshot): TargetPartition["matchTarget"] {
  const { configured = rule.targets } = rule.targets;
  const { inventory } = snapshot.cluster;
  const matcher = new TargetMatcher();
  const matchTarget: TargetPartition["matchTarget"] = (deployment) =>
    matcher.matchDeployment(configured, { deployment, inventory }, snapshot.now);
  const resolver = configured === rule.targets ? undefined : getLiveStageResolver(rule, snapshot);
  return resolver?.createStageMatcher(rule.targets, matchTarget) ?? matchTarget;
}
