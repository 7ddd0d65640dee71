import { clusterKeyOf } from "../../fleet/record-key.ts";
import type { BundleRecord } from "../../fleet/record.ts";
import type { Alarm } from "../alarm.ts";
import { factsOf } from "./bundle-facts.ts";
import { bundleFailure } from "./bundle-failure.ts";
import { troubleOf } from "./bundle-trouble.ts";
import { countClusters } from "../clusters/count-clusters.ts";
import type { Findings } from "../reasons/find-reasons.ts";
import { loopEndMs, runsSinceMs, steadySinceMs } from "../tracking/health.ts";
import { type JudgedDeployment, hasFormerIds, isLabelled, okMsOf } from "../clusters/judged.ts";
import { ownFilesOfParent, withOwnVersions } from "./parent-bundle.ts";
import { phaseOf } from "../phase.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";
import type { BundleOnCluster, Rollout, TargetBundle, TargetBundles } from "../rollout.ts";
import { type Scope, bundleAssignment } from "../scope.ts";
import type { Tally } from "../clusters/tally-clusters.ts";
import { bringsChange } from "../clusters/whose-change.ts";
import { type Stage, unknownStage } from "../stage.ts";
import { isAmong } from "./places.ts";
import type { Untargeted } from "../tracking/absences.ts";

/** The verdict on a whole target, from which the verdicts on its bundles follow. */
interface Whole {
  readonly scope: Scope;
  readonly alarm: Alarm;
  readonly tally: Tally;
  readonly findings: Findings;
  readonly rollout: Rollout;
  /** Judges the target as if the GitRepo had only this bundle. */
  readonly judgeAlone: (bundle: BundleRecord) => Rollout | undefined;
}

/** Sums up a target's BundleDeployments by bundle. `judged` has all of them, also those that `maxOffline` leaves out. */
export function targetBundlesOf(judged: readonly JudgedDeployment[], whole: Whole): TargetBundles {
  const { scope, alarm, findings, rollout } = whole;
  const { phase } = rollout;
  const { view, memory, timing } = scope;
  const present = [...view.bundles.values()].filter((it) => !it.deleting);
  const names = new Set(present.map((it) => it.name));
  const isLeaving = ({ deployment }: JudgedDeployment) => deployment.deleting || !names.has(deployment.bundleName);
  const byBundle = Map.groupBy(judged, (it) => (isLeaving(it) ? null : it.deployment.bundleName));
  const hasCommit = ({ uid }: BundleRecord) => memory.bundles.get(uid)?.labelledMs !== Infinity;
  const isPartial = memory.writtenMs !== Infinity && rollout.failure?.kind === "job";
  const isWritten = isPartial || (memory.appliedMs !== Infinity && present.every(hasCommit));
  const isConfirmed = isWritten && findings.ofRollout.every(({ code }) => code === "JobFailed" || reasonCodes[code].part !== "A");
  // The settle time alone is no reason to judge a GitRepo of one plain bundle again.
  const mayDiffer = present.length > 1 || present.some(differsByCluster) || phase === "failed";
  const isSettled = phase === "ready" || (isConfirmed && mayDiffer && alarm.passed(findings.confirmedMs + timing.settleMs));
  const made = phase === "ready" ? null : countsByBundle(whole.tally);
  const mayJudgeApart = made !== null && (present.length > 1 || isPartial);
  const withoutChildVersions = withOwnVersions(present);
  const stageOf = (it: JudgedDeployment) => scope.staging?.stageOn(it.deployment, scope.target) ?? unknownStage;
  const untargeted = untargetedBundlesIn(scope);
  const bundles = present.map((record): TargetBundle => {
    const own = byBundle.get(record.name) ?? [];
    const isCurrent = isWritten && hasCommit(record);
    const isKnown = made === null || (isCurrent && hasAllDeployments(record, made) && isPassedOn(record, own, scope));
    const isApart = mayJudgeApart && isCurrent;
    const verdict = isApart ? verdictOn(record, { own, isKnown, isSettled }, whole) : { phase };
    const alone = isApart || present.length > 1 ? verdict.alone : rollout;
    const { facts, values } = factsOf(withoutChildVersions(record), own, {
      isKnown,
      stageOf,
      stages: scope.staging?.clusterStagesOf(record.name, scope.target),
      app: view.gitRepo.bundleApps?.byName.get(record.name),
      ownFiles: ownFilesOfParent(record, names),
    });
    let clusters: readonly BundleOnCluster[] | undefined;
    // This runs for each bundle in each verdict. An object that begins with a spread takes V8 several times as long to build.
    return {
      facts,
      values,
      phase: verdict.phase,
      alone: verdict.alone,
      failed: made === null ? undefined : bundleFailure({ own, alone: isCurrent ? alone : undefined }, whole),
      runsWellMeanwhile: !isCurrent && phase === "failed" && hasRunWell(own, whole),
      runsBehindJob: !isCurrent && runsBehindJob(record, own, whole),
      changedBy: commitOfOpenChange(own),
      record,
      isKnown,
      isOnTarget: own.length > 0,
      isSkipped: isPartial && !isCurrent,
      isChanged: own.some((it) => bringsChange(it, scope)),
      isApplied: isAppliedEverywhere(own),
      trouble: made === null ? undefined : troubleOf(memory.bundles.get(record.uid), own, alarm),
      isUntargeted: untargeted.has(record.name),
      clusterCount: own.length,
      clusters: () => (clusters ??= own.map((it) => onCluster(it, stageOf(it), timing))),
    };
  });
  return {
    byName: new Map(bundles.map((it) => [it.facts.name, it])),
    isComplete: isPartial ? bundles.every((it) => it.isKnown || it.isSkipped) : judged.every(isLabelled) && areAllWritten(scope),
    isWritten,
    awaitsController: !judged.some(isLabelled) && judged.some((it) => !hasBundleError(it, scope)),
    appliedBefore: memory.former?.commit ?? "",
    isSettled,
    leaving: new Set(byBundle.get(null)?.map((it) => it.deployment.bundleName)),
    countsOf: counting(byBundle, stageOf),
  };
}

