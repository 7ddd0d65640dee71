import { shortHash } from "../fleet/short-hash.ts";
import type { Alarm } from "../verdict/alarm.ts";
import type { BundleOnCluster, Rollout, TargetBundle } from "../verdict/rollout.ts";
import type { Stage } from "../verdict/stage.ts";
import { type Alert, dueAlert, hasLeftTarget, isBlocked } from "./alert.ts";
import type { AppIdentity, AppsOn } from "./apps-on.ts";
import { blockerOf, healthOf } from "./health.ts";
import { stageOf } from "./stage.ts";
import { unnamedStage, wholeGitRepo } from "../verdict/blanks.ts";
import type { JudgeTiming } from "../verdict/scope.ts";
import { type Extent, escalated, extentOf, isWorse, shrunkExtent } from "./extent.ts";

/**
 * An alert of one app in one stage, as the gauge shows it. Its names stay as they were when it opened: to Prometheus, a series with
 * another label would be another alert. If its target or stage is called otherwise meanwhile, it follows its clusters. But if
 * those have become production, a new series replaces it, because no route for production has seen it.
 */
export interface FailingApp extends Alert, Extent, Pick<AppIdentity, "bundle" | "name" | "namespace"> {
  readonly target: string;
  readonly stage: string;
  /** Absent in a series that an earlier version opened, which must not gain a label. */
  readonly isProduction?: boolean | undefined;
  /** See `blockerOf`. */
  readonly blockedBy?: string | undefined;
  /** How often the outage has become worse, by `escalated`. Absent if never. */
  readonly escalations?: number | undefined;
}

/** The verdict on one target, or on one of the stages that its clusters give. */
export interface Place {
  readonly target: string;
  readonly rollout: Rollout;
  readonly timing: JudgeTiming;
  /** True if a failure without clusters counts here. */
  readonly isOccupied: boolean;
}

interface Present {
  /** They have all clusters of one GitRepo. Never empty. */
  readonly places: readonly Place[];
  readonly apps: AppsOn;
  readonly alarm: Alarm;
}

/** One bundle in one place. */
interface Unit extends Place {
  readonly bundle: TargetBundle;
}

/** The alerts of a GitRepo that should be open. `open` are the alerts that have been open until now. */
export function failingAppsAmong(open: readonly FailingApp[], present: Present): readonly FailingApp[] {
  const openOf = Map.groupBy(open, (it) => it.bundle);
  const failed = present.places.flatMap(({ rollout, isOccupied }) =>
    [...(isOccupied ? (rollout.targetBundles?.byName ?? []) : [])].flatMap(([name, it]) => (it.failed === undefined ? [] : name)),
  );
  const bundles = [...new Set([...openOf.keys(), ...failed])].filter((it) => it !== "").sort();
  return [
    ...blockedStages(openOf.get("") ?? [], present),
    ...bundles.flatMap((it) => ofBundle(it, openOf.get(it) ?? [], present)),
  ];
}

