import type { GitRepoView } from "../fleet/inventory.ts";
import { healthyForMsOf } from "../gate/gate-times.ts";
import { parseRepository } from "../git/parse-repository.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";
import type { Rule, TargetSet } from "../notification/rule.ts";
import { findingAppClusters } from "../state/app-clusters.ts";
import { type CoreState, stagingOf } from "../state/core-state.ts";
import { knownGitOf } from "../state/known-git-of.ts";
import { type Staging, stageTargetsIn, withStageTargets } from "../state/staging.ts";
import { type Judgement, judgeTargets } from "../verdict/judge.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { type Division, wholeClaim } from "../verdict/scope.ts";
import { type Stage, clusterStageIn } from "../verdict/stage.ts";
import { type RolloutMemory, answerBranchHead } from "../verdict/tracking/track.ts";
import { countingStages } from "./counting-stages.ts";
import { type Explain, explaining } from "./explain-judgements.ts";
import { withoutForeignCommit } from "./foreign-commit.ts";
import { JudgedOnce } from "../verdict/clusters/judged-once.ts";
import { allowanceOf } from "../state/offline-allowance.ts";

interface GitRepoWithRules {
  /** Its GitRepo has the names of its apps. */
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  /** Without rules, only the gauge of failing apps needs a verdict. The gauge alone causes no request to the git host. */
  readonly rules: readonly Rule[];
}

/** Which verdict a reader needs. */
export interface Asked extends Pick<Rule, "targets" | "target"> {
  /** False for a gate and for the gauge: nothing of them, not even a text, may depend on reading workloads. */
  readonly readsWorkloads: boolean;
  /** Set if only the clusters of some stages count. */
  readonly isCounted?: ((stage: Stage) => boolean) | undefined;
}

/** The target of the clusters that do not count. No name of a target has a line break. */
const uncounted = "\n";

/** One pass over a GitRepo. It judges the GitRepo once for each way in which its readers divide the clusters. */
export class Judging {
  /** The earliest time at which one of the verdicts that were read may change without a new input. */
  wakeAtMs = Infinity;
  readonly #state: CoreState;
  readonly #gitRepo: GitRepoWithRules;
  readonly #now: number;
  readonly #explain: Explain;
  readonly #judged = new Map<string, ReadonlyMap<string, Judgement>>();
  /** By the key of the written targets. */
  readonly #once = new Map<string, JudgedOnce>();

  constructor(state: CoreState, gitRepo: GitRepoWithRules, now: number) {
    this.#state = state;
    this.#gitRepo = gitRepo;
    this.#now = now;
    this.#explain = explaining(state, gitRepo, now);
  }

  /** The verdict on a rule's target, and the verdict on only those clusters that count for the rule's rollouts. */
  forRule(rule: Rule): { readonly whole: Judgement; readonly counted: Judgement } {
    const asked = { targets: rule.targets, target: rule.target, readsWorkloads: healthyForMsOf(rule) === 0 };
    const staging = this.stagingOf(rule.targets);
    const whole = this.of(asked);
    if (isHistory(rule)) return { whole, counted: withOnlyStage(whole, { rule, staging }) };
    const isCounted = countingStages(rule, staging.of(rule.target));
    return { whole, counted: isCounted === undefined ? whole : this.of({ ...asked, isCounted }) };
  }

