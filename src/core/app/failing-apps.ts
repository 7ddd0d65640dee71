import { toShortHash } from "../fleet/short-hash.ts";
import type { WakeTimer } from "../verdict/wake-timer.ts";
import type { BundleOnCluster } from "../verdict/bundle-on-cluster.ts";
import type { Rollout, TargetBundle } from "../verdict/rollout.ts";
import type { Stage } from "../verdict/stage.ts";
import { type Alert, computeDesiredAlert, hasLeftTarget, isBlocked } from "./alert.ts";
import type { AppIdentity, AppResolver } from "./app-resolver.ts";
import { identifyBlocker, computeAppHealth } from "./health.ts";
import { resolveStage } from "./stage.ts";
import { unnamedStage, wholeGitRepo } from "../verdict/empty-values.ts";
import type { EvaluationTiming } from "../verdict/scope.ts";
import { type FailureExtent, incrementEscalations, computeExtent, hasFailureWorsened, shrinkExtent } from "./extent.ts";

// Computes the Prometheus gauge of failing apps for one GitRepo. Each open alert is one series, such as "cart is down
// in prod". A bundle is evaluated once for each target or stage, and each of these is called an instance here. A cluster can move
// to another instance while it fails, as when its stage label is edited. Its series then stays open, and no second one is opened.

/**
 * An alert of one app in one stage, as a series of the gauge. Its labels do not change after it opens, because Prometheus treats
 * a series with another label as another alert. If its target or stage is renamed, the series stays with its clusters. But if
 * those have become production, a new series replaces it, because no production route has received it.
 */
export interface FailingApp extends Alert, FailureExtent, Pick<AppIdentity, "bundle" | "name" | "namespace"> {
  readonly target: string;
  readonly stage: string;
  /** Absent in a series that an earlier release opened, which must not gain a label. */
  readonly isProduction?: boolean | undefined;
  /** See `identifyBlocker`. */
  readonly blockedBy?: string | undefined;
  /** How often the outage has become worse (`incrementEscalations`). Absent if never. */
  readonly escalations?: number | undefined;
}

/** The verdict on one target, or on one of the stages of its clusters. */
export interface StageVerdict {
  readonly target: string;
  readonly rollout: Rollout;
  readonly timing: EvaluationTiming;
  /** True if the target has clusters, or is the unnamed target of a GitRepo without any. Only then can a series open. */
  readonly isOccupied: boolean;
}

interface GaugeInputs {
  /** Together they cover all clusters of one GitRepo. Never empty. */
  readonly stageVerdicts: readonly StageVerdict[];
  readonly apps: AppResolver;
  readonly timer: WakeTimer;
}

/** One bundle in one target or stage. */
interface BundleInstance extends StageVerdict {
  readonly bundle: TargetBundle;
}

/** The alerts of a GitRepo that should be open. `open` are the currently open alerts. */
export function computeFailingApps(open: readonly FailingApp[], inputs: GaugeInputs): readonly FailingApp[] {
  const openByBundle = Map.groupBy(open, (it) => it.bundle);
  const failed = inputs.stageVerdicts
    .filter((it) => it.isOccupied)
    .flatMap((it) => [...(it.rollout.targetBundles?.byName ?? [])])
    .flatMap(([name, bundle]) => (bundle.failed === undefined ? [] : name));
  const bundles = [...new Set([...openByBundle.keys(), ...failed])].filter((it) => it !== wholeGitRepo).sort();
  return [
    ...computeBlockedSeries(openByBundle.get(wholeGitRepo) ?? [], inputs),
    ...bundles.flatMap((it) => computeBundleSeries(it, openByBundle.get(it) ?? [], inputs)),
  ];
}

