import { type ReportedAppRecord, type ReportedFailure, isAppUnsettled } from "../../delivery/stream/reported-apps.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import { getClusterFacts } from "../../verdict/bundles/parts.ts";
import { parseBundleRevision } from "../../verdict/bundles/bundle-revision.ts";
import {
  type AppReportContext,
  type AppInstance,
  buildNextRecord,
  getIdentityFields,
  findAppRecord,
} from "./app-report-context.ts";
import { type RecordInStream, storeAppRecords } from "./app-records.ts";
import { getContentFingerprint } from "./compared-app.ts";

// A cluster changes its stage when its label or a Notification's targets change, and with the upgrade that first reads its label.
// Nothing has happened to its apps then. So the reported state moves to the new stage's record, without a message.
// For example, the clusters of `staging` are relabelled `qa`: the record `shop@qa` takes over the content and the open alert of
// `shop@staging`, which is marked as gone. An instance is one bundle in one stage, and has at most one record.

/** Moves the reported state of each bundle to the instances that now have its clusters. */
export function moveRecords(instances: ReadonlyMap<string, AppInstance>, whole: AppReportContext): void {
  const { byKey } = whole.appRecords;
  // A bundle may have moved if one of its records has no instance or has a failure, or if one of its instances has no record.
  const toCheck = new Set<string>();
  for (const [key, { record }] of byKey)
    if (record.isGone !== true && (!instances.has(key) || record.failure !== undefined)) toCheck.add(record.identity.bundle);
  for (const [key, { bundle }] of instances)
    if (!byKey.has(key) || byKey.get(key)?.record.isGone !== undefined) toCheck.add(bundle.facts.name);
  if (toCheck.size === 0) return;
  const instancesByBundle = Map.groupBy(instances.values(), (it) => it.bundle.facts.name);
  const recordsByBundle = Map.groupBy(byKey, ([, it]) => it.record.identity.bundle);
  for (const name of toCheck) {
    const own = instancesByBundle.get(name) ?? [];
    const reported = (recordsByBundle.get(name) ?? []).filter(([, it]) => it.record.isGone !== true);
    const previousRecords = reported.map(([key, it]) => ({ ...it, key, instance: instances.get(key) }));
    if (own.length > 0 && previousRecords.length > 0) moveBundleRecords(own, previousRecords, whole);
  }
}

/**
 * Gives a new bundle an empty record in each of its stages. Otherwise, once its first stages are reported, a slower one would look
 * like a cluster with a new label, and would take over their record without a message.
 */
export function reserveRecords(
  instances: ReadonlyMap<string, AppInstance>,
  { appRecords, stream, timer }: AppReportContext,
): void {
  const hasNoRecord = (instance: AppInstance) => {
    const found = findAppRecord(instance);
    return found === undefined || found.record.isGone === true;
  };
  const unrecorded = [...instances.values()].filter((it) => it.bundle.isOnTarget && hasNoRecord(it));
  const inSeveralStages = [...Map.groupBy(unrecorded, (it) => it.bundle.facts.name).values()]
    .filter((it) => it.length > 1)
    .flat();
  storeAppRecords(
    appRecords,
    { records: inSeveralStages.map((it) => buildNextRecord(findAppRecord(it), getIdentityFields(it))), into: stream },
    timer.now,
  );
}

interface PreviousRecord extends RecordInStream {
  readonly key: string;
  /** undefined if the bundle is no longer in the record's stage. */
  readonly instance: AppInstance | undefined;
}

/** `moveRecords` for one bundle. */
function moveBundleRecords(
  instances: readonly AppInstance[],
  previousRecords: readonly PreviousRecord[],
  whole: AppReportContext,
): void {
  const { appRecords, timer, rollout } = whole;
  const store = (record: ReportedAppRecord, { stream }: RecordInStream) =>
    storeAppRecords(appRecords, { records: [record], into: stream }, timer.now);
  const newInstances = instances.filter((instance) => previousRecords.every((it) => it.instance !== instance));
  const hasOwnStage = newInstances.some((it) => getIdentityFields(it).identity.stage !== undefined);
  const isRenamed = ({ instance, record: { clusterStage } }: PreviousRecord) => {
    // The record's clusters had no stage, and the new instances give them one.
    if (clusterStage === undefined) return true;
    // The bundle is still in the record's stage.
    if (instance !== undefined) return false;
    // An app that gets a stage from its name or folder, as when `shop-prod` is added next to `shop-test`, leaves the stages of
    // all its clusters.
    if (hasOwnStage) return true;
    // A stage that still has clusters was not renamed: a commit may have removed the bundle from it.
    return rollout.stages?.hasCluster(clusterStage) !== true;
  };
  const renamed = newInstances.length === 0 ? [] : previousRecords.filter(isRenamed);
  for (const instance of newInstances) {
    const record = buildFirstRecord(instance, { previous: renamed[0]?.record, previousRecords, newInstances });
    store(record, renamed[0] ?? { record, stream: whole.stream });
  }
  for (const previous of previousRecords) {
    const remainingFailure = transferFailure(previous, { instances, store });
    const { record } = appRecords.byKey.get(previous.key) ?? previous;
    const isReplaced = previous.instance === undefined && renamed.includes(previous);
    // A replaced record stays while it has an open alert, so that `detectAppRemoval` can resolve that alert.
    const hasOpenAlert = remainingFailure !== undefined && remainingFailure.isUnreported !== true;
    const { identity, clusterStage } = record;
    const serial = record.serial + 1;
    if (isReplaced && !hasOpenAlert) store({ identity, clusterStage, serial, landings: [], isGone: true }, previous);
    else if (remainingFailure !== previous.record.failure) store({ ...record, failure: remainingFailure, serial }, previous);
  }
}