/** A failure of the whole GitRepo blocks each of its stages. */
function blockedStages(open: readonly FailingApp[], { places, apps }: Present): readonly FailingApp[] {
  const hasPlace = (it: FailingApp) => places.some(({ target }) => target === it.target);
  const isStillBlocked = (it: FailingApp) =>
    places.some(({ target, rollout }) => (target === it.target || !hasPlace(it)) && isBlocked(rollout, true));
  const hasProduction = places.some(
    ({ rollout }) => rollout.stages?.all.some((it) => it.isProduction) === true && isBlocked(rollout, false),
  );
  const kept = hasProduction && open.every((it) => it.isProduction === false) ? [] : open.filter(isStillBlocked);
  // Series whose targets are gone may stand for any stage.
  if (!kept.every(hasPlace)) return kept;
  const opened = places.flatMap(({ target, rollout, isOccupied }) => {
    if (!isOccupied || !isBlocked(rollout, false) || kept.some((it) => it.target === target)) return [];
    const found = rollout.stages?.all ?? [];
    const stages = found.length > 0 ? found : [stageOf({ target, named: apps.whole.stage })];
    const app = { name: apps.whole.name, bundle: wholeGitRepo, namespace: "", harm: "blocked" } as const;
    const blockedBy = rollout.failure === null ? undefined : blockerOf(rollout.failure);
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

function ofBundle(name: string, open: readonly FailingApp[], { places, apps, alarm }: Present): readonly FailingApp[] {
  const units = places.flatMap((place) => {
    const bundle = place.rollout.targetBundles?.byName.get(name);
    return bundle === undefined || hasLeftTarget(name, place.rollout) ? [] : { ...place, bundle };
  });
  // Fleet may still be taking the bundle away.
  if (units.length === 0) return places.every((it) => hasLeftTarget(name, it.rollout)) ? [] : open;
  const labelled = units.map((unit) => ({ unit, labels: labelsOf(unit, apps) }));
  const homeOf = (it: FailingApp) =>
    labelled.find(({ labels }) => labels.target === it.target && labels.stage === it.stage)?.unit;
  const isReplaced = (it: FailingApp) =>
    it.isProduction === false &&
    labelled.some(({ unit, labels }) => labels.isProduction === true && failsFor(unit, it, homeOf(it)));
  const kept = open.filter((it) => !isReplaced(it)).flatMap((it) => followed(it, { home: homeOf(it), units, alarm }) ?? []);
  const opened = labelled.flatMap(({ unit, labels }) => {
    const due = unit.isOccupied && kept.every((it) => homeOf(it) !== unit) ? dueOn(unit, undefined, alarm) : undefined;
    return due === undefined ||
      isCovered(
        unit,
        kept.filter((it) => it.harm === due.harm),
      )
      ? []
      : { ...labels, ...due, ...(unit.bundle.failed && extentOf({ ...unit, due, alarm }, unit.bundle.failed)) };
  });
  return [...kept, ...opened];
}

function labelsOf({ target, rollout, bundle }: Unit, apps: AppsOn): Omit<FailingApp, keyof Alert> {
  const { bundle: name, namespace, ...app } = apps.identityOf(bundle.record);
  const own = rollout.stages?.ofBundle(name) ?? [];
  // A bundle that has no cluster yet is in the stage of its place, unless it has a stage of its own.
  const ofPlace = rollout.stages?.all.filter((it) => it.isOfCluster && app.stage === undefined) ?? [];
  const stage: Stage = own.at(-1) ?? ofPlace.at(-1) ?? stageOf({ target, named: app.stage });
  return { bundle: name, name: app.name, namespace, target, stage: stage.name, isProduction: stage.isProduction };
}

/** True if the unit has the failure that the series stands for. One that is on no cluster stays in its `home`, if it has one. */
function failsFor(unit: Unit, { clusters }: FailingApp, home = unit): boolean {
  const { bundle } = unit;
  if (clusters === undefined) return home === unit && bundle.failed !== undefined;
  const own = new Set(clusters);
  return bundle.clusters().some((it) => it.status === "failed" && own.has(shortHash(it.key)));
}

function dueOn({ bundle, rollout, timing }: Unit, open: Alert | undefined, alarm: Alarm): Alert | undefined {
  return dueAlert(open, { bundle, health: healthOf(bundle, rollout), settleMs: timing.settleMs, alarm });
}

/** The series with the alert that is due on its own unit. */
function keptAt(series: FailingApp, failing: Unit & { readonly due: Alert; readonly alarm: Alarm }): FailingApp {
  const { bundle, due } = failing;
  const known = { ...series, harm: due.harm, clusters: due.clusters, ...shrunkExtent(series, failing) };
  const isOtherHarm = due.harm !== series.harm;
  if (bundle.failed === undefined || !(isOtherHarm || isWorse(known, failing))) return known;
  const escalations = isOtherHarm || due.harm !== "down" ? undefined : escalated(series.escalations);
  return { ...known, ...extentOf(failing, bundle.failed), escalations };
}

interface Whereabouts {
  /** The unit that has the series' target and stage now. */
  readonly home: Unit | undefined;
  readonly units: readonly Unit[];
  readonly alarm: Alarm;
}

/** An open series as it should be now; undefined if it ends. It stays while it is due at home, or one of its clusters is ill. */
function followed(series: FailingApp, { home, units, alarm }: Whereabouts): FailingApp | undefined {
  const due = home && dueOn(home, series, alarm);
  if (home !== undefined && due !== undefined) return keptAt(series, { ...home, due, alarm });
  if (home !== undefined && series.clusters === undefined) return undefined;
  const own = series.clusters && new Set(series.clusters);
  const others = units.filter((it) => it !== home);
  const ill = others.flatMap(({ bundle, timing: { settleMs } }) => {
    const isIll = (it: BundleOnCluster) => !alarm.passed((series.harm === "edited" ? it.okMs : it.runsMs) + settleMs);
    return bundle.clusters().flatMap((it) => (isIll(it) ? [shortHash(it.key)].filter((key) => own?.has(key) !== false) : []));
  });
  if (ill.length > 0) return { ...series, clusters: ill };
  // An error of the Bundle itself is on no cluster.
  return own === undefined && others.some((it) => dueOn(it, series, alarm) !== undefined) ? series : undefined;
}

/** True if other series stand for all clusters on which the unit fails. */
function isCovered({ bundle }: Unit, others: readonly FailingApp[]): boolean {
  const failed = bundle.clusters().filter((it) => it.status === "failed");
  const covered = new Set(others.flatMap((it) => it.clusters ?? []));
  if (failed.length === 0) return others.some((it) => it.clusters === undefined && it.stage === unnamedStage);
  return failed.every((it) => covered.has(shortHash(it.key)));
}