/** A failure of the whole GitRepo blocks each of its stages. */
function computeBlockedSeries(open: readonly FailingApp[], { stageVerdicts, apps }: GaugeInputs): readonly FailingApp[] {
  const hasTarget = (it: FailingApp) => stageVerdicts.some(({ target }) => target === it.target);
  // A series whose target no longer exists stays open while any target is blocked.
  const isStillBlocked = (it: FailingApp) =>
    stageVerdicts.some(({ target, rollout }) => (target === it.target || !hasTarget(it)) && isBlocked(rollout, true));
  const hasProduction = stageVerdicts.some(
    ({ rollout }) => rollout.stages?.all.some((it) => it.isProduction) === true && isBlocked(rollout, false),
  );
  // If production is now blocked and every open series is non-production, new series replace them (see `FailingApp`).
  const hasBecomeProduction = hasProduction && open.every((it) => it.isProduction === false);
  const kept = hasBecomeProduction ? [] : open.filter(isStillBlocked);
  // A series whose target no longer exists may represent any stage, so a new series could duplicate it.
  if (!kept.every(hasTarget)) return kept;
  const opened = stageVerdicts.flatMap(({ target, rollout, isOccupied }) => {
    if (!isOccupied || !isBlocked(rollout, false) || kept.some((it) => it.target === target)) return [];
    const found = rollout.stages?.all ?? [];
    const stages = found.length > 0 ? found : [resolveStage({ target, named: apps.whole.stage })];
    const app = { name: apps.whole.name, bundle: wholeGitRepo, namespace: "", harm: "blocked" } as const;
    const blockedBy = rollout.failure === null ? undefined : identifyBlocker(rollout.failure);
    return stages.map((it) => ({
      ...app,
      ...(blockedBy && { blockedBy }),
      target,
      stage: it.name,
      isProduction: it.isProduction,
    }));
  });
  return [...kept, ...opened];
}

/** Updates or resolves the open series of one bundle, and opens one for each failing instance that no series covers. */
function computeBundleSeries(
  name: string,
  open: readonly FailingApp[],
  { stageVerdicts, apps, timer }: GaugeInputs,
): readonly FailingApp[] {
  const instances = stageVerdicts.flatMap((stageVerdict) => {
    const bundle = stageVerdict.rollout.targetBundles?.byName.get(name);
    return bundle === undefined || hasLeftTarget(name, stageVerdict.rollout) ? [] : { ...stageVerdict, bundle };
  });
  // Fleet may still be removing the bundle.
  if (instances.length === 0) return stageVerdicts.every((it) => hasLeftTarget(name, it.rollout)) ? [] : open;
  const labelled = instances.map((instance) => ({ instance, labels: buildSeriesLabels(instance, apps) }));
  const findOwnInstance = (it: FailingApp) =>
    labelled.find(({ labels }) => labels.target === it.target && labels.stage === it.stage)?.instance;
  // A non-production series is replaced once its failure is in a production stage (see `FailingApp`).
  const isReplaced = (it: FailingApp) =>
    it.isProduction === false &&
    labelled.some(({ instance, labels }) => labels.isProduction === true && hasSeriesFailure(instance, it, findOwnInstance(it)));
  const kept = open
    .filter((it) => !isReplaced(it))
    .flatMap((it) => updateSeries(it, { ownInstance: findOwnInstance(it), instances, timer }) ?? []);
  const opened = labelled.flatMap(({ instance, labels }) => {
    if (!instance.isOccupied || kept.some((it) => findOwnInstance(it) === instance)) return [];
    const due = computeInstanceAlert(instance, undefined, timer);
    if (due === undefined) return [];
    const sameSeverity = kept.filter((it) => it.harm === due.harm);
    if (isCovered(instance, sameSeverity)) return [];
    const { failed } = instance.bundle;
    return { ...labels, ...due, ...(failed && computeExtent({ ...instance, due, timer }, failed)) };
  });
  return [...kept, ...opened];
}

function buildSeriesLabels({ target, rollout, bundle }: BundleInstance, apps: AppResolver): Omit<FailingApp, keyof Alert> {
  const { bundle: name, namespace, ...app } = apps.getIdentity(bundle.record);
  const own = rollout.stages?.listForBundle(name) ?? [];
  // A bundle without clusters gets the stage of the verdict, unless it has its own stage.
  const clusterStages = rollout.stages?.all.filter((it) => it.isOfCluster && app.stage === undefined) ?? [];
  const stage: Stage = own.at(-1) ?? clusterStages.at(-1) ?? resolveStage({ target, named: app.stage });
  return { bundle: name, name: app.name, namespace, target, stage: stage.name, isProduction: stage.isProduction };
}

/**
 * True if the instance has the failure that the series represents. A failure without clusters belongs only to the series'
 * `ownInstance`, if that exists.
 */
