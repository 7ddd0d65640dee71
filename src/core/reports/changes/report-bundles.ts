import { appsOn } from "../../app/apps-on.ts";
import { shortNaming } from "../../app/folder.ts";
import { failedApps, healthOf } from "../../app/health.ts";
import { versionsByBundle } from "../../app/versions-on.ts";
import { helmOpNameOf } from "../../fleet/helm-op.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import type { BundleReport, BundlesReport, Content, Edit } from "../../message/history/bundles-report.ts";
import { reportedRollout } from "../../message/compose.ts";
import { wholeError } from "../../message/history/for-history.ts";
import { placedClusters } from "../../message/history/placement.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { idOf, isEdited, isGreen, isOpen } from "../../pull-requests/ledger.ts";
import { withoutCounts } from "../../released/pod-cause.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../../verdict/rollout.ts";
import { runningImages, versionsOnCluster } from "../../verdict/bundles/running-images.ts";
import { type Stamp, readDigest, writeStamp } from "../../verdict/bundles/stamp.ts";
import { mayBeOnTarget } from "../../verdict/bundles/target-bundles.ts";
import type { Changes } from "../../verdict/bundles/bundle-changes.ts";
import { rolloutChanges } from "./since-last-run.ts";
import type { Draft } from "../pass.ts";
import { numberPrefixOf } from "./pull-request-news.ts";
import { changedWith, onlyFollowsIn } from "../../verdict/bundles/parent-bundle.ts";

type Sources = Pick<Draft, "rollout" | "ledger" | "journal">;

export function bundlesReportOf(draft: Draft, landings: BundlesReport["landings"]): BundlesReport | undefined {
  const { rollout, ledger } = draft;
  const { targetBundles, gitRepo } = rollout;
  if (targetBundles === undefined || helmOpNameOf(gitRepo.name) !== null) return undefined;
  const { byName, isWritten, isSettled, leaving } = targetBundles;
  const bundles = sortedBundles(rollout);
  const [apps, shortNameOf, versionsOf] = [
    appsOn(rollout, ledger),
    shortNaming(gitRepo, ledger.cutFolders),
    versionsByBundle(draft),
  ];
  const changes = rolloutChanges(draft);
  const each = bundles.map((bundle): BundleReport => {
    const { facts, record, phase, isKnown, clusterCount } = bundle;
    const health = healthOf(bundle, rollout);
    const own = health.kind === "ready" ? undefined : health.ofCommit;
    const failed = health.kind === "failed" && health.during === "anotherCommit" ? health.verdict : undefined;
    const { name, releaseName, releaseNamespace, isConfiguration } = record;
    const isLikeTarget =
      clusterCount === rollout.clusters.total &&
      (phase === "deploying" || (own ?? rollout).clusters.offline === 0) &&
      phase !== "failed";
    return {
      ...contentOf([bundle], draft),
      names: { name, shortName: shortNameOf(name), releaseName, releaseNamespace, isConfiguration, app: apps.partOf(name) },
      revision: facts.revision,
      versions: isKnown ? versionsOf(facts) : undefined,
      rollout: own
        ? { ...reportedRollout(own), phase }
        : { phase, failure: null, clusters: targetBundles.countsOf([name]), waitingFor: [] },
      error: wholeError(own?.failure ?? null),
      failed: failed && { verdict: reportedRollout(failed), error: wholeError(failed.failure) },
      followsChild: (phase !== "failed" && followsChild(bundle, { landings, byName, changes })) || undefined,
      isSkipped: bundle.isSkipped,
      runsWellMeanwhile: bundle.runsWellMeanwhile,
      isUnready: isUnready(bundle, rollout),
      clusters: isLikeTarget ? undefined : placedClusters(bundle.clusters(), gitRepo.namespace),
    };
  });
  const count = isWritten ? byName.size : undefined;
  const whole = contentOf(bundles, draft);
  const edits = ledger.entries
    .filter(
      (it) =>
        (isGreen(it.state) || isOpen(it.state)) && (it.content === "whole" || isEdited(it, ledger, numberPrefixOf(draft.rule))),
    )
    .map(editOf);
  return {
    text: bundlesText(draft),
    count,
    isDivided: ledger.isDivided,
    isSettled,
    hasVariants: bundles.some(hasVariants),
    whole,
    each,
    leaving,
    landings,
    edits,
  };
}

/** See `BundlesReport.text`. A report needs no message of its own if the rollout's success is near. */
export function bundlesText({ rollout, journal }: Sources): string | undefined {
  const { targetBundles, phase, confirming, gitRepo } = rollout;
  if (targetBundles?.isWritten !== true || (confirming && !hasEarlySuccess(rollout)) || helmOpNameOf(gitRepo.name) !== null)
    return undefined;
  const bundles = sortedBundles(rollout);
  const isSeveral = targetBundles.byName.size > 1;
  if (phase === "deploying" && !isSeveral && !bundles.some(hasVariants)) return undefined;
  // After a success, a bundle that is not ready for a moment is no news.
  const hasRun = journal.turns.at(-1)?.outcome === "ran";
  const stateOf = (it: TargetBundle) => [
    hasRun && it.phase === "deploying" ? "ready" : it.phase,
    isUnready(it, rollout),
    it.clusterCount,
  ];
  return shortHash(
    JSON.stringify([
      targetBundles.leaving.size,
      bundles.map((it) => [stampOf([it]), it.facts.app, isSeveral && stateOf(it), ...runningImages(it.facts)]),
    ]),
  );
}

