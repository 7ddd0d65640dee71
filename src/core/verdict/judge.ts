import type { BundleRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import { Alarm } from "./alarm.ts";
import { findFailure } from "./failures/find-failure.ts";
import type { JudgedDeployment } from "./clusters/judged.ts";
import { withOwnVersion } from "./helm-op-version.ts";
import { phaseOf } from "./phase.ts";
import { remediesOf } from "./failures/remedies.ts";
import { afterOwnChanges } from "./failures/standing-failure.ts";
import { stillRunning } from "./tracking/former-commit.ts";
import { type Findings, findReasons, reasonOf } from "./reasons/find-reasons.ts";
import type { Reason, Rollout } from "./rollout.ts";
import { type Tally, tallyClusters } from "./clusters/tally-clusters.ts";
import { isWanted, wantsBranchHead } from "./is-wanted.ts";
import {
  type Division,
  type JudgingSettings,
  type Scope,
  type GitRepoToJudge,
  type TargetSettings,
  dividingByBundle,
  wholeClaim,
} from "./scope.ts";
import { withUnappliedChange } from "./clusters/whose-change.ts";
import { targetBundlesOf } from "./bundles/target-bundles.ts";
import type { JudgedOnce } from "./clusters/judged-once.ts";

export interface Judgement {
  readonly rollout: Rollout;
  /** The verdicts on the BundleDeployments that `rollout` sums up. */
  readonly judged: readonly JudgedDeployment[];
  readonly eachCluster: Tally["eachCluster"];
  /** When the verdict may change without a change of any object; Infinity if never. */
  readonly wakeAtMs: number;
  /** The verdict needs the branch's head, requested at or after this time (`answerBranchHead`); null if it does not. */
  readonly wantsBranchHeadAfterMs: number | null;
}

/** Judges the rollout on all clusters together. */
export function judge({ view, memory, ...standards }: GitRepoToJudge & JudgingSettings, now: number): Judgement {
  const whole: TargetSettings = { ...standards, target: "" };
  const [judgement] = judgeTargets({ view, memory, targets: [whole], claimOn: () => wholeClaim }, now).values();
  if (judgement === undefined) throw new Error("one target was given and none was judged");
  return judgement;
}

/**
 * Judges the rollout in each target; the result is by target name. Pure: the same arguments give the same result. Costs O(the
 * GitRepo's BundleDeployments), however many targets share them.
 *
 * `phaseOf` (phase.ts) makes the phase from the evidence that is gathered here:
 * - **deploying** while a condition of `readyRule` is broken, and during the settle time, which starts when
 *   the last part is met, and starts again after any part breaks.
 * - **ready** when the settle time is over, also after a failure.
 * - **failed** if a problem will not fix itself or has outlasted its grace (find-failure.ts).
 *
 * Bundles and groups use `phaseOf` too. Only a target without clusters is overruled later (reconcile/occupancy.ts).
 */
export function judgeTargets(division: Division, now: number, once?: JudgedOnce): ReadonlyMap<string, Judgement> {
  const onlyBundle = dividingByBundle(division);
  const ofBundles = new Map<BundleRecord, ReturnType<typeof judgeScopes>>();
  return new Map(
    judgeScopes(division, now, once).map(({ judgement, ...whole }, index) => {
      const { scope, alarm, tally } = whole;
      const judgeAlone = (bundle: BundleRecord) => {
        if (!ofBundles.has(bundle)) ofBundles.set(bundle, judgeScopes(onlyBundle(bundle), now));
        const { rollout, wakeAtMs = Infinity } = ofBundles.get(bundle)?.[index]?.judgement ?? {};
        alarm.passed(wakeAtMs);
        return rollout;
      };

      const targetBundles = targetBundlesOf(tally.ofAllScopes[index] ?? [], { ...whole, rollout: judgement.rollout, judgeAlone });
      const rollout = withOwnVersion({ ...judgement.rollout, targetBundles }, tally, division);
      return [scope.target, { ...judgement, rollout, wakeAtMs: alarm.nextMs }];
    }),
  );
}

function judgeScopes({ view, memory, staging, mayBeOffline, targets, claimOn }: Division, now: number, once?: JudgedOnce) {
  const scopes = targets.map((target) => ({ scope: { view, memory, staging, mayBeOffline, ...target }, alarm: new Alarm(now) }));
  return tallyClusters(scopes, { view, memory, claimOn }, once).map(({ scope, alarm, tally }) => {
    const findings = findReasons(scope, tally, now);
    return { scope, alarm, tally, findings, judgement: judgeScope(scope, { tally, findings }, alarm) };
  });
}

function judgeScope(scope: Scope, { tally, findings }: { tally: Tally; findings: Findings }, alarm: Alarm): Judgement {
  const { view, memory, timing, target } = scope;
  const found = findFailure(scope, { tally, findings }, alarm);
  // A standing failure waits for the commit's own changes, with two exceptions. A change that did not fix the failure has already
  // had its grace, and a failure that began after the commit has no change to wait for.
  const awaitsOwnChanges = found?.standingSinceMs !== undefined && found.hasOpenChange !== true && found.beganLater !== true;
  const { failure, isConfirming } =
    awaitsOwnChanges && found.kind !== "job"
      ? afterOwnChanges({ scope, tally, findings }, found, alarm)
      : { failure: found, isConfirming: false };
  const change = withUnappliedChange(tally.change, found, scope);
  const phase = phaseOf({
    hasFailed: failure !== null,
    isDeployed: findings.reasons.length === 0,
    hasSettled: () => alarm.passed(findings.settlingSinceMs + timing.settleMs),
  });
  if (memory.refused !== null) alarm.passed(memory.refused.sinceMs + limits.refusedMs);
  if (memory.job.outcome === "notSeen") alarm.passed(memory.startedMs + limits.watchLagMs);
  const confirming = phase === "deploying" && findings.reasons.length === 0;
  const remedies = phase === "ready" ? [] : remediesOf(tally.judged);
  const former = phase === "failed" ? stillRunning(scope, alarm) : undefined;
  const wantsBranchHeadAfterMs = wantsBranchHead(memory, view.gitRepo, alarm);
  return {
    rollout: {
      gitRepo: view.gitRepo,
      target,
      key: memory.key ?? { gitRepoUid: view.gitRepo.uid, commit: "", generation: 0, forceSyncGeneration: 0 },
      phase,
      applied: memory.appliedMs !== Infinity,
      confirming,
      waitingFor: confirming || isConfirming ? [settling(findings)] : findings.reasons,
      failure,
      ...(remedies.length > 0 && { remedies }),
      clusters: tally.counts,
      bundles: view.bundles.size,
      changed: change !== "none",
      ...(change === "inherited" && { isChangeInherited: true }),
      ...(memory.unconfirmedCommit !== "" && { mayHaveComeEarlier: true }),
      ...(memory.failedJob !== null && { followsFailedJob: true }),
      startedMs: memory.startedMs,
      wanted: isWanted(memory, view.gitRepo),
      ...(former !== undefined && { former }),
    },
    judged: tally.judged,
    eachCluster: tally.eachCluster,
    wakeAtMs: alarm.nextMs,
    wantsBranchHeadAfterMs,
  };
}

function settling({ settlingSinceMs, confirmedMs }: Findings): Reason {
  return reasonOf("Settling", settlingSinceMs === Infinity ? confirmedMs : settlingSinceMs);
}