function hasSeriesFailure(instance: BundleInstance, { clusters }: FailingApp, ownInstance = instance): boolean {
  const { bundle } = instance;
  if (clusters === undefined) return ownInstance === instance && bundle.failed !== undefined;
  const hashes = new Set(clusters);
  return bundle.clusters().some((it) => it.status === "failed" && hashes.has(toShortHash(it.key)));
}

function computeInstanceAlert(
  { bundle, rollout, timing }: BundleInstance,
  open: Alert | undefined,
  timer: WakeTimer,
): Alert | undefined {
  return computeDesiredAlert(open, { bundle, health: computeAppHealth(bundle, rollout), settleMs: timing.settleMs, timer });
}

/** Updates the series with the alert that should be open for its own instance. */
function applyAlertToSeries(
  series: FailingApp,
  failing: BundleInstance & { readonly due: Alert; readonly timer: WakeTimer },
): FailingApp {
  const { bundle, due } = failing;
  const updated = { ...series, harm: due.harm, clusters: due.clusters, ...shrinkExtent(series, failing) };
  // The app no longer fails, but has not been seen healthy yet.
  if (bundle.failed === undefined) return updated;
  // Another severity, such as an edit that has become an outage, restarts the extent and the count of escalations.
  if (due.harm !== series.harm) return { ...updated, ...computeExtent(failing, bundle.failed), escalations: undefined };
  if (!hasFailureWorsened(updated, failing)) return updated;
  const escalations = due.harm === "down" ? incrementEscalations(series.escalations) : undefined;
  return { ...updated, ...computeExtent(failing, bundle.failed), escalations };
}

interface SeriesLocation {
  /** The instance that currently has the series' target and stage. */
  readonly ownInstance: BundleInstance | undefined;
  readonly instances: readonly BundleInstance[];
  readonly timer: WakeTimer;
}

/**
 * The next state of an open series; undefined if it is resolved. It stays open while `ownInstance` needs an alert, or while one
 * of its clusters is unhealthy in another stage or target. A series without `clusters` counts for all clusters of its instance.
 */
function updateSeries(series: FailingApp, { ownInstance, instances, timer }: SeriesLocation): FailingApp | undefined {
  const due = ownInstance && computeInstanceAlert(ownInstance, series, timer);
  if (ownInstance !== undefined && due !== undefined) return applyAlertToSeries(series, { ...ownInstance, due, timer });
  const isForAllClusters = series.clusters === undefined;
  if (ownInstance !== undefined && isForAllClusters) return undefined;
  // The series' own instance has recovered or is gone, but its clusters may have moved to other instances.
  const others = instances.filter((it) => it !== ownInstance);
  const unhealthy = listUnhealthyClusters(series, others, timer);
  if (unhealthy.length > 0) return { ...series, clusters: unhealthy };
  // An error of the Bundle itself has no cluster, so its series stays open while any instance needs an alert.
  return isForAllClusters && others.some((it) => computeInstanceAlert(it, series, timer) !== undefined) ? series : undefined;
}

/** The hashes of the series' clusters that are in these instances, and have not been healthy for the settle time. */
function listUnhealthyClusters(series: FailingApp, instances: readonly BundleInstance[], timer: WakeTimer): readonly string[] {
  const hashes = series.clusters && new Set(series.clusters);
  return instances.flatMap(({ bundle, timing: { settleMs } }) => {
    const isUnhealthy = (it: BundleOnCluster) =>
      !timer.hasPassed((series.harm === "edited" ? it.okMs : it.runningSinceMs) + settleMs);
    return bundle
      .clusters()
      .filter(isUnhealthy)
      .map((it) => toShortHash(it.key))
      .filter((hash) => hashes === undefined || hashes.has(hash));
  });
}

/** True if other series cover all clusters on which the instance fails. */
function isCovered({ bundle }: BundleInstance, others: readonly FailingApp[]): boolean {
  const failed = bundle.clusters().filter((it) => it.status === "failed");
  const covered = new Set(others.flatMap((it) => it.clusters ?? []));
  // A failure without clusters is covered only by a series that is limited to neither clusters nor a stage.
  if (failed.length === 0) return others.some((it) => it.clusters === undefined && it.stage === unnamedStage);
  return failed.every((it) => covered.has(toShortHash(it.key)));
}
