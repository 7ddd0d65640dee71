import { createAppResolver } from "../../app/app-resolver.ts";
import { findChangesToBundles } from "../../app/changes.ts";
import { type FailedApp, getBlockingFailure, listBundleVerdicts } from "../../app/health.ts";
import { buildNamedApps, excludeParentBundles } from "../../app/named-apps.ts";
import { createVersionFinder } from "../../app/bundle-versions.ts";
import type { AppName } from "../../fleet/record.ts";
import type { Message } from "../../message/message.ts";
import { changesNoBundle, isEntryOpen } from "../../pull-requests/ledger.ts";
import { findUnreadableBundles } from "../../pull-requests/unwritten-bundles.ts";
import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { MessageParams } from "../context.ts";
import { listRolloutVersions } from "./versions.ts";
import { type AffectedClusterFilter, listAffectedStages, addAppClusters } from "./app-clusters.ts";
import { narrowSourcesToCluster } from "./cluster-view.ts";
import type { SelectionsByBundle, Stage, StagedCluster } from "../../verdict/stage.ts";
import { listDistinctStages } from "../../app/stage.ts";
import { isNoChangeToBlame } from "../../pull-requests/job-culprits.ts";

type Sources = Pick<MessageParams, "rollout" | "ledger" | "journal">;

/** The apps that a message is about: those that fail, or else those that its rollout changes. */
export function nameMessageApps({ rollout: { changes } }: Message, sources: Sources & Pick<MessageParams, "focus">): NamedApps {
  const { rollout, ledger, focus } = sources;
  if (focus !== undefined && focus.named.length > 0) return nameFailingApps(focus.named, { changes, sources });
  if (rollout.failure !== null && !rollout.applied) return nameUnappliedApps(sources);
  const failing = rollout.phase === "failed" ? listFailingBundleNames(rollout) : [];
  const { bundles, count } =
    failing.length > 0 ? { bundles: failing, count: failing.length } : listChangedBundles(rollout, changes);
  // The message gets its own cluster counts if the GitRepo has several bundles, and the list is neither empty nor truncated.
  const hasOwnCounts = rollout.bundles > 1 && bundles.length > 0 && bundles.length === count;
  const filter: AffectedClusterFilter =
    rollout.phase === "failed" ? { only: "failing" } : { places: getChangedClusters(changes) };
  const counts = hasOwnCounts ? rollout.targetBundles?.countClusters(bundles, filter.places) : undefined;
  const arrived = ledger.entries.filter(
    (it) => it.impact === "own" && (isEntryOpen(it.state) || it.state.commit === rollout.key.commit),
  );
  const nameApps = bundles.length === count ? nameAppsWithClusters : nameBundleApps;
  return {
    ...nameApps({ bundles, count, changes, ...filter }, sources),
    ...(counts && { counts: { ready: counts.ready, total: counts.total } }),
    ...(arrived.length > 0 && arrived.every(changesNoBundle) && { isUnchanged: true }),
  };
}

/**
 * The apps of a commit that Fleet cannot apply. Fleet's ids show only earlier changes, so the failed landings' files are used.
 */
function nameUnappliedApps(sources: Sources): NamedApps {
  const { rollout, ledger } = sources;
  const failed = ledger.entries.filter(({ state }) => state.status === "failed" && state.commit === rollout.key.commit);
  const apps = nameAppsWithClusters({ bundles: findUnreadableBundles(failed, rollout), changes: undefined }, sources);
  return isNoChangeToBlame(ledger, rollout) ? { ...apps, landings: [] } : apps;
}

function nameFailingApps(
  named: readonly FailedApp[],
  { changes, sources }: { changes: RolloutChanges | undefined; sources: Sources },
): NamedApps {
  const { rollout, ledger } = sources;
  const bundles = named.map((it) => it.name);
  const own = named.length === 1 ? named[0]?.verdict.clusters : undefined;
  const { ready, total } = own ?? rollout.targetBundles?.countClusters(bundles) ?? rollout.clusters;
  const matched = findChangesToBundles(ledger, bundles).filter((it) => it.number !== 0);
  const isOfCommit = named.some((it) => it.bundle.changedBy === rollout.key.commit);
  return {
    ...nameAppsWithClusters({ bundles, changes, only: "failing" }, sources),
    counts: { ready, total, ...(own && { failed: own.failed }) },
    // The number 0 stands for the message's commit.
    landings: [...matched.map((it) => it.number), ...(isOfCommit ? [0] : [])],
  };
}