  of(asked: Asked): Judgement {
    const { targets, target, isCounted } = asked;
    const staging = this.stagingOf(targets);
    const found = this.#explained(asked, staging);
    this.wakeAtMs = Math.min(this.wakeAtMs, found.wakeAtMs);
    let verdicts: ReadonlyMap<string, Rollout> | undefined;
    const stages = {
      ...staging.onTarget(target, isCounted ?? isInStageTarget(asked)),
      clustersOfApp: findingAppClusters(this.#state, { view: this.#gitRepo.view, targets, target }),
      verdicts: () => (verdicts ??= this.#verdictsByStage(asked, staging)),
    };
    return { ...found, rollout: { ...withoutForeignCommit(this.#gitRepo.memory, found.rollout), target, stages } };
  }

  /** True if the clusters were judged together, and also by their stages. */
  get hasJudgedStages(): boolean {
    return this.#once.size > 0 && this.#judged.size > 1;
  }

  stagingOf(targets: TargetSet): Staging {
    return stagingOf(this.#state, this.#gitRepo.view, targets);
  }

  divisionOf(targets: TargetSet): Division {
    const { clusterClaims, inventory } = this.#state;
    const { view, memory } = this.#gitRepo;
    const { written = targets } = targets;
    const staging = this.stagingOf(targets);
    const claimOn: Division["claimOn"] = (deployment) => clusterClaims.claimOn(written, { deployment, inventory }, this.#now);
    // A verdict on a target without clusters costs time, and nobody reads that of the unnamed target beside stages.
    const isUnread = (name: string) => name === "" && written !== targets && !staging.needsUnnamedTarget;
    return {
      view,
      memory,
      staging,
      mayBeOffline: (cluster) => allowanceOf(this.#state, { cluster }, this.#now) !== undefined,
      targets: targets.targets.flatMap((it) => (isUnread(it.name) ? [] : { ...it, target: it.name })),
      claimOn: written === targets ? claimOn : staging.claimingByStage(targets, claimOn),
    };
  }

  #verdictsByStage({ targets: written, target, readsWorkloads }: Asked, staging: Staging): ReadonlyMap<string, Rollout> {
    const { clusterStages, hasOthers } = staging;
    if (target !== "" || written.written !== undefined || clusterStages.length === 0) return new Map();
    const targets = withStageTargets(written, clusterStages);
    const names = hasOthers ? [...clusterStages, ""] : clusterStages;
    return new Map(names.map((it) => [it, this.of({ targets, target: it, readsWorkloads }).rollout]));
  }

  #explained(asked: Asked, staging: Staging): Judgement {
    const { targets, target, isCounted, readsWorkloads } = asked;
    // If all clusters have one stage, the verdict on all of them is that stage's.
    if (targets.written?.targets.length === 1 && targets.targets.length === 2 && staging.onlyStage === target)
      return this.#explained({ ...asked, targets: targets.written, target: "" }, staging);
    const counted = isCounted && [target, ...staging.of(target).map((it) => (isCounted(it) ? it.name : uncounted))];
    const key = counted === undefined ? targets.key : [targets.key, ...counted].join("\n");
    const judgements =
      this.#judged.get(key) ?? this.#judge(withoutUncounted(this.divisionOf(targets), asked), this.#onceFor(targets, staging));
    this.#judged.set(key, judgements);
    const found = judgements.get(target);
    if (found === undefined) throw new Error(`target "${target}" is missing from the rule's target set`);
    return readsWorkloads ? this.#explain(found, { targets, target, key }) : found;
  }

  /** Stages have the settings of the unnamed target. So if that is the only written one, all its divisions share their work. */
  #onceFor({ written, ...own }: TargetSet, { clusterStages }: Staging): JudgedOnce | undefined {
    const { key, targets } = written ?? own;
    if (targets.length > 1 || clusterStages.length < 2) return undefined;
    const once = this.#once.get(key) ?? new JudgedOnce(this.#now);
    this.#once.set(key, once);
    return once;
  }

  /**
   * Judges with the branch's head from the host, which decides cases that Fleet's objects cannot (fleet-facts §1.3). The head is
   * requested once the commit is applied (is-applied.ts), or if polls cannot confirm a rollback.
   */
  #judge(division: Division, once: JudgedOnce | undefined): ReadonlyMap<string, Judgement> {
    const { view, memory, rules } = this.#gitRepo;
    const now = this.#now;
    const judgements = judgeTargets(division, now, once);
    const [first] = judgements.values();
    // The question is the same for all targets of the GitRepo.
    const notBeforeMs = first?.wantsBranchHeadAfterMs ?? null;
    if (notBeforeMs === null || rules.length === 0) return judgements;
    const { repo, branch } = view.gitRepo;
    const head = knownGitOf(this.#state, view.gitRepo).branchHead(
      { repository: parseRepository(repo), branch },
      { now, notBeforeMs },
    );
    if (head === null) return judgements;
    answerBranchHead(memory, head);
    this.#once.clear();
    return judgeTargets(division, now);
  }
}

/** Returns a test for the stages of a target in a set from `withStageTargets`; undefined if the target has all that it had. */
function isInStageTarget({ targets, target }: Asked): ((stage: Stage) => boolean) | undefined {
  const added = targets.written === undefined ? [] : stageTargetsIn(targets);
  if (added.includes(target)) return (it) => clusterStageIn(it) === target;
  return target === "" && added.length > 0 ? (it) => !added.includes(clusterStageIn(it)) : undefined;
}

/** Moves the clusters that do not count out of the asked target. They are still judged, because Fleet counts them too. */
function withoutUncounted(division: Division, { target, isCounted }: Asked): Division {
  const { targets, claimOn, staging } = division;
  if (isCounted === undefined || staging === undefined) return division;
  const elsewhere = { ...wholeClaim, target: uncounted };
  return {
    ...division,
    targets: targets.flatMap((it) => (it.target === target ? [it, { ...it, target: uncounted }] : it)),
    claimOn: (deployment) => {
      const claim = claimOn(deployment);
      return claim?.target === target && !isCounted(staging.stageOn(deployment, target)) ? elsewhere : claim;
    },
  };
}

/** A history that is not divided by stage still names the one stage that all its clusters give (stage-histories.ts). */
function withOnlyStage(judgement: Judgement, { rule, staging }: { rule: Rule; staging: Staging }): Judgement {
  const { rollout } = judgement;
  const { app } = rollout.gitRepo;
  const stage = staging.onlyStage;
  if (rule.targets.targets.length > 1 || stage === undefined || app === undefined) return judgement;
  return { ...judgement, rollout: { ...rollout, gitRepo: { ...rollout.gitRepo, app: { ...app, stage } } } };
}