function counting(
  byBundle: ReadonlyMap<string | null, readonly JudgedDeployment[]>,
  stageOf: (judged: JudgedDeployment) => Stage,
): TargetBundles["countsOf"] {
  return (some, places) => {
    const counted = some.flatMap((name) => {
      const [own = [], among] = [byBundle.get(name), places?.[name]];
      return among === undefined ? own : own.filter((it) => isAmong(among, { name: it.cluster, stage: stageOf(it) }));
    });
    return countClusters(counted, new Set());
  };
}

/** The bundles that a cluster has lost without any commit, unless Fleet's commit has since taken them off another one. */
function untargetedBundlesIn({ view, memory: { absences, removed, commitMs } }: Scope): ReadonlySet<string> {
  const isLast = ({ sinceMs, bundleName }: Untargeted) => sinceMs >= commitMs || !removed.bundles.has(bundleName);
  // The absences soon forget a deleted cluster, and the rollout may last longer.
  const clusters = [...removed.clusters.values()];
  const ofDeleted = clusters.length > 0 && clusters.every((it) => view.clusterOf(it) === null) ? removed.bundles : [];
  return new Set([...absences.untargeted.filter(isLast).map((it) => it.bundleName), ...ofDeleted]);
}

/** A Bundle with an error passes no label on to its clusters. */
function hasBundleError({ deployment }: JudgedDeployment, scope: Scope): boolean {
  return bundleAssignment(scope, deployment.bundleName)?.health.code === "BundleError";
}

export function differsByCluster({ digests, gitValues }: BundleRecord): boolean {
  return digests !== undefined || gitValues === "byTarget";
}

/** True if the commit's Job wrote some Bundles before it failed. Each of these Bundles is judged alone. */
export function isPartlyApplied({ applied, targetBundles }: Rollout): boolean {
  return !applied && targetBundles?.isWritten === true;
}

/** False if the bundle is known to go to no cluster of the target. */
export function mayBeOnTarget({ isOnTarget, isKnown }: TargetBundle): boolean {
  return isOnTarget || !isKnown;
}

/** The phase of one bundle. If every cluster runs the bundle, only the settle time is checked. Otherwise it is judged alone. */
function verdictOn(
  record: BundleRecord,
  { own, isKnown, isSettled }: { own: readonly JudgedDeployment[]; isKnown: boolean; isSettled: boolean },
  { scope: { memory, timing }, alarm, judgeAlone }: Whole,
): Pick<TargetBundle, "phase" | "alone"> {
  const okMs = Math.max(okMsOf(own), memory.bundles.get(record.uid)?.health.okMs ?? Infinity);
  const runs = isKnown && okMs !== Infinity;
  // Each commit gives every BundleDeployment a new label. A bundle that waits only for labels needs no costly verdict of its own.
  const isOnlyLabelling = !isSettled && own.length > 0 && own.every((it) => it.verdict.status === "ready");
  const alone =
    runs || (isOnlyLabelling && memory.bundles.get(record.uid)?.health.code === null) ? undefined : judgeAlone(record);
  if (alone !== undefined) return { phase: alone.phase, alone };
  const hasSettled = () => alarm.passed(okMs + timing.settleMs);
  return { phase: phaseOf({ hasFailed: false, isDeployed: runs && isSettled, hasSettled }) };
}

