import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { getHealthyForMs } from "../gate/gate-durations.ts";
import { parseRepository } from "../git/parse-repository.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";
import type { Rule, TargetSet } from "../notification/rule.ts";
import { createAppClusterLookup } from "../state/app-clusters.ts";
import { type CoreState, getStageResolver } from "../state/core-state.ts";
import { getGitCache } from "../state/git-access.ts";
import { type StageResolver, listStageTargets, addStageTargets } from "../state/stage-resolver.ts";
import { type RolloutEvaluation, evaluateTargets } from "../verdict/evaluate.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { type TargetPartition, unnamedTargetMatch } from "../verdict/scope.ts";
import { type Stage, getClusterStageName } from "../verdict/stage.ts";
import type { RolloutMemory } from "../verdict/tracking/memory.ts";
import { recordBranchHead } from "../verdict/tracking/commit-proof.ts";
import { createStageFilter } from "./counted-stages.ts";
import { type WorkloadExplainer, createWorkloadExplainer } from "./explain-workloads.ts";
import { hideForeignCommit } from "./foreign-commit.ts";
import { EvaluationCache } from "../verdict/clusters/evaluation-cache.ts";
import { findOfflineAllowance } from "../state/offline-allowance.ts";

// A **partition** assigns each of a GitRepo's clusters to a target, and one evaluation gives the verdicts of all its targets. A
// GitRepo may need several: a status counts all clusters together, a history has one target for each stage (`addStageTargets`,
// which keeps the original set in `configured`), and a rule whose `when` accepts only production counts only those clusters.

interface GitRepoWithRules {
  /** Its GitRepo includes the app names. */
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  /** Without rules, only the gauge of failing apps needs a verdict. The gauge alone causes no request to the git host. */
  readonly rules: readonly Rule[];
}

export interface VerdictRequest extends Pick<Rule, "targets" | "target"> {
  /** False for a gate and for the gauge: none of their output, not even a text, may depend on reading workloads. */
  readonly readsWorkloads: boolean;
  /** Set if only the clusters of some stages count. */
  readonly isCounted?: ((stage: Stage) => boolean) | undefined;
}

/** The target of the clusters that do not count. No real target name contains a line break. */
const uncounted = "\n";

/** Evaluates one GitRepo during one reconciliation, once for each partition of its clusters that a caller requests. */
export class GitRepoEvaluator {
  /** The earliest time at which one of the verdicts that were read may change without a new input. */
  wakeAtMs = Infinity;
  readonly #state: CoreState;
  readonly #gitRepo: GitRepoWithRules;
  readonly #now: number;
  readonly #explain: WorkloadExplainer;
  readonly #evaluations = new Map<string, ReadonlyMap<string, RolloutEvaluation>>();
  /** By the key of the configured targets. */
  readonly #sharedCaches = new Map<string, EvaluationCache>();

  constructor(state: CoreState, gitRepo: GitRepoWithRules, now: number) {
    this.#state = state;
    this.#gitRepo = gitRepo;
    this.#now = now;
    this.#explain = createWorkloadExplainer(state, gitRepo, now);
  }

  /** The verdict on a rule's target, and the verdict on only those clusters that count for the rule's rollouts. */
  evaluateRule(rule: Rule): { readonly whole: RolloutEvaluation; readonly counted: RolloutEvaluation } {
    const request = { targets: rule.targets, target: rule.target, readsWorkloads: getHealthyForMs(rule) === 0 };
    const resolver = this.getResolver(rule.targets);
    const whole = this.evaluate(request);
    if (isHistoryRule(rule)) return { whole, counted: applyOnlyStage(whole, { rule, resolver }) };
    const isCounted = createStageFilter(rule, resolver.listForTarget(rule.target));
    return { whole, counted: isCounted === undefined ? whole : this.evaluate({ ...request, isCounted }) };
  }