/** True if one changed bundle has settled before another. The next commit may replace it before the rollout's success. */
function hasEarlySuccess(rollout: Rollout): boolean {
  return new Set(sortedBundles(rollout).flatMap((it) => (it.changedBy === "" ? [] : it.phase))).size > 1;
}

/** See `ForHistory.causes`. */
export function causesText(rollout: Rollout): string | undefined {
  const failed = failedApps(rollout);
  if (rollout.phase !== "failed" && failed.length === 0) return undefined;
  const causeOf = ({ failure, clusters }: Rollout) => [
    clusters.failed,
    clusters.failedNames,
    withoutCounts(failure?.message ?? ""),
  ];
  const wellCount = sortedBundles(rollout).filter((it) => it.runsWellMeanwhile).length;
  return shortHash(JSON.stringify([causeOf(rollout), wellCount, failed.map((it) => [it.name, ...causeOf(it.verdict)])]));
}

function sortedBundles({ targetBundles }: Rollout): readonly TargetBundle[] {
  // A Bundle that was deleted by hand comes to no further cluster.
  const isThere = (it: TargetBundle) => (it.record.isStandIn === true ? it.isOnTarget : mayBeOnTarget(it));
  const bundles = [...(targetBundles?.byName.values() ?? [])].filter(isThere);
  return bundles.sort((one, other) => (one.facts.name < other.facts.name ? -1 : 1));
}

function followsChild(
  bundle: TargetBundle,
  {
    landings,
    byName,
    changes,
  }: Pick<BundlesReport, "landings"> & Pick<TargetBundles, "byName"> & { changes: Changes | undefined },
): boolean {
  const own = landings.flatMap(({ bundles = [] }) => (bundles.includes(bundle.record.name) ? [bundles] : []));
  return own.length === 0
    ? onlyFollowsIn(changes, bundle, changedWith(bundle, byName))
    : own.every((together) => onlyFollowsIn(changes, bundle, (it) => together.includes(it)));
}

function hasVariants({ record }: TargetBundle): boolean {
  return record.digests !== undefined;
}

function isUnready(bundle: TargetBundle, rollout: Rollout): boolean {
  if (bundle.phase !== "deploying") return false;
  const { causeId, waitingFor = [] } = healthOf(bundle, rollout).ofCommit ?? {};
  return (bundle.trouble ?? causeId) !== undefined || waitingFor[0]?.code === "Modified";
}

function contentOf(bundles: readonly TargetBundle[], draft: Sources): Content {
  const [only] = bundles.length === 1 ? bundles : [];
  return {
    stamp: draft.rollout.targetBundles?.isWritten === true ? stampOf(bundles) : undefined,
    hasOwnValues: bundles.some((it) => it.values?.from === "byTarget") || undefined,
    groups: only && groupsOf(only),
  };
}

/**
 * Identifies the content of the bundles; undefined while it is not known. A bundle that fails, or that Fleet holds back from some
 * clusters, may lack its digest for a long time. Its revision is used instead.
 */
function stampOf(bundles: readonly TargetBundle[]): string | undefined {
  if (bundles.some((it) => !it.isKnown && it.phase !== "failed" && (!it.isChanged || hasVariants(it)))) return undefined;
  const stamps = bundles.map(({ facts: { revision, digest } }): Stamp => ({
    revision,
    ...(digest === undefined ? { files: "", options: revision } : readDigest(digest)),
  }));
  const [only] = stamps.length === 1 ? stamps : [];
  const hashOf = (field: keyof Stamp) =>
    stamps.some((it) => it[field] === "") ? "" : shortHash(stamps.map((it) => it[field]).join());
  return writeStamp(only ?? { revision: hashOf("revision"), files: hashOf("files"), options: hashOf("options") });
}

function groupsOf({ facts, clusters }: TargetBundle): Content["groups"] {
  const { byVariant, running = [] } = facts;
  if (byVariant === undefined && running.every((it) => isSameValue(it.images, running[0]?.images))) return undefined;
  const listed = clusters().toSorted((one, other) => (one.name < other.name ? -1 : 1));
  const alike = [...Map.groupBy(listed, (it) => JSON.stringify(versionsOnCluster(facts, it))).values()];
  return alike
    .sort((one, other) => one.length - other.length)
    .map((group, index) => ({
      versions: group.slice(0, 1).flatMap((it) => versionsOnCluster(facts, it)),
      clusters: index === alike.length - 1 ? undefined : group.map((it) => it.name),
    }));
}

function editOf(entry: Entry): Edit {
  return { id: idOf(entry), by: entry.changedBy ?? "", isSuperseded: entry.state.word === "changed" || undefined };
}