/**
 * True if every cluster has run the bundle well for the settle time. Commit labels are ignored: a failed Job has not updated
 * them.
 */
function hasRunWell(own: readonly JudgedDeployment[], { alarm, scope }: Whole): boolean {
  const okMs = own.reduce((ms, it) => Math.max(ms, it.verdict.okMs), -Infinity);
  return own.length > 0 && alarm.passed(okMs + scope.timing.settleMs);
}

/** True if Fleet's Job has failed, and every cluster has run the Bundle well as an earlier Job wrote it. */
function runsBehindJob(record: BundleRecord, own: readonly JudgedDeployment[], whole: Whole): boolean {
  if (whole.rollout.failure?.kind !== "job") return false;
  const hasLabel = own.every((it) => it.deployment.commit === record.commit);
  return hasLabel && isAppliedEverywhere(own) && hasAllDeployments(record, countsByBundle(whole.tally)) && hasRunWell(own, whole);
}

function commitOfOpenChange(own: readonly JudgedDeployment[]): string {
  return own.find((it) => it.changedBy !== "")?.changedBy ?? "";
}

function isAppliedEverywhere(own: readonly JudgedDeployment[]): boolean {
  return own.length > 0 && own.every((it) => it.deployment.appliedDeploymentId === it.deployment.stagedDeploymentId);
}

/** True if Fleet has made as many BundleDeployments as the Bundle counts. `made` has their number by the bundle's name. */
function hasAllDeployments({ name, desiredReady }: BundleRecord, made: ReadonlyMap<string, number>): boolean {
  return (made.get(name) ?? 0) === desiredReady;
}

/** True if Fleet has processed the Bundle, and has given its label and its deployment ids to every cluster of the target. */
function isPassedOn({ uid }: BundleRecord, own: readonly JudgedDeployment[], { memory }: Scope): boolean {
  return memory.bundles.get(uid)?.health.code === null && own.every((it) => isLabelled(it) && !hasFormerIds(it.assignment));
}

/** A cache, because each scope of a division asks. */
const knownCounts = new WeakMap<Tally["ofAllScopes"], ReadonlyMap<string, number>>();

function countsByBundle({ ofAllScopes }: Tally): ReadonlyMap<string, number> {
  const known = knownCounts.get(ofAllScopes);
  if (known !== undefined) return known;
  const counts = new Map<string, number>();
  for (const judged of ofAllScopes)
    for (const { deployment: it } of judged) counts.set(it.bundleName, (counts.get(it.bundleName) ?? 0) + 1);
  knownCounts.set(ofAllScopes, counts);
  return counts;
}

function onCluster(
  { cluster: name, deployment, verdict, assignment }: JudgedDeployment,
  stage: Stage,
  timing: Scope["timing"],
): BundleOnCluster {
  const { variant = "", stagedDeploymentId, resourceCount = 0 } = deployment;
  const { status, okMs, showsError } = verdict;
  const { health } = assignment;
  const { code } = health;
  const shown = code === "NotReady" || code === "Modified" ? code : showsError ? "error" : undefined;
  const isTroubled = status === "failed" || (status === "updating" && verdict.isHarmless !== true);
  const runsMs = status === "offline" ? Infinity : Math.min(okMs, steadySinceMs(health, timing, runsSinceMs(health)));
  return {
    name,
    key: clusterKeyOf(deployment),
    stage,
    status,
    variant,
    stagedDeploymentId,
    resourceCount,
    okMs,
    runsMs,
    symptom: isTroubled ? shown : undefined,
    outage: health.outage,
    loopEndMs: loopEndMs(health),
    reduced: health.isReduced && status === "updating" ? { sinceMs: health.codeMs, message: health.message } : undefined,
  };
}

/** True once Fleet has written every Bundle of the commit, and made all their BundleDeployments. */
function areAllWritten({ view, memory }: Scope): boolean {
  const commit = memory.key?.commit;
  const bundles = [...view.bundles.values()];
  return (
    memory.appliedMs !== Infinity &&
    bundles.every((it) => (it.commit ?? commit) === commit && it.observedGeneration === it.generation) &&
    bundles.reduce((sum, it) => sum + it.desiredReady, 0) === view.bundleDeployments.size
  );
}
