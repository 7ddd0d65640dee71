import { type ToldApp, type ToldFailure, isUnsettled } from "../../delivery/stream/told-apps.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { factsOn } from "../../verdict/bundles/parts.ts";
import { readStamp } from "../../verdict/bundles/stamp.ts";
import { type AppPass, type Unit, nextRecord, placeOf, recordOf } from "./app-pass.ts";
import { type RecordInStream, keepRecords } from "./app-records.ts";
import { stampOf } from "./compared-app.ts";

// A cluster gets another stage when its label or some Notification's targets change, and with the upgrade that first reads its
// label. Nothing has happened to its apps then. So what the receiver knows moves to the new stage's record, without a message.

/** Moves what the records of each bundle know to the units that have their clusters now. */
export function moveRecords(units: ReadonlyMap<string, Unit>, whole: AppPass): void {
  const { byKey } = whole.appRecords;
  const unsure = new Set<string>();
  for (const [key, { record }] of byKey)
    if (record.isGone !== true && (!units.has(key) || record.failure !== undefined)) unsure.add(record.identity.bundle);
  for (const [key, { bundle }] of units)
    if (byKey.get(key)?.record.isGone !== undefined || !byKey.has(key)) unsure.add(bundle.facts.name);
  if (unsure.size === 0) return;
  const unitsOf = Map.groupBy(units.values(), (it) => it.bundle.facts.name);
  const recordsOf = Map.groupBy(byKey, ([, it]) => it.record.identity.bundle);
  for (const name of unsure) {
    const own = unitsOf.get(name) ?? [];
    const told = (recordsOf.get(name) ?? []).filter(([, it]) => it.record.isGone !== true);
    const formers = told.map(([key, it]) => ({ ...it, key, unit: units.get(key) }));
    if (own.length > 0 && formers.length > 0) moveWithin(own, formers, whole);
  }
}

/**
 * Gives a new bundle an empty record in each of its stages. Otherwise, once its first stages are reported, a slower one would look
 * like a cluster with a new label, and would take over their record without a message.
 */
export function reserveRecords(units: ReadonlyMap<string, Unit>, { appRecords, stream, alarm }: AppPass): void {
  const unrecorded = [...units.values()].filter((it) => it.bundle.isOnTarget && (recordOf(it)?.record.isGone ?? !recordOf(it)));
  const divided = [...Map.groupBy(unrecorded, (it) => it.bundle.facts.name).values()].filter((it) => it.length > 1).flat();
  keepRecords(appRecords, { records: divided.map((it) => nextRecord(recordOf(it), placeOf(it))), into: stream }, alarm.now);
}

interface Former extends RecordInStream {
  readonly key: string;
  /** undefined if the bundle is no longer in the record's stage. */
  readonly unit: Unit | undefined;
}

/** The same for one bundle. */
function moveWithin(units: readonly Unit[], formers: readonly Former[], whole: AppPass): void {
  const { appRecords, alarm, rollout } = whole;
  const keep = (record: ToldApp, { stream }: RecordInStream) =>
    keepRecords(appRecords, { records: [record], into: stream }, alarm.now);
  const fresh = units.filter((unit) => formers.every((it) => it.unit !== unit));
  // A stage that still has clusters was not renamed: a commit may have taken the bundle from it. But an app that gets a stage of
  // its own, as when its sibling comes, leaves the stages of all its clusters.
  const hasOwnStage = fresh.some((it) => placeOf(it).identity.stage !== undefined);
  const isRenamed = ({ unit, record: { clusterStage } }: Former) =>
    clusterStage === undefined || (unit === undefined && (hasOwnStage || rollout.stages?.hasCluster(clusterStage) !== true));
  const renamed = fresh.length === 0 ? [] : formers.filter(isRenamed);
  for (const unit of fresh) {
    const record = firstRecord(unit, { former: renamed[0]?.record, siblings: formers, fresh });
    keep(record, renamed[0] ?? { record, stream: whole.stream });
  }
  for (const former of formers) {
    const failure = handOver(former, { units, keep });
    const { record } = appRecords.byKey.get(former.key) ?? former;
    const isReplaced =
      former.unit === undefined && renamed.includes(former) && (failure === undefined || failure.isUnreported === true);
    const { identity, clusterStage } = record;
    if (isReplaced) keep({ identity, clusterStage, serial: record.serial + 1, landings: [], isGone: true }, former);
    else if (failure !== former.record.failure) keep({ ...record, failure, serial: record.serial + 1 }, former);
  }
}

