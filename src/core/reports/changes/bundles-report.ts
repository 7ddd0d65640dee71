import { createAppResolver } from "../../app/app-resolver.ts";
import { createNameShortener } from "../../app/folder.ts";
import { listFailedApps, computeAppHealth } from "../../app/health.ts";
import { createVersionFinder } from "../../app/bundle-versions.ts";
import { getHelmOpName } from "../../fleet/helm-op.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import type { BundleReport, BundlesReport, DesiredContent, LandingEdit } from "../../message/history/bundles-report.ts";
import { toMessageRollout } from "../../message/compose.ts";
import { formatFullError } from "../../message/history/history-data.ts";
import { listHistoryClusters } from "../../message/history/placement.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { getEntryId, isEntryEdited, isEntrySuccessful, isEntryOpen } from "../../pull-requests/ledger.ts";
import { stripPodCounts } from "../../released/pod-cause.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../../verdict/rollout.ts";
import { listRunningImages, getClusterVersions } from "../../verdict/bundles/running-images.ts";
import { type BundleRevision, parseDigest, serializeBundleRevision } from "../../verdict/bundles/bundle-revision.ts";
import { mayBeOnTarget } from "../../verdict/bundles/target-bundles.ts";
import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import { getRolloutChanges } from "./since-last-run.ts";
import type { MessageParams } from "../context.ts";
import { getNumberPrefix } from "./pull-request-rules.ts";
import { createSameCommitTest, hasOnlyChildChangesIn } from "../../verdict/bundles/parent-bundle.ts";

// Describes each bundle of a rollout for a history. The fingerprints show whether that description has changed since it was sent.

type Sources = Pick<MessageParams, "rollout" | "ledger" | "journal">;

export function buildBundlesReport(params: MessageParams, landings: BundlesReport["landings"]): BundlesReport | undefined {
  const { rollout, ledger } = params;
  const { targetBundles, gitRepo } = rollout;
  if (targetBundles === undefined || getHelmOpName(gitRepo.name) !== null) return undefined;
  const { byName, isWritten, isSettled, leaving } = targetBundles;
  const bundles = listSortedBundles(rollout);
  const apps = createAppResolver(rollout, ledger);
  const shortenName = createNameShortener(gitRepo, ledger.truncatedFolders);
  const getVersions = createVersionFinder(params);
  const changes = getRolloutChanges(params);
  const each = bundles.map((bundle): BundleReport => {
    const { facts, record, phase, isKnown, clusterCount } = bundle;
    const health = computeAppHealth(bundle, rollout);
    const verdict = health.kind === "ready" ? undefined : health.commitVerdict;
    const failed = health.kind === "failed" && health.during === "anotherCommit" ? health.verdict : undefined;
    const { name, releaseName, releaseNamespace, isConfiguration } = record;
    // The bundle's clusters are listed only if the counts of the whole target do not describe them.
    const matchesTargetCounts =
      clusterCount === rollout.clusters.total &&
      (phase === "deploying" || (verdict ?? rollout).clusters.offline === 0) &&
      phase !== "failed";
    return {
      ...describeContent([bundle], params),
      names: { name, shortName: shortenName(name), releaseName, releaseNamespace, isConfiguration, app: apps.getOwnName(name) },
      revision: facts.revision,
      versions: isKnown ? getVersions(facts) : undefined,
      rollout: verdict
        ? { ...toMessageRollout(verdict), phase }
        : { phase, failure: null, clusters: targetBundles.countClusters([name]), waitingFor: [] },
      error: formatFullError(verdict?.failure ?? null),
      failed: failed && { verdict: toMessageRollout(failed), error: formatFullError(failed.failure) },
      followsChild: (phase !== "failed" && followsChild(bundle, { landings, byName, changes })) || undefined,
      isSkipped: bundle.isSkipped,
      runsWellMeanwhile: bundle.isStillHealthy,
      isUnready: isUnready(bundle, rollout),
      clusters: matchesTargetCounts ? undefined : listHistoryClusters(bundle.clusters(), gitRepo.namespace),
    };
  });
  const count = isWritten ? byName.size : undefined;
  const whole = describeContent(bundles, params);
  const edits = ledger.entries
    .filter((it) => isEntrySuccessful(it.state) || isEntryOpen(it.state))
    .filter((it) => it.content === "whole" || isEntryEdited(it, ledger, getNumberPrefix(params.rule)))
    .map(toEdit);
  return {
    text: getBundlesFingerprint(params),
    count,
    isDivided: ledger.hasHadSeveralBundles,
    isSettled,
    hasVariants: bundles.some(hasVariants),
    whole,
    bundles: each,
    leaving,
    landings,
    edits,
  };
}

/**
 * A hash of the bundles' state (`BundlesReport.text`): `isCurrentExceptCauses` compares it with the last sent one. undefined if
 * the bundles need no message of their own, for example because the rollout's success is near (`confirming`).
 */
export function getBundlesFingerprint({ rollout, journal }: Sources): string | undefined {
  const { targetBundles, phase, confirming, gitRepo } = rollout;
  if (targetBundles?.isWritten !== true || (confirming && !hasEarlySuccess(rollout)) || getHelmOpName(gitRepo.name) !== null)
    return undefined;
  const bundles = listSortedBundles(rollout);
  const isSeveral = targetBundles.byName.size > 1;
  if (phase === "deploying" && !isSeveral && !bundles.some(hasVariants)) return undefined;
  // After a success, a bundle that is briefly not ready is not reported.
  const hasRun = journal.commits.at(-1)?.outcome === "ran";
  const getState = (it: TargetBundle) => [
    hasRun && it.phase === "deploying" ? "ready" : it.phase,
    isUnready(it, rollout),
    it.clusterCount,
  ];
  return toShortHash(
    JSON.stringify([
      targetBundles.leaving.size,
      bundles.map((it) => [fingerprintContent([it]), it.facts.app, isSeveral && getState(it), ...listRunningImages(it.facts)]),
    ]),
  );
}