interface RecordSources {
  /** The record of the stage that the instance's clusters had before, if there is one. */
  readonly previous: ReportedAppRecord | undefined;
  /** All records that the bundle had, in any stage. */
  readonly previousRecords: readonly PreviousRecord[];
  readonly newInstances: readonly AppInstance[];
}

/** The record of a new instance. Its current content counts as reported if that revision was reported in another stage. */
function buildFirstRecord(instance: AppInstance, { previous, previousRecords, newInstances }: RecordSources): ReportedAppRecord {
  const { facts, isChanged, isApplied } = instance.bundle;
  const [cluster] = instance.bundle.clusters();
  const reported = previous === undefined ? previousRecords.map((it) => it.record) : [previous];
  // A stage that has no previous record, and is still applying a change, must report that change itself.
  const awaitsOwnOutcome = previous === undefined && isChanged && !isApplied;
  const isReported = !awaitsOwnOutcome && reported.some((it) => it.ran?.revision === facts.revision);
  const ran = isReported ? facts : previous?.ran && cluster && getClusterFacts(previous.ran, cluster);
  // A progress message or a warning needs a closing message. The new instances that it applies to inherit it, or else the first.
  const shouldInherit = (isAffected: (it: AppInstance) => boolean) =>
    newInstances.some(isAffected) ? isAffected(instance) : instance === newInstances[0];
  return buildNextRecord(findAppRecord(instance), {
    ...getIdentityFields(instance),
    ran,
    landings: isReported || previous !== undefined ? (reported[0]?.landings ?? []) : [],
    underWay: shouldInherit((it) => it.bundle.changedBy !== "") ? previous?.underWay : undefined,
    warning: shouldInherit((it) => it.bundle.problem !== undefined) ? previous?.warning : undefined,
  });
}

interface TransferTargets {
  readonly instances: readonly AppInstance[];
  readonly store: (record: ReportedAppRecord, source: RecordInStream) => void;
}

/**
 * Transfers an open failure to the other instances that have its clusters, in the stream of its alert. Returns the remaining
 * failure.
 */
function transferFailure(previous: PreviousRecord, { instances, store }: TransferTargets): ReportedFailure | undefined {
  const { failure } = previous.record;
  if (failure === undefined) return undefined;
  const successors = findSuccessors(previous, instances).filter(({ instance }) => {
    // An instance that has an alert under another key keeps that alert.
    const own = findAppRecord(instance);
    return own !== undefined && (own.stream === previous.stream || !isAppUnsettled(own.record));
  });
  for (const { instance, clusters } of successors) {
    const { record } = findAppRecord(instance) ?? previous;
    const isReported = record.failure !== undefined && record.failure.isUnreported !== true;
    const fingerprint =
      parseBundleRevision(failure.stamp).revision === instance.bundle.facts.revision
        ? getContentFingerprint(instance.bundle)
        : failure.stamp;
    const taken = isReported ? record.failure : { ...failure, stamp: fingerprint, clusters };
    store({ ...record, failure: taken, serial: record.serial + 1 }, previous);
  }
  if (successors.length === 0) return failure;
  const given = new Set(successors.flatMap((it) => it.clusters ?? []));
  const remaining = failure.clusters?.filter((it) => !given.has(it));
  if (previous.instance === undefined || remaining?.length === 0) return undefined;
  return remaining === undefined ? failure : { ...failure, clusters: remaining };
}

/** The other instances that now have clusters of the record's failure, each with the hashes of those clusters. */
function findSuccessors({ record: { failure }, instance: own }: PreviousRecord, instances: readonly AppInstance[]) {
  const others = instances.filter((it) => it !== own);
  const failed = failure?.clusters;
  if (failed === undefined) {
    // A failure without clusters counts for all clusters of its instance, so it moves only if that instance is gone.
    if (own !== undefined) return [];
    const unhealthy = others.filter((it) => it.bundle.phase !== "ready");
    const successors = unhealthy.length > 0 ? unhealthy : others.slice(0, 1);
    return successors.map((instance) => ({ instance, clusters: undefined }));
  }
  const listFailedClusters = (instance: AppInstance) =>
    instance.bundle
      .clusters()
      .map((it) => toShortHash(it.key))
      .filter((it) => failed.includes(it));
  if (others.length === 0 || (own !== undefined && listFailedClusters(own).length === failed.length)) return [];
  return others.map((instance) => ({ instance, clusters: listFailedClusters(instance) })).filter((it) => it.clusters.length > 0);
}