  evaluate(request: VerdictRequest): RolloutEvaluation {
    const { targets, target, isCounted } = request;
    const resolver = this.getResolver(targets);
    const found = this.#getEvaluation(request, resolver);
    this.wakeAtMs = Math.min(this.wakeAtMs, found.wakeAtMs);
    let verdicts: ReadonlyMap<string, Rollout> | undefined;
    const stages = {
      ...resolver.getTargetStages(target, isCounted ?? createStageTargetFilter(request)),
      clustersOfApp: createAppClusterLookup(this.#state, { view: this.#gitRepo.view, targets, target }),
      verdicts: () => (verdicts ??= this.#evaluateStages(request, resolver)),
    };
    return { ...found, rollout: { ...hideForeignCommit(this.#gitRepo.memory, found.rollout), target, stages } };
  }

  /** True if the clusters were evaluated together, and also by stage. */
  get hasEvaluatedStages(): boolean {
    return this.#sharedCaches.size > 0 && this.#evaluations.size > 1;
  }

  getResolver(targets: TargetSet): StageResolver {
    return getStageResolver(this.#state, this.#gitRepo.view, targets);
  }

  getPartition(targets: TargetSet): TargetPartition {
    const { targetMatcher, inventory } = this.#state;
    const { view, memory } = this.#gitRepo;
    const { configured = targets } = targets;
    const resolver = this.getResolver(targets);
    const matchTarget: TargetPartition["matchTarget"] = (deployment) =>
      targetMatcher.matchDeployment(configured, { deployment, inventory }, this.#now);
    // A verdict on a target without clusters costs time, and the empty unnamed target is never read if there are stage targets.
    const isUnused = (name: string) => name === "" && configured !== targets && !resolver.needsUnnamedTarget;
    return {
      view,
      memory,
      stageResolver: resolver,
      mayBeOffline: (cluster) => findOfflineAllowance(this.#state, { cluster }, this.#now) !== undefined,
      targets: targets.targets.flatMap((it) => (isUnused(it.name) ? [] : { ...it, target: it.name })),
      matchTarget: configured === targets ? matchTarget : resolver.createStageMatcher(targets, matchTarget),
    };
  }

  /** The unnamed target's rollout for each stage of its clusters, by the stage's name. Empty for any other target. */
  #evaluateStages(
    { targets: requested, target, readsWorkloads }: VerdictRequest,
    resolver: StageResolver,
  ): ReadonlyMap<string, Rollout> {
    const { clusterStages, hasOthers } = resolver;
    const isAlreadySplit = requested.configured !== undefined;
    if (target !== "" || isAlreadySplit || clusterStages.length === 0) return new Map();
    const targets = addStageTargets(requested, clusterStages);
    const names = hasOthers ? [...clusterStages, ""] : clusterStages;
    return new Map(names.map((it) => [it, this.evaluate({ targets, target: it, readsWorkloads }).rollout]));
  }

  #getEvaluation(request: VerdictRequest, resolver: StageResolver): RolloutEvaluation {
    const { targets, target, readsWorkloads } = request;
    // If all clusters have one stage, the verdict on all of them is that stage's.
    const { configured } = targets;
    // Only the unnamed target is configured, and exactly one stage target was added to it.
    const hasOneStageTarget = configured?.targets.length === 1 && targets.targets.length === 2;
    if (hasOneStageTarget && resolver.onlyStage === target)
      return this.#getEvaluation({ ...request, targets: configured, target: "" }, resolver);
    const key = getPartitionKey(request, resolver);
    const evaluations =
      this.#evaluations.get(key) ??
      this.#evaluatePartition(excludeUncounted(this.getPartition(targets), request), this.#getSharedCache(targets, resolver));
    this.#evaluations.set(key, evaluations);
    const found = evaluations.get(target);
    if (found === undefined) throw new Error(`target "${target}" is missing from the rule's target set`);
    return readsWorkloads ? this.#explain(found, { targets, target, key }) : found;
  }

  /**
   * Stages have the settings of the unnamed target. So if that is the only configured target, all its partitions share their
   * work. undefined if there are other targets, or fewer than two stages.
   */
  #getSharedCache(requested: TargetSet, { clusterStages }: StageResolver): EvaluationCache | undefined {
    const { key, targets } = requested.configured ?? requested;
    if (targets.length > 1 || clusterStages.length < 2) return undefined;
    const shared = this.#sharedCaches.get(key) ?? new EvaluationCache(this.#now);
    this.#sharedCaches.set(key, shared);
    return shared;
  }

  /**
   * Evaluates with the branch's head from the host, which decides cases that Fleet's objects cannot (fleet-facts §1.3). The head
   * is requested once the commit is applied (is-applied.ts), or if polls cannot confirm a rollback.
   */
  #evaluatePartition(partition: TargetPartition, shared: EvaluationCache | undefined): ReadonlyMap<string, RolloutEvaluation> {
    const { view, memory, rules } = this.#gitRepo;
    const now = this.#now;
    const evaluations = evaluateTargets(partition, now, shared);
    const [first] = evaluations.values();
    // The query is the same for all targets of the GitRepo.
    const notBeforeMs = first?.wantsBranchHeadAfterMs ?? null;
    if (notBeforeMs === null || rules.length === 0) return evaluations;
    const { repo, branch } = view.gitRepo;
    const head = getGitCache(this.#state, view.gitRepo).branchHead(
      { repository: parseRepository(repo), branch },
      { now, notBeforeMs },
    );
    // The host has not responded yet, or cannot be queried. With a head, the memory changes, so the clusters are evaluated again
    // without the caches.
    if (head === null) return evaluations;
    recordBranchHead(memory, head);
    this.#sharedCaches.clear();
    return evaluateTargets(partition, now);
  }
}

/** Equal for the requests that can share one evaluation: they have the same targets, and count the same stages. */
function getPartitionKey({ targets, target, isCounted }: VerdictRequest, resolver: StageResolver): string {
  if (isCounted === undefined) return targets.key;
  const stages = resolver.listForTarget(target).map((it) => (isCounted(it) ? it.name : uncounted));
  return [targets.key, target, ...stages].join("\n");
}

/**
 * Returns a predicate for the stages of a target in a set from `addStageTargets`; undefined if the target keeps all its stages.
 */
function createStageTargetFilter({ targets, target }: VerdictRequest): ((stage: Stage) => boolean) | undefined {
  const added = targets.configured === undefined ? [] : listStageTargets(targets);
  if (added.includes(target)) return (it) => getClusterStageName(it) === target;
  return target === "" && added.length > 0 ? (it) => !added.includes(getClusterStageName(it)) : undefined;
}

/** Moves the clusters that do not count out of the requested target. They are still evaluated, because Fleet counts them too. */
function excludeUncounted(partition: TargetPartition, { target, isCounted }: VerdictRequest): TargetPartition {
  const { targets, matchTarget, stageResolver: resolver } = partition;
  if (isCounted === undefined || resolver === undefined) return partition;
  const elsewhere = { ...unnamedTargetMatch, target: uncounted };
  return {
    ...partition,
    targets: targets.flatMap((it) => (it.target === target ? [it, { ...it, target: uncounted }] : it)),
    matchTarget: (deployment) => {
      const match = matchTarget(deployment);
      return match?.target === target && !isCounted(resolver.getStage(deployment, target)) ? elsewhere : match;
    },
  };
}

/** A history that is not split by stage still names the one stage that all its clusters have (stage-histories.ts). */
function applyOnlyStage(
  evaluation: RolloutEvaluation,
  { rule, resolver }: { rule: Rule; resolver: StageResolver },
): RolloutEvaluation {
  const { rollout } = evaluation;
  const { app } = rollout.gitRepo;
  const stage = resolver.onlyStage;
  if (rule.targets.targets.length > 1 || stage === undefined || app === undefined) return evaluation;
  return { ...evaluation, rollout: { ...rollout, gitRepo: { ...rollout.gitRepo, app: { ...app, stage } } } };
}