/** True if one changed bundle has settled before another. The next commit may replace it before the rollout's success. */
function hasEarlySuccess(rollout: Rollout): boolean {
  const changed = listSortedBundles(rollout).filter((it) => it.changedBy !== "");
  return new Set(changed.map((it) => it.phase)).size > 1;
}

/** A hash of what fails, where and why (`HistoryData.causes`); undefined if nothing fails. */
export function getCausesFingerprint(rollout: Rollout): string | undefined {
  const failed = listFailedApps(rollout);
  if (rollout.phase !== "failed" && failed.length === 0) return undefined;
  const getCause = ({ failure, clusters }: Rollout) => [
    clusters.failed,
    clusters.failedNames,
    stripPodCounts(failure?.message ?? ""),
  ];
  const healthyCount = listSortedBundles(rollout).filter((it) => it.isStillHealthy).length;
  return toShortHash(JSON.stringify([getCause(rollout), healthyCount, failed.map((it) => [it.name, ...getCause(it.verdict)])]));
}

function listSortedBundles({ targetBundles }: Rollout): readonly TargetBundle[] {
  // A manually deleted Bundle is not deployed to any additional cluster.
  const isPresent = (it: TargetBundle) => (it.record.isTombstone === true ? it.isOnTarget : mayBeOnTarget(it));
  const bundles = [...(targetBundles?.byName.values() ?? [])].filter(isPresent);
  return bundles.sort((one, other) => (one.facts.name < other.facts.name ? -1 : 1));
}

/** True if the bundle has changed only because a bundle in one of its subfolders has. */
function followsChild(
  bundle: TargetBundle,
  {
    landings,
    byName,
    changes,
  }: Pick<BundlesReport, "landings"> & Pick<TargetBundles, "byName"> & { changes: RolloutChanges | undefined },
): boolean {
  const bundlesPerLanding = landings.flatMap(({ bundles = [] }) => (bundles.includes(bundle.record.name) ? [bundles] : []));
  return bundlesPerLanding.length === 0
    ? hasOnlyChildChangesIn(changes, bundle, createSameCommitTest(bundle, byName))
    : bundlesPerLanding.every((together) => hasOnlyChildChangesIn(changes, bundle, (it) => together.includes(it)));
}

function hasVariants({ record }: TargetBundle): boolean {
  return record.digests !== undefined;
}

/** True if a bundle that is still deploying shows a problem or modified resources. */
function isUnready(bundle: TargetBundle, rollout: Rollout): boolean {
  if (bundle.phase !== "deploying") return false;
  const { causeId, waitingFor = [] } = computeAppHealth(bundle, rollout).commitVerdict ?? {};
  return (bundle.problem ?? causeId) !== undefined || waitingFor[0]?.code === "Modified";
}

function describeContent(bundles: readonly TargetBundle[], params: Sources): DesiredContent {
  const only = bundles.length === 1 ? bundles[0] : undefined;
  return {
    stamp: params.rollout.targetBundles?.isWritten === true ? fingerprintContent(bundles) : undefined,
    hasOwnValues: bundles.some((it) => it.values?.from === "byTarget") || undefined,
    groups: only && groupByVersions(only),
  };
}

/**
 * Identifies the content of the bundles; undefined while it is not known. A bundle that fails, or that Fleet delays for some
 * clusters, may have no digest for a long time. Its revision is used instead.
 */
function fingerprintContent(bundles: readonly TargetBundle[]): string | undefined {
  const mayUseRevision = (it: TargetBundle) => it.phase === "failed" || (it.isChanged && !hasVariants(it));
  if (!bundles.every((it) => it.isKnown || mayUseRevision(it))) return undefined;
  const revisions = bundles.map(({ facts: { revision, digest } }): BundleRevision => ({
    revision,
    ...(digest === undefined ? { files: "", options: revision } : parseDigest(digest)),
  }));
  const only = revisions.length === 1 ? revisions[0] : undefined;
  const hashField = (field: keyof BundleRevision) =>
    revisions.some((it) => it[field] === "") ? "" : toShortHash(revisions.map((it) => it[field]).join());
  return serializeBundleRevision(
    only ?? { revision: hashField("revision"), files: hashField("files"), options: hashField("options") },
  );
}

/** Groups the clusters by their versions; undefined if all have the same. The largest group is last, and lists no names. */
function groupByVersions({ facts, clusters }: TargetBundle): DesiredContent["groups"] {
  const { byVariant, running = [] } = facts;
  if (byVariant === undefined && running.every((it) => isSameValue(it.images, running[0]?.images))) return undefined;
  const listed = clusters().toSorted((one, other) => (one.name < other.name ? -1 : 1));
  const groups = [...Map.groupBy(listed, (it) => JSON.stringify(getClusterVersions(facts, it))).values()];
  return groups
    .sort((one, other) => one.length - other.length)
    .map((group, index) => ({
      versions: group.slice(0, 1).flatMap((it) => getClusterVersions(facts, it)),
      clusters: index === groups.length - 1 ? undefined : group.map((it) => it.name),
    }));
}

function toEdit(entry: Entry): LandingEdit {
  return { id: getEntryId(entry), by: entry.changedBy ?? "", isSuperseded: entry.state.status === "changed" || undefined };
}