/** The bundles that the rollout changes. Until `changes` is known, Fleet's ids show the first of them. */
function listChangedBundles(
  { targetBundles }: Rollout,
  changes: RolloutChanges | undefined,
): { bundles: readonly string[]; count: number } {
  if (changes === undefined) {
    const bundles = [...(targetBundles?.byName ?? [])].flatMap(([name, it]) => (it.isChanged ? name : []));
    return { bundles, count: bundles.length };
  }
  const { added, changed, removed, addedCount, changedCount, removedCount } = changes;
  return { bundles: [...added, ...changed, ...removed].map((it) => it.name), count: addedCount + changedCount + removedCount };
}

/** The bundles that began to fail with this commit; if there are none, the bundles with an older failure. */
export function listFailingBundleNames(rollout: Rollout): readonly string[] {
  const failing = listBundleVerdicts(rollout).filter((it) => it.verdict.phase === "failed");
  const fresh = failing.filter((it) => it.verdict.failure?.standingSinceMs === undefined);
  return (fresh.length > 0 ? fresh : failing).map((it) => it.bundle.facts.name);
}

interface NamingOptions {
  readonly bundles: readonly string[];
  /** The number of all bundles, if the list is truncated. */
  readonly count?: number | undefined;
  readonly listedMax?: number | undefined;
  readonly changes: RolloutChanges | undefined;
  readonly getPreviousName?: (bundle: string) => AppName | undefined;
}

export function nameBundleApps({ bundles, count = bundles.length, ...options }: NamingOptions, sources: Sources): NamedApps {
  const { rollout, ledger } = sources;
  const getBundleVersions = createVersionFinder(sources);
  const versions = (facts?: BundleFacts) => (facts ? getBundleVersions(facts) : (listRolloutVersions(sources) ?? []));
  return buildNamedApps({
    rollout,
    apps: createAppResolver(rollout, ledger),
    bundles,
    count,
    ...options,
    getVersions: versions,
    previousTags: ledger.tags?.before,
  });
}

/** Like `nameBundleApps`, with the stages and clusters that the text is about, and the versions there. */
export function nameAppsWithClusters(
  { places, only, ...options }: NamingOptions & AffectedClusterFilter,
  sources: Sources,
): NamedApps {
  const { rollout } = sources;
  const bundles =
    options.bundles.length > 0
      ? excludeParentBundles({ ...options, rollout })
      : [...(rollout.targetBundles?.byName.keys() ?? [])];
  const nameOn = (app: NamedApp, cluster: StagedCluster) => {
    const own = { ...options, bundles: app.bundle ? [app.bundle] : options.bundles, count: undefined };
    return nameBundleApps(own, narrowSourcesToCluster(sources, cluster)).listed[0] ?? app;
  };
  return addAppClusters(nameBundleApps(options, sources), {
    bundles,
    places,
    only,
    added: options.changes?.added,
    rollout,
    nameOn,
  });
}

/** The stages that a message about a rollout affects. A commit that Fleet cannot apply blocks all of them. */
export function listMessageStages({ event, rollout: { changes }, endsFailure }: Message, { rollout }: Sources): readonly Stage[] {
  const all = rollout.stages?.all ?? [];
  if (all.length < 2 || endsFailure === true || getBlockingFailure(rollout) !== null) return all;
  const isProblem = rollout.phase === "failed" || event === "GitRepoDegraded";
  const changed = listChangedBundles(rollout, changes);
  const failed = [...(rollout.targetBundles?.byName ?? [])].flatMap(([name, it]) => (it.failed ? name : []));
  const found = isProblem
    ? listAffectedStages(failed, { only: "failing" }, rollout)
    : listAffectedStages(changed.bundles, { places: getChangedClusters(changes) }, rollout);
  // The stages of a removed bundle, or of one that a truncated list omits, are not known.
  const isComplete = isProblem || (changed.count === changed.bundles.length && changes?.removedCount === 0);
  return found.length > 0 && isComplete ? listDistinctStages(found) : all;
}

function getChangedClusters(changes: RolloutChanges | undefined): SelectionsByBundle | undefined {
  const withClusters = [...(changes?.changed ?? []), ...(changes?.removed ?? [])].filter((it) => it.places !== undefined);
  return withClusters.length === 0 ? undefined : Object.fromEntries(withClusters.map((it) => [it.name, it.places]));
}