interface Inheritance {
  /** The record of the stage that the unit's clusters had before, if there is one. */
  readonly former: ToldApp | undefined;
  readonly siblings: readonly Former[];
  readonly fresh: readonly Unit[];
}

function firstRecord(unit: Unit, { former, siblings, fresh }: Inheritance): ToldApp {
  const { facts, isChanged, isApplied } = unit.bundle;
  const [cluster] = unit.bundle.clusters();
  const told = former === undefined ? siblings.map((it) => it.record) : [former];
  const isTold = told.some((it) => it.ran?.revision === facts.revision) && (former !== undefined || !isChanged || isApplied);
  const ran = isTold ? facts : former?.ran && cluster && factsOn(former.ran, cluster);
  // A message that says "on the way", or a warning, needs an end from at least one unit.
  const isHeir = (isConcerned: (it: Unit) => boolean) => (fresh.some(isConcerned) ? isConcerned(unit) : unit === fresh[0]);
  return nextRecord(recordOf(unit), {
    ...placeOf(unit),
    ran,
    landings: isTold || former !== undefined ? (told[0]?.landings ?? []) : [],
    underWay: isHeir((it) => it.bundle.changedBy !== "") ? former?.underWay : undefined,
    warning: isHeir((it) => it.bundle.trouble !== undefined) ? former?.warning : undefined,
  });
}

interface Heirs {
  readonly units: readonly Unit[];
  readonly keep: (record: ToldApp, place: RecordInStream) => void;
}

/** Gives an open failure to the other units that have its clusters, in the stream of its alert. Returns what is left of it. */
function handOver(former: Former, { units, keep }: Heirs): ToldFailure | undefined {
  const { failure } = former.record;
  if (failure === undefined) return undefined;
  const successors = successorsOf(former, units).filter(({ unit }) => {
    // A unit that has an alert under another key keeps that one.
    const own = recordOf(unit);
    return own !== undefined && (own.stream === former.stream || !isUnsettled(own.record));
  });
  for (const { unit, clusters } of successors) {
    const { record } = recordOf(unit) ?? former;
    const isReported = record.failure !== undefined && record.failure.isUnreported !== true;
    const stamp = readStamp(failure.stamp).revision === unit.bundle.facts.revision ? stampOf(unit.bundle) : failure.stamp;
    const taken = isReported ? record.failure : { ...failure, stamp, clusters };
    keep({ ...record, failure: taken, serial: record.serial + 1 }, former);
  }
  if (successors.length === 0) return failure;
  const given = new Set(successors.flatMap((it) => it.clusters ?? []));
  const left = failure.clusters?.filter((it) => !given.has(it));
  if (former.unit === undefined || left?.length === 0) return undefined;
  return left === undefined ? failure : { ...failure, clusters: left };
}

function successorsOf({ record: { failure }, unit: own }: Former, units: readonly Unit[]) {
  const others = units.filter((it) => it !== own);
  const failed = failure?.clusters;
  if (failed === undefined) {
    // Such a failure counts for all clusters of its unit, so it moves only if that unit is gone.
    const ill = others.filter((it) => it.bundle.phase !== "ready");
    const successors = own === undefined ? (ill.length > 0 ? ill : others.slice(0, 1)) : [];
    return successors.map((unit) => ({ unit, clusters: undefined }));
  }
  const failedOn = (unit: Unit) =>
    unit.bundle
      .clusters()
      .map((it) => shortHash(it.key))
      .filter((it) => failed.includes(it));
  if (others.length === 0 || (own !== undefined && failedOn(own).length === failed.length)) return [];
  return others.map((unit) => ({ unit, clusters: failedOn(unit) })).filter((it) => it.clusters.length > 0);
}
